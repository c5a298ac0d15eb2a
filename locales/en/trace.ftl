### Log import.

## Events

trace-event-timeout = { $node } times out.
trace-event-lost-leader = { $node } no longer regards { $peer } as the leader.
trace-event-steps-down = { $node } steps down.
trace-event-tally = { $node } has { $count ->
        [one] one vote
       *[other] { $count } votes
    }.
trace-event-pre-vote-tally = { $node } has { $count ->
        [one] one pre-vote
       *[other] { $count } pre-votes
    }.
trace-event-quorum-size = { $node } needs { $count ->
        [one] one vote
       *[other] { $count } votes
    }.
trace-event-higher-term = { $node } learns of { $term } from { $peer }.
trace-event-ignored-vote = { $node } ignores a vote request from { $peer } because it recently heard from a leader.
trace-event-quorum-lost = { $node } steps down because it has not heard from a majority.
trace-event-transfer = { $node } is transferring leadership.
trace-event-timeout-now = { $node } receives TimeoutNow from { $peer }.
trace-event-unreachable = { $node } cannot reach { $peer }.
trace-event-reachable = { $node } is connected to { $peer }.
trace-event-shutting-down = { $node } is shutting down.
trace-event-initializing = { $node } loads its persistent state.
trace-event-new-server = { $node } starts with no stored state.
trace-event-log-lost = { $node } is told to commit index { $commit }, but its log ends at index { $last }.
trace-event-gap = The log output of { $node } may be missing lines at this point.
trace-event-has-leader = { $node } follows a leader.
trace-event-newer-term = { $node } learns that a peer has a higher term.
trace-event-transferred = { $node } has transferred leadership.
trace-event-transfer-failed = { $node } fails to transfer leadership.
trace-event-forced = { $node } starts with a configuration that an operator has forced.
trace-event-no-leader = { $node } has no leader.
trace-event-returns = { $node } gives up its pre-vote, and tries its last leader again.
trace-event-aborts = { $node } times out, but cannot start an election.
trace-event-pause = { $node } logs nothing more until it restarts.
trace-event-own-vote = { $node } counts its own vote.
trace-event-own-entries = { $node } has persisted its entries.
trace-event-follows = { $node } follows { $peer }.
trace-event-leads = { $node } is the leader in { $term }.
trace-event-is-leader = { $node } is the leader.
trace-event-campaigns = { $node } starts an election for { $term }.
trace-event-in-term = { $node } is in { $term }.
trace-event-configuration = { $node } has a configuration with { $count ->
        [one] one voter
       *[other] { $count } voters
    }.

## Cluster view

trace-no-leader = There is no leader.
trace-assumed-no-leader = The replay shows no leader, but the cluster may have one.
trace-assumed-not-cut-off = The replay shows no leader, but { $nodes } may only be cut off from one.
trace-leader-unknown = The log files show no leader yet.
trace-outage = No leader for { $duration }
trace-silent = silent
trace-stopped = stopped

## Election table

