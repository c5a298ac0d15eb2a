### The first screen, and the controls and pictures of the story. Its text is in lessons/.

## The first screen

welcome-title = See how Raft works
welcome-about = Raft lets several servers agree on the same data, even when some fail.
welcome-story = Invent Raft
welcome-story-about = Start with one server, break it, and fix it. 25 minutes, no background needed.
welcome-choice = Just watch, or build it yourself in 25 minutes.
welcome-election = Step through an election
welcome-sandbox = Open the sandbox
welcome-replicating = A client writes, and the value spreads.
welcome-saved = A majority has saved the value.
welcome-crash = Select the leader to crash it.
welcome-electing = The leader is gone, so the others elect a new one.
welcome-survived = Server { $node } is the leader now, and the value has survived.
welcome-toggle = Select any server to crash or restart it.
welcome-waiting = Raft waits, because it needs a majority of { $need } servers, and has { $running } of { $all }.
welcome-restart = Select a crashed server to restart it.
welcome-pause = Pause
welcome-play = Play
election-no-leader = Five servers, or nodes, need a leader.
election-start = Without one, a node times out and starts an election.
election-select-node = Select a node to time it out.
election-one-contender = { $nodes } can win this election. It needs { $need } votes.
election-contenders = { $nodes } can still win. Each needs { $need } votes.
election-contenders-and-losers = { $nodes } can still win, but { $losers } cannot.
election-first-term = An election begins a numbered period, or term.
election-select-rival = Select an arrow to deliver it, or another node to start a rival.
election-select-arrow = Select an arrow to deliver it.
election-candidate = A candidate votes for itself, and asks the others for their votes.
election-later-candidate = The node has moved to a new term, in which earlier votes do not count.
election-one-vote = A node has one vote per term.
election-vote-in-flight = A vote counts once it reaches the candidate.
election-majority = A candidate needs votes from a majority of the nodes.
election-old-term = A message from an earlier term no longer counts.
election-leader = { $node } is the leader of term { $term }.
election-won = It has a majority, so no other node can win this term.
election-tour = See what a leader does.
election-split = Split vote: no candidate can win term { $term }.
election-new-term = A candidate that times out tries again in a new term.
election-select-candidate = Select a candidate to time it out.
election-deliver = Deliver the next message
election-restart = Start again
election-sandbox = Open in sandbox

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
story-constant-time-left = constant: { $seconds } s left
story-random-time-left = random: { $seconds } s left
story-arrow-copy = copy
story-arrow-confirmed = confirmed
story-arrow-bid = bid { $price }
story-arrow-write = write
story-arrow-saved = saved
story-message = { $name }, from { $from } to { $to }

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
story-no-primary = no primary to bid at
story-bidding-stopped = bidding has stopped
story-no-leader = no leader to bid at
story-which-leader = which leader is right?

## Callouts. A result and its reason have at most 20 words together.

story-says-saved = { $price } is saved.
story-says-commit = I commit everything up to { $price }.
story-says-not-saved = { $price } is not saved yet.
story-says-no-commit = I cannot commit { $price } yet.
story-says-unaware = I do not know yet that { $price } is saved.
story-says-on-disk = It is on my disk.
story-says-no-wait = I have it, and I wait for no other server.
story-says-copies = It is on { $have } of { $all } { $machines }, and I need { $need }.
story-servers = servers
story-nodes = nodes
story-says-any-term = { $have } nodes store it, and I ignore that it is from term { $term }, not my term { $own }.
story-says-old-term = { $have } nodes store it, but it is from term { $term }, not my term { $own }.
story-says-store = I store { $price }.
story-says-copy = The primary has sent me a copy.
story-says-append = I append { $price } at index { $index }.
story-says-no-check = I do not check what should come before it.
story-says-rejected = { $who } has rejected my request.
story-says-grant = { $who } gets my vote.
story-says-deny = No vote for { $who }.
story-myself = myself
story-says-asked = It has asked me for it.
story-says-second-vote = I already voted for { $who }, but no rule forbids a second vote.
story-says-voted = I already voted for { $who }.
story-says-first-vote = I know of no vote of mine in term { $term }.
story-says-no-comparison = No rule tells me to compare our logs.
story-says-only-lengths = I compare only lengths: its log has { $theirs } entries, and mine { $own }.
story-says-only-terms = I compare only the last terms: it has { $theirs }, and I have { $own }.
story-says-votes = I have { $have } of { $all } votes, and I need { $need }.
story-says-take-over = I become the primary.
story-says-silence = No heartbeat arrived before my timer expired.
story-says-leader = I am the leader.
story-says-candidate = I ask for votes.
story-says-timeout = My timer has expired, so I restart it and vote for myself.

## The list of lessons

story-section = The story
tour-title = Raft in three minutes
tour-about = One run shows an election, a write, a crash and a partition. No background is needed.
tour-offer = For an overview, watch Raft in three minutes.
tour-story = Invent Raft yourself
tour-sandbox = Open this run in the sandbox
