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
callout-log-behind = Its log is less up-to-date
callout-log-ahead = Its log is more up-to-date
callout-last-terms = { $verdict }: it ends in { $theirs }, mine in { $own }.
callout-shorter-log = Its log is { $entries } shorter than mine, and both end in { $term }.
callout-longer-log = Its log is { $entries } longer than mine, and both end in { $term }.
callout-their-log-empty = Its log is empty, so it’s less up-to-date than mine.
callout-own-log-empty = Its log is more up-to-date, since mine is empty.
callout-both-logs-empty = Its log is as up-to-date as mine: both are empty.
callout-equal-logs = Its log is as up-to-date as mine: both end at { $index }, { $term }.
callout-only-lengths = Changed rule: only length counts. Its log has { $theirs } { $theirs ->
        [one] entry
       *[other] entries
    }, and mine has { $own }.
callout-only-terms = Changed rule: only last terms count. Its last term is { $theirs }; mine is { $own }.
callout-not-newer = Changed rule: its log must be more up-to-date than mine, but they’re tied.
callout-voted = I already voted for node { $node } in { $term }.
callout-repeated-vote = I’m repeating the vote I gave it in { $term }.
callout-voted-for-self = I already voted for myself in { $term }.
callout-voted-for-other-disk = I already voted for it in { $term }, when it had a different directory ID.
callout-other-voter = The directory ID in the request isn’t mine.
callout-still-leader = I’m still the leader in { $term }.
callout-was-leader = I was still the leader in { $term }.
callout-recent-leader = I heard from a leader only { $elapsed } ms ago, within the { $timeout } ms timeout.
callout-recent-restart = I restarted only { $elapsed } ms ago, so a leader may still hold a lease.
callout-fetching = I’m still fetching from my leader, node { $node }.
callout-known-leader = Node { $node } has already won { $term }.

## Elections

callout-votes = { $count } { $count ->
        [one] vote
       *[other] votes
    }
callout-pre-votes = { $count } { $count ->
        [one] pre-vote
       *[other] pre-votes
    }
callout-win = I win { $term }.
callout-win-pre-vote = I’m starting an election.
callout-await-votes = I haven’t won yet.
callout-await-pre-votes = I can’t start an election yet.
callout-lose = I’ve lost this election.
callout-lose-pre-vote = I’ve lost the pre-vote.
callout-rejections = I need { $needed }, but { $all ->
        [one] the only voter
       *[other] { $count } of the { $all } voters
    } said no.
callout-tally = I have { $tally }; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
callout-enough-votes = I have { $tally }, which is a majority.
callout-old-voters = the old voters
callout-new-voters = the new voters
callout-joint-tally = I have { $tally } from { $voters }; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
callout-joint-enough-votes = I have a majority of both the old and the new voters.
callout-joint-rejections = I need both majorities, but too many voters said no.
callout-concede = I withdraw.
callout-step-down = I step down.
callout-win-and-step-down = I win but step down at once.
callout-step-down-for = I see { $term } and step down.
callout-resign = I resign.
callout-time-out = I’ve timed out.
callout-start-election = I’m starting an election for { $term }.
callout-request-pre-votes = I’m asking for pre-votes.
callout-follow = I now follow node { $node } in { $term }.
callout-enter-term = I move to { $term }.
callout-enter-and-request = I move to { $term } and ask for pre-votes.
callout-then = Then: { $statement }
callout-more = { $count ->
        [one] One more decision follows.
       *[other] { $count } more decisions follow.
    }
callout-older-term = The sender was in { $theirs }, but I’m already in { $own }.
callout-timer-kept = It’s from { $theirs }, but I’m already in { $own }. My timer keeps running.
callout-higher-term = I’ve just learned of { $theirs }; I was still in { $own }.
callout-lost-contact = Only { $have } { $have ->
        [one] voter
       *[other] voters
    } stayed in contact; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
callout-no-fetches = Too few voters fetched from me before my { $timeout } ms timer fired.
callout-removed = The new configuration is committed, and I’m no longer a voter.
callout-requested = I was asked to give up leadership.

## Logs

callout-append = I append { $appended }.
callout-append-anyway = Changed rule: I accept the request anyway.
callout-reject = I reject node { $node }’s request.
callout-reject-change = I reject this membership change.
callout-change-unfinished = The previous change isn’t committed yet.
callout-log-start = The request starts at index 1, so there’s no previous entry to check.
callout-previous-matches = The previous entry matches: we both have { $term } at { $index }.
callout-previous-missing = It expects { $theirs } at { $index }, but I have no entry there.
callout-previous-differs = It expects { $theirs } at { $index }, but I have { $own } there.
callout-previous-in-snapshot = The previous entry is in my snapshot, so I don’t need to check it.
callout-continues-log = The leader’s response starts at { $index }, right where my log ends.
callout-diverges = Node { $node }’s log diverges from mine.
callout-longer-epoch = Its records from { $term } reach { $theirs }, but mine stop before { $own }.
callout-unknown-epoch = I have nothing from { $term }, and { $own } ends before offset { $end }.
callout-retry = I’ll retry from { $index }.
callout-next-index = Node { $node } rejected my request, so its nextIndex goes from { $old } to { $new }.
callout-send-snapshot = I’m sending my snapshot.
callout-compacted = Node { $node } needs { $index }, which I’ve already discarded.
callout-install-snapshot = I install the leader’s snapshot.
callout-snapshot-covers = It covers the log up to { $index }.
callout-replace = I overwrite my log from { $index }.
callout-conflict = The leader’s entry there is from { $theirs }; mine was from { $own }.
callout-truncate = I truncate my log from { $index }.
callout-leader-lacks = My record there was from { $own }, and the leader doesn’t have it.
callout-always-truncates = Changed rule: I delete everything after the request’s entries, even without a conflict.

## Commits

callout-commit = I commit { $index }.
callout-commit-anyway = Changed rule: I commit { $index } anyway.
callout-no-commit = I can’t commit { $index } yet.
callout-commit-unknown = I can’t tell yet whether { $index } is committed.
callout-unaware-term = It’s from { $term }, not my current { $term_word }.
callout-unaware-count = I know of only { $have } { $have ->
        [one] copy
       *[other] copies
    }.
callout-replicated = A majority has it, and it’s from my current { $term_word }.
callout-too-few-replicas = I know of { $have } { $have ->
        [one] copy
       *[other] copies
    }; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
callout-joint-replicated = It’s on a majority of both the old and the new voters.
callout-joint-too-few-replicas = I know of { $have } { $have ->
        [one] copy
       *[other] copies
    } among { $voters }; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
callout-earlier-term = A majority has it, but it’s from { $term }, not my current { $term_word }.
callout-counts-non-voters = Changed rule: counting non-voters, I know of { $have } { $have ->
        [one] copy
       *[other] copies
    }; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
callout-learn-commit = I mark { $index } as committed.
callout-leader-commit = The leader says it has committed up to { $index }.
