### What a node says about its decision. A result and its reason have at most 20 words together.

callout-quotation = { $node }: “{ $result } { $reason }”
# Every reason that names a changed rule starts with this.
callout-changed-rule = Under the changed rule,
callout-ignores-rule = But the changed rule lets me ignore that.

## What the standard rules would have done

departure-does-not-accept = Under the standard rules, this node would not accept the request.
departure-accepts = Under the standard rules, this node would accept the request.
departure-does-not-win = Under the standard rules, these votes would not be enough to win.
departure-wins = Under the standard rules, there would be enough votes to win.
departure-commits-less = Under the standard rules, less of the log would be committed by now.
departure-commits-more = Under the standard rules, more of the log would be committed by now.
departure-counts-others = Under the standard rules, the replies would be counted differently.
departure-other-role = Under the standard rules, this node would now have a different role.
departure-other-term = Under the standard rules, this node would now be in a different { $term_word }.
departure-other-log = Under the standard rules, this node’s log would now end differently.
departure-other-next-index = Under the standard rules, the retry would start at a different index.
departure-does-not-answer = Under the standard rules, the client would not get an answer yet.

## Votes

callout-vote = vote
callout-pre-vote = pre-vote
callout-grant = Node { $node } gets my { $vote }.
callout-deny = I won’t vote for node { $node }.
callout-deny-pre-vote = Node { $node } doesn’t get my pre-vote.
callout-log-behind = Its log is less up-to-date
callout-log-ahead = Its log is more up-to-date
callout-last-terms = { $verdict }: it ends in { $theirs }, mine in { $own }.
callout-shorter-log = Its log is { $entries } shorter than mine, and both end in { $term }.
callout-longer-log = Its log is { $entries } longer than mine, and both end in { $term }.
callout-their-log-empty = Its log is empty, so it’s less up-to-date than mine.
callout-lost-log = I lost my log when I restarted.
callout-lost-entries = I lost part of my log when I restarted.
callout-own-log-empty = Its log is more up-to-date than mine, which is empty.
callout-both-logs-empty = Its log is as up-to-date as mine: both are empty.
callout-equal-logs = Its log is as up-to-date as mine: both end at { $index } in { $term }.
callout-only-lengths = Under the changed rule, only length matters: it has { $theirs } { $theirs ->
        [one] entry
       *[other] entries
    }; I have { $own }.
callout-only-terms = Under the changed rule, length doesn’t matter, and both our logs end in { $term }.
callout-not-newer = Under the changed rule, a log that’s only as up-to-date as mine isn’t enough.
callout-voted = I already voted for node { $node } in { $term }.
callout-repeated-vote = I voted for it earlier in { $term }, so my answer is the same.
callout-voted-for-self = I already voted for myself in { $term }.
callout-voted-for-other-disk = I voted for it in { $term }, when it had a different directory ID.
callout-other-voter = It’s meant for a voter with a different directory ID.
callout-still-leader = I’m still the leader in { $term }.
callout-was-leader = I was still the leader in { $term }.
callout-recent-leader = I heard from a leader { $elapsed } ms ago, within the { $timeout } ms election timeout.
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
callout-win = I’ve won { $term }.
callout-win-pre-vote = I’m starting an election.
callout-await-votes = I haven’t won yet.
callout-await-pre-votes = I can’t start an election yet.
callout-lose = I’ve lost this election.
callout-lose-pre-vote = I’ve lost the pre-vote.
callout-rejections = I needed { $needed }, but { $all ->
        [one] the only voter
       *[other] { $count } of the { $all } voters
    } said no.
callout-tally = I have { $tally } but need { $need }.
callout-counted-once = I already have node { $node }’s vote, and it counts only once.
callout-no-votes = I need { $needed } and have none.
callout-enough-votes = I have { $tally }, which is a majority.
callout-enough-pre-votes = A majority granted me pre-votes. Now I need real votes.
callout-sole-vote = I needed only { $tally }.
callout-old-voters = the old configuration
callout-new-voters = the new configuration
callout-joint-tally = I’m still { $tally } short in { $voters }.
callout-joint-enough-votes = I have a majority of both the old and the new voters.
callout-joint-rejections = I need majorities of the old and the new voters, but too many said no.
callout-concede = I’m dropping out of the election.
callout-conceded = I’ve just dropped out of the election.
callout-step-down = I’m stepping down.
callout-win-and-step-down = I’ve won, but I have to step down.
callout-step-down-for = I’ve just stepped down because { $term } has begun.
callout-resign = I’m resigning.
callout-time-out = I’ve timed out.
callout-after-timeout = I’ve timed out, so { $statement }
callout-start-election = I’m starting an election for { $term }.
callout-request-pre-votes = I’m asking for pre-votes.
callout-follow = I’m now following node { $node } in { $term }.
callout-enter-term = I’ve moved to { $term }.
callout-enter-and-request = I’ve moved to { $term } and am asking for pre-votes.
callout-then = Then: { $statement }
callout-more = { $count ->
        [one] One more decision follows.
       *[other] { $count } more decisions follow.
    }
