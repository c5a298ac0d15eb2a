### Decisions of a KRaft node, and the rules behind them.

kraft-fetch-timeout = { $node } could not fetch from { $leader } within the fetch timeout, so it becomes prospective and requests pre-votes while remaining in { $epoch }.
kraft-named-successor = The leader resigned, and it is { $node }’s turn to seek election. The node becomes prospective and requests pre-votes while remaining in { $epoch }.
kraft-election-expired = { $node } was not elected in time. It becomes prospective again and requests pre-votes.
kraft-pre-vote-starts = { $node }’s { GLOSSARY("election-timeout", "election timeout") } expired. The node becomes prospective and requests pre-votes while remaining in { $epoch }.
kraft-no-pre-vote = PreVote is disabled, so { $node } immediately becomes a { GLOSSARY("candidate", "candidate") } in { $epoch }, votes for itself and requests { GLOSSARY("vote", "votes") }.
kraft-only-voter-starts = { $node } has no other voter to wait for.
kraft-only-candidate = { $node } becomes a candidate in { $epoch } and votes for itself.
kraft-elected = { $node } has votes from a { GLOSSARY("majority", "majority") }. It becomes the { GLOSSARY("leader", "leader") } of { $epoch } and sends BeginQuorumEpoch.
kraft-restarts-resigned = { $node } was the leader of { $epoch } before it stopped. It restarts in the resigned state because it may have lost unflushed records.
kraft-resigns = { $node } resigns as the leader of { $epoch } and announces its preferred successors.
kraft-shutting-down = { $node } is shutting down. It resigns as the leader of { $epoch } and announces its preferred successors.
kraft-removed = { $node }’s removal from the voter set is committed. The node resigns as the leader of { $epoch } and announces its preferred successors.
kraft-quorum-lost = { $node } has not received Fetch requests from a { GLOSSARY("majority", "majority") } within 1.5 times the fetch timeout. It resigns as the leader of { $epoch }.
kraft-restarts-as-candidate = { $node } restarts as a candidate in { $epoch }, which is the state on its disk.
kraft-restarts-as-follower = { $node } starts as a { GLOSSARY("follower", "follower") } of { $leader }, its last known leader in { $epoch }.
kraft-follows-again = { $node } did not win the pre-vote. It resumes following { $leader } in { $epoch }.
kraft-follows = { $node } learns that { $leader } is the leader of { $epoch } and starts fetching from it.
kraft-higher-epoch = { $node } sees a higher epoch and adopts { $epoch }.
kraft-pre-vote-lost = { $node } can no longer win the pre-vote. It becomes unattached and stays in { $epoch }.
kraft-resignation-ends = { $node }’s election timer fires, so it stops announcing its resignation and enters { $epoch }.
kraft-pre-vote-expired = { $node } did not receive pre-votes from a { GLOSSARY("majority", "majority") } in time, so it becomes unattached and stays in { $epoch }.
kraft-starts-unattached = { $node } starts unattached in { $epoch }, with no known { GLOSSARY("leader", "leader") }.
kraft-log-end = { $epoch }, log end offset { $end }
kraft-pre-vote-granted = { $node } grants { $to } a non-binding pre-vote in { $epoch }. The requester’s { GLOSSARY("log", "log") } ({ $theirs }) is at least as up-to-date as the voter’s.
kraft-stale-response = { $node } ignores a response from { $from } because { $epoch } is stale.
kraft-fenced = { $node } rejects { $from }’s request because { $epoch } is stale.
kraft-redirect = { $node }’s exchange with { $from } fails with an error. The response identifies { $leader } as the { GLOSSARY("leader", "leader") }.
kraft-not-leader = { $node }’s exchange with { $from } fails with NOT_LEADER_OR_FOLLOWER. The response does not identify a { GLOSSARY("leader", "leader") }.
kraft-served = { $node } sends { $records } to { $to }, starting at { $offset }. The Fetch request acknowledged all earlier records.
kraft-parked = { $node } has no record ready for { $from } at offset { $offset }, so it holds the Fetch request and waits for one.
kraft-diverging = { $node } tells { $to } to truncate its diverging { GLOSSARY("log", "log") }. In the leader’s log, { $epoch } ends before offset { $end_offset }.
kraft-wait-over = No new records arrived in time, so { $node } sends { $to } an empty Fetch response.
kraft-appended = { $node } appends { $records } from the leader. The follower’s { GLOSSARY("log", "log") } end offset is now { $end_offset }.
kraft-truncated = { $node } truncates its { GLOSSARY("log", "log") } to offset { $end_offset } and resumes fetching from there.
kraft-up-to-date = { $node } finds no records to append in the Fetch response. Its { GLOSSARY("log", "log") } end offset stays at { $end_offset }.
kraft-leader-change-appended = { $node } appends a LeaderChange record at { $offset } and waits for a { GLOSSARY("majority", "majority") } to replicate it.
kraft-high-watermark = { $node }’s { GLOSSARY("high-watermark", "high watermark") } advances to { $to }. All records below that offset are { GLOSSARY("committed", "committed") }.
kraft-high-watermark-waits = A { GLOSSARY("majority", "majority") } has reached offset { $majority }, but { $node } cannot commit until a majority has the first record of the current epoch, at { $epoch_start }.
kraft-fell-back = { $from } fetches from offset { $now }, although it had already reached offset { $before }. The node has lost part of its log.
kraft-high-watermark-stays = { $node }’s { GLOSSARY("high-watermark", "high watermark") } stays at { $at } because only { $have } { $have ->
        [one] voter is
       *[other] voters are
    } known to have the record at that offset; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