trace-elections = Elections
trace-no-elections = The log files show no elections.
trace-column-leader = Leader
trace-column-time = Elected at
trace-column-cause = Cause
trace-column-leaderless = No leader for
trace-column-line = Line
trace-none = none
trace-unknown = unknown
trace-elected-by = { $time } or earlier
trace-end = end of log
trace-at-least = at least { $duration }
trace-at-most = at most { $duration }
trace-between = { $shortest } to { $longest }
trace-on-one-node = unknown ({ $duration } on { $node })
trace-since-step-down = { $duration } since { $node } stepped down
trace-old-leader = the leader
trace-cause-unknown = not recognized
trace-cause-startup = cluster start
trace-cause-timeout = timeout waiting for { $leader }
trace-cause-unreachable = connection to { $leader } lost
trace-cause-transfer = { $leader } transferred leadership
trace-cause-stopped = { $leader } stopped
trace-cause-shutdown = { $leader } shut down
trace-cause-shutdown-transfer = { $leader } shut down and transferred leadership
trace-cause-quorum-lost = { $leader } lost contact with a majority
trace-cause-higher-term = { $leader } stepped down: { $peer } had a higher term
trace-cause-restart = { $leader } restarted
trace-cause-stepped-down = { $leader } stepped down
trace-cause-all-restarted = all nodes restarted
trace-cause-nodes-restarted = { $nodes } were down together and restarted
trace-cause-forced = a new cluster was forced on { $node }
trace-cause-no-peers = { $node } aborted its election: no known peers
trace-cause-not-voter = { $node } aborted its election: not a voter in a stable configuration
trace-cause-rejected = { $node } is rejected as a candidate
trace-this-server = this server
trace-other-node = another node
trace-after-unlisted = { $cause }; earlier elections may be missing
trace-cause-no-quorum = { $cause }; no quorum without { $nodes }
trace-cause-no-contact = { $cause }; no contact with { $nodes }
trace-cause-open = { $cause }; open: { $readings }
trace-two-readings = The logs leave two readings open: { $readings }.
trace-open-cut-off = { $nodes } may have been cut off, or { $others } may have been down
trace-open-successor = another node may have been the leader, or the cluster may have had none
trace-names-and = { $list } and { $last }
trace-own-view = { $node } had no leader for { $duration }.
trace-own-view-untimed = { $node } had no leader.
trace-established = The cluster had no leader for at least { $duration }.
trace-established-untimed = The cluster had no leader.

## Report

trace-section = Run { $number }
trace-restart-snapshot = restored from a snapshot
trace-restart-reformatted = reformatted
trace-restart-empty = restarted without data
trace-restart-older = restarted with older data
trace-restart-title = { $title }, { $reason }
trace-restart-note = A new history starts here ({ $reason }). Its terms may repeat earlier ones, and earlier entries may be lost.
trace-reformatted = Reformatted while the cluster kept running: { $nodes }. A node with a new directory ID is checked as a new replica.
trace-summary = Recognized { $understood } of { $lines ->
        [one] 1 line
       *[other] { $lines } lines
    }.
trace-rejected = { $count ->
        [one] One trace line was
       *[other] { $count } trace lines were
    } rejected, so the result is incomplete.
trace-between-tests = { $count ->
        [one] One line between two tests was
       *[other] { $count } lines between tests were
    } not checked.
trace-unattributed = { $count ->
        [one] One Raft line was
       *[other] { $count } Raft lines were
    } left out because the node is unknown (first: { $place }), so causes may be missing. Import one file per server.
trace-copy = { $copy } was left out as a copy, because { $original } has all of its lines.
trace-undecodable = { $count ->
        [one] One line has
       *[other] { $count } lines have
    } unreadable characters (first: { $place }). Names may be misread and lines missed, so the result may be incomplete. Save the log as UTF-8 and import it again.
trace-unmatched-patterns = { $count ->
        [one] Pattern { $numbers }
       *[other] Patterns { $numbers }
    } matched no line. If the log has such lines, they were not checked.
trace-failed-without-calls = { $title } failed, and none of its calls was recorded (the tester’s message: { $message }).
trace-unnamed-test = A test
trace-no-times = At least one file has no timestamps, so no durations are shown.
trace-coarse = The timestamps have a resolution of one second.
trace-zone = Times are in { $zone }.
trace-moved = The clocks disagree: { $count ->
        [one] one event was reordered to follow its cause
       *[other] { $count } events were reordered to follow their causes
    }. Durations are approximate.
trace-omitted-observers = { $count ->
        [one] One observer is
       *[other] { $count } observers are
    } not shown.
