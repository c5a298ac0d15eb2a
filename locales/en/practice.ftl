## Navigation

practice-title = Practice
practice-intro = Solve problems generated from simulated runs. Rules that you get wrong come up more often.
practice-keywords = practice practise problems exercises quiz exam homework worksheet assignments
practice-kinds = Problem types
practice-election = Elections
practice-commit = Commitment
practice-bug = Find the bug
practice-number = Problem { $seed }
practice-bad-link = This practice link cannot be opened
practice-bad-kind = “{ $value }” is not a problem type. Use node, vote, append, election, commit or bug.
practice-bad-seed = “{ $value }” is not a valid problem number (seed). Use a whole number from 0 to { $max }.
practice-bad-count = “{ $value }” is not a valid number of problems. Use a whole number from 1 to { $max }.
practice-no-problem = No problem could be generated for seed { $seed }. Use another seed.

## Statements

practice-vote-question = Do you grant this vote?
practice-vote-task = You are the node that receives this request. Decide how to reply and give your resulting currentTerm.
practice-append-question = Do you accept these entries?
practice-append-task = You are the follower that receives this request. Decide how to reply and enter your resulting state. The “last new entry” in Figure 2 is the last entry in the request.
practice-election-question = Which nodes can become leader?
practice-election-task = There is no leader. Consider each running node in turn as the only candidate in a term that no other node has reached. All messages between running nodes arrive, and crashed nodes stay down.
practice-commit-question = How far can this leader commit?
practice-commit-task = You are the leader and have received this response. Update matchIndex and then advance commitIndex as far as the rules allow.
practice-bug-question = Which event violates a rule?
practice-bug-task = One rule is disabled in this run. Of the five events, exactly one has the wrong result. Select that event and the rule.
practice-assumptions = The cluster has five nodes. Use the rules in Figure 2 of the Raft paper. Each log entry is labeled with its term.
practice-node = Node { $node }
practice-node-crashed = Node { $node } (crashed)
practice-receiver = Node { $node } ({ $role })
practice-request = { $name } from node { $node }
practice-response = Node { $node }’s response to an AppendEntries request that ended at index { $index }
practice-event = Event { $number }
practice-result = Result
practice-entries = Request

## The answer form

practice-your-answer = Your answer
practice-field-reply = Reply
practice-field-term = currentTerm afterwards
practice-field-log = Terms in the log afterwards
practice-field-commit = commitIndex afterwards
practice-field-winners = Nodes that can win
practice-field-event = Event with the wrong result
practice-field-rule = Violated rule
practice-grant = Grant
practice-accept = Accept
practice-reject = Reject
practice-need-option = Select an option.
practice-need-node = Select at least one node.
practice-check = Check answer
practice-skip = Skip
practice-next = Next problem

## Feedback

practice-correct = Your answer is correct.
practice-incorrect = Your answer is not correct.
practice-given = Your answer: { $answer }
practice-rule = Deciding rule
practice-missed =
    { $count ->
        [one] Rule to review
       *[other] Rules to review
    }
practice-rule-own-term = A leader advances commitIndex only to an entry from its current term.
practice-rule-majority = A leader commits an entry only when it knows that the entry is stored on a majority of the nodes.
practice-rule-votes = A candidate needs votes from a majority of the nodes.
practice-replay = Replay
practice-open = Open this run in the simulator
practice-progress = Your progress: { $correct } of { $total } correct
practice-score = { $correct } of { $total } correct
practice-review = This rule will come up more often.
practice-not-saved = Your progress could not be saved because browser storage is full, disabled or unreadable; it will be lost when you leave this page.

## Explanations

