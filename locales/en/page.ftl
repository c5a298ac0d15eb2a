### Short texts that depend on the run.

view-millions = { $count } million
view-two-sides = The partition separates { $first } from { $second }.
view-many-sides = The network is partitioned into { $count } groups.
view-route = From { $from } to { $to }.
view-to-node = To { $node }
view-connect = Connect to { $node }
view-replace-voter = Replace with { $node }
view-undo-the-crash = Undo the crash
view-undo-the-restart = Undo the restart
view-undo-the-write = Undo the write
view-undo-the-writes = Undo the writes
view-undo-the-partition = Undo the partition
view-undo-the-block = Undo the block
view-undo-the-repair = Undo the network change
view-undo-the-timeout = Undo the timeout
view-undo-the-delivery = Undo the delivery
view-undo-the-drop = Undo the drop
view-undo-the-hold = Undo the hold
view-undo-adding-the-node = Undo adding the node
view-undo-renaming = Undo renaming “{ $branch }”
view-undo-removing = Undo removing “{ $branch }”
view-new-voters = new voters: need { $need } of { $voters }
view-old-voters = old voters: need { $need } of { $voters }
view-timeout = times out at { $time }
view-side = partition side: { $nodes }
view-quoted = “{ $text }”
view-long-link = This link is { $length } characters long. Some chat and email apps truncate long links, so consider sharing a file instead.
view-link = link from { $from } to { $to }
view-swap = Swap with { $other }
view-on-nodes = On { $count } { $count ->
        [one] node
       *[other] nodes
    }
view-altered = not { $protocol }: { $count } { $count ->
        [one] rule
       *[other] rules
    } disabled
view-altered-rules = This run deviates from { $protocol }. Disabled rules: { $rules }.
view-scheduled = { $time }: { $command }
view-original = Original
view-branch = Branch { $number }
branch-origin = Branched from “{ $parent }” after event { $event } ({ $time }).
branch-origin-with-move = Branched from “{ $parent }” after event { $event } ({ $time }), with “{ $name }”.
branch-length = { $origin } The branch has { $count } { $count ->
        [one] event
       *[other] events
    }.

client-idle = Client
client-last-read = Client, the last request was a read
client-increment = the increment
client-write-pending = Client, waiting for a response to { $write }
client-write-committed = Client, { $write } is committed
client-write-rejected = Client, { $write } was rejected
client-write-unknown = Client, the outcome of { $write } is unknown
client-assumed-leader = assumed leader
client-committed = committed
client-acknowledged = acknowledged
client-rejected = rejected
client-unknown = unknown
client-request-timeout = request timeout
client-max-attempts = max attempts
client-queued = queued
client-no-response-yet = no response yet
client-overwritten = overwritten
client-lost = lost
client-pending = pending
client-outcome-at = { $outcome } at { $index }

quiz-none-of-them = none of them
quiz-node-correct = You said { $guess }. Correct!
quiz-node-guess = You said { $guess }.
quiz-node-wrong = You said { $guess }. The answer is { $answer }.
quiz-node-answer = The answer is { $answer }.
quiz-nodes-wrong = You said { $guess }. One answer is { $answer }.
quiz-nodes-answer = One answer is { $answer }.
quiz-shown = shown
quiz-solved = solved
quiz-chapter = chapter { $chapter }: { $answer }
quiz-result = { $title } Variant { $variant }. { $answers }.
quiz-answers = Answers for variant { $variant }
quiz-guess = You said “{ $guess }”.
quiz-correct = You said “{ $guess }”. Correct!
quiz-wrong = You said “{ $guess }”. The answer is “{ $answer }”.
quiz-answer = The answer is “{ $answer }”.
quiz-minutes = { $minutes } min

search-progress = No match yet after { $runs } runs and { $events } events ({ $rate } events per second).
search-shrunk = The run has { $actions } { $actions ->
        [one] action
       *[other] actions
    } and { $events } { $events ->
        [one] event
       *[other] events
    }.
search-shrinking = Shrinking the run: { $actions } { $actions ->
        [one] action
       *[other] actions
    } and { $events } { $events ->
        [one] event
       *[other] events
    } remain.
