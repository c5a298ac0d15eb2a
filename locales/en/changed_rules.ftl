### Counterparts of the messages that a changed rule makes false. `src/text/changed_rules.rs` lists the suffixes.

callout-voted--kept-vote = Under the changed rule, my vote for node { $node } still stands in { $term }.
callout-voted-for-self--kept-vote = Under the changed rule, my vote for myself still stands in { $term }.
callout-enough-votes--quorum = I have { $tally }, which is a quorum.
callout-enough-pre-votes--quorum = A quorum granted me pre-votes. Now I need real votes.
callout-replicated--quorum = A quorum has it, and it’s from my current { $term_word }.
callout-replicated--unverified-match = I assume enough nodes have it, and it’s from my current { $term_word }.
callout-joint-replicated--unverified-match = I assume it’s on a majority of both the old and the new voters.
callout-earlier-term--unverified-match = I assume it’s replicated, but it’s from { $term }, not my current { $term_word }.
callout-earlier-term--quorum = Enough nodes have it, but it’s from { $term }, not my current { $term_word }.
callout-earlier-term--observers = Enough nodes have it, but it’s from { $term }, not my current { $term_word }.
callout-earlier-term--self-count = Enough nodes have it, but it’s from { $term }, not my current { $term_word }.

## Separate quorum sizes

raft-pre-vote-won--quorum = { $node } has pre-votes from an election quorum. It becomes a { GLOSSARY("candidate", "candidate") } in { $term }, votes for itself and requests { GLOSSARY("vote", "votes") }.
raft-elected--quorum = { $node } has votes from an election quorum. It becomes the { GLOSSARY("leader", "leader") } of { $term } and sends AppendEntries to the other nodes.
event-only-voter--quorum = { $node }’s own vote is an election quorum, so it immediately becomes the { GLOSSARY("leader", "leader") } of { $term }.
raft-quorum-lost--quorum = { $node } has not heard from a commit quorum within an { GLOSSARY("election-timeout", "election timeout") }. It steps down and stays in { $term }.
raft-committed--quorum = { $node } advances its commitIndex to { $index } because a commit quorum has replicated the entry at that index.
raft-older-term--quorum = A commit quorum has the entry at { $index }, but that entry is from { $term }. To commit it, { $node } must first replicate an entry from { $current } to a commit quorum.
because-older-term--quorum = A commit quorum has { $entry }, which is from an earlier { $term_word }, so counting replicas does not prove that it is safe. To commit it, { $leader } must commit the first { $entry_word } of its own { $term_word }, at { $start }.
answer-too-slow--quorum = A round trip to an election quorum takes at least { $trip } ms, but this node’s election timeout is at most { $timeout } ms. The node times out before the votes arrive.
violated-high-watermark-on-majority--quorum = A leader committed data that was not stored on a commit quorum of the voters.
headline-replicated--quorum = { $write } has reached a commit quorum.
headline-older-on-majority--quorum = { $write } is on a commit quorum, but is not committed.
because-no-quorum--quorum = It had not heard from a quorum.
because-read-awaits-confirmation--quorum = A commit quorum must first confirm that { $node } is still the leader.
lack-unreached-majority--quorum = cannot reach a commit quorum
lack-unheard-majority--quorum = does not hear back from a commit quorum
because-read-unconfirmed--quorum = { $node } cannot reach a commit quorum to confirm that it is still the leader.
because-read-confirmed--quorum = It first had a commit quorum confirm that it is still the leader.
headline-read-confirmed--quorum = A commit quorum has confirmed that { $leader } still leads.
round-majority--quorum = { $writes } reached a commit quorum
step-down-without-quorum--quorum = { $event }: it had not heard from a quorum
step-read-awaits-confirmation--quorum = The read waits for a commit quorum to confirm { $node }
step-read-confirmed--quorum = A commit quorum confirmed that { $node } still leads
brief-elected-alone--quorum = The node’s own vote is an election quorum.
brief-bare-quorum--quorum = { $node } is down. That leaves { $left } { $left ->
        [one] voter
       *[other] voters
    }, just enough for a quorum.
brief-committed--quorum = The write has reached a commit quorum, and the leader commits it.
brief-committed-entry--quorum = { $entry } has reached a commit quorum, and the leader commits it.
stall-partitioned--quorum = no side of the partition can form a quorum
stall-disconnected--quorum = no voter has a two-way connection to a quorum
election-all-cut-off--quorum = they cannot reach an election quorum
election-cut-off--quorum = it cannot reach an election quorum
cause-vacant-cut-off--quorum = no candidate can exchange messages with an election quorum
stall-isolated-leader--quorum = { $node } is still the leader but cannot exchange messages with a commit quorum
stall-no-successor--quorum = { $node } is isolated from a commit quorum, and no new leader has been elected yet
stall-outdated-log--quorum = { $node } can reach an election quorum, but { $nodes } { $count ->
        [one] has a more up-to-date log
       *[other] have more up-to-date logs
    }
