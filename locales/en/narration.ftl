### Headlines and narration.

violated-write-lost = { $write } was committed, but the new leader lacks it.
violated-election-safety = { $term } has two leaders.
violated-leader-append-only = A leader deleted or overwrote part of its log.
violated-log-matching = Two logs have { $entries_word } with the same { $index_word } and { $term_word } but are not identical up to that point.
violated-leader-completeness = A new leader lacks a committed { $entry_word }.
violated-state-machine-safety = Different { $entries_word } were committed at the same { $index_word }.
violated-same-state = Two state machines differ after applying the same number of { $entries_word }.
violated-discarded = { $node } discarded the committed { $entry }, leaving it on too few voters.
violated-monotonic-epoch = A node went back to an earlier { $term_word }.
violated-monotonic-commit = A node’s { $commit_word } went backwards.
violated-high-watermark-on-majority = A leader committed data that was not stored on a majority of the voters.
violated-leader-high-watermark = A leader’s { $commit_word } is below an earlier leader’s.
violated-linearizable-reads = A client read a stale value.
violated-stale-value = { $node } returned the stale value { $stale }, although { $committed } was already committed.
violated-exactly-once = A retried command was applied twice.

headline-violation = { $violation } That is a safety violation.
headline-committed = { $write } is committed.
headline-despite-down = A majority has it, although { $nodes } { $count ->
        [one] is
       *[other] are
    } down.
headline-despite-unreachable = A majority has it, although { $nodes } { $count ->
        [one] is
       *[other] are
    } out of reach.
headline-copies-not-counted = { $nodes } { $count ->
        [one] has
       *[other] have
    } it too, but only the voters’ copies count.
headline-inherited = { $node }, the new leader, inherited it from { $term }.
headline-also-commits = { $write } is committed, and that also commits { $other } from { $term }.
headline-also-commits-several = { $write } is committed, and that also commits { $count } writes from before { $term }.
headline-rival-write = { $write } is only on { $nodes }. { $rivals } { $count ->
        [one] has
       *[other] have
    } { $other } at the same { $index_word }.
headline-older-on-majority = { $write } is on a majority but is not committed, because it is from an earlier { $term_word }.
headline-overwritten = { $write } was on a majority but never committed. Now { $other } has overwritten it on { $nodes }.
headline-deleted = { $write } was on a majority but never committed. Now it has been deleted from { $nodes }.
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
headline-no-voters = No voters are running.
headline-too-few = Only { $left } { $left ->
        [one] voter is
       *[other] voters are
    } running; { $need } are needed.
headline-enough-votes = { $candidate } has { $votes } { $votes ->
        [one] vote
       *[other] votes
    }.
headline-candidate = { $votes ->
        [0] { $candidate } is a candidate with no votes yet. It needs { $need }.
       *[other] { $candidate } is a candidate with { $votes } { $votes ->
            [one] vote
           *[other] votes
        }. It needs { $need }.
    }
headline-candidates = { $candidates } are candidates. Each needs { $need } { $need ->
        [one] vote
       *[other] votes
    }.
election-can-win = { $nodes } can still win.
election-each-needs = Each needs { $need } { $need ->
        [one] vote
       *[other] votes
    }.
election-requests-votes = { $nodes } { $count ->
        [one] is
       *[other] are
    } requesting votes.
election-requests-pre-votes = { $nodes } { $count ->
        [one] is
       *[other] are
    } requesting pre-votes.