trace-ending = How the log ends
trace-last-in-term = { $what } in { $term }
trace-last-before-end = { $what }, { $duration } before the end.
trace-last-at-end = { $what }, at the end.
trace-last-untimed = { $what }.
trace-last-led = Last seen as the leader
trace-last-heard = Last heard from { $leader } as the leader
trace-last-named = Last named { $leader } as the leader
trace-last-had-leader = Last seen with a leader
trace-last-timeout = Last timed out
trace-last-pre-vote = Last requested pre-votes
trace-last-campaign = Last started an election
trace-last-started = Started
trace-last-stopped = Stopped
trace-last-leaderless = First seen without a leader
trace-last-no-peers = Aborted an election because it knows no peers
trace-last-not-voter = Aborted an election because it is not a voter in a stable configuration
trace-last-granted = Granted by { $nodes }.
trace-last-rejected = Rejected by { $nodes }.
trace-last-unreachable = It could not reach { $nodes }.
trace-last-undelivered = No reply arrived from { $nodes }.
trace-last-unanswered = The log shows no answer from { $nodes }.
trace-last-no-replies = The log shows no answers.
trace-last-no-lines = No line is known to be its own.
trace-last-no-leader = No line shows it with a current leader.
trace-last-no-campaign = No line shows it starting an election.
trace-unchecked = Not checked
trace-unchecked-one-leader = Cannot check for two leaders in one term: no node logs that it leads a term, and a follower’s word is not used as proof.
trace-unchecked-conflict = The logs name different leaders of { $term }, but a follower’s word is not used as proof. To check for two leaders, import the logs of { $nodes } from that time.
trace-unchecked-one-vote = Cannot check for double voting: no line shows a granted vote and its term.
trace-unchecked-up-to-date = Cannot check the election restriction: the files do not record granted votes or the last entries of voters or candidates.
trace-unchecked-persistence = Cannot check persistence: the files do not record node restarts or term numbers.
trace-unchecked-replication = Cannot check log replication: this needs replication messages, either complete and with ids, results and the terms of their entries, or with the nodes’ last log indexes.
trace-unchecked-commit = Cannot check the commit rules: this needs replication messages, either with the nodes’ commit indexes, or complete from the start of the cluster and with ids and results.
trace-unchecked-follower-commit = Cannot check the commit indexes of followers: messages show only the leader’s.
trace-unchecked-apply = Cannot check that entries are applied in order: this needs a line for each start of a node and for each applied entry.
trace-unchecked-majority = Cannot check the winner’s majority in { $count } of { $total ->
        [one] 1 election
       *[other] { $total } elections
    }: the files do not record the votes or the voter set.
trace-unchecked-kafka-majority = Cannot check the winner’s majority in { $count } of { $total ->
        [one] 1 election
       *[other] { $total } elections
    }: Raftwerk does not count the votes in Kafka’s logs.
trace-unchecked-elections = Elections may be missing from the table, because the log files do not cover all nodes at all times.
trace-unchecked-nodes = Cannot check nodes that are not known to have written any of the lines: { $nodes }.
trace-evidence = Evidence
trace-line = Line { $number }

## Messages and other events

trace-event-start = { $node } starts.
trace-event-stop = { $node } stops.
trace-event-apply = { $node } applies entry { $index }.
trace-event-state = { $node } reports its state.
trace-event-pre-vote = { $node } starts a pre-vote.
trace-event-sends = { $node } sends { $rpc } to { $peer }.
trace-event-votes = { $node } votes for { $peer }.
trace-event-accepts = { $node } accepts { $rpc } from { $peer }.
trace-event-rejects = { $node } rejects { $rpc } from { $peer }.
trace-event-replies = { $node } replies to { $rpc } from { $peer }.
trace-event-receives = { $node } receives { $rpc } from { $peer }.
trace-event-receives-reply = { $node } receives the reply to { $rpc } from { $peer }.
trace-event-new-voters = { $node } has a new configuration: { $voters }.
trace-note-timeout = timeout
trace-note-start = start
trace-note-stop = stop
trace-note-shutdown = shutdown
trace-note-transfer = transfer
trace-note-unreachable = lost { $peer }

## Violations

trace-fault-voted-twice = { $node } votes for { $second } in term { $term }, but has already voted for { $first }.
trace-fault-older-log = { $node } votes for { $peer }, whose log is less up-to-date than its own.
trace-fault-kept-vote = { $node } rejects a vote request from { $peer } in term { $term }, although it has not voted in that term and the candidate’s log is at least as up-to-date as its own.
trace-fault-no-majority = { $node } becomes leader of term { $term } with only { $have } { $have ->
        [one] vote
       *[other] votes
    }; { $need } are needed.
