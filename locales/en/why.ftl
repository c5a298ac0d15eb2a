### Why?, the outcomes of an election, and the history of a state.

## Questions

why-violation = Why was { $property } violated?
why-write-lost = Why was { $entry } lost?
why-stall = Why has the cluster stalled?
why-superseded = Why can { $entry } never commit?
why-loss = Why did { $node } lose { $entry }?
why-read = Why did the read at { $node } return that value?
why-commit = Why is { $entry } committed?
why-uncommitted = Why is { $entry } not committed yet?
why-election = Why is { $node } seeking votes?
why-election-lost = Why was { $node } not elected?
why-pre-vote-lost = Why did { $node } not win the pre-vote?
why-rivals = Why are { $nodes } competing in { $term }?
why-no-leader = Why is there no leader?
why-step-down = Why did { $node } step down?
why-leader = Why was { $node } elected?
why-event = Why did the last event happen?
why-configuration = Why did the configuration change?
why-read-waits = Why does the read wait?
why-transfer-waits = Why has { $node } not taken over yet?
why-change-waits = Why has the membership change not finished?
why-committed-twice = Why was { $write } committed twice?
why-behind = Why did { $node } have to catch up?
why-snapshot-needed = Why did { $node } need a snapshot?
why-retry = Why did the client retry?
why-given-up = Why did { $node } give up { $request }?
why-others = Other questions
why-replay = Replay without { $causes }
why-testing = Replaying the run to test the causes…
why-untested = The run is too long to replay, so no cause has been confirmed.
why-diagram = The events that led here
why-count = { $count } of { $total }
why-causes = Causes
why-all-events = All events
branch-without = Without { $causes }

## The links of a chain

cause-forced = { $node } is forced to time out and starts an election for { $term }.
cause-timed-out = { $node } has not heard from a leader, so it starts an election for { $term }.
cause-timeout-now = { $node } receives TimeoutNow from { $leader } and starts an election for { $term } at once.
cause-vacant-terms = { $vacancies }; { $node } then starts an election for { $term }.
cause-vacant-list = { $list }; { $next }
cause-vacant-range = from { $first } to { $last }
cause-vacant-undecided = nobody has won { $terms } yet
cause-vacant-unexplained = nobody wins { $terms }
cause-vacant-because = nobody wins { $terms }, because { $reason }
cause-vacant-defeat = { $node }, the only candidate, cannot win { $terms }, because { $reasons }
cause-vacant-crashed = { $node } crashes before it has enough votes
cause-vacant-timed-out = { $node } times out before its votes arrive
cause-vacant-cut-off = no candidate can exchange messages with a majority
cause-vacant-no-candidate = there is no candidate
cause-vacant-split = the vote is split
cause-vacant-log-behind = too many voters have more up-to-date logs than the candidates
cause-successor = { $node } starts an election for { $term } after { $leader } announces its resignation with EndQuorumEpoch.
cause-pre-vote = { $node } times out and requests pre-votes.
cause-pre-vote-forced = { $node } is forced to time out and requests pre-votes.
cause-pre-vote-successor = { $node } requests pre-votes after { $leader } announces its resignation with EndQuorumEpoch.
cause-gives-up = { $node } gives up { $request }.
cause-the-read = the read
cause-the-change = the membership change
cause-the-transfer = the leadership transfer
cause-leaderless = No running node is seeking votes; the next election begins when a voter times out.
cause-voters = The { $count ->
        [one] only voter is
       *[other] voters are
    } { $nodes }.