election-cannot-win = { $node } cannot win { $term }: { $reasons }.
election-cannot-win-pre-vote = { $node } cannot win this pre-vote: { $reasons }.
election-paused = { $nodes } cannot win this election while { $pause }.
election-paused-and = { $node } cannot win { $term } while { $pause }; as for the other voters, { $reasons }.
election-logs-behind = { $nodes } cannot win: too many voters have more up-to-date logs.
election-all-cut-off = { $nodes } cannot win: they cannot reach a majority.
election-too-few-left = { $nodes } cannot win: there are not enough votes left.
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
repeats-pre-votes-granted = { $nodes } granted { $count } pre-votes in a row.
repeats-rejections-sent = { $nodes } rejected { $count } requests in a row.
repeats-rejections-received = { $nodes } got { $count } rejections in a row.
repeats-pre-votes-received = { $nodes } got { $count } pre-votes in a row.
repeats-votes-received = { $nodes } got { $count } votes in a row.
headline-no-leader = There is no leader.
headline-controller-count = { $count ->
        [one] { $count } controller
       *[other] { $count } controllers
    }
headline-node-count = { $count ->
        [one] { $count } node
       *[other] { $count } nodes
    }
headline-replicating = { $write } has reached { $nodes }. It cannot commit until { $need } have it.
headline-older-term = { $write } has reached { $nodes }. It is from an earlier { $term_word }, so it cannot commit until the current { $term_word }’s first { $entry_word } does.
headline-replicated = { $write } has reached a majority ({ $nodes }).
headline-voter-count = { $count } { $count ->
        [one] voter
       *[other] voters
    }
headline-mixed-count = { $all } { $all ->
        [one] node
       *[other] nodes
    }, including { $count } { $count ->
        [one] voter
       *[other] voters
    }
headline-mixed-replicated = { $write } has reached { $count } nodes, including a majority of the voters.
headline-needs-voters = { $write } has reached { $nodes }. It cannot commit until { $need } { $need ->
        [one] voter has
       *[other] voters have
    } it.
headline-only-non-voters = { $write } has not reached a voter yet, and copies on non-voters do not count.
headline-joint-replicating = { $write } cannot commit until it reaches { $shortfall }.
headline-joint-replicated = { $write } has reached a majority of both the old and the new voters.
headline-joint-older-term = { $write } has reached enough old and new voters. It is from an earlier { $term_word }, so it cannot commit until the current { $term_word }’s first { $entry_word } does.
headline-joint-candidate = { $node } is a candidate and still needs a yes from { $shortfall }.
headline-joint-pre-vote = { $node } still needs pre-votes from { $shortfall }.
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
headline-joint-candidates = { $nodes } are candidates.
headline-leads-alone = { $leader }, the only voter, is the leader in { $term }.
headline-leads = { $leader } is the leader in { $term }.
headline-deposed-by = { $node } learned of { $term } from { $other } and stepped down.
headline-deposed = { $node } learned of { $term } and stepped down.
headline-transferred = { $node } stepped down to transfer its leadership to { $other }.
headline-without-quorum = { $node } stepped down because it had not heard from a majority.
headline-resigned-without-quorum = { $node } resigned because too few voters were fetching from it.
headline-removed = { $node } committed its own removal and stepped down. A majority is now { $need } of { $count } { $count ->
        [one] voter
       *[other] voters
    }.
headline-resigned-removed = { $node } committed its own removal and resigned. A majority is now { $need } of { $count } { $count ->
        [one] voter
       *[other] voters
    }.
headline-resigned = { $node } resigned on request, and asked the voters to elect a successor at once.
headline-resigned-for-shutdown = { $node } resigned in order to shut down, and asked the voters to elect a successor at once.
headline-stepped-down = { $node } stepped down.
headline-predecessor-down = { $node }, the previous leader, is down.
headline-predecessor-back = { $node }, the previous leader, is back as a follower.
headline-cut-off-pre-vote = { $nodes } { $count ->
        [one] is
       *[other] are
    } cut off and cannot win a pre-vote, so { $count ->
        [one] it stays
       *[other] they stay
    } in { $term }.
headline-cut-off-election = { $nodes } { $count ->
        [one] is
       *[other] are
    } cut off and cannot win an election.
