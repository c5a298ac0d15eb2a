### Headlines and narration.

violated-write-lost = { $write } was committed, but the new leader lacks it.
violated-election-safety = { $term } has two leaders.
violated-leader-append-only = A leader deleted or overwrote part of its log.
violated-log-matching = Two logs share an { $index_word } and { $term_word }, but differ up to that point.
violated-leader-completeness = A new leader lacks a committed { $entry_word }.
violated-state-machine-safety = Different { $entries_word } were committed at the same { $index_word }.
violated-same-state = Two state machines differ after applying the same number of { $entries_word }.
violated-discarded = { $node } discarded the committed { $entry }, leaving it on too few voters.
violated-monotonic-epoch = A node went back to an earlier { $term_word }.
violated-monotonic-commit = A node’s { $commit_word } went backwards.
violated-high-watermark-on-majority = A leader committed data that was not stored on a majority of the voters.
violated-leader-high-watermark = A leader’s { $commit_word } is below an earlier leader’s.
violated-linearizable-reads = A client read a stale value.
violated-stale-value = { $node } returned the stale value { $stale }.
violated-exactly-once = A retried command was applied twice.

headline-clause = { $clause }.
headline-committed = { $write } is committed.
headline-also-commits = { $write } is committed, and that also commits { $other }.
headline-also-commits-several = { $write } is committed, and so are { $count } older writes.
headline-rival-write = { $write } is only on { $nodes }.
headline-older-on-majority = { $write } is on a majority, but is not committed.
headline-overwritten = { $write } was overwritten, although a majority had it.
headline-deleted = { $write } was deleted, although a majority had it.
headline-retry = a retry of { $write }
headline-retry-first = A retry of { $write }
headline-lost-after-heal = { $write } will be lost when the partition heals.
headline-will-be-lost = { $write } will be lost.
headline-lost = { $write } was lost.
headline-leader-in-term = { $node } in { $term }
headline-leaders = { $count ->
        [2] Two
       *[other] { $count }
    } leaders: { $list }.
headline-candidate = { $node } is a candidate with { $votes ->
        [0] no votes yet
        [one] { $votes } vote
       *[other] { $votes } votes
    }.
headline-candidates = { $nodes } are candidates.
headline-pre-votes = { $nodes } are requesting pre-votes.
headline-cannot-win = { $nodes } cannot win { $term }.
headline-cannot-win-pre-vote = { $nodes } cannot win { $count ->
        [one] its pre-vote
       *[other] their pre-votes
    }.
headline-lost-election = { $node } did not win { $term }.
headline-lost-pre-vote = { $node } did not win its pre-vote.
election-cannot-win = { $node } cannot win { $term }: { $reasons }.
election-cannot-win-pre-vote = { $node } cannot win this pre-vote: { $reasons }.
election-paused = { $nodes } cannot win this election while { $pause }.
election-paused-and = { $node } cannot win { $term } while { $pause }; as for the other voters, { $reasons }.
election-logs-behind = too many voters have more up-to-date logs
election-all-cut-off = they cannot reach a majority
election-too-few-left = there are not enough votes left
election-asks-once = too many messages were lost, and in this simulator a candidate asks only once
election-list = { $list }, { $next }
election-and = { $first }, and { $second }
election-cut-off = it cannot reach a majority
election-votes-blocked = too few votes can get back to it
election-log-behind = too many voters have more up-to-date logs
election-rival-ahead = too many votes have gone to { $rival }
election-voted-for = { $nodes } voted for { $rival }
election-voted-for-self = { $nodes } voted for { $count ->
        [one] itself
       *[other] themselves
    }
election-voted-for-others = { $nodes } voted for other candidates
election-logs-ahead = { $nodes } { $count ->
        [one] has a more up-to-date log
       *[other] have more up-to-date logs
    }
election-later-term = { $nodes } { $count ->
        [one] is
       *[other] are
    } already in a later { $term_word }
election-has-leader = { $nodes } still { $count ->
        [one] has
       *[other] have
    } a leader
election-rejected = { $nodes } refused to vote for it
election-down = { $nodes } { $count ->
        [one] is
       *[other] are
    } down