practice-why-adopts = The request’s term ({ $term }) is higher than currentTerm ({ $own }), so the node first adopts term { $term } and clears votedFor.
practice-why-stale = The request’s term ({ $term }) is lower than currentTerm ({ $own }), so the node must reject the request and keep its term.
practice-why-voted = The node has already voted for node { $voted } in term { $term }, so it must reject the request.
practice-why-own-vote = The node has already voted for itself in term { $term }, so it must reject the request.
practice-why-old-own-vote = The node’s vote for itself applied only to term { $own }. The candidate’s log is at least as up-to-date as the voter’s, so the voter grants the vote.
practice-voted-for-self = voted for yourself
practice-why-repeated = In term { $term }, the voter has already voted for this candidate, node { $voted }. The candidate’s log is at least as up-to-date as the voter’s, so the voter grants the vote again.
practice-why-new-term = The vote for node { $voted } applied only to term { $own }. The candidate’s log is at least as up-to-date as the voter’s, so the voter grants the vote.
practice-why-older = The candidate’s log ends in term { $term }, but the voter’s ends in term { $own }. The last entry’s term takes precedence over log length, so the voter must reject the request.
practice-why-newer = The candidate’s log ends in term { $term }, and the voter’s ends in term { $own }. The last entry’s term takes precedence over log length, so the voter grants the vote.
practice-why-shorter = Both logs end in term { $term }, but lastLogIndex ({ $index }) is lower than the voter’s last index ({ $own }). The voter must reject the request.
practice-why-long-enough = Both logs end in term { $term }, and lastLogIndex ({ $index }) is at least the voter’s last index ({ $own }). The voter grants the vote.
practice-why-missing = The follower’s log ends at index { $own }, so it has no entry at prevLogIndex ({ $index }). The follower must reject the request.
practice-why-mismatch = The follower’s entry at prevLogIndex ({ $index }) has term { $own }, but prevLogTerm is { $term }. The follower must reject the request.
practice-why-conflict = The consistency check passes. At index { $index }, the follower’s entry has term { $own }, but the request’s entry has term { $term }. The follower deletes its entries from that index onward and appends the new ones.
practice-why-known = The consistency check passes, and the follower already has every entry in the request. Nothing conflicts, so the follower must keep its whole log, up to index { $index }.
practice-why-appends = The follower’s entry at prevLogIndex ({ $index }) has term { $term }, which equals prevLogTerm. The follower accepts the request and appends any entries that it lacks.
practice-why-unchanged = A rejected request changes neither the log nor commitIndex.
practice-why-commit-min = The follower sets commitIndex to { $own }, the minimum of leaderCommit ({ $commit }) and the index of the request’s last entry ({ $last }).
practice-why-commit-same = The follower’s commitIndex stays at { $own } because leaderCommit ({ $commit }) does not exceed it.
practice-why-stored = The matchIndex values of nodes 1 to 5 are now { $indexes } (the leader uses its own last log index). The highest index that at least three nodes have reached is N = { $index }.
practice-why-no-majority = N does not exceed commitIndex, which stays at { $commit }.
practice-why-old-term = That entry is from term { $term }, but currentTerm is { $own }, so commitIndex must stay at { $commit }.
practice-why-commits = That entry is from the current term ({ $term }), so commitIndex advances to { $index }.
practice-why-indirect = That entry is from the current term ({ $term }), so commitIndex advances to { $index }. This also commits every preceding entry from an earlier term.
practice-why-election = A candidate needs three votes, even if some nodes have crashed. Each voter compares the logs by last term and then by length.
practice-why-wins = Node { $node } (last term { $term }, last index { $index }) wins with its own vote and the votes of { $voters }.
practice-why-loses = Node { $node } (last term { $term }, last index { $index }) gets votes only from itself and { $voters }.
practice-why-alone = Node { $node } (last term { $term }, last index { $index }) gets only its own vote.
practice-why-bug = Node { $node } violates this rule in event { $number }.

## Worksheets

practice-worksheet = Worksheet
practice-key = Answer key
practice-make-worksheet = Create a worksheet
practice-first = First problem number
practice-count = Number of problems
practice-update = Update
practice-print = Print
practice-student = Name

## Play a node