callout-older-term = The message is from { $theirs }, but I’m already in { $own }.
callout-timer-kept = Messages from { $theirs } don’t count in { $own }, and they don’t reset my timer.
callout-higher-term = I was in { $own }, but { $theirs } has begun.
callout-lost-contact = { $have ->
        [0] I’ve lost touch with the voters and need { $need }.
       *[other] I’m in contact with only { $have } { $have ->
            [one] voter
           *[other] voters
        } but need { $need }.
    }
callout-no-fetches = Too few voters fetched from me before my { $timeout } ms timer fired.
callout-removed = The new configuration is committed, and I’m no longer a voter.
callout-requested = I was asked to give up leadership.

## Logs

callout-append = I’m appending { $appended }.
callout-ignore-response = I’m ignoring node { $node }’s response.
callout-old-election = It’s about the election for { $theirs }, but I’m already in { $own }.
callout-old-response = It’s from { $theirs }, but I’m already in { $own }.
callout-known-match = I already know that its log matches mine up to { $index }.
callout-no-longer-leader = I’m no longer the leader.
callout-not-awaited = I’m no longer waiting for it.
callout-keep-log = My log stays as it is.
callout-has-entries = I already have these entries, and only a conflict would delete later ones.
callout-reject = I’m rejecting node { $node }’s request.
callout-reject-change = I’m rejecting this membership change.
callout-change-unfinished = The previous change isn’t committed yet.
callout-log-start = The request starts at index 1, so there’s no previous entry to check.
callout-previous-matches = The previous entry matches: both logs have a { $term } entry at { $index }.
callout-previous-missing = The previous entry is missing: I have no { $theirs } entry at { $index }.
callout-previous-differs = Our logs differ: the leader has { $theirs } at { $index }; I have { $own }.
callout-previous-in-snapshot = The previous entry is in my snapshot, so I don’t need to check it.
callout-continues-log = The Fetch response starts at { $index }, right where my log ends.
callout-diverges = Node { $node }’s log diverges from mine.
callout-longer-epoch = Its records from { $term } reach { $theirs }, but mine end before { $own }.
callout-unknown-epoch = I have nothing from { $term }; my { $own } records end before offset { $end }.
callout-no-such-epoch = Its last record is from { $term }, and I have nothing that old.
callout-retry = I’ll retry from { $index }.
callout-next-index = Node { $node } rejected my request, so I’ve moved its nextIndex from { $old } to { $new }.
callout-send-snapshot = I’m sending my snapshot.
callout-compacted = Node { $node } needs { $index }, which I’ve already discarded.
callout-install-snapshot = I’m installing the leader’s snapshot.
callout-snapshot-covers = It covers the log up to { $index }.
callout-replace = I’m overwriting my log from { $index }.
callout-conflict = The leader’s entry there is from { $theirs }; mine was from { $own }.
callout-truncate = I’m truncating my log from { $index }.
callout-leader-lacks = That record is from { $own }, and the leader doesn’t have it.
callout-always-truncates = Under the changed rule, everything after the request’s entries goes, conflict or not.

## Commits

callout-commit = I’m committing { $index }.
callout-no-commit = I can’t commit { $index } yet.
callout-commit-unknown = I can’t tell yet whether { $index } is committed.
callout-unaware-term = It’s from { $term }, so counting replicas proves nothing.
callout-unaware-count = I know of only { $have } { $have ->
        [one] copy
       *[other] copies
    }.
callout-replicated = A majority has it, and it’s from my current { $term_word }.
callout-too-few-replicas = I know of { $have } { $have ->
        [one] copy
       *[other] copies
    } but need { $need }.
callout-no-replicas = As far as I know, no voter has it.
callout-joint-replicated = It’s on a majority of both the old and the new voters.
callout-joint-too-few-replicas = I’m still { $count } { $count ->
        [one] copy
       *[other] copies
    } short in { $voters }.
callout-earlier-term = A majority has it, but it’s from { $term }, not my current { $term_word }.
callout-counts-non-voters = Under the changed rule, non-voters count, so I have { $have } { $have ->
        [one] copy
       *[other] copies
    } and need { $need }.
callout-learn-commit = I’m marking { $index } as committed.
callout-leader-commit = The leader says it has committed up to { $index }.