election-unreachable = { $nodes } { $count ->
        [one] is
       *[other] are
    } unreachable
election-cannot-answer = { $nodes } cannot answer it
election-paused-without-link = { $nodes } { $count ->
        [one] is
       *[other] are
    } paused and disconnected
election-silent = { $count ->
        [one] { $nodes }’s vote is
       *[other] the votes of { $nodes } are
    } not coming
election-not-asked-again = the simulator does not ask { $nodes } again after a lost message
repeats-pre-votes-granted = { $nodes } granted { $count } pre-votes in a row.
repeats-rejections-sent = { $nodes } rejected { $count } requests in a row.
repeats-rejections-received = { $nodes } got { $count } rejections in a row.
repeats-pre-votes-received = { $node_count ->
        [one] { $nodes } got { $count } more pre-votes.
       *[other] { $nodes } got { $count } more pre-votes between them.
    }
repeats-votes-received = { $node_count ->
        [one] { $nodes } got { $count } more votes.
       *[other] { $nodes } got { $count } more votes between them.
    }
headline-no-leader = There is no leader.
headline-too-few = { $count ->
        [0] None of the { $all } nodes is running.
        [one] Only 1 of the { $all } nodes is running.
       *[other] Only { $count } of the { $all } nodes are running.
    }
headline-controller-count = { $count ->
        [one] { $count } controller
       *[other] { $count } controllers
    }
headline-node-count = { $count ->
        [one] { $count } node
       *[other] { $count } nodes
    }
headline-replicating = { $write } has reached { $nodes }.
headline-replicated = { $write } has reached a majority.
headline-voter-count = { $count } { $count ->
        [one] voter
       *[other] voters
    }
headline-only-non-voters = { $write } has not reached a voter yet.
headline-lacks-old = { $count } more { $count ->
        [one] voter
       *[other] voters
    } in the old configuration
headline-lacks-new = { $count } more { $count ->
        [one] voter
       *[other] voters
    } in the new configuration
headline-lacks-both = { $old } more { $old ->
        [one] voter
       *[other] voters
    } in the old configuration and { $new } more in the new one
headline-leads = { $leader } is the leader in { $term }.
headline-elected = { $node } is the leader.
headline-new-leader = { $node } is the new leader.
headline-several-leaders = { $nodes } are leaders at the same time.
headline-leader-paused = { $node }, the leader, is paused.
headline-leader-cut-off = { $node } still leads, but { $lack }.
headline-resigned = { $node } resigned.
headline-stepped-down = { $node } stepped down.
headline-forgotten = { $node }’s log has lost { $writes }.
headline-retries = The client retries { $write } at { $node }.
headline-applied-twice = { $write } is applied twice.
headline-applied-once = { $write } is applied only once.
headline-read-waits = The read waits.
headline-read-confirmed = A majority has confirmed that { $leader } still leads.
headline-read-answered = { $node } answered the read with { $result }.
headline-read-refused = { $node } refused the read.
headline-becoming-voter = { $nodes } { $count ->
        [one] is becoming a voter
       *[other] are becoming voters
    }.
headline-removing-voter = { $nodes } { $count ->
        [one] is
       *[other] are
    } being removed from the voters.
headline-becoming-learner = { $nodes } { $count ->
        [one] is becoming a learner
       *[other] are becoming learners
    }.
headline-removing-learner = { $nodes } { $count ->
        [one] is
       *[other] are
    } being removed from the learners.
headline-changing-voters = The voters are being changed to { $nodes }.
headline-now-voter = { $nodes } { $count ->
        [one] is now a voter
       *[other] are now voters
    }.
headline-no-longer-voter = { $nodes } { $count ->
        [one] is no longer a voter
       *[other] are no longer voters
    }.
headline-now-learner = { $nodes } { $count ->
        [one] is now a learner
       *[other] are now learners
    }.
headline-new-voters = The { $count ->
        [one] only voter is
       *[other] voters are
    } now { $nodes }.
headline-learner-left = { $nodes } { $count ->
        [one] is no longer a learner
       *[other] are no longer learners
    }.