trace-fault-assumed-voters = The logs list no voters, so this assumes that every node so far is one.
trace-fault-second-leader = { $node } becomes leader of term { $term }, but { $peer } was already elected in that term.
trace-fault-term-fell = { $node }’s term decreases from { $from } to { $to }.
trace-fault-ignored-term = { $node } received a message with term { $told } but remains in term { $term }.
trace-fault-old-leader = { $node } is in term { $term }, but accepts entries from the leader of term { $old }.
trace-fault-no-match = { $node } accepts entries after index { $index }, although its log does not match the leader’s at that index.
trace-fault-cut-log = { $node } truncates its log although no entry conflicts with the leader’s log: its last index drops from { $from } to { $to }.
trace-fault-commit-too-far = { $node } commits index { $index }, but its log is known to match the leader’s only up to index { $agrees }.
trace-fault-commit-old-term = { $node } commits the entry at index { $index }, which is from an earlier term, without committing an entry from its current term.
trace-fault-commit-no-majority = { $node } commits index { $index }, although it is acknowledged by only { $have } { $have ->
        [one] node
       *[other] nodes
    }, including the leader; { $need } are needed.
trace-fault-commit-other = { $node } commits an entry at index { $index }, where a different entry was already committed.
trace-fault-forgot-term = { $node } was in term { $from } before its restart, but is now in term { $to }.
trace-fault-forgot-vote = { $node } restarted and lost the vote it had cast in term { $term }.
trace-fault-forgot-log = { $node } acknowledged entries up to index { $from }, but its log now ends at index { $to }.
trace-fault-apply-order = { $node } applies index { $index } instead of index { $next }.
trace-fault-apply-early = { $node } applies the entry at index { $index }, but its commit index is { $commit }.
trace-fault-voted-then-campaigned = { $node } votes for itself in term { $term }, but has already voted for { $first }.
trace-fault-campaigned-then-voted = { $node } votes for { $second } in term { $term }, but has already voted for itself.
trace-fault-older-entry = { $node } votes for { $peer }, whose last entry ({ $candidate }) is less up-to-date than an entry in its own log ({ $voter }).
trace-fault-second-sender = { $node } acts as the leader of term { $term }, but { $peer } has already acted as that term’s leader.
trace-fault-never-campaigned = { $node } acts as the leader of term { $term }, but never campaigned in it: it adopted that term from a message.
trace-fault-other-never-campaigned = { $node } leads term { $term }, but { $peer } has already acted as its leader. { $peer } never campaigned in that term: it adopted the term from a message.
trace-fault-old-candidate = { $node } has reached term { $term }, but grants a vote for term { $old }.
trace-fault-old-heartbeat = { $node } has reached term { $term }, but accepts a heartbeat from the leader of term { $old }.
trace-fault-old-request = { $node } has reached term { $term }, but accepts { $rpc } from the leader of term { $old }.
trace-fault-heartbeat-no-match = { $node } accepts a heartbeat with prevLogIndex { $index }, although its log does not match the leader’s at that index.
trace-fault-rejected-stored = { $node } rejects AppendEntries with prevLogIndex { $index }, although it had acknowledged that entry and no conflict has replaced it.
trace-fault-rejected-after-restart = After a restart, { $node } rejects AppendEntries with prevLogIndex { $index }, although it had acknowledged that entry.
trace-fault-advertised = { $node } requests votes with a last entry ({ $sent }) that is older than one it had sent or acknowledged ({ $known }).
trace-fault-advertised-after-restart = After a restart, { $node } requests votes with a last entry ({ $sent }) that is older than one it had acknowledged ({ $known }).
trace-fault-repeated-term = { $node } had reached term { $from } before its restart, but now starts an election for term { $to }.
trace-fault-replaced = { $node } leads term { $term } with an entry of term { $sent } at index { $index }, where an entry of term { $committed } was committed.
trace-rule-one-vote = Raft §5.2: at most one vote per node per term
trace-rule-up-to-date = Raft §5.4.1: election restriction
trace-rule-last-entry = Raft Figure 2: RequestVote states the candidate’s last entry
trace-rule-new-vote = Raft Figure 2: a node that has not voted in a term grants its vote to an up-to-date candidate
trace-rule-majority = Raft §5.2: a leader needs votes from a majority in its term
trace-rule-one-leader = Raft §5.2: at most one leader per term
trace-rule-monotonic = Raft §5.1: terms never decrease
trace-rule-adopt = Raft §5.1: a node adopts any higher term that it sees
trace-rule-stale = Raft §5.1: requests with a stale term are rejected
trace-rule-consistency = Raft §5.3: consistency check
trace-rule-conflict = Raft Figure 2: a follower truncates its log only when entries conflict
trace-rule-follower-commit = Raft Figure 2: a follower never advances its commit index past the last new entry
trace-rule-current-term = Raft §5.4.2: only entries from the current term are committed by counting replicas
trace-rule-commit = Raft §5.3: an entry must be stored on a majority of the voters to be committed
trace-rule-durable = Raft §5.4: committed entries never change
trace-rule-persist = Raft Figure 2: a node persists its term, vote and log before responding
trace-rule-apply-order = Raft §5.3: entries are applied in log order
trace-rule-apply-committed = Raft §5.3: only committed entries are applied