kraft-request-timed-out = { $node }’s request to { $peer } timed out and can be retried.
kraft-backoff-over = { $node }’s retry backoff for { $peer } has expired.
kraft-begin-quorum-skipped = { $node } sends no BeginQuorumEpoch this time. It skips a voter that has fetched recently, and one whose previous request is unanswered or has just failed.
kraft-begin-quorum-round = { $node } sends BeginQuorumEpoch to { $count } { $count ->
        [one] voter that has
       *[other] voters that have
    } not fetched recently.
kraft-heard-leader = { $node } already knows that { $leader } is the leader of { $epoch }.
kraft-acknowledged = { $node } receives an acknowledgement from { $voter }.
kraft-append-accepted = { $node } accepts { $records } from a client, up to { $offset }, and waits briefly to fill the batch.
kraft-drained = { $node } writes a batch of { $records }, and its log end offset becomes { $end_offset }. The batch will be committed once a { GLOSSARY("majority", "majority") } has replicated it.
kraft-voters-removed = { $node } removes { $removed } from its voter set. The change takes effect immediately, before it is committed.
kraft-voters-added = { $node } adds { $added } to its voter set. The change takes effect immediately, before it is committed.
kraft-change-rejected = { $node } rejects the membership change because { $reason }.
kraft-change-committed = { $node } commits the membership change for { $voter } because a { GLOSSARY("majority", "majority") } of the new voter set has replicated the change.
kraft-change-succeeded = { $node } learns that its membership change request was accepted.
kraft-change-failed = { $node }’s membership change request failed and will be retried.
kraft-snapshot-taken = { $node } takes a snapshot ending before { $end_offset }. Its { GLOSSARY("log", "log") } now starts at { $log_start }.
kraft-snapshot-needed = { $node } needs records that the leader has discarded, so it fetches the snapshot ending before { $end_offset }.
kraft-snapshot-offered = { $node } has discarded the records that { $to } needs and offers the snapshot ending before { $end_offset } instead.
kraft-snapshot-served = { $node } sends { $to } a chunk of the snapshot ending before { $end_offset }.
kraft-snapshot-chunk = { $node } has { $have } of the snapshot’s { $size } records and requests the next chunk.
kraft-snapshot-gone = The leader now has a newer snapshot, so { $node } restarts the download.
kraft-snapshot-loaded = { $node } replaces its { GLOSSARY("log", "log") } with the snapshot and resumes fetching at { $end_offset }.
kraft-listener-notified = { $node } notifies its state machine that { $leader } is the leader of { $epoch }.
kraft-listener-no-leader = { $node } notifies its state machine that { $epoch } has no known leader.
kraft-resign-ignored = { $node } ignores the request to resign as the leader of { $epoch } because it is already in { $current }.
kraft-resign-asked = { $node } will resign as the leader of { $epoch }.
kraft-shutdown-asked = { $node } will stop once another node becomes the leader, or after { $timeout_ms } ms, whichever comes first.
kraft-shutdown-expired = { $node } stops because its graceful shutdown timed out.
kraft-shutdown-ended = { $node } completes its shutdown because { $leader } is the leader.
kraft-shutdown-alone = { $node } shuts down without waiting for a successor.
kraft-first-successor = { $leader } resigned, and { $node } can seek election without waiting.
kraft-successor-wait = { $leader } resigned, and { $node } waits { $wait_ms } ms to give priority to higher-ranked successors.