headline-joint = Joint consensus is in effect.
headline-waits-to-vote = { $nodes } { $count ->
        [one] is waiting to become a voter
       *[other] are waiting to become voters
    }.
headline-change-waits = The membership change is not committed yet.
headline-transferring = { $leader } is transferring its leadership to { $node }.
headline-snapshot-taken = { $nodes } { $count ->
        [one] has
       *[other] have
    } taken a snapshot.
headline-snapshot-sent = { $leader } sends its snapshot to { $node }.
headline-snapshot-fetched = { $node } fetches a snapshot from { $leader }.
headline-snapshot-lost = The snapshot for { $node } was lost.
headline-snapshot-installed = { $node } has installed the leader’s snapshot.
headline-caught-up-by-snapshot = { $node } has caught up by installing a snapshot.
headline-caught-up = { $nodes } { $count ->
        [one] has
       *[other] have
    } caught up with the leader.
refused-write = { $node } refused the write
refused-change = { $node } refused the membership change
refused-request = { $node } refused the request
refused-unfinished-change = { $node } gave up the membership change
refused-unfinished-transfer = { $node } gave up the leadership transfer
refused-election = { $node } did not start an election
answer-won = { $node } won { $term }.
answer-committed = It was appended in { $term } and is now in { $count } { $count ->
        [one] log
       *[other] logs
    }.
answer-committed-later = It was appended in { $term } and committed together with a later { $entry_word } from { $later }.
answer-no-leader-possible = No new leader can be elected.
answer-failed-elections = Several elections failed
answer-failed-pre-votes = Several pre-votes failed
answer-undecided = { $writes } { $count ->
        [one] is
       *[other] are
    } on { $nodes }, and still undecided
recap-pending-line = Pending: { $list }
recap-pending = { $writes } on { $nodes }
recap-pending-list = { $first }; { $next }
answer-results = What happened since the question
answer-more-results = … and { $count } more results
answer-earlier-moves = … { $count ->
        [one] 1 earlier move
       *[other] { $count } earlier moves
    }
answer-earlier-events = … { $count ->
        [one] 1 earlier event
       *[other] { $count } earlier events
    }
answer-by-author = The author’s answer
recap-earlier-steps = … { $count } earlier steps
recap-more-entries = … and { $count } more { $count ->
        [one] { $entry_word }
       *[other] { $entries_word }
    }

## The reasons below a headline

because-violation = That violates { $property }.
because-stale = { $committed } was already committed.
because-needs-votes = It needs { $need } in all.
because-needs-pre-votes = It needs { $need } in all to start an election.
because-joint-votes = It still needs a yes from { $shortfall }.
because-each-needs = Each needs { $need ->
        [one] { $need } vote
       *[other] { $need } votes
    } in all.
because-split-vote = No candidate can get enough of the remaining votes.
because-too-few = It takes { $need } to elect a leader or to commit a write.
because-timed-out = It timed out before it had enough votes.
late-earlier-term = { $node } has left { $term } behind, so { $sender }’s response changes nothing.
late-after-win = { $node } has already won, so { $sender }’s response changes nothing.
late-repeated-vote = { $node } has already counted { $sender }’s vote, so this copy changes nothing.
late-not-counted = { $node } is no longer waiting for { $sender }’s response, so it changes nothing.
late-rejection = This rejection answers an earlier request of { $node }, so it changes nothing.
late-response = { $node } learns nothing new from this response, so it changes nothing.
late-receiver-down = { $node } is down, so { $sender }’s message is lost.
line-safe-write = { $write } is safe, but { $node } learns that only by committing a new { $entry_word } in its own { $term_word }.
because-leader-alive = The others still have a leader.
because-leader-not-missed = The others still believe that they have a leader.
because-elected = A majority voted for it in { $term }.
because-elected-alone = It is the only voter.
because-elected-jointly = Majorities of both the old and the new voters voted for it.
because-transferred = { $node } transferred the leadership to it.
because-deposed = Its later { $term_word } has deposed { $node }.
because-earlier-leaders = { $leader } has won { $term }, but { $nodes } { $count ->
        [one] is
       *[other] are
    } still in an earlier { $term_word }.