## The verdict

trace-verdict-none = No violations found
trace-verdict-failed = The test failed, but no violation was found
trace-verdict-passed = { $count ->
        [one] 1 violation
       *[other] { $count } violations
    }, although the test passed
trace-verdict-failed-with = { $count ->
        [one] 1 violation
       *[other] { $count } violations
    }, and the test failed
trace-verdict-partial = Some rules could not be checked; see the list below.
trace-test-failed = failed
trace-verdict-no-calls = No call was recorded
trace-test-message = The tester reports: { $message }
trace-test-apply-error = Applied entries are not recorded. If no violation explains this error, check how followers set commitIndex, and the loop that applies entries and snapshots.
trace-test-panic = The messages do not show the cause of the panic. Start at its first frame.
trace-test-incomplete = The recording is incomplete and does not show the cause.
trace-test-unexplained = The log does not show the cause. It may be in code that sends no message, such as timers, locks or the apply loop.
trace-counterexample = Simulate a counterexample (new tab)
trace-replay-violation = Show in the replay
trace-state-before = Nodes before the violation ({ $line })
trace-state-at = Nodes at the violation ({ $line })
trace-cited-lines = The cited lines
trace-later-violations = Later violations
trace-later-violations-note = They may follow from the first one.
trace-violation-group = { $rule } ({ $count })
trace-name-rule = Rule
trace-name-handler = Where to look
trace-name-candidate-entry = Candidate’s last entry
trace-name-voter-entry = Voter’s last known entry
trace-name-previous = Request’s previous entry
trace-name-own-entry = Own entry at index { $index }
trace-name-stored-up-to = Its earlier log reached
trace-name-requested-entry = Last entry in the request
trace-name-committed = Committed entry
trace-name-replacement = Its replacement
trace-name-leader-term = Leader’s term
trace-name-acknowledged = { $node } acknowledged
trace-name-first-vote = First vote
trace-name-second-vote = Second vote
trace-name-request-term = Request’s term
trace-name-own-term = Own term
trace-name-votes = Votes, with its own
trace-name-majority = Majority
trace-value-entry = term { $term }, index { $index }
trace-value-no-entry = none
trace-value-term = term { $term }
trace-value-index = index { $index }
trace-value-up-to = up to index { $index }
trace-value-nothing = nothing in this term
trace-value-ends = none; the log has no entry after index { $index }
trace-value-terms-up-to = none, or term { $term } at most
trace-field-heartbeat = AppendEntries (heartbeat)
trace-field-matched = (up to index { $index })
trace-field-entries = ({ $count ->
        [one] 1 entry
       *[other] { $count } entries
    })