cause-silence = { $node } starts an election for { $term }, { $duration } after it last heard from its leader, { $leader }.
cause-no-fetch = { $node } gives up on its leader, { $leader }, and starts an election for { $term }.
cause-voted-again = { $node } votes a second time in { $term }, this time for { $candidate }.
cause-voted-although = { $node } votes for { $candidate } in { $term }, although its own log is more up-to-date.
cause-voted-empty = { $node } votes for { $candidate } in { $term }; both logs are empty.
cause-voted-equal = { $node } votes for { $candidate } in { $term }; their logs are equally up-to-date.
cause-voted-later = { $node } votes for { $candidate } in { $term }; the candidate’s log is more up-to-date.
cause-voted-longer = { $node } votes for { $candidate } in { $term }; the candidate’s log is longer.
cause-vote-ignored = { $node } ignores the vote request because { $reason }.
cause-pre-vote-rejected = { $node } rejects the PreVote request because { $reason }.
cause-is-leader = it is the leader
cause-has-restarted = it has just restarted and a leader may still hold a lease
cause-own-fetch = { $node } receives its own Fetch request: to find the leader, it asked a random bootstrap server and happened to pick itself.
cause-own-fetch-response = { $node } receives its own response because it picked itself as the bootstrap server to ask.
cause-set-up = { $node } is set up as the leader of { $term }.
cause-elected = { $node } becomes the leader of { $term }, elected by { $voters }.
cause-elected-without = { $node } becomes the leader of { $term } without { $entry }, elected by { $voters }.
cause-elected-stale = { $node } counts { $voter }’s delayed vote from { $earlier } and becomes the leader of { $term }.
cause-stepped-down = { $node } learns of { $term } from { $from } and steps down.
cause-appended = { $node } appends { $entry } as the leader of { $term }.
cause-reconfigured = { $node } appends { $entry } as the leader of { $term }; its voters were { $old } until now.
cause-waiting = The leader, { $node }, knows of { $count } { $count ->
        [one] copy
       *[other] copies
    } but needs { $need }; { $entry } is on { $nodes }.
cause-waiting-unsynced = The leader, { $node }, needs { $need } { $need ->
        [one] copy
       *[other] copies
    } and has not yet synced its own; { $entry } is on { $nodes }.
cause-waiting-unsent = The leader, { $node }, needs { $need } { $need ->
        [one] copy
       *[other] copies
    } of { $entry } and has not yet synced its own; this implementation syncs before it sends, which Raft does not require.
cause-waiting-voters = The leader, { $node }, knows of { $count } { $count ->
        [one] copy
       *[other] copies
    } among { $voters } but needs { $need }; { $entry } is on { $nodes }.
cause-waiting-older = Although { $entry } is on { $nodes }, it is from before { $term }, so { $node } can commit it only together with a newer { $entry_word }.
cause-waiting-older-minority = Because { $entry } is from before { $term }, { $node } can commit it only together with a newer { $entry_word }, however many nodes store it; so far it is on { $nodes }.
cause-waiting-older-or-all = Because { $entry } is from before { $term }, { $node } can commit it only together with a newer { $entry_word }, or once every voter has acknowledged it; so far it is on { $nodes }.
cause-waiting-leader = The leader, { $node }, has not marked { $entry } as committed yet, although it is on { $nodes }.
cause-sent = { $node } sends { $to } an AppendEntries with prevLogIndex { $previous }, { $count } { $count ->
        [one] entry
       *[other] entries
    } and leaderCommit { $commit }.
cause-stored = { $node } receives { $entry } from { $from } and stores it.
cause-committed = { $node } commits { $entry }, which is stored on { $nodes }.
cause-committed-older = { $node } commits { $entry } from the earlier { $term }, which is stored on { $nodes }.
cause-committed-with-newer = { $node } commits its own { $entry_word } from { $own_term }, and with it { $entry } from the earlier { $term }.
cause-committed-minority = { $node } commits { $entry }, which is stored only on { $nodes }.
cause-committed-miscounted = { $node } commits { $entry } after a response from { $follower }, which does not have it.
cause-committed-stale = { $node } commits { $entry } after a delayed { $earlier } response from { $follower }, which does not have it.
cause-committed-against = { $node } commits { $entry }, which conflicts with { $other }.
cause-committed-namesake = { $node } commits a second { $entry }, whose content differs from the first.
cause-learned = { $node } learns that { $entry } is committed.
cause-learned-against = { $node } marks its own { $entry } as committed, although the committed { $position } is { $other }.
cause-learned-rejected = { $node } rejects the request, yet marks its own { $entry } as committed, although the committed { $position } is { $other }.
cause-truncated = { $node } deletes { $entry } after a message from its leader, { $from }.
cause-wiped = { $node } restarts with an empty disk and loses { $entry }.
cause-backup = { $node } restarts from a backup that lacks { $entry }.
cause-damaged = { $node } restarts with a damaged log and loses { $entry }.
cause-unsynced = { $node } loses { $entry } in a crash because it had not synced it to disk yet.
cause-read = { $node } answers the read with { $result } from its state machine.
cause-read-stale = { $node } answers the read with { $result } because it has not applied { $entry }.
cause-term-decreased = { $node } is back in { $term }, although it had already reached a later one; that is a safety violation.
cause-dropped = { $count } { $count ->
        [one] message is
       *[other] messages are
    } dropped on { $links }.