because-outlasted = It still has a majority without { $nodes }.
because-unheard-term = It steps down when it hears of { $term }.
because-predecessor-down = { $node }, the previous leader, is down.
because-term-from = It learned of { $term } from { $node }.
because-term = It learned of { $term }.
because-no-quorum = It had not heard from a majority.
because-too-few-fetches = Too few voters were fetching from it.
because-removed = It has committed its own removal.
because-shutdown = It was asked to shut down.
because-too-few-copies = It cannot commit until { $need } { $need ->
        [one] has
       *[other] have
    } it.
because-copies-blocked = It needs { $need }, but { $node } { $lack }.
because-joint-copies = It cannot commit until it reaches { $shortfall }.
because-rival-write = { $nodes } { $count ->
        [one] has
       *[other] have
    } { $other } at the same { $index_word }.
because-unheard = The leader has not heard that yet.
because-earlier-term = It is from an earlier { $term_word }, so { $node } can commit it only with a new { $entry_word } of its own.
because-majority = A majority has it.
because-majority-despite-down = A majority has it, although { $nodes } { $count ->
        [one] is
       *[other] are
    } down.
because-majority-despite-unreachable = A majority has it, although { $nodes } { $count ->
        [one] is
       *[other] are
    } out of reach.
because-only-voter = { $node } is the only voter.
because-inherited = { $node }, the new leader, inherited it from { $term }.
because-earlier-in-log = A commit covers the whole log before it.
because-replaced = It was never committed, and { $other } has replaced it on { $nodes }.
because-deleted = It was never committed, and is now gone from { $nodes }.
because-other-write = The cluster has committed { $other } at the same { $index_word } instead.
because-conflict = The cluster has committed { $entries_word } that conflict with it.
because-no-copy = It was never committed, and no log has it any more.
because-in-doubt = It does not know whether its earlier attempt succeeded.
because-retry-committed = Both the first attempt and the retry were committed.
because-two-entries = Two entries for the same request were committed.
because-session = It was committed twice, but the client’s session reveals the duplicate.
because-read-awaits-index = { $node } must first hear from the leader how much is committed.
because-read-awaits-commit = { $node } must first commit an entry from its own term.
because-read-awaits-confirmation = A majority must first confirm that { $node } is still the leader.
because-read-unconfirmed = { $node } cannot reach a majority to confirm that it is still the leader.
because-read-unheard = { $node } { $lack }, so it cannot confirm that it is still the leader.
because-read-awaits-apply = { $node } must first apply the committed entries.
because-read-awaits-entry = It goes through the log, so { $node } must first commit its entry.
because-read-confirmed = It first had a majority confirm that it is still the leader.
because-read-index = It first asked the leader how much is committed.
because-lease = It held a lease, so it did not have to ask the others.
because-own-state = It did not ask any other node.
because-joint = A decision needs { $old_need } of the { $old_count } old voters, and { $new_need } of the { $new_count } new ones.
because-change-in-effect = The leader already uses the new configuration, but has not committed it.
because-out-of-reach = { $node } cannot reach { $nodes }.
because-nodes-unheard = { $node } does not hear back from { $nodes }.
because-leader-out-of-reach = { $node } has asked the leader how much is committed, but cannot reach it.
because-leader-unheard = { $node } has asked the leader how much is committed, but the answer cannot get back.
because-lacks-entry-and-majority = { $node } must first commit an entry from its own term, but { $lack }.
because-paused = { $node } is paused.
because-message-held = The { $rpc } message is held.
because-message-lost = The { $rpc } message was lost, and nobody will send it again.
because-awaits-response = { $node } must first hear from { $nodes }.
because-must-catch-up = { $nodes } must first catch up with the leader’s log.
because-refuses-writes = Meanwhile, it refuses writes.
because-lacks-majority = { $node } { $lack }.
lack-unreached-majority = cannot reach a majority
lack-unheard-majority = does not hear back from a majority
lack-unreached-new-voters = { $node } cannot reach a majority of the new voters
lack-unheard-new-voters = { $node } does not hear back from a majority of the new voters
because-awaits-acknowledgements = A majority must first acknowledge the new configuration.
because-change-committed = The change is committed, and a majority is { $need } of { $count } { $count ->
        [one] voter
       *[other] voters
    }.
