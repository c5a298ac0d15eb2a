### The first screen, and the controls and pictures of the story. Its text is in lessons/.

## The first screen

welcome-title = See how Raft works
welcome-about = Raft lets several servers agree on the same data, even when some fail.
welcome-story = Invent Raft yourself
welcome-story-about = Start with one server, break it, and fix it. Allow 25 minutes. No background needed.
welcome-election = Step through an election
welcome-sandbox = Open the sandbox
welcome-kafka = From Raft to Kafka’s KRaft
welcome-replicating = A client asks the servers to store a value.
welcome-saved = A majority of servers have saved the value.
welcome-crash = Select the leader to crash it.
welcome-electing = The leader is gone, so the others elect a new one.
welcome-survived = Server { $node } is the leader now, and the value has survived.
welcome-toggle = Select any server to crash or restart it.
welcome-waiting = Raft has to wait: it needs { $need } running servers but has { $running ->
    [0] none
   *[other] only { $running }
    }.
welcome-restart = Select a crashed server to restart it.
welcome-pause = Pause
welcome-play = Play
election-start = These { $count } servers, called nodes, need one. A timeout starts an election.
election-select-node = Select a node to make it time out.
election-first-term = Time is divided into terms, and each begins with an election.
election-select-rival = Select an arrow to deliver its message, or make another node time out.
election-select-arrow = Select an arrow to deliver its message.
election-candidate = { $node } votes for itself and asks the others for their votes.
election-later-candidate = { $node } is now a candidate in term { $term }, where votes from earlier terms don’t count.
election-one-vote = Each node can vote for only one candidate per term.
election-outdated-log = A node refuses a candidate whose log is less up-to-date, and does not reset its own timer.
election-vote-in-flight = A vote counts once it reaches the candidate.
election-stale-vote = This vote won’t count, because its candidate has already left term { $term }.
election-spare-vote = This vote isn’t needed, because its candidate has already won term { $term }.
election-leader-steps-down = { $node } sees a later term, so it steps down.
election-candidate-gives-up = { $node } sees a later term, so it gives up its own election.
election-old-term = Messages from earlier terms no longer count.
election-won = No other node can win term { $term }.
election-won-meanwhile = { $node } has won term { $term }.
election-tour = See what a leader does
election-select-candidate = Make a candidate time out, or select Play and let the random timeouts decide.
election-select-crash = Select the leader to send heartbeats, or crash it and elect another.
election-select-restart = Restart a node.
election-select-leader = Select the leader to make it send heartbeats.
election-select-heartbeats = Deliver its heartbeats, which say who leads.
election-select-any-leader = Select a leader to make it send heartbeats.
election-select-heal = Heal the partition.
election-select-pause = Select Pause to go on by hand.
election-partition = No message crosses the partition, and nobody is told of it.
election-heal = Messages get through again, but the lost ones stay lost.
election-heartbeats = { $node } sends heartbeats, which keep the others from timing out.
election-heartbeat-received = { $node } follows { $sender }, and resets its timer.
election-heartbeat-also-received = It follows { $sender }, and resets its timer.
election-heartbeat-rejected = { $node } rejects { $sender }’s heartbeat, because term { $term } is over.
election-heartbeat-confirmed = { $node } learns that { $sender } has received its heartbeat.
election-learns-term = { $node } learns of term { $term }.
election-candidate-concedes = Term { $term } has a leader, so { $node } gives up its own election.
election-rivals-conceded = { $nodes } gave up when { $count ->
        [one] it
       *[other] they
    } heard from the leader, because term { $term } can have only one.
election-drop-heartbeat = { $from }’s heartbeat to { $to } is lost.
election-drop-response = { $from }’s response to { $to } is lost.
election-size = { $count } nodes
election-enter = Step through an election from here
election-crash = Nobody is told that { $node } has crashed.
election-crash-with-messages = { $node } has crashed, but the messages that it has sent can still arrive.
election-drop-harmless = That does no harm, because it could not have changed the result.
election-drop-request = { $from }’s request to { $to } is lost.
election-drop-vote = { $from }’s vote for { $to } is lost.
election-drop-refusal = { $from }’s refusal to { $to } is lost.
election-drop-fatal = { $node } needed it to reach a majority.
election-drop-keeps-leader = { $node } stays the leader, because it has not heard of term { $term }.
election-drop-survivable = { $node } can still win.
election-orphaned-vote = This vote won’t count, because { $node } is no longer a candidate.
election-restarted = { $node } is back as a follower.
election-restarted-term = { $node } is back as a follower, and remembers term { $term }.
election-restarted-vote = { $node } remembers term { $term } and its vote for { $candidate }, so it cannot vote for another.
election-restarted-own-vote = { $node } is back as a follower, and remembers term { $term } and its vote for itself.
election-deliver = Deliver the next message
election-restart = Start again

## The card and the rules