cause-blocked = messages are blocked on { $links }
cause-crash = { $node } crashes.
cause-restored = { $node } restarts from a backup and forgets what it has written since.
cause-restarted-damaged = { $node } restarts without the end of its damaged log.
cause-partition = The network is partitioned into { $sides }.
cause-links-restored = Messages are no longer blocked on { $links }.
cause-ends-on-links = { $fault } ends on { $links }.
cause-reset = { $fault } is set to zero.
cause-from-start = From the start, { $state }.
cause-from-now = From now on, { $state }.
cause-loss-rate = { $percent }% of the messages are lost on { $links }
cause-latency = a message takes up to { $duration } on { $links }
cause-sync-time = a disk sync takes { $duration } on { $nodes }
cause-background-sync-time = a disk sync takes { $duration } on { $nodes }, in the background
cause-apply-time = applying one { $entry_word } takes { $duration } on { $nodes }
cause-snapshot-time = writing a snapshot takes { $duration } on { $nodes }
cause-sync-interval = writes on { $nodes } are acknowledged at once but synced only every { $duration }
cause-timeout-range = each election timeout is between { $min } ms and { $max } ms
cause-local-reads = Reads are local: a node answers without asking the leader or a majority.
cause-lease-reads = Reads use a lease: the leader answers without asking a majority until the lease ends by its own clock.
cause-changed-rules = This run has changed rules, which may or may not matter here: { $rules }.
cause-rule = “{ $name }”
cause-stalled = { $symptom }: { $cause }.

## Messages that did not come

unheard-down = { $nodes } { $count ->
        [one] is
       *[other] are
    } down.
unheard-paused = { $nodes } { $count ->
        [one] is
       *[other] are
    } paused.
unheard-syncing = { $nodes } { $count ->
        [one] is
       *[other] are
    } waiting for a disk sync and can neither send nor handle messages meanwhile.
unheard-applying = { $nodes } { $count ->
        [one] is
       *[other] are
    } busy applying { $entries_word } and can neither send nor handle messages meanwhile.
unheard-snapshot = { $nodes } { $count ->
        [one] is
       *[other] are
    } busy writing a snapshot and can neither send nor handle messages meanwhile.
unheard-unsynced = { $nodes } { $count ->
        [one] is
       *[other] are
    } still syncing, and messages that depend on the sync have to wait.
unheard-partitioned = The partition drops { $messages } from { $nodes } to { $to }.
unheard-blocked = The blocked { $count ->
        [one] link drops
       *[other] links drop
    } { $messages } from { $nodes } to { $to }.
unheard-lost = The network loses { $messages } from { $nodes } to { $to }.
unheard-lost-fetch = The network loses { $messages } from { $nodes } to { $to }; a follower waits for its request timeout before it retries a Fetch.
unheard-in-flight = { $count ->
        [one] A message
       *[other] Messages
    } from { $nodes } to { $to } { $count ->
        [one] is
       *[other] are
    } still in flight.
unheard-held = { $count ->
        [one] A message
       *[other] Messages
    } from { $nodes } to { $to } { $count ->
        [one] is
       *[other] are
    } held.
unheard-route = { $messages } from { $nodes } to { $to }
unheard-dropped = { $messages } { $count ->
        [one] is
       *[other] are
    } dropped
unheard-dropped-among = { $count } messages are dropped, including { $messages }
unheard-fetch-retry = { $verdict }; a follower waits for its request timeout before it retries a Fetch.
unheard-unsent = { $nodes } sends nothing more to { $to } before the timeout.
unheard-heartbeats = { $count } { $count ->
        [one] heartbeat
       *[other] heartbeats
    }
unheard-rpc-requests = { $count } { $rpc } { $count ->
        [one] request
       *[other] requests
    }
unheard-rpc-responses = { $count } { $rpc } { $count ->
        [one] response
       *[other] responses
    }
unheard-vote-requests = { $count } vote { $count ->
        [one] request
       *[other] requests
    }
unheard-responses = { $count } { $count ->
        [one] response
       *[other] responses
    }
unheard-messages = { $count } { $count ->
        [one] message
       *[other] messages
    }
unheard-any-message = every message

## Verdicts and reasons

