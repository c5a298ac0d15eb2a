### Why?, the outcomes of an election, and the history of a state.

## Questions

why-violation = Why was { $property } violated?
why-write-lost = Why was { $entry } lost?
why-stall = Why has the cluster stalled?
why-superseded = Why can { $entry } never commit?
why-loss = Why did { $node } lose { $entry }?
why-read = Why did the read at { $node } return its value?
why-commit = Why is { $entry } committed?
why-step-down = Why did { $node } step down?
why-leader = Why was { $node } elected?
why-event = Why did the last event happen?
why-others = Other questions
why-replay = Replay without { $numbers }
why-untested = The run is too long to test every fault that this chain depends on.
why-diagram = The events that led here
why-count = { $count } of { $total }
why-causes = Causes
why-all-events = All events
branch-without = Without event { $events }

## The links of a chain

cause-forced = { $node } is forced to time out, and starts an election for { $term }.
cause-timed-out = { $node } starts an election for { $term }.
cause-silence = { $node } starts an election for { $term }, { $duration } after it last heard from its leader, { $leader }.
cause-voted-again = { $node } votes a second time in { $term }, now for { $candidate }.
cause-voted-although = { $node } votes for { $candidate } in { $term }, although its own log is more up-to-date.
cause-voted-empty = { $node } votes for { $candidate } in { $term }; both logs are empty.
cause-voted-equal = { $node } votes for { $candidate } in { $term }; their logs are equally up-to-date.
cause-voted-later = { $node } votes for { $candidate } in { $term }; the candidate’s last entry is newer than its own.
cause-voted-longer = { $node } votes for { $candidate } in { $term }; the candidate’s log is longer.
cause-set-up = { $node } is set up as the leader of { $term }.
cause-elected = { $node } becomes the leader of { $term }, elected by { $voters }.
cause-elected-without = { $node } becomes the leader of { $term } without { $entry }, elected by { $voters }.
cause-elected-stale = { $node } counts { $voter }’s delayed vote from { $earlier }, and becomes the leader of { $term }.
cause-stepped-down = { $node } learns of { $term } from { $from }, and steps down.
cause-appended = { $node } appends { $entry } as the leader of { $term }.
cause-sent = { $node } sends { $to } an AppendEntries with prevLogIndex { $previous }, { $count } { $count ->
        [one] entry
       *[other] entries
    } and leaderCommit { $commit }.
cause-stored = { $node } receives { $entry } from { $from }, and stores it.
cause-committed = { $node } commits { $entry }, which is stored on { $nodes }.
cause-committed-older = { $node } commits { $entry } from the earlier { $term }, which is stored on { $nodes }.
cause-committed-minority = { $node } commits { $entry }, which is stored only on { $nodes }.
cause-committed-miscounted = { $node } commits { $entry } on a response from { $follower }, which does not store it.
cause-committed-stale = { $node } commits { $entry } on a delayed response of { $earlier } from { $follower }, which does not store it.
cause-committed-against = { $node } commits { $entry }, which conflicts with { $other }.
cause-learned = { $node } learns that { $entry } is committed.
cause-learned-against = { $node } marks its own { $entry } as committed, although the committed { $position } is { $other }.
cause-learned-rejected = { $node } rejects the request, yet marks its own { $entry } as committed, although the committed { $position } is { $other }.
cause-truncated = { $node } deletes { $entry } on a message from { $from }.
cause-wiped = { $node } restarts with an empty disk, and so loses { $entry }.
cause-backup = { $node } restarts from a backup that lacks { $entry }.
cause-damaged = { $node } restarts with a damaged log, and so loses { $entry }.
cause-unsynced = { $node } loses { $entry } in a crash, because it was not on the disk.
cause-read = { $node } answers the read from its state machine: { $result }.
cause-read-stale = { $node } answers the read without having applied { $entry }: { $result }.
cause-dropped = { $count } messages are dropped.
cause-blocked = { $count } one-way links are blocked.
cause-stalled = { $symptom }: { $cause }.

cause-without = Without this, { $result }.
cause-without-any = Without any one of { $numbers }, { $result }.
cause-without-all = Each of { $numbers } would suffice; without all of them, { $result }.
cause-no-violation = safety holds
cause-no-stall = the cluster does not stall
cause-no-loss = { $entry } survives
cause-no-election = { $node } is not elected
cause-no-step-down = { $node } does not step down
cause-standard-decision = First difference: under the standard rules, { $decision }
cause-standard-joint = The standard rules first differ here: { $node } would append a joint configuration.
cause-standard-state = The standard rules first differ here: { $node }’s { $name } would be { $standard }, not { $actual }.
cause-standard-other = The standard rules first differ here.
cause-standard-no-answer = The standard rules first differ here: { $node } would not answer yet.
cause-configuration = the configuration { $voters }
cause-joint-configuration = the joint configuration
cause-command = { $entry } ({ $command })
# What separates two sentences, and what joins them as clauses.
cause-full-stop = { ". " }
cause-semicolon = { "; " }
cause-sessions = number of sessions
cause-log-length = log length
cause-voter-set = voter set
cause-disk-assumption = Raft is safe only if each disk keeps the votes and the entries that its node has acknowledged.

## Captions in the diagram

caption-candidate = candidate in { $term }
caption-voted = grants its vote
caption-voted-again = votes again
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