trace-field-disconnected = (not delivered)
trace-handler-vote = The RequestVote handler, and wherever votedFor is set
trace-handler-vote-response = The handling of RequestVote replies
trace-handler-append = The AppendEntries handler
trace-handler-append-response = The handling of AppendEntries replies: matchIndex and commitIndex
trace-handler-election = The RequestVote handler and the counting of votes; also read the term under the lock that guards the role
trace-handler-term = The comparison of terms in every request and reply
trace-handler-persistence = The saving and loading of currentTerm, votedFor and the log
trace-handler-durability = The comparison of logs in the RequestVote handler, the commit rule, and persistence
trace-handler-apply = The loop that applies committed entries
trace-handler-truncation = The AppendEntries handler, which may have truncated the log at the cited shorter request; otherwise the RequestVote handler
trace-handler-vote-or-persistence = The RequestVote handler, and the saving and loading of the log
trace-handler-earlier-grants = The handling of RequestVote replies: the cited votes from earlier terms must not count
trace-handler-deposed-leader = The code that sends AppendEntries: check the role under the same lock as the term, and step down when the term rises
trace-handler-follower-commit = The AppendEntries handler, where a follower sets commitIndex: this leader had no reply yet. Otherwise the initial matchIndex
trace-handler-request-fields = The fields lastLogIndex and lastLogTerm, where the RequestVote request is built

## Hints and notes