cause-without = without this, { $result }
cause-undone = if this is undone at event { $event }, { $result }
cause-replaces-fault = this replaces the fault from event { $earlier }; with neither in force after event { $event }, { $result }
cause-replaces-setting = this replaces an initial setting that was already high; with neither in force after event { $event }, { $result }
cause-not-restored = { $verdict }; removing { $causes } does not restore the earlier fault or setting that was replaced
cause-without-any = { $causes } act together; with any one of them removed, { $result }
cause-without-all = with { $causes } removed, { $result }
cause-any-suffice = of { $causes }, { $size ->
        [one] each would suffice alone
       *[other] any { $size } would suffice
    } { $effect }; with all removed, { $result }
cause-suffices = even without the run’s other faults, { $causes } would suffice { $effect }
effect-violation = to violate safety
effect-stall = to stall the cluster
effect-no-quorum = to leave too few voters in contact
effect-loss = to lose { $entry }
effect-wait = to hold up { $entry }
effect-unanswered = to hold up the read
effect-no-takeover = to keep { $node } from taking over
effect-not-added = to keep { $nodes } from joining the voters
effect-election = to end { $node }’s leadership of { $term }
effect-timeout = to make some node seek votes, possibly at another time
effect-step-down = to make { $node } step down
cause-verdict = { $verdict }.
cause-verdict-from = { $verdict } (replayed from event { $event }).
cause-has-quorum = enough voters can communicate
cause-no-wait = { $entry } commits within one more timeout
cause-read-answered = the read is answered within one more timeout
cause-takes-over = { $node } takes over
cause-added = { $nodes } { $count ->
        [one] becomes a voter
       *[other] become voters
    } within one more timeout
cause-no-violation = safety holds
cause-no-stall = the cluster does not stall
cause-no-loss = { $entry } survives
cause-no-election = { $node } remains the leader of { $term }
cause-no-timeout = { $node } does not seek votes
cause-no-step-down = { $node } does not step down
cause-standard-decision = First difference: under the standard rules, { $decision }
cause-standard-joint = The standard rules first differ here: { $node } would append a joint configuration.
cause-standard-state = The standard rules first differ here: { $node }’s { $name } would be { $standard }, not { $actual }.
cause-standard-other = The standard rules first differ here.
cause-standard-no-answer = The standard rules first differ here: { $node } would not answer yet.
cause-configuration = the configuration { $voters }
cause-joint-configuration = the joint configuration
cause-command = { $entry } ({ $command })
cause-write-at = { $write } ({ $position }, { $term })
cause-entry-of = { $entry } of { $term }
# What separates two sentences, and what joins them as clauses.
cause-full-stop = { ". " }
cause-semicolon = { "; " }
cause-sessions = number of sessions
cause-log-length = log length
cause-voter-set = voter set
cause-disk-assumption = Raft is safe only if each disk keeps its node’s { $term_word }, its vote and the { $entries_word } that it has acknowledged.
cause-rivals-reason = Each of these nodes became a candidate before it could vote for anyone else. A candidate votes for itself, so the votes can split. Random timeouts make a repeat unlikely, but only if messages and disk syncs take much less time than a timeout.
cause-fetch-timeout-reason = KRaft’s fetch timeout is fixed, so followers that last fetched at about the same time also time out together. Each becomes a candidate and votes for itself, so the votes can split. Only the wait before the next attempt is random.
cause-uncommitted-reason = This { $entry_word } was never committed, so losing it violates no guarantee. A new leader needs only the committed { $entries_word }. Its followers delete whatever conflicts with its log.
cause-allowed-loss = This { $entry_word } was never committed, so losing it violates no guarantee. Standard { $protocol } can lose such an uncommitted write too.
cause-retry-reason = A client that gets no answer cannot tell whether its request has taken effect, so it tries again. Only a client session keeps the cluster from applying that request twice.
cause-local-read-reason = Raft tolerates partitions, delays and restarts, but they can leave any node’s state machine behind. A local read does not check for that. With ReadIndex, the node would not answer until a majority had confirmed the leader.
cause-watermark-reason = A new leader does not know how far its predecessor had committed. Under the standard rules, it has no high watermark until a majority has a record of its own epoch. Without that rule, it can report one that is too low.
cause-lease-assumption = A lease is safe only if no other leader is elected before it ends, which depends on the nodes’ clocks and timers. ReadIndex needs no such assumption.

## The names of causes

factor-crash = the { $count ->
        [one] crash
       *[other] crashes
    } of { $nodes }
factor-shutdown = the shutdown of { $nodes }
factor-pause = the pause of { $nodes }
factor-partition = the partition
factor-blocked-links = the blocked { $count ->
        [one] link
       *[other] links
    }