## The effect of a next event

preview-vote = { $node } votes for { $candidate }, which has received { $votes } of { $need } so far
preview-late-vote = { $node } grants, but the vote is no longer needed
preview-pre-vote = { $node } grants the pre-vote
preview-log-behind = { $node } rejects the candidate’s log
preview-has-leader = { $node } does not vote: a leader is active
preview-own-vote = { $node } rejects: it voted for itself
preview-other-vote = { $node } rejects: it voted for { $other }
preview-term-taken = { $node } rejects: it is already in { $term }
preview-rejects = { $node } rejects the request
preview-stops = { $node } stops
preview-busy = { $node } is busy, so it waits
preview-leader = { $node } becomes the leader
preview-candidate = { $node } starts an election for { $term }
preview-prospective = { $node } requests pre-votes
preview-count = { $node } receives the vote and has { $votes } of { $need }
preview-count-pre-vote = { $node } receives the pre-vote and has { $votes } of { $need }
preview-count-rejection = { $node } receives a rejection
preview-abandons-election = { $node } abandons its election
preview-abandons-pre-vote = { $node } abandons its pre-vote
preview-it = it
preview-both = { $first }; { $second }
preview-violation = safety is violated: { $effect }
preview-steps-down = { $node } steps down
preview-truncates = { $node } deletes conflicting { $entries_word }
preview-appends = { $node } extends its log to { $entry }
preview-commits = { $node } marks { $entry } as committed
preview-follows = { $node } follows { $leader }
preview-term = { $node } adopts { $term }
preview-progress = { $node } updates a follower’s progress
preview-resets = { $node } resets its timer
preview-sends = { $node } sends { $count } { $count ->
        [one] message
       *[other] messages
    }
preview-nothing = no log or vote changes

## Outcomes

outcomes = Outcomes
outcome-term = How can { $term } end?
outcome-next = How can the next election end?
outcome-wins = { $node } wins
outcome-leads = { $node } is the leader
outcome-split = Split vote
outcome-no-winner = No winner
outcome-cannot-win = { $nodes } cannot win
outcome-cannot-win-now = { $nodes } cannot win now
outcome-no-election = No election
outcome-no-candidate = No new election begins within { $duration }.
outcome-votes-after-timeouts = If the voters stop hearing from the leader, it can be elected by { $nodes }.
outcome-votes-after-catching-up = If its log catches up first, it can be elected by { $nodes }.
outcome-votes-other-timing = With a different timing of messages and timers, it can be elected by { $nodes }.
outcome-undetermined = { $nodes }: undetermined
outcome-votes = It can get the { $count ->
        [one] vote
       *[other] votes
    } of { $nodes } first.
outcome-votes-divided = { $nodes } divide the votes, and none gets enough.
outcome-any-votes-divided = Several candidates divide the votes, and none gets enough.
outcome-unreachable = { $nodes } { $count ->
        [one] requests
       *[other] request
    } votes, but cannot reach enough voters.
outcome-any-unreachable = No candidate can reach enough voters.
outcome-log-rejected = { $nodes } { $count ->
        [one] requests votes, but is rejected for its log
       *[other] request votes, but are rejected for their logs
    }.
outcome-any-log-rejected = A candidate is rejected for its log.
outcome-ignored = Voters that still hear from a leader ignore { $nodes }.
outcome-any-ignored = Voters that still hear from a leader ignore the candidates.
outcome-votes-late = Too few votes arrive in time.
outcome-next-leader = Next leader: { $list }.
outcome-next-share = { $node } ({ $share })
outcome-next-none = none within { $duration }
outcome-no-next-leader = No new leader follows within { $duration }.
outcome-assumption = Nodes and links stay as they are, but messages can be late or lost, and timers can expire in any order.
outcome-sampled = This happened in a random run.
outcome-down = A node that is down starts no election.
outcome-paused = A paused node counts no votes.
outcome-not-a-voter = Only a voter can be a candidate.
outcome-voted = The vote has already gone to { $node }.
outcome-past-term = The next election would be for a later { $term_word }.
outcome-too-few = Without { $nodes }, at most { $left } of the { $need } required votes can arrive.
outcome-log-behind = { $nodes } { $count ->
        [one] has a more up-to-date log
       *[other] have more up-to-date logs
    }, which leaves too few votes.
outcome-not-found = No way to win was found, but none is ruled out.
outcome-exhaustive = No other node can win.
outcome-not-exhaustive = The search was not exhaustive.
outcome-shares = Shares are from { $runs } runs with this network and these timers.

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
history-replaced = { $nodes } received { $entries }, in place of conflicting entries.
history-committed = { $nodes } committed up to index { $index }.
history-link = from { $from } to { $to }
history-links = { $list }; { $next }
history-lost = Some messages were lost: { $links }.
history-unreachable-in-any-term = Unreachable with any value for the empty terms. One example follows. { $reason }
history-end = The cluster is now in the state of the table.
history-finding = { $node }: { $reason }
history-unreachable = Unreachable. { $reason }
history-unsupported = The search takes Raft with fixed voters, at most { $nodes } nodes, terms up to { $term } and { $entries } entries per log.
history-not-found = Not found within the limits of { $states } partial plans and { $attempts } replays. The state may still be reachable.
