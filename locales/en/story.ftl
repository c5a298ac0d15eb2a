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
election-no-leader = These five servers, called nodes, need a leader.
election-start = When a node times out, it starts an election.
election-select-node = Select a node to make it time out.
election-one-contender = { $nodes } has { $votes } of the { $need } votes it needs.
election-contenders = { $nodes } can still win. It takes { $need } votes.
election-contenders-and-losers = { $nodes } can still win, but { $losers } cannot.
election-first-term = Time is divided into terms. Each begins with an election.
election-select-rival = Select an arrow to deliver its message, or make another node time out.
election-select-arrow = Select an arrow to deliver its message.
election-candidate = A candidate votes for itself and asks the others for their votes.
election-later-candidate = This candidate has started a new term. Votes from earlier terms don’t count.
election-one-vote = Each node can vote only once per term.
election-vote-in-flight = A vote counts once it reaches the candidate.
election-stale-vote = This vote won’t count, because its candidate has already left term { $term }.
election-spare-vote = This vote isn’t needed, because its candidate has already won term { $term }.
election-leader-votes = A leader that sees a later term steps down, and votes like any other node.
election-leader-steps-down = A leader that sees a later term steps down.
election-majority = A candidate needs votes from a majority of the nodes.
election-old-term = Messages from earlier terms no longer count.
election-leader = { $node } is the leader of term { $term }.
election-won = It has a majority, so no other node can win this term.
election-tour = See what a leader does
election-split = Split vote: no candidate can win term { $term }.
election-new-term = A candidate that times out tries again in a new term.
election-select-candidate = Select a candidate to make it time out.
election-select-crash = Crash it, and elect another.
election-select-restart = Restart a node.
election-select-restart-or-candidate = Restart a node, or make a candidate time out.
election-won-too-late = It has a majority, but term { $term } has already begun. It steps down when it hears of that.
election-leader-carries-on = A leader carries on as long as a majority of the nodes is running.
election-leader-alone = It keeps its title, but it can decide nothing until a majority is running again.
election-vacant = There is no leader.
election-nobody-knows = Nobody is told of a crash. The next election starts only when a node times out.
election-too-few = { $count ->
        [0] No node is running.
        [one] Only 1 of the { $all } nodes is running.
       *[other] Only { $count } of the { $all } nodes are running.
    }
election-no-majority = A majority is { $need } of all { $all } nodes, running or not. So nobody can be elected.
election-needs-restart = { $node } cannot win while { $nodes } { $count ->
        [one] is
       *[other] are
    } down.
election-down-cannot-vote = A node that is down cannot vote.
election-hopeless = { $nodes } cannot win term { $term }.
election-too-many-lost = Too many requests or votes were lost. A candidate that times out asks again in a new term.
election-too-few-free = Too many nodes are down, or have given this term’s vote to another.
election-crash = A node that is down cannot vote, but the messages that it has sent can still arrive.
election-receiver-down = Node { $node } is down, so that message is lost.
election-drop-harmless = That message could not have changed the result, so losing it does no harm.
election-drop-request = Node { $voter } never gets that request. Node { $node } needs only a majority, so it can still win.
election-drop-vote = Node { $voter } cannot vote again in this term, so that vote is gone. Node { $node } needs only a majority, so it can still win.
election-drop-fatal = Node { $node } needed that message to reach a majority.
election-orphaned-vote = This vote won’t count, because its candidate has crashed since it asked.
election-late-response = Node { $node } has already won, so that response changes nothing.
election-outdated-response = That response answers a request of node { $node } from an earlier term, so it changes nothing.
election-unwanted-response = Node { $node } is not a candidate now, so that response changes nothing.
election-restarted = Node { $node } is back as a follower.
election-restarted-term = Node { $node } is back as a follower. It remembers term { $term }.
election-restarted-vote = Node { $node } remembers term { $term } and its vote for node { $candidate }, so it cannot vote twice.
election-restarted-own-vote = Node { $node } is back as a follower. It remembers term { $term } and its vote for itself.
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
