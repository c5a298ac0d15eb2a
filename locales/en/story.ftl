### The first screen, and the controls and pictures of the story. Its text is in lessons/.

## The first screen

welcome-title = See how Raft works
welcome-about = Raft lets several servers agree on the same data, so that nothing is lost when one of them fails.
welcome-story = Invent Raft
welcome-story-about = Start with one server, break it, and fix it. 25 minutes, no background needed.
welcome-election = Step through an election
welcome-sandbox = Open the sandbox
welcome-picture = Five servers elect a leader, which sends a write to the others.
welcome-electing = Five servers elect a leader.
welcome-replicating = The leader sends a write to the others.
welcome-pause = Pause
welcome-play = Play

## The card and the rules

story-run-attack = Run the attack
story-skip-part = Skip this part
story-holds = The fix works.
story-fails = This design fails too.
story-raft-holds = The attack fails.
story-another-repair = Choose another fix
story-another-attack = Try another attack
story-protocol = Your protocol so far
story-no-rules = A protocol is the set of rules that the servers follow. Each fix will add one here.
story-suspended = (suspended)
story-figure = Figure 2
story-prevents = Prevents: { $failure }

## The toolbar

story-select-server = Select a server.
story-tool-first = Choose an action first, and then its target.
story-no-writer = Only a leader takes writes.

## The picture

story-server = Server { $number }
story-node = Node { $number }
story-role-server = server
story-role-primary = primary
story-role-backup = backup
story-empty = empty
story-arrow-ask = vote for me?
story-arrow-copy = copy
story-arrow-confirmed = confirmed
story-message = { $name }, from { $from } to { $to }
story-event-write = { $who } takes { $write }
story-event-crash = { $who } crashes
story-event-restart = { $who } restarts
story-event-replace = { $who } is replaced
story-event-partition = The network splits
story-event-heal = The network heals
story-event-timeout = { $who } times out
story-event-win = { $who } wins
story-event-takeover = { $who } becomes primary
story-clients = What the clients were told
story-waiting = waiting…
story-unanswered = no answer
story-saved = ✓ saved
story-unavailable = “saved”, but unavailable
story-missing = “saved”, but not on { $who }

## The list of lessons

story-section = The story
story-section-about = New to Raft? Begin here.
