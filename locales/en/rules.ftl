### The rules of Raft and KRaft.

## Raft

rule-raft-higher-term = A node that sees a higher term adopts it and becomes a follower.
rule-raft-current-term = The message must not be from an earlier term.
rule-raft-leader-term = The leader’s term must be at least the receiver’s currentTerm.
rule-raft-follow-leader = A request from the current leader resets the election timer.
rule-raft-pre-vote = With PreVote, a node that times out first asks whether the others would vote for it.
rule-raft-start-election = A new candidate increments its term, votes for itself and requests votes.
rule-raft-leader-contact = With CheckQuorum, a node grants a vote only if it has not heard from a leader recently.
rule-raft-pre-vote-contact = To grant a pre-vote, the voter must not have heard from a leader recently.
rule-raft-one-vote = The voter must not have voted for another node in this term.
rule-raft-up-to-date = The candidate’s log must be at least as up-to-date as the voter’s.
rule-raft-grant-vote = The voter persists its vote before it replies.
rule-raft-current-election = A vote counts only in the election for which it was granted.
rule-raft-majority-votes = A candidate needs votes from a majority.
rule-raft-become-leader = A new leader sets each follower’s nextIndex to the index after its own last entry.
rule-raft-check-quorum = With CheckQuorum, a leader must keep hearing from a majority.
rule-raft-no-op = A new leader appends a no-op entry if the “No-op entry” setting is enabled.
rule-raft-client-command = The leader appends a client’s command to its log.
rule-raft-heartbeat = The leader sends periodic heartbeats to prevent elections.
rule-raft-send-entries = The leader sends the entries from the follower’s nextIndex onward.
rule-raft-consistency = The follower must have an entry at prevLogIndex whose term is prevLogTerm.
rule-raft-conflict = The follower truncates its log only if there is a conflict. Truncation starts at the first conflicting entry.
rule-raft-append = The follower appends and persists the entries it lacks.
rule-raft-match-index = After a successful response, the leader advances matchIndex and nextIndex.
rule-raft-next-index = After a failed consistency check, the leader lowers nextIndex and retries.
rule-raft-majority-match = A majority must store the entry at index N, and N must exceed commitIndex.
rule-raft-own-term = The entry at index N must be from the leader’s current term.
rule-raft-follower-commit = A follower advances commitIndex to leaderCommit, but not past the last entry known to match the leader’s log.
rule-raft-apply = Committed entries are applied to the state machine in order.
rule-raft-take-snapshot = A snapshot stores the applied state, including client sessions.
rule-raft-send-snapshot = The leader sends a snapshot if it has discarded entries that a follower needs.
rule-raft-new-snapshot = A snapshot replaces the log only if the follower lacks the snapshot’s last entry.
rule-raft-one-change = The previous membership change must be committed before another starts.
rule-raft-change-after-commit = A membership change requires a committed entry from the leader’s current term.
rule-raft-catch-up = A new member catches up before it becomes a voter.
rule-raft-latest-configuration = A configuration takes effect as soon as it is appended to the log.
rule-raft-leave-joint = Once the joint configuration is committed, the leader appends the new configuration.
rule-raft-removed-leader = A removed leader steps down once its removal is committed.
rule-raft-transfer = The target of a leadership transfer must have the leader’s whole log.
rule-raft-read-after-commit = A read requires a committed entry from the leader’s current term.
rule-raft-read-quorum = Without a lease, the leader must confirm its leadership with a majority before serving a read.

## KRaft

rule-kraft-higher-epoch = A replica that sees a higher epoch adopts it.
rule-kraft-current-epoch = The message must not be from an earlier epoch.
rule-kraft-expected-response = A response must match the request that is in flight.
rule-kraft-follow-leader = A replica that knows the leader of its current epoch becomes a follower.
rule-kraft-discover = A replica without a reachable leader sends Fetch to a bootstrap server, possibly to itself.
rule-kraft-pre-vote = A voter that times out becomes prospective and keeps its epoch.
rule-kraft-leader-contact = To grant a pre-vote, a replica must be neither the leader nor a follower that has fetched from the leader.
rule-kraft-majority-pre-votes = A prospective voter needs pre-votes from a majority.
rule-kraft-start-election = A new candidate increments its epoch, votes for itself and requests votes.
rule-kraft-voter-key = The request must match this voter’s ID and directory ID.
rule-kraft-one-vote = The voter must not have voted for another replica in this epoch.
rule-kraft-no-leader = The voter must not know of a leader in this epoch.
rule-kraft-up-to-date = The candidate’s log must be at least as up-to-date as the voter’s.
rule-kraft-grant-vote = The voter persists its vote before it replies.
rule-kraft-majority-votes = A candidate needs votes from a majority.
rule-kraft-begin-quorum = The leader sends BeginQuorumEpoch to voters that are not fetching.
rule-kraft-check-quorum = The leader resigns if it loses contact with a majority of the voters, counting itself.
rule-kraft-successor = After EndQuorumEpoch, a follower’s position among the preferred successors determines its election delay.
rule-kraft-leader-change = A new leader starts its epoch with a LeaderChange record.
rule-kraft-append-batch = The leader appends a batch when the batch is complete or the linger time expires.
rule-kraft-only-leader = The receiver must be the leader of the request’s epoch.
rule-kraft-consistency = The fetch offset and last fetched epoch must match the leader’s log.
rule-kraft-long-poll = If there is nothing new to send, the leader delays its Fetch response.
rule-kraft-truncate = The follower truncates its log at the point where it diverges from the leader’s.
rule-kraft-append = The follower appends any fetched records and resets its fetch timer.
rule-kraft-only-voters = Only a voter’s fetch offset counts toward the high watermark.
rule-kraft-own-epoch = A majority of the voters must have a record from the leader’s current epoch.
rule-kraft-high-watermark = The high watermark advances to the highest log end offset that a majority of the voters has reached.
rule-kraft-follower-watermark = A follower adopts the leader’s high watermark, capped at its own log end offset.
rule-kraft-send-snapshot = A replica must fetch a snapshot if the leader cannot serve the requested offset from its log.
rule-kraft-one-change = The previous voter change must be committed before another starts.
rule-kraft-latest-voters = The latest voter set in the log is in effect, committed or not.

## Topics

topic-terms = All nodes
topic-election = Leader election
topic-replication = Log replication
topic-commit = Commitment
topic-snapshots = Snapshots
topic-membership = Membership changes
topic-reads = Reads