trace-hints = Hints
trace-hint-refusals = { $node } rejects { $count } consecutive AppendEntries from { $leader } in term { $term }, for { $seconds } seconds until the run ends.
trace-hint-refusals-index = The last one has prevLogIndex { $index }.
trace-hint-refusals-advice = Check how the leader lowers nextIndex after a rejection.
trace-hint-never-campaigns = { $node } rejects vote requests in { $terms } terms over { $seconds } seconds and never starts an election itself.
trace-hint-never-campaigns-advice = Check that the election timer is not reset when a vote is rejected, or when only the term changes.
trace-hint-silent-leader = { $node } leads term { $term }, but sends { $peer } nothing until { $peer } starts an election. This happens in { $count } terms.
trace-hint-waiting-leader-advice = Its last request is unanswered, so it may be waiting for an unreachable peer. Send each request in its own goroutine, without holding the lock.
trace-hint-silent-leader-advice = Check that heartbeats are sent periodically, and more often than the election timeout.
trace-hint-commit-stalls = A majority has acknowledged index { $index } to { $node } in term { $term }, but { $ms } ms later its leaderCommit is still { $commit }.
trace-hint-commit-stalls-advice = Check the commit rule in the handling of AppendEntries replies, and that it does not wait for an unreachable peer.
trace-hint-never-leads = Candidates receive a majority of the votes in { $terms } terms, most recently { $node }, but none sends AppendEntries.
trace-hint-never-leads-advice = Check that a candidate counts votes without waiting for all replies, and that a new leader sends heartbeats at once.
trace-hint-no-winner = A majority answers candidates in { $terms } terms, most recently { $node }, but none becomes leader.
trace-hint-no-winner-advice = Check that votedFor is cleared in a new term, that election timeouts are random, and that votes are counted correctly.
trace-hint-no-election = { $node } hears from no leader for { $seconds } s and starts no election.
trace-hint-no-election-advice = Check the election timer and the conditions for starting an election.
trace-hint-strict-voter = { $node } rejects { $peer } in term { $term } without voting for anyone, although the candidate’s last entry ({ $offered }) is at least as up-to-date as its own ({ $own }). This happens in { $terms } terms.
trace-hint-strict-voter-advice = Check the comparison of logs in the RequestVote handler: the later last term wins, and the index counts only if the terms are equal (Raft §5.4.1).
trace-hint-kept-vote-advice = Check that votedFor is cleared in a new term, and that the comparison of logs accepts a later last term, or the same term with at least the same index (Raft §5.4.1).
trace-hint-rejected-candidate = { $node } has no leader and rejects { $count } vote requests from { $peer }.
trace-hint-rejected-pre-votes = { $node } has no leader and rejects { $count } pre-vote requests from { $peer }.
trace-hint-rejected-candidate-advice = The candidate’s log may be less up-to-date, or this voter may have already voted. Check why no voter with an up-to-date log wins an election.
trace-hint-unheard-leader = { $node }, the leader, logs nothing while { $peer } keeps starting elections for { $seconds } s.
trace-hint-unheard-leader-advice = If the leader was frozen, the cluster could not commit anything during that time. If it was only idle, the other node was cut off from it.
trace-hint-leaderless-advice = This is the view of one node, and the others may have had a leader. Check whether it was cut off, frozen or removed from the cluster.
trace-hint-blocked-handler = { $node } starts to handle { $rpc } and has not replied when the run ends { $seconds } seconds later.
trace-hint-blocked-handler-advice = Look for a deadlock: a missing Unlock, or a lock that is held during an RPC or a send on applyCh.
trace-hint-rejected-heartbeats = { $node } rejects a heartbeat although its log matches, and no heartbeat in this run is accepted.
trace-hint-rejected-heartbeats-advice = This loses no entries, but Figure 2 sets success for heartbeats too.
trace-hint-rejected-conflict = { $node } rejects AppendEntries although the previous entry matches. Its entry at index { $index } conflicts with a new one.
trace-hint-rejected-conflict-advice = This loses no entries, but Figure 2 replaces the conflicting entries and succeeds.
trace-hint-unset-term = { $node } rejects AppendEntries although the previous entry matches, and the reply lacks its current term. Either the request was stale, or the node has lost entries.
trace-hint-unset-term-advice = Set Term to currentTerm in every reply, as Figure 2 requires, and record the test again.
trace-trouble-silent-peer = { $system }: { $node } cannot reach { $subject } (failures: { $count }).
trace-trouble-failing-peer = { $system }: { $node } cannot reach { $subject } (failures: { $count }). The last error is “{ $detail }”.
trace-trouble-peer-advice = Check that server’s log and the network. A leader keeps leading as long as it can reach a majority.
trace-trouble-candidate = { $system }: { $node } rejects { $count } vote requests from { $subject }. The logged reason is “{ $detail }”.
trace-trouble-pre-votes = { $system }: { $node } rejects { $count } pre-vote requests from { $subject }. The logged reason is “{ $detail }”.
trace-trouble-candidate-advice = That candidate hears from no leader. Check that it is in the configuration, and that the leader can reach it.
trace-trouble-voter-key = { $system }: node { $node } rejects requests for the voter key ({ $subject }), because its own is ({ $detail }). Rejections: { $count }.
trace-trouble-voter-key-advice = If the IDs differ, a voter’s address leads to the wrong node. If the directory IDs differ, this node was reformatted.
trace-trouble-slow-disk = { $system }: { $node } took { $seconds } s for its slowest disk write (warnings: { $count }).
trace-trouble-slow-disk-since = { $system }: { $node } took { $seconds } s for its slowest disk write, which began at { $start } (warnings: { $count }).
trace-trouble-slow-disk-advice = A slow disk delays commits, and can cause an election. Check the disk’s latency, and what else writes to it.
trace-trouble-late-heartbeat = { $system }: { $node } was late sending heartbeats (warnings: { $count }).
trace-trouble-late-heartbeat-advice = Followers start an election if a heartbeat is too late. Check this server for a slow disk or an overloaded CPU.
trace-recorder-note = The recorder reports: { $note }.
trace-recorder-halt = The recorder stopped before the end of this run: { $reason }.
trace-missing-lines = Lines of the recording are missing, so rules that need every message were not checked.
trace-missing-lines-from = Lines of the recording are missing or damaged from { $place } on, so rules that need every message were checked only up to there.
trace-misprint-placeholder = The printed log includes the placeholder at index 0, so it was read as one entry shorter.
trace-misprint-role = The candidate role may have been printed before the term was raised, so those roles were ignored. Print it after incrementing currentTerm.
trace-misprint-maybe-role = The candidate role may have been printed before the term was raised. If so, print it after incrementing currentTerm.
trace-misprint-killed = A killed instance that still prints after its successor has started would also explain this. Print only while killed() is false.

## Page