reason-leads--quorum = This leader can contact a commit quorum of the { $voters } voters.
reason-minority--quorum = This node cannot contact a leader or an election quorum.

## Votes

brief-vote-granted--second-vote = { $voter } votes for { $to }.
rejection-own-vote--kept-vote = it once voted for itself, and a new term does not clear votedFor
rejection-voted--kept-vote = it once voted for { $other }, and a new term does not clear votedFor
because-votes-cast--kept-vote = This node needs { $need } votes, but votedFor on { $voters } is still set to another node. The node may win a later election.
raft-elected--stale-votes = { $node } has counted enough votes, which can include votes from earlier elections. It becomes the { GLOSSARY("leader", "leader") } of { $term } and sends AppendEntries to the other nodes.
preview-late-vote--stale-votes = votes yes

## Log comparisons

event-voted-for-older--by-length = { $node } votes for { $candidate }, whose { GLOSSARY("log", "log") } ({ $theirs }) is less up-to-date than the voter’s ({ $ours }). Voters compare only the lengths.
event-voted-for-older--by-term = { $node } votes for { $candidate }, whose { GLOSSARY("log", "log") } ({ $theirs }) is less up-to-date than the voter’s ({ $ours }). Voters compare only the last terms.
event-voted-for-older--logs-compared = { $node } has already voted for { $candidate }, so it repeats its vote without comparing the { GLOSSARY("log", "logs") }.
event-pre-voted-for-older--by-length = { $node } grants a pre-vote to { $candidate }, whose { GLOSSARY("log", "log") } ({ $theirs }) is less up-to-date than the voter’s ({ $ours }). Voters compare only the lengths.
event-pre-voted-for-older--by-term = { $node } grants a pre-vote to { $candidate }, whose { GLOSSARY("log", "log") } ({ $theirs }) is less up-to-date than the voter’s ({ $ours }). Voters compare only the last terms.
rejection-log-behind--by-length = the candidate’s { GLOSSARY("log", "log") } ({ $theirs }) is shorter than the voter’s ({ $ours })
rejection-log-behind--strictly-newer = the candidate’s { GLOSSARY("log", "log") } ({ $theirs }) is not more up-to-date than the voter’s ({ $ours })

## Election timers

reason-follows--no-reset = This node follows { $leader }, but the leader’s requests do not reset its timer.
reason-follows--reset-on-acceptance = This node follows { $leader } and resets its timer whenever it accepts a request from the leader.
raft-heartbeats--no-reset = { $node } sends a heartbeat to { $count } { $count ->
        [one] node
       *[other] nodes
    }. Heartbeats do not reset election timers.

## Replication and commits

raft-matched--unverified-match = { $node } assumes that { $follower }’s { GLOSSARY("log", "log") } matches its own up to { $index } and updates matchIndex.
raft-committed--unverified-match = { $node } advances its commitIndex to { $index } because enough matchIndex values have reached that index.
raft-older-term--unverified-match = Enough matchIndex values have reached { $index }, but that entry is from { $term }. { $node } commits it only together with an entry from { $current }.
brief-committed--unverified-match = The leader commits the write because it assumes that enough voters have it.
brief-committed-entry--unverified-match = The leader commits { $entry } because it assumes that enough voters have it.
raft-committed--self-count = { $node } advances its commitIndex to { $index } because enough nodes have the entry at that index. The leader counts itself, even if it is no longer a voter.
brief-committed--observers = Counting observers, enough nodes have the write, and the leader commits it.
brief-committed-entry--observers = Counting observers, enough nodes have { $entry }, and the leader commits it.
brief-committed--self-count = Counting the leader, enough nodes have the write. It is committed.
brief-committed-entry--self-count = Counting the leader, enough nodes have { $entry }. It is committed.
raft-older-term--on-all = The entry at { $index } is on enough nodes but is from { $term }. It commits with an entry from { $current }, or once every node has all of { $node }’s earlier entries.
because-older-term--on-all = { $entry } is on enough nodes but is from an earlier { $term_word }. It commits with { $leader }’s { $entry_word } at { $start }, or once every node has the whole log before that.
because-earlier-term--on-all = It is from an earlier { $term_word }, so it may have to wait for a newer { $entry_word }.
answer-entry-older--on-all = It is from an earlier { $term_word }. It commits with an entry from { $term }, or once every node has all of the leader’s earlier entries.
raft-commit-learned--unverified-commit = { $node } advances its commitIndex to { $index } without knowing that its { GLOSSARY("log", "log") } matches the leader’s.
raft-up-to-date--always-truncates = { $node } has nothing to append and drops any uncommitted entries beyond the request. Its last index is { $last }.
preview-truncates--always-truncates = truncates its log