kraft-why-election-restriction = A candidate’s log must be at least as up-to-date as the voter’s. Last epochs are compared first, then log end offsets. A voter grants at most one vote per epoch, and none once it knows that epoch’s leader.
kraft-why-leader-active = After a successful Fetch, a follower rejects PreVote requests until its fetch timeout expires. This prevents a single disconnected node from disrupting a healthy leader.
kraft-why-leader-rejects = A leader rejects every PreVote request, so a node that has only lost contact cannot start an election against it (KIP-996).
kraft-why-one-vote = A voter grants at most one vote per epoch, and a candidate votes for itself. The vote is persisted before the response is sent, so it survives a restart.
kraft-why-majority = A candidate wins if it receives votes from a majority of the voters, counting its own vote. It loses once the rejections make a majority impossible.
kraft-why-late-response = Responses are matched to requests by correlation ID. Late responses and responses from earlier epochs are ignored.
kraft-why-fenced = A request from an earlier epoch is rejected. The response carries the current epoch, which the sender adopts.
kraft-why-not-leader = Only the leader handles Fetch requests and accepts writes. Other nodes redirect the sender to the leader, if one is known.
kraft-why-fetch = The leader holds a Fetch request until new data is available or the maximum wait time expires. Each request acknowledges all records before its fetch offset.
kraft-why-truncated = A Fetch request includes the follower’s last fetched epoch and log end offset. If the logs diverge, the leader returns the offset where that epoch (or an earlier one) ends in its own log. The follower truncates its log and fetches again.
kraft-why-replication = A follower replicates the leader’s records in order and acknowledges them with its next Fetch request.
kraft-why-leader-change = A leader starts its epoch with a LeaderChange record and cannot commit anything until a majority has replicated that record. Committing the record also commits all earlier records.
kraft-why-high-watermark = The high watermark is the highest log end offset that a majority of the voters has reached. It advances only after that majority has a record from the leader’s current epoch. All records below the high watermark are committed.
kraft-why-retry = A node has at most one request in flight to each peer. It retries a request that fails or times out.
kraft-why-begin-quorum = A new leader resends BeginQuorumEpoch to each voter until that voter responds.
kraft-why-resignation = A resigning leader ranks its preferred successors by log end offset. The first successor starts an election immediately, while the others back off.
kraft-why-membership = Each node uses the latest voter set in its log, committed or not. The leader adds or removes one voter at a time, so the old and new majorities always overlap.
kraft-why-snapshot = A snapshot replaces the committed records before its end offset. A follower that needs those records downloads the snapshot in chunks, then resumes fetching from that offset.
kraft-why-batching = The leader briefly accumulates client records and writes them as one batch, which the followers then fetch.
kraft-why-listener = The state machine is notified of leader changes and receives records once they are committed.
kraft-why-timeout = A voter starts an election if it times out without hearing from a leader. With PreVote, it first enters the Prospective state. It becomes a candidate only after winning a majority of pre-votes.
kraft-why-removed = A leader that removes itself resigns once a majority of the remaining voters has replicated the change.
kraft-why-higher-epoch = Epochs never decrease. A node that sees a higher epoch adopts that epoch and resets its role, known leader and vote.
kraft-why-leader-named = An epoch has at most one leader. As soon as a request or response identifies that leader, the receiving node becomes its follower.
kraft-why-pre-vote-lost = A pre-vote fails once the rejections make a majority impossible. The node has not incremented its epoch, so the cluster is not disrupted.
kraft-why-majority-granted = A majority of pre-votes makes a node a candidate, and a majority of votes makes it the leader. Any two majorities overlap and each voter votes at most once per epoch, so an epoch has at most one leader.
kraft-why-quorum-lost = A leader resigns if it does not receive Fetch requests from a majority of the voters within 1.5 times the fetch timeout. This keeps clients from waiting on an isolated leader.
kraft-why-restart = A node persists its epoch, known leader and vote before acting on them. A restarted leader never resumes leadership in the same epoch.
kraft-why-only-voter = In a cluster with one voter, that voter forms a majority by itself.