practice-play = Play a node
practice-play-question = Can you make one node’s decisions?
practice-play-task = You see only your own state and the messages that reach you.
practice-opening = So far you have watched the nodes decide. Now you are one of them: first a follower, then a candidate, and then the leader. You make { $count } decisions and see only your own state and the messages that reach you.
practice-opening-help = Each decision uses a rule from the earlier steps. You can ask for a hint, and every answer is explained.
practice-start = Start
practice-skip-step = Skip this step
practice-another-run = Play another run
practice-no-worksheet = “Play a node” has no worksheet, because each decision would reveal the previous answer.
practice-run-position = You are node { $node } · { $number } of { $count }
practice-run-score = { $correct } of your { $total } decisions were correct.
practice-run-over = Here is the same run with the whole cluster in view, including the partitions and the lost messages that you could not see.
practice-continue = Continue
practice-timed-out = You timed out, voted for yourself in term { $term } and asked the others for their votes.
practice-written = You have appended client commands up to index { $index }.
practice-role = Role
practice-field-role = Role afterwards
practice-field-next = Its nextIndex afterwards
practice-why-counted = Counting your own, you now have { $votes } votes; 3 are needed. You remain a candidate.
practice-why-rejected = The rejection does not carry a higher term, so your election continues. You still have { $votes } { $votes ->
        [one] vote
       *[other] votes
    }; 3 are needed.
practice-why-duplicate = The network has duplicated node { $node }’s response. Each node counts once, so you still have { $votes } votes.
practice-why-elected = Counting your own, you now have { $votes } votes. That is a majority, so you are the leader of term { $term }.
practice-why-backtracks = Node { $node } does not have your entry at index { $index }. You decrement its nextIndex to { $index }, so that your next request includes that entry and checks the one before it.
practice-why-steps-down = The response has term { $term }, but you are in term { $own }. A later election has begun, so you adopt its term and become a follower.

## Answering on the stage

practice-ask-vote = Node { $node } asks for your vote. Do you grant it?
practice-ask-append = Node { $node } sends you entries. Do you accept them?
practice-ask-commit = Node { $node } confirms entries. What can you commit?
practice-ask-next = Node { $node } rejects your request. Where do you retry?
practice-ask-tally = Node { $node } answers your vote request. What is your role?
practice-ask-role = Node { $node } rejects your request. What is your role?
practice-ask-term = What is your currentTerm afterwards?
practice-ask-log = Which entries does your log have afterwards?
practice-ask-follower-commit = What is your commitIndex afterwards?
practice-ask-rule = Which rule does this event violate?
practice-confirmed = { $field }: { $value }
practice-your-log = You
practice-node-selected = Node { $node } (selected)
practice-outcome = Result: { $values }
practice-help-log = Build the result in the table. Select an entry in the request to append it, or one of yours to delete from there on. Select it again to undo that.
practice-help-commit = The followers’ rows do not include this response yet.
practice-help-follower-commit = Your commitIndex rises to the leader’s, but not past the request’s last entry. It never falls.
practice-help-election = Select every node that can win. Each entry is labeled with its term.
practice-hint-vote = Reject a lower term; adopt a higher one. Vote for only one candidate per term. The candidate’s last entry must have a higher term than yours, or the same term and at least as high an index.
practice-hint-append = Reject a lower term; adopt a higher one. Accept only if you have the previous entry, with the same index and term. If an entry conflicts (same index, different term), delete it and all that follow. Append the entries you lack. Commit up to the request’s commit index, but not past its last entry.
practice-hint-commit = Find the last entry that three of the five nodes store, counting yourself and this response. If it is from your current term, it is committed, along with all entries before it.
practice-hint-election = A candidate needs three votes, including its own. A node refuses if its own last entry has a higher term, or the same term and a higher index.
practice-hint-role = A higher term makes any node a follower in that term. A candidate becomes the leader with the votes of three different nodes. Your votes so far are shown above your node.
practice-hint-next = nextIndex is your guess at the first entry that a follower lacks. Each failed consistency check lowers it by one.
practice-counterexample = See what breaks without this rule
practice-for-sender = { $value } for node { $node }
practice-node-down = Node { $node }, crashed
practice-keys = Tab moves between rows; ← and → move between entries.