story-parts = Parts of the story
story-example = An example attack
story-prepared-attack = A prepared attack will test your fix.
story-select-server = Select a server or a bidder.
story-select-node-or-bidder = Select a node or a bidder.
story-select-node = Select a node.
story-show-solution = Show a solution
story-try-yourself = Try it yourself
story-broken = You broke it.
story-holds = The fix works.
story-fails = This design fails too.
story-retest = Try to break it
story-stopped = The new rule stopped you.
story-raft-holds = The attack fails.
story-another-repair = Choose another fix
story-another-attack = Try another attack
story-protocol = Your protocol so far
story-new-rule = Rule { $number }: { $rule }
story-earlier-rules = { $count ->
    [one] 1 earlier rule
   *[other] { $count } earlier rules
    }
story-suspended = (suspended)
story-rule-suspended = rule { $number } is suspended
story-figure = How Figure 2 of the Raft paper states these rules
story-prevents = Prevents: { $failure }

## The menu of a bidder

story-bid = Bid { $price }
story-bid-at = Bid { $price } at { $who }
story-no-actions = No action is available here.

## Nodes and messages

story-server = Server { $number }
story-node = Node { $number }
story-role-server = server
story-role-primary = primary
story-role-backup = backup
story-empty = empty
story-spare = spare
story-archive = archive
story-vote-in-memory = memory: voted for { $node }
story-no-vote-in-memory = memory: no vote
story-time-left = { $seconds } s left
story-arrow-copy = copy
story-arrow-confirmed = stored
story-arrow-bid = bid { $price }
story-arrow-write = write
story-arrow-saved = saved
story-message = { $name }, from { $from } to { $to }
story-message-term = { $name } (term { $term })

## The bidders. A line of a receipt has at most 21 letters, or 11 Chinese characters.

story-alice = Alice
story-bob = Bob
story-price = ${ $amount }
story-waiting = { $price } waiting…
story-unanswered = { $price } no answer
story-saved = ✓ { $value } saved
story-promised = ✗ told “{ $price } saved”,
story-unavailable = but it is unavailable
story-missing = but { $who } lacks it
story-cannot-bid = cannot bid
story-no-primary = no primary reachable
story-bidding-stopped = bidding has stopped
story-no-leader = no leader reachable
story-which-leader = which leader is right?

## Callouts. A result and its reason have at most 20 words together.

story-says-saved = { $price } is saved.
story-says-commit = I’m committing { $price } and every earlier entry.
story-says-not-saved = { $price } isn’t saved yet.
story-says-no-commit = I can’t commit { $price } yet.
story-says-unaware = I don’t know yet that { $price } is saved.
story-says-on-disk = It’s on my disk.
story-says-no-wait = I have it, and I don’t wait for other servers.
story-says-copies = I know it’s on { $have } of the { $all } { $machines }, but I need { $need }.
story-says-enough-copies = I know it’s on { $have } of the { $all } { $machines }, and that’s enough.
story-servers = servers
story-nodes = nodes
story-says-any-term = { $have } nodes have it. It’s from an earlier term, but I ignore that.
story-says-old-term = { $have } nodes have it, but it’s from term { $term } and I’m in term { $own }.
story-says-store = I’ve stored { $price }.
story-says-copy = The primary has sent me a copy.
story-says-append = I’m appending { $price } at index { $index }.
story-says-no-check = I don’t check the entry before it.
story-says-rejected = { $who } has rejected my request.
story-says-grant = { $who } gets my vote.
story-says-deny = I won’t vote for { $who }.
story-myself = myself
story-says-asked = It only had to ask.
story-says-second-vote = I already voted for { $who }, but no rule forbids a second vote.
story-says-voted = I already voted for { $who }.
story-says-first-vote = I hadn’t voted yet in term { $term }.
story-says-forgotten-vote = I don’t remember voting in term { $term }.
story-says-stale-request = Its request is from term { $theirs }, and I’m already in term { $own }.
story-says-no-comparison = No rule tells me to compare our logs.
story-says-only-lengths = I only compare log lengths: its length is { $theirs }, and mine is { $own }.
story-says-only-terms = I only compare last terms: its last term is { $theirs }, and mine is { $own }.
story-says-votes = I have { $have ->
    [one] 1 vote
   *[other] { $have } votes
    } but need { $need }.
story-says-enough-votes = I have { $have ->
    [one] 1 vote
   *[other] { $have } votes
    }, and that’s enough.
story-says-take-over = I’m taking over as the primary.
story-says-silence = No heartbeat arrived before my timer expired.
story-says-leader = I’m the leader.
story-says-candidate = I’ve timed out, so I’m asking for votes.
story-says-timeout = I’ve voted for myself and restarted my timer.

## The list of lessons

story-section = The story
tour-title = Raft in three minutes
tour-about = Watch Raft elect a leader, save a bid, and survive a crash and a partition. No background needed.
tour-offer = For an overview, watch Raft in three minutes.