factor-held-message = the held message
factor-message-loss = the message loss
factor-latency = the high latency
factor-clock = the clock drift on { $nodes }
factor-sync-time = the sync time on { $nodes }
factor-apply-time = the apply time on { $nodes }
factor-snapshot-time = the snapshot time on { $nodes }
factor-disk-stall = the disk stall on { $nodes }
factor-sync-interval = the sync interval on { $nodes }
factor-data-loss = the data loss on { $nodes }
factor-dropped-messages = the dropped { $count ->
        [one] message
       *[other] messages
    }
factor-delayed-message = the delay of the message
factor-cancelled-task = the cancellation of a task on { $nodes }
factor-forced-timeout = the forced timeout on { $nodes }
factor-changed-timer = the timer change
factor-transfer = the leadership transfer
factor-resignation = the request to resign
factor-membership-change = the membership change
factor-at-event = { $name } at event { $event }
factor-and = { $list } and { $last }
factor-side = ({ $nodes })
factor-all-links = all links
factor-links = the { $count ->
        [one] link
       *[other] links
    } { $links }
factor-one-way = { $from } → { $to }
factor-two-way = { $from } ⇄ { $to }

## Captions in the diagram

caption-candidate = candidate in { $term }
caption-voted = grants its vote
caption-voted-again = votes again
caption-rejected = refuses
caption-defeated = cannot win
caption-conceded = gives up
caption-leader = leader of { $term }
caption-leader-without = leader without { $entry }
caption-stepped-down = steps down
caption-appended = appends { $entry }
caption-committed = commits { $entry }
caption-lost = loses { $entry }
caption-read = answers the read
caption-violated = violation
caption-stalled = stall
caption-partition = partition
caption-fault = fault
caption-repair = fault ends
caption-pre-vote = requests pre-votes
caption-waiting = waits
caption-gives-up = gives up
caption-request = request
caption-setting = setting

## The effect of a next event

preview-vote = votes for { $candidate }
preview-late-vote = votes yes, but too late to matter
preview-pre-vote = grants the pre-vote
preview-log-behind = votes no after comparing logs
preview-has-leader = refuses because it thinks there is still a leader
preview-own-vote = refuses because it voted for itself
preview-other-vote = refuses because it voted for { $other }
preview-term-taken = refuses because it is already in { $term }
preview-rejects = rejects the request
preview-stops = stops
preview-busy = is busy, so this has to wait
preview-leader = becomes the leader
preview-candidate = starts an election for { $term }
preview-prospective = requests pre-votes
preview-count = now has { $votes } { $votes ->
        [one] vote
       *[other] votes
    }; { $need } { $need ->
        [one] is
       *[other] are
    } needed
preview-count-pre-vote = now has { $votes } { $votes ->
        [one] pre-vote
       *[other] pre-votes
    }; { $need } { $need ->
        [one] is
       *[other] are
    } needed
preview-count-rejection = receives a rejection
preview-abandons-election = withdraws
preview-abandons-pre-vote = stops asking for pre-votes
preview-one = { $node } { $effect }
preview-both = { $node } { $first } and { $second }
preview-then = { $first }; then { $second }
preview-own-fetch = fetches from itself while looking for the leader
preview-violation = safety is violated: { $effect }
preview-steps-down = steps down
preview-truncates = deletes conflicting { $entries_word }
preview-deletes = deletes its log from { $entry } on
preview-appends = appends up to { $entry }
preview-commits = marks { $entry } as committed
preview-follows = follows { $leader }
preview-term = moves to { $term }
preview-progress = updates a follower’s progress
preview-resets = resets its timer
preview-sends = sends { $count } { $count ->
        [one] message
       *[other] messages
    }
preview-nothing = changes neither its log nor its vote

## Outcomes

outcomes = Outcomes
outcome-term = How can { $term } end?
outcome-next = How can the next election end?
outcome-wins = { $node } wins
outcome-can-win = { $nodes } can win
outcome-nobody-can-win = No node can win now.
outcome-nobody-found = The search found no node that can win.
outcome-other-timing = with other timing
next-leader-question = Who can become leader?
next-leader-log = last { $term }, length { $length }
next-leader-empty-log = empty log
next-leader-row = ({ $log }) · { $reason }
next-leader-headline = { $winners } can win, but { $others } cannot.
next-leader-votes = It can get the { $count ->
        [one] vote
       *[other] votes
    } of { $nodes }.
next-leader-refusal = { $nodes } would refuse, because { $count ->
        [one] its log is
       *[other] their logs are
    } more up-to-date.
