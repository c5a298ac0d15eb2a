### The state editor, forecasts and membership controls.

## Editor

editor-open = Edit state
editor-paste = Paste logs (text or a table)
editor-node = name
editor-log = log
editor-timeout = timeout (ms)
editor-side = partition
editor-crashed = crashed
editor-any-role = not set
editor-add = Add node
editor-help = Enter each log as a list of terms, such as 1 1 2. The new run starts without any messages in flight.
editor-preview = The resulting state
editor-no-preview = The logs appear here once the table is ready to start.
editor-remove = Remove last node
editor-load-moment = Load current state
editor-load-start = Load initial state
editor-clear = Clear table
editor-delays = Link delays
editor-delays-help = Enter a one-way delay in milliseconds, a range such as 10-20, or “x” to block the link. A value applies to both directions unless you enter one for each direction.
editor-settings = Settings
editor-kraft = In KRaft, the selected leader is elected at the start of the run, which may increase the epoch.
editor-start-anyway = Start anyway
editor-copy = Copy link to table
editor-share = Share this table
editor-link = Link to this table
editor-return = Edit table
editor-resumed = This is the table that you had open earlier. “Load current state” shows the state of the run and keeps this table as a draft.
editor-unsaved = The browser could not save this table. Copy the link to the table to keep your work.
editor-unsaved-paste = The browser could not save this table. Confirm it, then copy its link to keep your work.
editor-draft-name = “{ $title }” ({ $count ->
        [one] 1 node
       *[other] { $count } nodes
    })
editor-cells-too-long = The cells were not pasted, because the table would have { $count } rows. The limit is { $limit }.
editor-cells-too-wide = The cells were not pasted, because they have { $count } columns and there is room for only { $limit }.
editor-status-changed-voters = Majorities are not checked, because this state comes from a run with a membership change or a lost disk.
editor-status = { $count ->
        [0] No problems found. This does not prove that Raft can reach the state.
        [one] 1 problem found
       *[other] { $count } problems found
    }

## Pasted logs

paste-read = { $count ->
        [one] Read 1 node.
       *[other] Read { $count } nodes.
    }
paste-marked = Reading (select a part to correct it)
paste-result = Resulting table
paste-confirm = Confirm table
paste-pending = Compare the table with the pasted text, then confirm it.
paste-not-shared = The table was read from pasted text. Confirm it in the editor before you share it.
paste-reset = Reset reading
paste-outdated = An earlier version read this text differently. Confirm the table to keep it, or reset the reading.
paste-more-lines = Further lines that were read but are not shown: { $count }
paste-no-logs = No logs were found, so the table is unchanged. Select a number to say what it means, or write one node per line, such as “S1: 1 1 2”.
paste-too-long = The text is larger than { $limit } MB, so the table is unchanged. Paste only the logs.
paste-unused = { $count ->
        [one] “{ $text }” is not used.
       *[other] { $count } numbers or roles are not used, starting with “{ $text }”.
    }
paste-assumed = The text does not give the term of every entry, so the missing terms were filled in.
paste-missing = Some entries in the pasted text have no readable term. Check the log column.
paste-decreasing = The numbers in a log decrease, so some of them may not be terms.
paste-renumbered = Index { $index } became index 1.
paste-meaning = Meaning of “{ $text }”
paste-mark-unused = ignored
paste-mark-role = role
paste-mark-entry = term
paste-means-entry = term of an entry
paste-mark-index = index
paste-means-index = index of an entry
paste-mark-length = length
paste-means-length = number of entries (last index)
paste-mark-last-term = last term
paste-mark-committed = committed
paste-means-committed = number of committed entries
paste-mark-repeat = count
paste-means-repeat = number of entries in a term
paste-mark-range-end = to index
paste-means-range-end = last index of a term
paste-mark-digits = a term per digit
paste-means-digits = terms without spaces
paste-mark-bare = entry
paste-means-bare = entry without a term
paste-mark-command = command
paste-means-command = command (ignored)
paste-means-label = heading or label
paste-scope = Apply to
paste-scope-similar = all corresponding parts ({ $count })
paste-scope-start = this position in each node ({ $count })
paste-scope-end = this position from the end ({ $count })
paste-scope-alternate = every second part ({ $count })
paste-scope-line = this line ({ $count })
paste-scope-single = only this part
paste-scope-numbers = all numbers ({ $count })
paste-layout = Layout
paste-lines = lines without headings
paste-rows = headings, then a row per node
paste-columns = a column per node
paste-alignment = Values belong to
paste-aligned = the heading above them
paste-packed = the headings in order
paste-pairs = Pairs
paste-index-first = index, term
paste-term-first = term, index
paste-unnamed = Lines without a name
paste-repeats = Repeated names
paste-continue = continue the log
paste-separate = are separate nodes
paste-state = use state { $number }
paste-earlier = Entries before index { $index }
paste-keep-indexes = get term 1
paste-renumber = are left out

## Findings. $index and $term include their nouns, as in “index 3” and “term 2”.