headline-pre-vote-refused = { $nodes } did not win its pre-vote, because the others still have a leader.
headline-forgotten = { $node }’s log has lost { $writes }.
headline-retries = The client does not know whether { $write } was committed, so it tries again at { $node }.
headline-retry-applied-twice = { $write } is applied twice, because both the first attempt and the retry were committed.
headline-applied-twice = { $write } is applied twice, because two entries for the same request were committed.
headline-duplicate-skipped = { $write } was committed twice, but the client’s session keeps it from being applied again.
headline-read-awaits-index = The read waits, because { $node } must first ask the leader how much is committed.
headline-read-awaits-commit = The read waits until { $node } has committed an entry from its own term.
headline-read-awaits-confirmation = The read waits until a majority confirms that { $node } is still the leader.
headline-read-awaits-apply = The read waits until { $node } has applied the committed entries.
headline-read-awaits-entry = The read goes through the log, so it waits until { $node } has committed its entry.
headline-read-confirmed = A majority has confirmed that { $leader } still leads, so { $node } may answer the read.
headline-read-answered = { $node } answered the read with { $result }.
headline-read-after-confirmation = { $node } answered the read with { $result }, after a majority had confirmed that it still leads.
headline-read-at-follower = { $node } answered the read with { $result }, after asking the leader how much is committed.
headline-read-by-lease = { $node } holds a lease, so it answered the read with { $result } at once.
headline-read-local = { $node } answered the read with { $result }, without asking any other node.
headline-read-refused = { $node } refused the read, because it is not the leader.
headline-now-voter = { $nodes } { $count ->
        [one] is now a voter
       *[other] are now voters
    }.
headline-no-longer-voter = { $nodes } { $count ->
        [one] is no longer a voter
       *[other] are no longer voters
    }.
headline-now-learner = { $nodes } now { $count ->
        [one] receives the log as a learner
       *[other] receive the log as learners
    }, without a vote.
headline-learner-left = { $nodes } { $count ->
        [one] is no longer a learner
       *[other] are no longer learners
    }.
headline-configuration-used = The change is not committed yet, but is already in effect: a majority is { $need } of { $count } { $count ->
        [one] voter
       *[other] voters
    }.
headline-configuration-committed = The change is committed, and a majority is { $need } of { $count } { $count ->
        [one] voter
       *[other] voters
    }.
headline-joint = Joint consensus is in effect. A decision needs { $old_need } of the { $old_count } old voters, and { $new_need } of the { $new_count } new ones.
headline-snapshot-taken = { $nodes } { $count ->
        [one] has
       *[other] have
    } taken a snapshot of everything up to { $entry }.
headline-log-compacted = { $nodes } { $count ->
        [one] has replaced its log
       *[other] have replaced their logs
    } up to { $entry } with a snapshot.
headline-snapshot-sent = { $leader } has discarded the { $entries_word } that { $node } needs, so it sends its snapshot.
headline-snapshot-fetched = { $leader } has discarded the { $entries_word } that { $node } needs, so that node fetches a snapshot.
headline-snapshot-installed = { $nodes } has installed the leader’s snapshot of everything up to { $entry }.
headline-caught-up-by-snapshot = { $nodes } has caught up by installing the leader’s snapshot of everything up to { $entry }.
headline-caught-up = { $nodes } { $count ->
        [one] has
       *[other] have
    } caught up with { $leader }, the leader in { $term }.
answer-won = { $node } won { $term }.
answer-lost = { $node } did not win { $term }.
answer-lost-pre-vote = { $node } did not win its pre-vote.
answer-timed-out = It timed out before it had enough votes.
answer-committed = It was appended in { $term } and is now in { $count } { $count ->
        [one] log
       *[other] logs
    }.
answer-committed-later = It was appended in { $term } and committed together with a later { $entry_word } from { $later }.
answer-results = What happened since the question
answer-more-results = … and { $count } more results
answer-undecided = { $writes } { $count ->
        [one] is
       *[other] are
    } still undecided
headline-unapplied = { $write } is committed, but { $leader }, the leader, will not know that until it commits an entry from { $term }.

