### The protocol view.

## Arrows

rpc-reply = { $rpc } reply: { $outcome }
rpc-from-to = { $rpc }, from { $from } to { $to }
rpc-client = Request
rpc-read = Read
rpc-increment = Increment
rpc-granted = ✓ granted
rpc-rejected = ✗ rejected
rpc-success = ✓ success
rpc-committed = ✓ committed
rpc-not-leader = ✗ not leader
rpc-unknown = ? outcome unknown
arrow-heartbeat = heartbeat
arrow-held = held
arrow-lost = lost
arrow-entries =
    { $count ->
        [one] { $count } entry
       *[other] { $count } entries
    }
arrow-hidden =
    { $count ->
        [one] { $count } message not drawn
       *[other] { $count } messages not drawn
    }

## Header and controls

tagline = Raft consensus, step by step
switch-protocol = Consensus protocol
switch-view = View
view-simple = Simple
view-protocol = Protocol
control-back = Back
panels = Panels
tab-next = Next
tab-rules = Rules
tab-sequence = Sequence

## State

state = State
state-role = state
state-of-leader = { $variable } at { $leader }
state-logs-empty = All logs are empty.
state-log = log
state-log-legend = Each entry shows its { $term }. Solid entries are known to be committed.
state-log-differs = Dashed entries are not in the leader’s log.
state-log-doomed = Crossed-out entries conflict with the committed log.
state-lease = lease expiry
state-log-first = First entry shown
state-snapshot = In the snapshot

## Next events

next-events = Next events
past-events = History
next-empty = No events are pending.
next-more =
    { $count ->
        [one] { $count } more event
       *[other] { $count } more events
    }
next-reply = reply { $outcome }
next-receiver-down = receiver is down
next-receiver-paused = receiver is paused
next-duplicate = duplicate
action-deliver = Deliver
action-duplicate = Duplicate
action-fire = Fire
action-delay = Delay
action-run = Run
bulk-deliver = Deliver all
bulk-idle = Until idle
bulk-idle-hint = Deliver all messages, including new ones, until none are left
bulk-drop = Drop all
bulk-by-node = By node
bulk-deliver-from = Deliver all from
bulk-deliver-to = Deliver all to
bulk-drop-from = Drop all from
bulk-drop-to = Drop all to

## Rules

narration-vote = { $now } Event { $event }: { $reason }
rules-applied = Rules applied
rules-all = All rules
rules-by = { $node }, event { $event }
rules-none = No rule was applied during this event.
rules-start = Select Step to see the rules that a node applies.
rules-passed = Condition holds
rules-failed = Condition does not hold
rules-action = Action
rules-disabled = This rule is disabled.
rules-breakpoint = Run until it applies
rules-without = What breaks without it?
rules-sources = § refers to the extended Raft paper, and D § refers to Ongaro’s dissertation.
operand-own = own
operand-new = new
who-can-win = Who can win

## Sequence diagram

sequence = Sequence diagram
sequence-by-event = by event
sequence-by-time = by time
sequence-fewer = Show fewer events
sequence-more = Show more events
sequence-filter = Filter
sequence-position = Current event
sequence-event = event { $event }
sequence-delivered = Event { $event }: { $message }
sequence-lost = Lost at event { $event }: { $message }
sequence-in-flight = In flight: { $message }
sequence-crash = crash
sequence-restart = restart
sequence-pause = pause
sequence-resume = resume

## Event executor

executor = Executor
executor-step = Run one task
executor-compare = Compare modes
executor-separate = Separate events
executor-poll = One self-rescheduling poll
executor-count =
    { $count ->
        [one] { $count } task run
       *[other] { $count } tasks run
    }
executor-idle =
    { $count ->
        [one] { $count } idle poll
       *[other] { $count } idle polls
    }
executor-finished = Finished
executor-current = Current
executor-ready = Ready
executor-scheduled = Scheduled
executor-cancelled = Cancelled
executor-empty = empty
executor-down = not running
executor-diverged = The two executor modes produce different states at this event.
executor-too-long = The comparison covers the first { $count } events of a run.
task-message = inbound-message from { $from }
task-request = client request