because-discarded = { $leader } has discarded the { $entries_word } that { $node } needs.
because-snapshot-lost = That node is still behind, so the leader must send it again.
because-snapshot-covers = The snapshot covers everything up to { $entry }.
because-snapshot-replaces = The snapshot replaces the log up to { $entry }.
because-new-disk = { $nodes } { $count ->
        [one] has lost its disk, so it is now an observer
       *[other] have lost their disks, so they are now observers
    } without a vote.
because-not-leader = It is not the leader.
because-no-known-leader = It does not know who the leader is.
because-transferring = It is transferring its leadership to { $node }.
because-no-takeover = { $node } did not take over in time.
because-not-voter = Only a voter may do that.
because-nothing-new = There is nothing new to put into a snapshot.
because-change-unfinished = The previous change is not committed yet.
because-change-too-early = It has not committed anything in its own { $term_word } yet.
because-voter-behind = The new voter had not caught up.
because-voter-silent = The new voter did not respond.
because-change-timed-out = It did not finish in time.
because-static-quorum = This cluster uses a static quorum.

## Events

brief-elected-alone = The node’s own vote is a majority.
brief-elected = { $leader } got the { $need } { $need ->
        [one] vote
       *[other] votes
    } it needed.
brief-forced-timeout = You timed out { $node }, so it starts an election.
brief-timeout = { $node } { GLOSSARY("election-timeout", "times out") } and starts an election.
brief-timed-out = { $node } times out and starts an election for { $term }.
brief-vote-received = { $candidate } receives a vote from { $from }.
brief-rejection-received = { $candidate } receives a rejection from { $from }.
brief-vote-granted = { $voter } votes for { $to }. Each node gets one { GLOSSARY("vote", "vote") } per { $term_word }.
brief-vote-rejected = { $voter } refuses to vote for { $to }.
brief-quorum-lost = { $node } is down. That leaves { $left } { $left ->
        [one] voter
       *[other] voters
    } running; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
brief-bare-quorum = { $node } is down. That leaves { $left } { $left ->
        [one] voter
       *[other] voters
    }, just enough for a majority.
brief-stopped = { $node } is down. That leaves { $left } voters running.
brief-down = { $nodes } is down.
brief-started = { $node } is running again in { $term }.
brief-healed = All nodes can reach each other again.
brief-partitioned = The network is partitioned.
brief-link-blocked = The link between { $from } and { $to } is blocked in both directions.
brief-links-blocked = There is no partition, but some links are blocked.
brief-steps-down-and-follows = { $node } steps down and follows { $leader } in { $term }.
brief-steps-down = { $node } steps down and is now in { $term }.
brief-follows = { $node } follows { $leader } in { $term }.
brief-all-follow = All other running nodes now recognize { $leader } as their leader.
brief-some-follow = { $count } of the { $all } other running nodes { $count ->
        [one] recognizes
       *[other] recognize
    } { $leader } as the leader.
brief-new-node = { $nodes } starts with an empty log. It is not a voter yet.
brief-commit-learned = The { $message } tells { $node } that { $writes } { $count ->
        [one] is
       *[other] are
    } committed.
brief-commit-known = { $nodes } now know that { $writes } { $count ->
        [one] is
       *[other] are
    } committed.
