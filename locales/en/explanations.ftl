### Answers to "why" questions, and the safety properties.

because-is-committed = { $entry } is { GLOSSARY("committed", "committed") } and stored on { $holders }.
because-no-such-entry = No running node has { $entry }.
because-no-leader = { $entry } is on { $holders }, but there is no { GLOSSARY("leader", "leader") } to commit it.
because-not-in-the-leaders-log = The { GLOSSARY("leader", "leader") }, { $leader }, does not have { $entry }. Followers that have the entry may delete it during replication.
because-was-committed = { $entry } was committed earlier and is safe. The leader, { $leader }, will learn this when it commits the first { $entry_word } of its { $term_word }, at { $start }.
because-older-term = A { GLOSSARY("majority", "majority") } has { $entry }, which is from an earlier { $term_word }, so counting replicas does not prove that it is safe. To commit it, { $leader } must commit the first { $entry_word } of its own { $term_word }, at { $start }.
because-too-few-fetched = To be committed, { $entry } must be stored on { $need } { $need ->
        [one] voter
       *[other] voters
    }. According to the fetch offsets that the { GLOSSARY("leader", "leader") } has seen, it is on { $holders }.
because-too-few-matched = To be committed, { $entry } must be stored on { $need } { $need ->
        [one] voter
       *[other] voters
    }. According to the { GLOSSARY("leader", "leader") }’s matchIndex values, it is on { $holders }.
because-leads = This node is already the leader.
because-is-paused = This node is paused.
because-is-down = This node is down.
because-no-winner = No node can get the required { $need } { $need ->
        [one] vote
       *[other] votes
    }.
because-no-other-winner = No other node can get the required { $need } { $need ->
        [one] vote
       *[other] votes
    }.
because-possible-winners = { $nodes } could get the required { $need } { $need ->
        [one] vote
       *[other] votes
    }.
because-leaders = { $nodes } { $count ->
        [one] is the leader
       *[other] are leaders
    }.
because-unreachable = { $nodes } cannot contact a majority of the voters.
because-behind = { $nodes } would be rejected by voters with more up-to-date logs.
because-rejected = { $nodes } would be rejected by voters that are still hearing from a leader.
because-stopped = { $nodes } { $count ->
        [one] is
       *[other] are
    } down or paused.
because-is-observer = This node is not a voter, so it cannot start an election.
because-too-few-in-reach = This node needs { $need } { GLOSSARY("vote", "votes") } but can exchange messages only with { $reach }.
because-reaches-no-voter = This node needs { $need } { GLOSSARY("vote", "votes") } but cannot exchange messages with any other voter.
because-log-behind = This node needs { $need } { GLOSSARY("vote", "votes") }, but { $ahead } { $count ->
        [one] has a more up-to-date log
       *[other] have more up-to-date logs
    }. Only { $rest } would vote for it.
because-others-follow = { $voters } recently heard from the leader, { $leader }, and would prevent a new election.
because-leader-rejects = { $leader } is the leader and would not support a new election.
because-votes-cast = This node needs { $need } votes, but { $voters } already voted for someone else in this { $term_word }. The node may win a later election.
because-not-rejected = The request was not rejected.
because-forgotten = That event is too far in the past. Rewind to it and ask again.
because-can-win = This node can win if it times out first and the votes arrive in time.

property-election-safety = Election Safety
property-leader-append-only = Leader Append-Only
property-log-matching = Log Matching
property-leader-completeness = Leader Completeness
property-state-machine-safety = State Machine Safety
property-monotonic-epoch = Monotonic Term
property-monotonic-commit = Monotonic Commit Index
property-high-watermark-on-majority = Majority Commit
property-leader-high-watermark = Monotonic Leader Commit
property-linearizable-reads = Linearizable Reads
property-exactly-once = Exactly Once

guarantee-election-safety = At most one leader is elected per { $term_word }.
guarantee-leader-append-only = A leader never deletes or overwrites { $entries_word } in its own log.
guarantee-log-matching = Two logs that have the same { $term_word } at the same { $index_word } are identical up to and including that position.
guarantee-leader-completeness = A leader’s log contains every { $entry_word } committed in an earlier { $term_word }.
guarantee-state-machine-safety = No two nodes apply different { $entries_word } at the same { $index_word }.
guarantee-monotonic-epoch = A node’s { $term_word } never decreases.
guarantee-monotonic-commit = A running node’s { $commit_word } never decreases.
guarantee-high-watermark-on-majority = A quorum of the voters has replicated the log up to the leader’s { $commit_word }.
guarantee-leader-high-watermark = A leader never sets its { $commit_word } below an earlier leader’s.
guarantee-linearizable-reads = A read reflects every operation that completed before the read began.
guarantee-exactly-once = A command in a client session is applied at most once, even if it is retried.
guarantee-violated = { $property } was violated at event { $event } ({ $details }). The property states: { $meaning }