trace-open = Check logs
trace-about = See each election with its cause, replay the cluster’s history, and find the log lines that show a violation. The files stay in your browser.
trace-kind-systems = etcd, Kafka, Consul, Vault, Nomad and TiKV
trace-kind-own = Your own Raft implementation: JSON lines, or text logs parsed with patterns that you define
trace-kind-files = Select the log files of all nodes at once (plain text or gzip)
trace-recorder = Record the MIT 6.5840 (6.824) Raft lab
trace-recorder-file = Put the recorder beside labrpc.go.
trace-recorder-download = Download recorder.go
trace-recorder-edits = Make two edits in labrpc.go.
trace-recorder-replace = Replace
trace-recorder-with = with
trace-recorder-run = Run your tests and import run.log.
trace-choose = Choose files
trace-example = Show an example
trace-title = Imported logs
trace-violation-count = { $count ->
        [one] 1 violation
       *[other] { $count } violations
    }
trace-simulate = Simulate from here
trace-simulated = Differences from the logs
trace-simulated-names = The nodes are numbered, so that links and pictures contain no real names: { $names }.
trace-simulated-omitted = Only the voters are simulated. Left out: { $nodes }.
trace-simulated-no-leader = The simulation could not start with { $node } as the leader.
trace-simulated-assumed-outage = The logs leave open whether the cluster had a leader. This run assumes that it had none.
trace-simulated-assumed-down = Nodes that were silent start as crashed, although they may only have been cut off: { $nodes }.
trace-simulated-term = The leader starts in { $word } { $term }.
trace-simulated-no-commit = The commit indexes start at 0, because the known entries do not support the logged ones.
trace-simulated-renumbered = Earlier entries are left out: the first entry here is entry { $index } of the real cluster.
trace-simulated-assumed = The log files do not show all entries, so some or all of the nodes’ logs are assumed.
trace-paste = Paste log lines
trace-paste-other = Paste other logs
trace-check-pasted = Check these lines
trace-apply-patterns = Apply to these logs
trace-patterns = Patterns
trace-patterns-help = Copy one log line for each event type. Replace its variable parts with {"{node}"}, {"{term}"} or {"{to}"}. Then add => and the event type: follower, candidate, leader, grants, refuses, got vote, start, stop or applies. Example: {"S{node} Granting Vote to S{to} at T{term} => grants"}
trace-unknown-format = Unknown log format
trace-reading = Reading logs
trace-cancel = Cancel
trace-replay = Replay from the start
trace-supported = Supported logs
trace-choose-other = Check other logs
trace-report = Back to the report
trace-select-section = Test run or Raft group
trace-more-sections = Only the first { $count } test runs or Raft groups are listed, starting with those that have violations. The raftwerk trace command reports all of them.
trace-show-election = Show this election: { $row }
trace-rows = { $first }–{ $last } of { $count }
trace-earlier = Earlier
trace-later = Later
trace-more-violations = Only the first { $count } violations are listed.
trace-rejected-lines = Rejected lines
trace-search = Search the logs
trace-no-match = No line matches.
trace-more-matches = Only the first { $count } matches are listed.
trace-partial-search = From { $line } onward, only Raft-related lines are searched.
trace-unknown-legend = ? means that the log files do not record the value.
trace-recorded-legend = Each row shows what a correct node would have after its messages; the real node may be further ahead. ? means unknown.
trace-position = Event { $number }

## Errors

trace-error = The logs were not imported. { $detail }
trace-error-worker = The log reader failed to start or ran out of memory. Reload the page, or import a shorter excerpt.
trace-pasted = The text
trace-error-empty = { $file } is empty.
trace-error-undecodable = { $file } has unreadable characters, and no line was recognized. Extract it if it is an archive, or save it as UTF-8.
trace-error-unreadable = { $file } cannot be read ({ $reason }).
trace-error-folder = { $detail } is a folder. Select the log files in it.
trace-error-mixed = { $file } seems to mix the lines of several servers, and line { $line } does not say which one wrote it. Import each server’s log as a separate file, with no lines left out in the middle.
trace-error-nodes = A Raft group exceeds the limit of { $max } nodes.
trace-error-limit = { $file } exceeds the limit of { $limit }. Import a shorter excerpt.
trace-limit-bytes = { $max } MB after decompression
trace-limit-lines = { $max } lines
trace-limit-line-length = { $max } MB per line
trace-limit-events = { $max } Raft events
trace-limit-sections = { $max } test runs or Raft groups
