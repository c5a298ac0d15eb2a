### Explanations of the cluster's state.

## KRaft events

change-observer-does-not-flush = an observer that does not flush its log cannot become a voter
note-change-uncommitted = { $node } stops waiting for the membership change to be committed and reports an error. The record stays in the node’s log, so the change is in effect but not committed.
note-fetch-to-self = { $node } sent this Fetch request to itself because leader discovery picks a bootstrap server at random. The response is NOT_LEADER_OR_FOLLOWER.
note-message-to-self = { $node } has sent a Fetch to itself, because it looks for the leader by asking a random bootstrap server.
note-own-response-ignored = { $node } ignores the response to a Fetch that it sent to itself while looking for the leader.
note-own-fetch-stale = { $node } rejects a stale Fetch that it sent to itself while looking for the leader.
note-own-fetch-abandoned = { $node } abandons the Fetch that it sent to itself while looking for the leader.
note-own-backoff-over = { $node } ends the backoff after a Fetch that it sent to itself while looking for the leader.

## Fragments

answer-list = { $list }, { $next }
answer-about = { $count ->
        [one] { $nodes }: { $answer }
       *[other] For each of { $nodes }: { $answer }
    }
pause-clause = { $nodes } { $count ->
        [one] is
       *[other] are
    } paused
pause-remark = { $pause }.
pause-condition = This is the case while { $pause }.
answer-unknown = The cause is unknown.

## Headlines and narration

headline-split-vote = The vote is split, so nobody can win { $term }.
headline-pre-vote = { $node } has { $votes ->
        [0] no pre-votes yet
        [one] { $votes } pre-vote
       *[other] { $votes } pre-votes
    }.
brief-pre-vote-starts = { $node } times out and requests pre-votes, but stays in { $term }.
brief-resignation-ends = { $node } times out after resigning, and requests pre-votes in { $term }.
brief-pre-vote-won = { $node } won the pre-vote. It now requests votes in { $term }.
brief-pre-vote-granted = { $voter } grants { $node } a pre-vote, which is not binding.
brief-pre-vote-rejected = { $voter } rejects { $node }’s pre-vote request.
brief-pre-vote-counted = { $node } receives a pre-vote from { $voter }.
brief-pre-vote-denied = { $node } learns that { $voter } rejected the pre-vote request.
brief-elected-jointly = Majorities of both the old and the new voters elected { $nodes }.
brief-paused = { $nodes } is paused.
brief-wiped = { $nodes } restarted with an empty disk.

## Elections

reason-pre-votes = This node has { $votes } { $votes ->
        [one] pre-vote
       *[other] pre-votes
    }; { $need } { $need ->
        [one] is
       *[other] are
    } needed to start an election.
reason-new-disk = This node is an observer because its new directory ID is not in the voter set.
reason-lacks-majority = This leader cannot contact a majority of { $nodes }.
reason-pause-blocks-commit = This leader cannot commit a new write while { $pause }.
reason-leader-paused = This node’s leader, { $nodes }, is paused. If this node times out first, it will start an election.
answer-pause-blocks-votes = This node cannot get enough votes while { $pause }.
answer-can-win = This node can win with the { $count ->
        [one] vote
       *[other] votes
    } of { $nodes }.
answer-can-win-after = This node can win after a timeout on { $after }, with the votes of { $nodes }.
answer-timer-suppressed = But it does not time out while it hears from { $leader }, which cannot commit.
answer-timer-cancelled = This node’s timer task was cancelled, so it starts an election only if something else wakes it after its timeout.
answer-loyal-voters = { $nodes } will keep waiting for the previous leader and reject every pre-vote.
answer-stale-leader = This leader is stale: { $leader } leads { $term }. It will step down when it finds out.
answer-deposed-leader = This leader is deposed and cannot commit a new { $entry_word }: { $nodes } { $count ->
        [one] is
       *[other] are
    } in a later { $term_word }. It will step down when it finds out.
answer-unaware = This node has not learned that it is a voter, so it never starts an election.
answer-unaware-voters = { $count ->
        [one] { $nodes } does not know that it is a voter. It keeps waiting for the previous leader and rejects every pre-vote.
       *[other] { $nodes } do not know that they are voters. They keep waiting for the previous leader and reject every pre-vote.
    }
answer-can-win-if = { $nodes } can win an election, provided that the votes arrive in time.
answer-shutting-down = This node is shutting down and will not start another election.
answer-no-winner = No node can be elected now.
answer-no-winner-paused = No node can be elected while { $pause }.
answer-needs-votes = This node needs { $need } { $need ->
        [one] vote
       *[other] votes
    }.
answer-only-votes = The node would get only { $count } { $count ->
        [one] vote
       *[other] votes
    }; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
answer-last-term-lower = This node cannot win: its last log { $word } is { $term }, lower than on { $nodes }.
answer-log-shorter = This node cannot win: its log (last { $word } { $term }, length { $length }) is less up-to-date than the log on { $nodes }.
answer-new-disks = { $count ->
        [one] { $nodes } has a new directory ID after losing its disk and no longer counts as a voter.
       *[other] { $nodes } have new directory IDs after losing their disks and no longer count as voters.
    }
answer-lease-active = { $nodes } would not vote for this node because a leader may still be active.
answer-too-slow = A round trip to a majority of the voters takes at least { $trip } ms, but this node’s election timeout is at most { $timeout } ms. The node times out before the votes arrive.
answer-joint-old = Joint consensus needs two majorities, but there is no majority among the old voters ({ $nodes }). The counts that follow include only the old voters.
answer-joint-new = Joint consensus needs two majorities, but there is no majority among the new voters ({ $nodes }). The counts that follow include only the new voters.

## Log entries

answer-entry-on = { $entry } from { $term } is stored on { $nodes }.
answer-entry-committed = It is committed.
answer-entry-superseded = The entry can never be committed because it conflicts with the committed log.
answer-entry-conflicts = The entry conflicts with the committed log.
answer-entry-differs = The leader, { $nodes }, does not have the entry and may overwrite it. No conflicting entry has been committed yet.
answer-entry-no-leader = There is no leader to commit the entry.
answer-entry-at-risk = The entry could be overwritten: { $nodes } can win an election without it.
answer-entry-on-winners = Every node that can currently win an election has the entry.
answer-entry-older = It is from an earlier { $term_word }, so the leader commits it only together with an entry from { $term }.
answer-can-commit = { $count ->
        [one] The entry
       *[other] The entries
    } can still be committed, for example with { $leader } as the leader.
answer-can-commit-repaired = { $count ->
        [one] The entry
       *[other] The entries
    } can still be committed, for example with all nodes running and connected, and { $leader } as the leader.
answer-never-commits = { $count ->
        [one] The entry
       *[other] The entries
    } can never be committed: no node can be elected with { $count ->
        [one] it
       *[other] them
    }, because { $nodes } would reject that node’s log.
answer-commit-undetermined = The search found no way to commit { $count ->
        [one] the entry
       *[other] the entries
    }, but there may be one.