finding-number = Expected a whole number from { $min } to { $max }, but found “{ $text }”.
finding-time = Expected a time from 0 to 600,000 ms, but found “{ $text }”.
finding-delay = Expected a delay (0.1 to 600,000 ms), a delay range or “x”, but found “{ $text }”.
finding-unknown-node = There is no node “{ $text }”. Enter a node’s name or number, or a hyphen for no vote.
finding-too-many-entries = An initial log can have at most { $limit } entries.
finding-too-many-nodes = A cluster can have at most { $limit } nodes. Remove some lines.
finding-not-elected = This node cannot win an election. Start without a leader, then open “Outcomes” to see why.
finding-gap = Log Matching: a log cannot have a gap at { $index }. A leader appends entries in order, and the consistency check ensures that a follower accepts an entry only after storing the previous one (§5.3).
finding-term-decreases = Terms never decrease within a log. The leader that created the entry at { $index } already had an entry from { $previous }, so it could no longer have been in { $term } (§5.1, §5.3).
finding-term-below-log = Monotonic Term: this node has an entry from { $term }, so it must have reached at least { $term } (§5.1).
finding-prefix = Log Matching: this node and { $other } both have an entry from { $term } at { $index }, so all earlier entries must be identical (§5.3). These logs differ at { $first }, so Raft cannot produce them.
finding-term-start = Election Safety and Log Matching: { $term } starts at { $index } here, but at { $other_index } on { $other }. A term has only one leader, so both logs must match that leader’s log (§5.2, §5.3).
finding-two-leaders = Election Safety: { $other } is already the leader in { $term } (§5.2).
finding-own-entry = Leader Append-Only: { $other } has an entry from { $term } at { $index }. Only this leader could have created that entry, and a leader never deletes its own entries (§5.3).
finding-candidate = A candidate in { $term } cannot have an entry from that term. Receiving the entry would have turned the candidate into a follower (§5.2).
finding-own-vote = A candidate or leader must have voted for itself (§5.2).
finding-vote = This vote is impossible because { $other } was never a candidate in { $term } (§5.2).
finding-majority = Majority vote: too few nodes could have voted for the leader of { $term }. Check the other nodes’ terms and votes (§5.2).
finding-restriction = Election restriction: the leader of { $term } could not have won because too many voters had a more up-to-date log (§5.4.1).
finding-commit-beyond = A node cannot commit beyond the end of its own log (Figure 2).
finding-commit-conflict = State Machine Safety: { $other } has committed a different entry at { $index } (§5.4.3).
finding-commit-minority = Commit rule: the entry at { $index } is not stored on a majority of the voters, so it cannot be committed (§5.3).
finding-commit-lost = Leader Completeness: the entry at { $index } cannot be committed because { $other } could be the leader without that entry (§5.4.2).
finding-match = matchIndex is too high: this node and the leader do not share an entry at { $index } (§5.3).

## Setup commands

command-set-timeout = { $node }’s election timer is set to expire in { $delay }.
command-set-role = { $node }’s role is set manually.
command-set-progress = For { $follower }, nextIndex is set to { $next_index } and matchIndex to { $match_index }.
command-number-entries = The initial logs are loaded.
cannot-no-election-timer = { $node }’s election timer is not running
cannot-invalid-edit = the edit does not apply to the current state
raft-starts-as-leader = { $node } starts as the leader in { $term }.
raft-starts-as-candidate = { $node } starts as a candidate in { $term } and requests votes.
raft-why-edited = This role is part of the custom initial state.

## Forecasts

forecast-show = Show me
forecast-playing = Pause the run to see this analysis.
forecast-hidden = Answer the question to see this analysis.
failure-ignored-parameters = This part of the link has no effect: { $detail }
failure-comparison-damaged = This link is incomplete or damaged, so it opens without its comparison. Check that you copied the entire link.
failure-no-demonstration = No example run was found. Check for lossy links and scheduled faults.
branch-election = { $node } starts an election
branch-overwrite = { $node } overwrites entries
outlook = Safe entries
outlook-subject = { $entries } ({ $term }): { $verdict }
outlook-holders = Stored on { $nodes }.
outlook-committed = { $entries }: committed
outlook-committed-reason = Every leader of a later term will have these entries, provided that no disk is lost (Leader Completeness).
outlook-no-guarantee = Committed entries might be lost: a rule that protects the log was changed, a disk can lose or has lost data, or a safety property was violated.
outlook-lost = No copy remains of { $entry }.
outlook-conflicting = conflicts with the committed log
outlook-conflicting-reason = There is no guarantee that it stays uncommitted: a rule that protects the log was changed, a disk can lose or has lost data, or a safety property was violated.
outlook-safe = safe
outlook-safe-reason = No node has marked { $count ->
        [one] this entry
       *[other] these entries
    } as committed yet, but the election restriction prevents any node without { $count ->
        [one] it
       *[other] them
    } from winning an election (§5.4.1).
outlook-overwritable = can be overwritten
outlook-rival = { $node } can become the leader without { $count ->
        [one] this entry
       *[other] these entries
    }.
outlook-leader-lacks = The leader, { $node }, does not have { $count ->
        [one] this entry
       *[other] these entries
    }.
outlook-superseded = can never be committed
outlook-superseded-reason = A conflicting entry is already committed (§5.4.3).
outlook-undetermined = undetermined
outlook-unproven-win = Undetermined: safety has been violated, and Raftwerk found no election that this node can win.
outlook-undetermined-reason = Raftwerk found neither a proof of safety nor a counterexample with a single change of leader.
outlook-more = Only the first { $limit } groups of entries are listed.

## Membership

members = Membership
members-joint = Joint consensus
members-new-voters = Voters in the new configuration
members-start-joint = Start joint change
members-add-spare = Add spare node
members-single = Single-node changes
members-voter = voter
members-make-voter = Make voter
members-make-learner = Make learner
members-remove = Remove
members-needs-commit = A new leader must commit an entry from its own term before it can change the membership.
members-commit = Commit an entry
members-no-leader = Only a leader can change the membership.
members-elect = Run until a leader is elected
members-static = This cluster has a static quorum, so its voters cannot be changed.