brief-stopped-by-partition = { $node }’s { $message } cannot cross the partition to { $nodes }.
brief-stopped-by-block = { $node }’s { $message } does not reach { $nodes }, because that link is blocked.
brief-lost-on-link = { $node }’s { $message } to { $nodes } is lost on the way.
brief-receiver-down = { $node }’s { $message } gets no answer, because { $nodes } is down.
brief-idle = Nothing has changed for { $duration }.
idle-long = a long time
brief-late-leader = { $node } receives a message that { $leader } sent before going down.
brief-term = { $node } is now in { $term }.
brief-committed = The write has reached a { GLOSSARY("majority", "majority") }, and the leader commits it.
brief-committed-entry = { $entry } has reached a { GLOSSARY("majority", "majority") }, and the leader commits it.
brief-conflicting-append = { $node } appends { $write }, which conflicts with the committed { GLOSSARY("log", "log") }.
brief-append = { $node } appends { $write } to its { GLOSSARY("log", "log") }.
brief-configuration = { $node } has the new configuration.
brief-log-changed = { $node }’s { GLOSSARY("log", "log") } has changed.
brief-truncates-to-leader = { $node } deletes { $entries_word } that conflict with the log of its { GLOSSARY("leader", "leader") }, { $leader }.
brief-truncates = { $node } deletes its conflicting { $entries_word }.
brief-start-alone = This cluster has one voter, which elects itself when it { GLOSSARY("election-timeout", "times out") }.
brief-start-kraft = These { $count } controllers need a leader, so the first to { GLOSSARY("election-timeout", "time out") } will ask for { GLOSSARY("vote", "votes") }.
brief-start-raft = These { $count } nodes need a leader, so the first to { GLOSSARY("election-timeout", "time out") } will ask for { GLOSSARY("vote", "votes") }.

## Stalls

stall-cannot-commit = New writes cannot commit
stall-no-leader = Nobody is getting elected
stall-unstable-leader = Leaders keep getting deposed
stall-no-commits = Writes are not committing
stall-by-membership-change = The membership change has stalled the cluster
stall-while-paused = { $symptom } while { $pause }

stall-too-few = { $running ->
        [0] no voters are running
        [one] only 1 voter is running, and { $need } are needed
       *[other] only { $running } voters are running, and { $need } are needed
    }
stall-too-few-old = { $running ->
        [0] none of the old voters is
        [one] only 1 of the old voters is
       *[other] only { $running } of the old voters are
    } running, and { $need } { $need ->
        [one] is
       *[other] are
    } needed
stall-too-few-new = { $running ->
        [0] none of the new voters is
        [one] only 1 of the new voters is
       *[other] only { $running } of the new voters are
    } running, and { $need } { $need ->
        [one] is
       *[other] are
    } needed
stall-lost-disks = { $nodes } lost { $count ->
        [one] its disk
       *[other] their disks
    }, which leaves too few nodes that can vote
stall-partitioned = no side of the partition can form a majority
stall-disconnected = no voter has a two-way connection to a majority
stall-isolated-leader = { $node } is still the leader but cannot exchange messages with a majority
stall-no-successor = { $node } is isolated from the majority, which has not elected a new leader yet
stall-paused-leader = no other node has taken over as the leader
stall-outdated-log = { $node } can reach a majority, but { $nodes } { $count ->
        [one] has a more up-to-date log
       *[other] have more up-to-date logs
    }
stall-unaware-voters = { $nodes } { $count ->
        [one] does not know that it is a voter and rejects
       *[other] do not know that they are voters and reject
    } every pre-vote
stall-disruptive = messages from { $leader } do not reach { $node }, which keeps starting elections
stall-removed-node = { $node } is no longer a voter but keeps starting elections
stall-latency = a round trip takes up to { $trip } ms, but a timeout can be as short as { $timeout } ms
stall-slow-acknowledgements = a round trip takes up to { $trip } ms, so the leader is still waiting for acknowledgements
stall-heartbeats = heartbeats are { $interval } ms apart, but an election timeout can be as short as { $timeout } ms
stall-fetch-wait = a Fetch can wait { $interval } ms at the leader but times out after { $timeout } ms
stall-narrow-timeouts = the election timeouts differ by at most { $spread } ms, so the vote keeps splitting
stall-clocks = { $count ->
        [one] the clock on { $nodes } runs
       *[other] the clocks on { $nodes } run
    } too fast or too slow for the timeouts
stall-loss = links lose up to { $percent }% of the messages
stall-cancelled-timer = a timer task on { $nodes } was cancelled
stall-older-entries = the uncommitted entries are from earlier terms and must wait for one from the current term
stall-unrepaired = { $nodes } lost acknowledged entries, which the leader does not resend under this run’s older rules
stall-redirected = { $node } keeps redirecting client { $client } to { $to }, which is not the leader
stall-client = client { $client } cannot exchange messages with the leader

