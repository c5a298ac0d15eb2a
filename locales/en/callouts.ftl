### What a node says about its decision. A result and its reason have at most 20 words together.

callout-quotation = { $node }: “{ $result } { $reason }”
callout-speaker = { $node }: { $result }
# Every result and reason that names a changed rule starts with this.
callout-changed-rule = Changed rule:

## What the standard rules would have done

departure-does-not-accept = Changed rule: a standard node would not accept this.
departure-accepts = Changed rule: a standard node would accept this.
departure-does-not-win = Changed rule: a standard node would not win here.
departure-wins = Changed rule: a standard node would win here.
departure-commits-less = Changed rule: a standard node would not commit this far.
departure-commits-more = Changed rule: a standard node would commit further.
departure-counts-others = Changed rule: a standard node would count differently.
departure-acts-differently = Changed rule: a standard node would act differently.

## Votes

callout-vote = vote
callout-pre-vote = pre-vote
callout-grant = Node { $node } gets my { $vote }.
callout-deny = No { $vote } for node { $node }.
callout-grant-anyway = Changed rule: { $vote } granted anyway.
callout-log-behind = Its log is behind
callout-log-ahead = Its log is ahead
callout-last-terms = { $verdict }: it ends in { $theirs }, and mine in { $own }.
callout-shorter-log = Its log is shorter: length { $theirs } against my { $own }. Both end in { $term }.
callout-longer-log = Its log is longer: length { $theirs } against my { $own }. Both end in { $term }.
callout-their-log-empty = Its log is behind: it is empty, and mine ends in { $own }.
callout-own-log-empty = Its log is ahead: it ends in { $theirs }, and mine is empty.
callout-both-logs-empty = Its log is as up-to-date as mine: both are empty.
callout-equal-logs = Its log is as up-to-date as mine: both end at { $index }, { $term }.
callout-only-lengths = Changed rule: only length counts. Its log has length { $theirs }, and mine { $own }.
callout-only-terms = Changed rule: only the last term counts. It has { $theirs }, and I have { $own }.
callout-not-newer = Changed rule: its log must be ahead, but equals mine (length { $length }).
callout-voted = I already voted for node { $node } in { $term }.
callout-voted-for-self = I already voted for myself in { $term }.
callout-voted-for-other-disk = In { $term }, I already voted for it under another directory ID.
callout-other-voter = It is addressed to another directory ID than mine.
callout-still-leader = I am still the leader in { $term }.
callout-was-leader = I was still the leader in { $term }.
callout-recent-leader = I heard from a leader { $elapsed } ms ago, within the { $timeout } ms timeout.
callout-recent-restart = I restarted { $elapsed } ms ago, and may still be backing a leader’s lease.
callout-fetching = I still follow leader { $node }, and have fetched from it.
callout-known-leader = Node { $node } has already won { $term }.

## Elections

callout-votes = votes
callout-pre-votes = pre-votes
callout-win = I win { $term }.
callout-win-pre-vote = I start an election.
callout-await-votes = I am not elected yet.
callout-await-pre-votes = I start no election yet.
callout-lose = I have lost this election.
callout-lose-pre-vote = I have lost the pre-vote.
callout-rejections = I need { $need } of { $all } { $votes }, but { $count } said no.
callout-tally = I have { $have } of { $all } { $votes }, and a majority is { $need }.
callout-joint = I need both majorities, and count { $in_old } of { $old } old voters, { $in_new } of { $new } new.
callout-concede = I end my election.
callout-step-down = I step down.
callout-win-and-step-down = I win, but step down at once.
callout-step-down-for = I step down for { $term }.
callout-resign = I resign.
callout-time-out = I time out.
callout-start-election = I start an election for { $term }.
callout-request-pre-votes = I request pre-votes.
callout-follow = I follow node { $node } in { $term }.
callout-enter-term = I enter { $term }.
callout-enter-and-request = I enter { $term } and request pre-votes.
callout-then = Then: { $statement }
callout-more = { $count ->
        [one] One more decision follows.
       *[other] { $count } more decisions follow.
    }
callout-older-term = The request has { $theirs }, which is older than my { $own }.
callout-timer-kept = Its { $theirs } is older than my { $own }, so I don’t reset my timer.
callout-higher-term = I received { $theirs }, which is higher than my old { $own }.
callout-lost-contact = Only { $have } of { $all } voters stayed in contact, and a majority is { $need }.
callout-no-fetches = No majority fetched from me before my { $timeout } ms timer fired.
callout-removed = The committed configuration no longer has me as a voter.
callout-requested = I was asked to stop leading.

## Logs

callout-append = I append { $count } { $entries }.
callout-append-anyway = Changed rule: I append anyway.
callout-reject = I reject node { $node }’s request.
callout-reject-change = I reject this membership change.
callout-change-unfinished = The previous change is not committed yet.
callout-log-start = The request starts at index 1, so no previous entry has to match.
callout-previous-matches = The previous entry matches: { $index } has { $term } in both logs.
callout-previous-missing = It expects { $theirs } at { $index }, but I have no entry there.
callout-previous-differs = It expects { $theirs } at { $index }, but I have { $own } there.
callout-previous-in-snapshot = The previous entry is in my snapshot, so it needs no check.
callout-continues-log = The leader’s response starts at { $index }, which is my next one.
callout-diverges = Node { $node }’s log diverges.
callout-longer-epoch = Its { $term } reaches { $theirs }, but mine ends before { $own }.
callout-unknown-epoch = I have no { $term }, so I report { $own }, with end offset { $end }.
callout-retry = I retry from { $index }.
callout-next-index = Node { $node } rejected my request, so its nextIndex goes from { $old } to { $new }.
callout-send-snapshot = I send my snapshot.
callout-compacted = Node { $node } needs { $index }, which I have discarded.
callout-install-snapshot = I install the leader’s snapshot.
callout-snapshot-covers = It covers the log up to { $index }.
callout-replace = I replace my log from { $index }.
callout-conflict = It conflicts there: the leader has { $theirs }, and I had { $own }.
callout-truncate = I truncate my log from { $index }.
callout-leader-lacks = My record there had { $own }, and the leader’s log lacks it.
callout-always-truncates = Changed rule: I delete everything after the request, even without a conflict.

## Commits

callout-commit = I commit { $index }.
callout-commit-anyway = Changed rule: committing { $index }.
callout-no-commit = I cannot commit { $index }.
callout-commit-unknown = I cannot know yet that { $index } is committed.
callout-unaware-term = It is from { $term }, not my { $own }.
callout-unaware-count = My count of its replicas is only { $have }.
callout-replicated = I count { $have } of { $all } replicas, a majority, and it is from my { $own }.
callout-too-few-replicas = I count { $have } of { $all } replicas so far, and a majority is { $need }.
callout-earlier-term = It has { $have } of { $all } replicas, but is from { $term }, not my { $own }.
callout-counts-non-voters = Changed rule: with non-voters, my count of replicas is { $have }. I need { $need }.
callout-learn-commit = I mark { $index } as committed.
callout-leader-commit = The leader reports that it has committed up to { $index }.