## Membership changes and leadership transfer

raft-members--committed-configuration = { $node } appends a configuration entry at { $index }. The entry takes effect only once it is { GLOSSARY("committed", "committed") }. { $members }
raft-joint-voters--one-majority = The old voters ({ $old }) and the new ones ({ $voters }) form one set, in which any { GLOSSARY("majority", "majority") } decides.
raft-transfer-waits--early-transfer = { $node } starts a leadership transfer to { $to } and stops accepting commands. It does not wait for the target to catch up.
raft-timeout-now-sent--early-transfer = { $node } sends TimeoutNow to { $to }, whether or not that node’s { GLOSSARY("log", "log") } is up to date.

## A timer that is fired by hand

brief-timeout--forced = { $node } is forced to time out and starts an election.
brief-pre-vote-starts--forced = { $node } is forced to time out. It requests pre-votes and stays in { $term }.
raft-pre-vote-starts--forced = { $node } becomes a pre-candidate and requests pre-votes while remaining in { $term }.
raft-election-starts--forced = { $node } becomes a { GLOSSARY("candidate", "candidate") } in { $term }, votes for itself and requests { GLOSSARY("vote", "votes") }.
raft-election-restarts--forced = { $node } starts a new election in { $term }, votes for itself and requests { GLOSSARY("vote", "votes") }.
raft-quorum-lost--forced = { $node } has heard from too few voters since its last check. It steps down and stays in { $term }.
raft-no-vote--forced = { $node } does not start an election because it is not a voter.
kraft-fetch-timeout--forced = { $node } stops following { $leader }. It becomes prospective and requests pre-votes while remaining in { $epoch }.
kraft-named-successor--forced = After the leader’s resignation, { $node } becomes prospective and requests pre-votes while remaining in { $epoch }.
kraft-election-expired--forced = { $node } abandons its election. It becomes prospective again and requests pre-votes.
kraft-pre-vote-starts--forced = { $node } becomes prospective and requests pre-votes while remaining in { $epoch }.
kraft-pre-vote-expired--forced = { $node } abandons its pre-vote, becomes unattached and stays in { $epoch }.
kraft-quorum-lost--forced = { $node } resigns as the leader of { $epoch }.
kraft-request-timed-out--forced = { $node } abandons its request to { $peer } and can retry it.
kraft-backoff-over--forced = { $node } ends its retry backoff for { $peer }.
kraft-high-watermark--any-epoch = { $node } sets its high watermark to { $to } and treats all records below that offset as committed.
kraft-fetch-timeout--no-pre-votes = { $node }’s fetch timer fires, so it stops following { $leader }.
kraft-named-successor--no-pre-votes = The leader has resigned, and it is { $node }’s turn to seek election.
kraft-election-expired--no-pre-votes = { $node }’s election timer fires before it has won.
kraft-pre-vote-starts--no-pre-votes = { $node }’s election timer has fired, and it has no leader to follow.
kraft-named-successor--second-role = That leader has resigned, so { $node } becomes prospective and requests pre-votes.
kraft-pre-vote-starts--second-role = { $node } then becomes prospective and requests pre-votes.
event-timer-kept--reset-on-any-request = { $rejection }
kraft-shutdown-expired--forced = { $node } stops without completing its graceful shutdown.

## What a note does not tell by itself

event-election-lost--pre-vote = { $node } has received too many rejections to win the pre-vote. It stays in { $term } and waits for its { GLOSSARY("election-timeout", "election timeout") } to expire.
rejection-leader-active--leases = a { GLOSSARY("leader", "leader") } was active, or the node restarted, within the minimum { GLOSSARY("election-timeout", "election timeout") }
raft-ignored--leases = { $node } ignores { $from }’s RequestVote message for { $term } because a { GLOSSARY("leader", "leader") } was active, or the node restarted, within the minimum { GLOSSARY("election-timeout", "election timeout") }.
raft-heartbeats--read = { $node } sends a heartbeat to { $count } { $count ->
        [one] node
       *[other] nodes
    } to confirm that it is still the leader.
raft-heartbeats--unscheduled = { $node } sends a heartbeat to { $count } { $count ->
        [one] node
       *[other] nodes
    }.