stall-restart = Restart { $nodes }.
stall-restart-some = Restart { $count ->
        [one] one
       *[other] { $count }
    } of { $nodes }.
stall-resume = Resume { $nodes }.
stall-crash = Crash { $node }.
stall-heal = Heal the partition.
stall-restore-links = Restore the blocked links.
stall-reduce-loss = Reduce the message loss.
stall-lower-latency = Lower the latency, or use longer timeouts.
stall-reduce-latency = Lower the latency.
stall-check-quorum = With CheckQuorum, this leader would step down.
stall-pre-vote = PreVote protects a leader against such elections.
stall-shorten-heartbeats = Start a cluster with a shorter heartbeat interval.
stall-shorten-fetch-wait = Start a cluster with longer timeouts.
stall-widen-timeouts = Start a cluster with a wider range of election timeouts.
stall-reset-clocks = Reset the clock rates.
stall-submit = Submit a new write.
stall-wait = Wait for another election.
stall-no-known-repair = There is no known fix.
stall-no-repair = Restarting nodes will not help.
advice-let-time-pass = Time must pass first. Select Step or Play.
advice-successors-wait = The successors wait for their timers. Select Step or Play.
advice-release = Release the held message.
advice-read-again = This read will not be answered, so make another.
advice-commit-write = Commit a write, which will release the read.

## Reasons for a node's state

reason-down-empty = This node is down. It has persisted { $term }.
reason-down = This node is down. It has persisted { $term } and { $entries }.
reason-paused = This node is paused. Incoming messages are queued.
reason-leads-alone = This node leads a cluster with only one voter.
reason-leads = This leader can contact a majority of the { $voters } voters.
reason-isolated-leader = This leader cannot reach any other voter.
reason-unheard-leader = This leader does not hear back from any other voter.
reason-minority-leader = This leader and { $peers } make up only { $count } of the { $voters } voters.
reason-stale-leader = This leader has not learned of { $term } yet.
reason-candidate = This candidate has { $votes } { $votes ->
        [one] vote
       *[other] votes
    }; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
reason-follows = This node follows { $leader } and resets its timer whenever it hears from the leader.
reason-observes-many = This node keeps a copy of the log but is not one of the { $count } voters.
reason-observes = This node keeps a copy of the log. Only { $voters } can vote.
reason-waits = This node is waiting for a leader. If it times out first, it will start an election.
reason-minority = This node cannot contact a leader or a majority of the voters.
reason-would-lose = This node cannot win an election because too many voters have more up-to-date logs.
reason-resigned = This node has resigned and is asking the voters to elect a successor.
narration-client-searches = The client does not know who the leader is, so it tries { $node } first.

## The view of one node

viewpoint = Point of view
viewpoint-enter = See as this node
viewpoint-leave = Leave the view of this node
viewpoint-own = What { $node } knows
viewpoint-cluster = The whole cluster
viewpoint-you = you
viewpoint-just-now = just now
viewpoint-ago = { $seconds } s ago
viewpoint-never = no contact
viewpoint-led = led { $name } { $term }
viewpoint-was-candidate = was candidate
viewpoint-heard = { $node }; last message: { $message }
viewpoint-no-node = The link asks for the view of node “{ $value }”, but this cluster has nodes 1 to { $nodes }.
viewpoint-start = It has not received a message yet. A node sees only its own state and the messages that reach it.
viewpoint-down = { $node } is not running.
viewpoint-leads = { $node } believes that it leads { $term }.
viewpoint-candidate = { $node } is a candidate in { $term }.
viewpoint-prospective = { $node } is asking for pre-votes.
viewpoint-follows = { $node } believes that { $leader } leads { $term }.
viewpoint-no-leader = { $node } is not following a leader in { $term }.
table-unconfirmed = not known to be committed
table-withheld = commit status hidden
table-unknown = unknown
table-omitted = left out
viewpoint-left = Left run
viewpoint-right = Right run