remark-already-voted = { $node } refused to vote for { $other }, because it had voted for { $rival }.
remark-vote-kept = { $node } refused to vote for { $other }: it has kept its vote for { $rival } across its restart.
remark-log-behind = { $nodes } refused to vote for { $other }, whose log was less up-to-date.
remark-leader-active = { $nodes } ignored the vote request from { $other }, to protect a leader that may still be active.
remark-earlier-term = { $nodes } rejected a request from { $other }, because it was from an earlier { $term_word }.
remark-ignored-earlier-term = { $node } ignored a late { $message } from { $other }, because { $term } is over.
remark-ignored-records = { $node } ignored the records in a response that it was no longer waiting for.
remark-knew-entries = { $nodes } received entries that { $count ->
        [one] it
       *[other] they
    } already had, and left { $count ->
        [one] its log
       *[other] their logs
    } unchanged.
remark-repeated-vote = { $node } was asked again, and repeated its vote for { $other }.
remark-knew-vote = { $node } received { $other }’s vote twice, but counts it only once.
remark-log-mismatch = { $nodes } rejected an AppendEntries that failed the consistency check.
remark-backtracked = The consistency check failed on { $nodes } at first, so the leader went back in its log.
remark-diverging-log = { $nodes } answered a Fetch from { $other } with the offset at which their logs diverge.
remark-not-leader = { $nodes } refused a client’s request, because only the leader may handle it.
remark-transferring = { $nodes } refused a request while it was transferring its leadership to { $other }.
remark-unfinished-transfer = { $nodes } gave up transferring its leadership, because { $other } did not take over in time.
remark-not-voter = { $nodes } timed out but started no election, because only voters may.
remark-change-unfinished = { $node } refused a membership change, because the previous one was not committed yet.
remark-change-too-early = { $node } refused a membership change, because it had committed nothing in its { $term_word } yet.
remark-change-behind = { $node } gave up a membership change, because the new voter had not caught up.
remark-change-unreachable = { $node } gave up a membership change, because the new voter did not respond.
remark-change-static = { $node } refused a membership change, because this cluster uses a static quorum.
remark-change-refused = { $node } did not carry out a membership change.
remark-no-heartbeat = { $nodes } timed out without a heartbeat, although { $leader } had not crashed.
remark-fetch-timeout = { $nodes } could not fetch from { $leader } within the fetch timeout.
remark-found-leader = { $nodes } { $count ->
        [one] has
       *[other] have
    } found the leader without an election.
remark-wiped = { $node } restarted with an empty disk, and so lost its { $term_word }, vote and log.
remark-wiped-earlier = { $nodes } had restarted with { $count ->
        [one] an empty disk
       *[other] empty disks
    }.
remark-paused = { $nodes } { $count ->
        [one] is
       *[other] are
    } paused, and { $count ->
        [one] handles
       *[other] handle
    } no messages.
remark-resumed = { $node } has resumed after a pause.
remark-fast-clock = { $nodes } timed out on a faster clock, although { $leader } had not crashed.
remark-leader-paused = { $nodes } timed out, and { $leader }, the previous leader, is paused.
remark-not-resumed = { $node } restarted, but did not resume leading { $term }.
remark-replayed = { $node } has learned what is committed, and has rebuilt its state machine from its own log.
remark-restarted-unaware = { $node } restarted with the { $term_word }, vote and log on its disk, but has yet to learn what is committed.
remark-restarted = { $node } restarted with the { $term_word }, vote and log on its disk.
remark-outlasted = It still has a majority without { $nodes }.
remark-majority-lost = It can no longer reach a majority.
remark-rivals-follow = { $nodes } lost that election, and now { $count ->
        [one] follows
       *[other] follow
    } it.