outcome-leads = { $node } is the leader
outcome-split = Split vote
outcome-no-winner = No winner
outcome-cannot-win = { $nodes } cannot win
outcome-cannot-win-now = { $nodes } cannot win now
outcome-no-election = No election
outcome-no-candidate = No new election begins within { $duration }.
outcome-votes-after-timeouts = If the voters stop hearing from the leader, it can be elected by { $nodes }.
outcome-votes-after-catching-up = If its log catches up first, it can be elected by { $nodes }.
outcome-votes-other-timing = With different timing, it can be elected by { $nodes }.
outcome-undetermined = { $nodes }: undetermined
outcome-votes = It can get the { $count ->
        [one] vote
       *[other] votes
    } of { $nodes } first.
outcome-votes-divided = { $nodes } split the vote, and nobody gets enough.
outcome-any-votes-divided = Several candidates split the vote, and nobody gets enough.
outcome-unreachable = { $nodes } { $count ->
        [one] requests
       *[other] request
    } votes but cannot exchange messages with enough voters.
outcome-any-unreachable = No candidate can exchange messages with enough voters.
outcome-pause-blocks-votes = No candidate gets enough votes while { $pause }.
outcome-log-rejected = { $nodes } { $count ->
        [one] requests votes but is rejected because of its log
       *[other] request votes but are rejected because of their logs
    }.
outcome-any-log-rejected = A candidate is rejected because of its log.
outcome-ignored = Voters that still hear from a leader ignore { $nodes }.
outcome-any-ignored = Voters that still hear from a leader ignore the candidates.
outcome-votes-late = Too few votes arrive in time.
outcome-next-leader = Next leader: { $list }.
outcome-next-share = { $node } ({ $share })
outcome-next-none = none within { $duration }
outcome-no-next-leader = No new leader follows within { $duration }.
outcome-assumption = Nodes and links stay as they are, but messages can be late or lost, and timers can expire in any order.
outcome-sampled = This happened in a random run.
outcome-down = A node that is down cannot start an election.
outcome-paused = A paused node cannot count votes.
outcome-not-a-voter = Only a voter can be a candidate.
outcome-new-disk = It has lost its disk, so it is an observer, and only a voter can be a candidate.
outcome-shutting-down = A node that is shutting down starts no election.
outcome-voted = The vote has already gone to { $node }.
outcome-past-term = The next election would be for a later { $term_word }.
outcome-too-few = Without { $nodes }, at most { $left } { $left ->
        [one] vote
       *[other] votes
    } can arrive; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
outcome-log-behind = { $nodes } { $count ->
        [one] has a more up-to-date log
       *[other] have more up-to-date logs
    }, which leaves too few votes.
outcome-not-found = The search found no way to win, but there may be one.
outcome-exhaustive = No other node can win.
outcome-not-exhaustive = The search was not exhaustive.
outcome-shares = The percentages come from { $runs } runs with this network and these timers.

## The history of a state

history-find = How could these logs arise?
history-progress = Searching: { $attempts } of at most { $limit } plans tried.
history-title = How these logs can arise
history-start = All nodes start as followers in term 0, with empty logs.
history-restarted = { $nodes } crashed and restarted.
history-crashed = { $nodes } crashed.
history-elected = { $node } won { $term }, elected by { $nodes }.
history-elected-late = After { $count ->
        [one] one failed election
       *[other] { $count } failed elections
    }, { $node } won { $term }, elected by { $nodes }.
history-no-leader = { $nodes } started an election in { $term }, but no leader was elected.
history-entry = the entry at index { $index }
history-entries = the entries at indexes { $first } to { $last }
history-appended = { $node } appended { $entries }.
history-received = { $nodes } received { $entries }.
history-replaced = { $nodes } received { $entries }, replacing conflicting entries.
history-committed = { $nodes } committed up to index { $index }.
history-link = from { $from } to { $to }
history-links = { $list }; { $next }
history-lost = Some messages were lost: { $links }.
history-unreachable-in-any-term = Unreachable, whatever the blank terms are. Here is one example. { $reason }
history-end = The cluster now matches the table.
history-finding = { $node }: { $reason }
history-unreachable = Unreachable. { $reason }
history-unsupported = The search supports only Raft with fixed voters, at most { $nodes } nodes, terms up to { $term } and { $entries } entries per log.
history-not-found = Not found within the limits of { $states } partial plans and { $attempts } replays. The state may still be reachable.