remark-deposed = Its later { $term_word } has deposed { $node }.
remark-term-without-leader = { $term } passed without a leader.
remark-after-drop = { $nodes } received it in a later message, after one was dropped.
remark-doomed = { $writes } can no longer commit.
remark-unheard-majority = The leader has not heard that, so it cannot commit it yet.
remark-awaits-reply = The client has not heard that yet, and will retry if no reply reaches it.
remark-no-op-appended = It has appended a no-op entry, to find out which entries are committed.
remark-no-op-committed = It has committed a no-op entry, and so knows which entries are committed.
remark-next-fetch = Their next Fetch requests acknowledge it, which moves the high watermark.
remark-awaits-fetch = A follower gets it only in the response to a Fetch.
remark-read-cut-off = It cannot reach a majority, so heal the network to end the wait.
remark-read-needs-write = Committing a write will release it.
remark-earlier-writes = So { $count ->
        [one] is
       *[other] are
    } { $writes }, earlier in the log.
remark-all-followers = all followers
remark-commit-learned = { $nodes } { $count ->
        [one] has
       *[other] have
    } since learned that from a later message.
remark-high-watermark = A majority has fetched it, which moved the high watermark.
remark-high-watermark-learned = A majority has fetched it, and { $nodes } { $count ->
        [one] has
       *[other] have
    } learned the new high watermark.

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
brief-lost-to-write = It was appended in { $term } but never committed. The cluster has since committed { $other } at the same { $index_word }.
brief-lost = It was appended in { $term } but never committed. The cluster has since committed conflicting { $entries_word }.
brief-lost-without-copy = It was appended in { $term } but never committed, and no log has it any more.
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
brief-start-kraft = These { $count } controllers replicate one log and need a leader. The first to { GLOSSARY("election-timeout", "time out") } asks for { GLOSSARY("vote", "votes") }.
brief-start-raft = These { $count } nodes replicate one log and need a leader. The first to { GLOSSARY("election-timeout", "time out") } asks for { GLOSSARY("vote", "votes") }.

## Stalls

stall-cannot-commit = New writes cannot commit
stall-no-leader = Nobody is getting elected
stall-unstable-leader = Leaders keep getting deposed
stall-no-commits = Writes are not committing
stall-while-paused = { $symptom } while { $pause }: { $cause }.
stall-read = A pending read also needs a majority, so its client has to wait.
stall-lease-read = A pending read has to wait too, since a lease cannot be renewed without a majority.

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
stall-client = client { $client } cannot reach the leader

stall-restart = Restart { $nodes }.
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

## Reasons for a node's state

reason-down-empty = This node is down. It has persisted { $term }.
reason-down = This node is down. It has persisted { $term } and { $entries }.
reason-paused = This node is paused. Incoming messages are queued.
reason-leads-alone = This node leads a cluster with only one voter.
reason-leads = This leader can contact a majority of the { $voters } voters.
reason-isolated-leader = This leader cannot reach any other voter.
reason-minority-leader = This leader and { $peers } make up only { $count } of the { $voters } voters.
reason-stale-leader = This leader has not learned of { $term } yet.
reason-candidate = This candidate has { $votes } { $votes ->
        [one] vote
       *[other] votes
    }; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
reason-cannot-win = This candidate cannot win in this { $term_word } because too many nodes voted for others.
reason-follows = This node follows { $leader } and resets its timer whenever it hears from the leader.
reason-observes-many = This node keeps a copy of the log but is not one of the { $count } voters.
reason-observes = This node keeps a copy of the log. Only { $voters } can vote.
reason-waits = This node is waiting for a leader. If it times out first, it will start an election.
reason-minority = This node cannot contact a leader or a majority of the voters.
reason-would-lose = This node cannot win an election because too many voters have more up-to-date logs.
reason-resigned = This node has resigned and is asking the voters to elect a successor.
narration-client-searches = The client does not know who the leader is, so it tries { $node } first. Press Play to watch it search for the leader.
narration-too-early = The voters have just heard from their leader, so they refuse a candidate. Time must pass first: select Step or Play.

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
