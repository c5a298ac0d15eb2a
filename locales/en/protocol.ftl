### The protocol view.

## Arrows

rpc-reply = { $rpc } reply: { $outcome }
rpc-from-to = { $rpc }, from { $from } to { $to }
rpc-client = Request
rpc-read = Read
rpc-retry = { $request } (retry)
rpc-increment = Increment
rpc-granted = granted
rpc-rejected = rejected
rpc-success = success
rpc-committed = committed
rpc-not-leader = not leader
rpc-redirect = leader is { $node }
rpc-diverging = epoch { $epoch } ends before { $end }
rpc-unknown = outcome unknown
rpc-no-value = no value
node-votes = votes from { $nodes }
node-rejections = rejected by { $nodes }
ballot-old = old
ballot-new = new
node-clock = clock { $rate } %
arrow-heartbeat = heartbeat
arrow-rejected = rejected
arrow-no-match = no match at index { $index }
arrow-configuration = config
arrow-held = held
arrow-lost = lost
arrow-before-partition = sent before the partition
arrow-before-block = sent before the link was blocked
arrow-hidden =
    { $count ->
        [one] { $count } message not drawn
       *[other] { $count } messages not drawn
    }

## Header and controls

switch-protocol = Consensus protocol
switch-view = View
view-simple = Simple
view-protocol = Protocol
control-back = Back
# Rewinds the run. It stands beside control-back, which turns a lesson's page, so the two must differ.
control-step-run-back = Step back
panels = Panels
states-list = List of rules
states-diagram = State diagram
states-any = any state
states-conditions = All transitions
states-none = In the last event, no node followed any of these arrows.
states-transition = { $node }: { $from } → { $to }. This happens when { $condition }.
states-election-timeout = the election timeout expires
states-timeout-or-transfer = the election timeout expires without PreVote, or leadership is transferred
states-fetch-timeout = the fetch timeout expires (sooner if the leader resigns)
states-pre-votes = a majority grants the pre-vote, unless that step is skipped
states-votes = a majority grants the vote
states-pre-vote-ends = the pre-vote fails, or another election starts first
states-leader-or-term = another node has won, a higher term appears, or the election fails
states-steps-down = the leader sees a higher term, loses its majority, or leaves
states-resigns = the leader loses contact with a majority, or is told to leave
states-resigned-ends = the election timeout expires, or a higher epoch appears
states-learns-leader = a node learns of a leader
states-higher-epoch = a node learns of a higher epoch, but not of its leader
states-name-finds-leader = finds a leader
states-name-higher-epoch = higher epoch
states-name-transfer = transfer
states-name-wins-pre-vote = wins pre-vote
states-name-at-once = at once
states-name-pre-vote-fails = pre-vote fails
states-name-wins = wins
states-name-loses = loses
states-name-resigns = resigns
states-name-steps-down = steps down
tab-rules = Rules
tab-sequence = Sequence
frame-maximise = Maximise
frame-restore = Restore
tab-analysis = Analysis
speed-adaptive = Adaptive
speed-fast = 10× speed
speed-log-slow = ¼ speed
speed-log-fast = 30× speed

## Node table

table = Node table
table-positions = log { $place }
table-snapshot-content = { $content } up to { $place } { $last } ({ $term })
table-tally = Entry { $index }: { $old }, { $new }
table-tally-old = { $mark } { $has } of { $all } old voters
table-tally-new = { $mark } { $has } of { $all } new voters
table-check = Consistency check at { $place } { $number }: { $result }
table-check-pending = { $term } on node { $node }?
table-check-missing = node { $node } has no entry ✗
table-legend = Legend
table-machine = state machine
table-empty = empty
table-snapshot = snapshot
table-snapshot-with = snapshot: { $content }
table-snapshot-range = in place of { $first } to { $last }
table-membership = member
table-configuration = voters
table-voter = voter
table-voter-old = old voter
table-voter-new = new voter
table-voter-both = old + new
table-learner = learner
table-observer = observer
table-unsynced = not synced
sequence-waiting = { $timer } due, waiting
table-voters = voters
table-add = add { $node }
table-add-learner = learner { $node }
table-remove = remove { $node }
table-version = version
table-leader-change = leader { $node }
table-committed = committed
table-unannounced = committed, node unaware
table-uncommitted = uncommitted
table-conflicting = conflicts with leader
table-superseded = conflicts with committed log
table-extra = not in leader’s log
table-missing = missing
table-compacted = in snapshot
table-carried = in the selected message
table-framed = highlighted
table-checked = compared by a consistency check
table-unfold = Show these entries
table-position = Position in the log
table-follow = Follow events
state = State
state-role = state
# The heading wraps at its last ordinary space, so "at" is followed by a no-break space.
state-of-leader = { $variable } at { $leader }
state-logs-empty = All logs are empty.
state-lease = lease expiry

## Next events

next-events = Next events
past-events = History
next-empty = No events are pending.
next-more =
    { $count ->
        [one] { $count } more event
       *[other] { $count } more events
    }
next-receiver-down = receiver is down
next-receiver-paused = receiver is paused
next-duplicate = duplicate
action-deliver = Deliver
action-duplicate = Duplicate
action-fire = Force timeout
action-delay = Delay
action-run = Run
bulk-deliver = Deliver all
bulk-deliver-hint = Deliver the messages in flight and all that they cause. Pause stops between two waves.
bulk-invitation = Select an arrow, or drag it to its receiver. “Deliver all” goes on until nothing more changes.
bulk-wave = One wave
bulk-wave-hint = Deliver the messages in flight, but not those that they cause
bulk-nothing-in-flight = No message is in flight. Select Step to let time pass.
bulk-drop = Drop all
bulk-by-node = By node
bulk-deliver-from = Deliver all from
bulk-deliver-to = Deliver all to
bulk-drop-from = Drop all from
bulk-drop-to = Drop all to

## Rules

narration-vote = { $now } Event { $event }: { $reason }
narration-task = { $node } runs { $task }.
narration-task-sends = It sends { $count } { $count ->
        [one] message
       *[other] messages
    }.
rules-applied = Rules applied
rules-other-protocol = These are the rules of { $listed }. This run uses { $running }.
rules-by = { $node }: rules applied in event { $event }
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
executor-heading = { $node }’s tasks
executor-heading-designs = { $node } in all three modes
executor-step = Run { $node }’s next task
executor-run-to-election = Run to the first election
executor-compare = Compare modes
executor-end-comparison = End comparison
executor-proposal = The proposed executor is not part of Kafka 4.2.
executor-mock-clock = A mock clock moves only when you or a test advance it.
executor-test = The same steps in a test
executor-lesson = Open the lesson
executor-thread = Polling thread
executor-thread-origin = Kafka 4.2 (an illustration)
executor-poll-origin = One task that resubmits itself
executor-separate-origin = A task for each message and timer
executor-poll = One poll event
executor-separate = Separate events
executor-past = Tasks that have run
executor-clock = Mock clock: { $time }
executor-real-clock = Now: { $time }
executor-elapsed = { $time } passed
executor-future = Waiting tasks
executor-due-in = in { $time }
executor-waits = waits up to { $time }
executor-lasted = for { $time }
executor-next = next
executor-running = still running
executor-request-timeouts = { $count } request timeouts
executor-due = due now
executor-waited = waited { $time }
executor-cancelled = cancelled, will not run
executor-request = { $rpc } request
executor-dropped = never ran
executor-response = { $rpc } response
executor-shown-node = Node to follow
executor-background = In the background: { $work }
executor-blocked = The executor is blocked ({ $work }).
executor-withheld = { $count } outgoing { $count ->
        [one] message waits
       *[other] messages wait
    }
executor-down = This node is down. It runs no task until it restarts.
executor-paused = This node is paused. It runs no task until it resumes.
executor-no-task = { $node } has no task to run: its queue is empty, and no message is reaching it.
executor-no-task-soon = { $node }’s next task is more than { $time } away.
executor-shutdown-completed = The graceful shutdown completed.
executor-shutdown-timed-out = The graceful shutdown timed out.
executor-fault = A task failed. The fault handler has stopped the driver.
executor-cancel = Cancel
executor-fail = Make it fail
executor-failed = { $summary } Then it threw an exception.
executor-itself = itself
executor-timer-reset = Just reset. It replaces a cancelled task.
executor-timer-cancelled = The timer no longer wakes the node, but any later poll notices that it has expired.
executor-fault-exception = A task threw an exception. The fault handler has stopped the driver.
executor-in-flight = { $message } from { $node } arrives in { $time }
executor-in-flight-first = No task is due. { $message } from { $node } arrives in { $time }.
executor-handled = { $message }: { $summary }
executor-did-both = { $first } { $second }
executor-did-lead = Became the leader of { $term }.
executor-did-campaign = Became a candidate in { $term }.
executor-did-start-pre-vote = Started a pre-vote.
executor-did-follow = Became a follower in { $term }.
executor-did-learn-leader = Learned who leads { $term }.
executor-did-enter-term = Entered { $term }.
executor-did-detach = Became unattached in { $term }.
executor-did-resign = Resigned.
executor-did-count = Counted a yes ({ $have } of the { $need } needed).
executor-did-count-rejection = Counted a no.
executor-did-vote = Granted its vote.
executor-did-pre-vote = Granted the pre-vote.
executor-did-refuse = Refused its vote.
executor-did-append = Appended up to { $entry }.
executor-did-append-nothing = Found nothing to append.
executor-did-truncate = Truncated its log.
executor-did-commit = Marked { $entry } as committed.
executor-did-apply = Applied up to { $entry }.
executor-did-ignore = Ignored it, because it came too late.
executor-did-track = Updated the follower’s progress.
executor-did-find-no-leader = No leader is known.
executor-did-park = Held it to wait for new records.
executor-did-buffer = Added the write to a batch.
executor-did-abandon = Gave up on a request.
executor-did-begin-shutdown = Began to shut down.
executor-did-stop = Stopped the node.
executor-did-send = Sent { $rpc } to { $node }.
executor-did-ask-itself = Sent { $rpc } to itself. To find the leader, it asks a random bootstrap server, and it is one of them.
executor-did-broadcast = Sent { $count } { $rpc } requests.
executor-did-respond = Responded to { $node }.
executor-did-reject = Sent { $node } a rejection.
executor-did-send-several = Sent { $count } messages.
executor-did-notify = Updated the listeners.
executor-did-check = Checked the state.
executor-did-check-first = Checked the state before handling a message.
executor-did-handle = Handled it.
executor-messages = RaftMessageQueue: { $count ->
        [0] empty
       *[other] { $count } waiting
    }
executor-phase-state = check state
executor-phase-wait = thread blocked
executor-phase-message = handle message
executor-phase-listeners = notify listeners
executor-diverged-by-work = The modes differ here, because work takes time. A poll is one task, so its messages wait for all of its work. With separate events, they leave before the next task applies entries.
executor-diverged = The two executor modes produce different states at this event.
executor-too-long = The comparison covers the first { $count } events of a run.
task-message = inbound-message from { $from }
task-request = request
task-append = append request
task-resign = resign request
task-shutdown = shutdown request

## Votes and entries in the cluster view

node-voted-for = voted for { $node }
node-voted-for-self = voted for itself
table-voted-for = voted for
client-caption-waiting = waiting
client-caption-unsure = unsure
client-caption-retrying = retrying
client-caption-saved = saved
client-caption-saved-by-retry = saved on retry
client-caption-answered = answered
client-caption-no-value = no value
client-caption-stale = stale
client-caption-no-answer = no answer
client-with-receipt = Client, { $receipt }
client-numbered = Client { $number }
client-numbered-with-receipt = Client { $number }, { $receipt }
client-retry-hint = To see a retry, pause the run and send a request with retries. Then step until its reply is on its way, and drop that.
client-receipt = { $receipt }.
node-delay = delay: { $times }
node-your-answer = your answer
node-timed-out = timed out
node-restarted = restarted
node-disk-lost = disk lost
node-from-backup = from backup
node-slow-disk = sync: { $seconds } s
node-broker = broker
node-round-trip = round trip: { $range }
node-timeout-range = timeout: { $range }
node-time-left = { $time } left
node-lease = lease: { $time } left
node-lease-expired = lease expired
node-time-since = after { $time }
node-silence = no contact for { $time }
node-sync-interval = syncs every { $time }
node-leader = leader: { $node }
node-leader-unknown = leader unknown
node-highest-bid = highest bid: { $price }
arrow-vote-request = vote for me?
arrow-vote = vote
arrow-no-vote = no vote
arrow-ok = OK
arrow-snapshot = snapshot
arrow-previous-entry = Do you have index { $index }, term { $term }?
arrow-leader-commit = committed up to index { $index }
arrow-match-index = matches up to index { $index }
arrow-log-end = my log ends at index { $index }
arrow-term-start = term { $term } begins at index { $index }
arrow-snapshot-index = up to index { $index }
arrow-fetch-offset = from offset { $offset }
arrow-last-epoch = my last epoch is { $epoch }
arrow-high-watermark = high watermark { $offset }
arrow-successors = successors: { $nodes }
mark-vote-request = asks for a { $vote }
mark-vote-granted = { $vote } granted
mark-vote-refused = no { $vote }
mark-response = response
mark-response-to = { $rpc } response
mark-rejected = { $rpc } rejected
mark-announcement = announcement
mark-blocked-link = blocked link
mark-waiting-fetch = Fetch, waiting at the leader
link-wall = Blocked link from node { $from } to node { $to }
fetch-waiting-name = Fetch from node { $from }, waiting at node { $to }
mark-data = data
arrow-entries = { $count } { $count ->
        [one] { $entry_word }
       *[other] { $entries_word }
    }

## Inspector

inspector-request-title = { $rpc } from { $from } to { $to }
inspector-response-title = { $rpc } response from { $from } to { $to }
inspector-client-response-title = Response from { $from } to { $to }
inspector-request = request
inspector-response = response
inspector-before = { $node } before
inspector-vote = vote
inspector-vote-for = for { $node }
inspector-no-vote = has not voted
inspector-no-vote-in = none in { $term }
inspector-granted = granted
inspector-tally = has { $votes }, needs { $need }
inspector-last-entry = last { $entry_word }
inspector-previous-entry = previous { $entry_word }
inspector-snapshot-entry = { $entry_word } at snapshot end
inspector-at = at { $position }
inspector-diverging-epoch = diverging epoch
inspector-fetch-offset = fetch offset
inspector-end-offset = end offset { $offset }
inspector-entry = { $term }, { $position }
inspector-no-entry = none at { $position }
inspector-empty-log = empty log
inspector-log-end = up to { $position }
inspector-commit = commit index
inspector-high-watermark = high watermark
inspector-no-match = no match at
inspector-leader = leader
inspector-deciding = This row decides.
inspector-if-delivered = If delivered:
inspector-if-run = If it happens now:
inspector-delivered = Delivered
inspector-event = Event { $event }
inspector-dropped = Dropped
inspector-effect = { $effect }.
inspector-values = Here: { $values }.
inspector-changes = Changes: { $changes }.
inspector-deleted = { $entries } deleted
inspector-appended = { $entries } appended
inspector-compacted = { $entries } now in a snapshot
inspector-timer-reset = { $timer } reset
inspector-commit-index = Here, N is { $end }.
inspector-commit-offset = That offset is { $end }.
inspector-replicas = The leader counts { $tally } ({ $nodes }) as storing { $entry }, from { $term }.
inspector-share = { $count } of { $all }
inspector-voters = { $share } voters
inspector-joint-voters = { $old } old and { $new } new voters
inspector-raft-up-to-date = The last entry’s term counts first, then its index.
inspector-kraft-up-to-date = The last record’s epoch counts first, then its offset.
inspector-receiver-paused = The receiver is paused, so the message waits until it resumes.
inspector-times-out = Times out at { $time }
inspector-show-response = Show response
inspector-next-message = Next message
inspector-previous-message = Previous message
inspector-change = Rewind
inspector-key = Key: { $key }
inspector-drag = You can also drag a message to its receiver.
inspector-invitation = Select an arrow, or drag it to its receiver.

## The list of steps

steps-title = Steps so far, newest first
steps-show = All steps
steps-hide = Hide steps
step-times-out = { $node } timed out
step-timeouts = { $nodes } timed out
step-two-candidates = { $nodes } became candidates
step-split-vote = { $nodes } were set up for a split vote
step-campaigns = { $node } started an election
step-starts-pre-vote = { $node } started a pre-vote
step-votes = { $node } voted for { $other }
step-votes-again = { $node } repeated its vote for { $other }
step-pre-votes = { $node } gave { $other } a pre-vote
step-rejects = { $node } said no to { $other }
step-counts = { $node } got { $other }’s vote
step-counts-again = { $node } got { $other }’s vote again, which counts once
step-counts-pre-vote = { $node } got { $other }’s pre-vote
step-counts-rejection = { $node } got a no from { $other }
step-wins = { $node } won the election
step-wins-pre-vote = { $node } won its pre-vote and started an election
step-election-expires = { $node } timed out without winning { $term }
step-pre-vote-expires = { $node } timed out without winning { $count ->
        [one] its pre-vote
       *[other] their pre-votes
    }
recap = What has happened so far
recap-win = { $node } won { $name } { $term }
recap-cut-off = { $nodes } { $count ->
    [one] was
   *[other] were
    } cut off
step-steps-down = { $node } stepped down
step-resigns = { $node } resigned
step-down-for-term = { $node } stepped down: it saw { $term }
step-down-for-transfer = { $node } stepped down to let { $other } take over
step-down-without-quorum = { $event }: it had not heard from a majority
step-down-removed = { $event }: it is no longer a voter
step-down-for-shutdown = { $event } in order to shut down
step-steps-down-and-votes = { $node } stepped down and voted for { $other }
step-steps-down-and-rejects = { $node } stepped down, but said no to { $other }
# This becomes the $node of a step that appends, replaces or deletes writes.
step-stops = { $node } stopped
step-starts = { $node } started
step-restarts = { $node } restarted
step-direct-write = The client sent { $writes } to { $node }
step-direct-read = The client sent a read to { $node }
step-client-write = The client was asked to write { $write }
step-retry = The client retried { $request } at { $node }
step-appends-writes = { $node } appended { $writes }
step-replaces-writes = { $node } replaced { $old } with { $new }
step-deletes-writes = { $node } deleted { $writes }
step-commits-writes = { $node } committed { $writes }
step-forgets-writes = { $node } lost { $writes } from its log
step-learns-commit = { $node } learned that { $writes } { $count ->
        [one] is
       *[other] are
    } committed
step-writes-doomed = { $writes } can no longer commit
step-writes-lost = { $writes } { $count ->
        [one] was
       *[other] were
    } lost
step-applied-twice = { $writes } was applied twice
step-duplicate-skipped = The second entry for { $writes } was skipped as a duplicate
step-control-entries = { $count } control { $entries_word }
entry-no-op = a no-op entry
entry-leader-change = a LeaderChange record
entry-upgrade = a KRaftVersion record
entry-voters = a record with the voter set
entry-configuration = a configuration entry
entry-session = an entry that opens a session
entry-read = an entry for a read
read-no-value = no value for { $key }
step-read-awaits-index = The read waits for the leader’s read index
step-read-awaits-commit = The read waits for { $node } to commit an entry from its own term
step-no-op-for-read = { $node } appends a no-op: a read needs an entry from its term
step-no-op-for-change = { $node } appends a no-op: a membership change needs an entry from its term
step-read-awaits-confirmation = The read waits for a majority to confirm { $node }
step-read-awaits-apply = The read waits for { $node } to apply the committed entries
step-read-awaits-entry = The read waits for its own entry to commit
step-read-confirmed = A majority confirmed that { $node } still leads
step-read-answered = { $node } answered a read with { $result }
step-read-stale = { $node } answered a read with { $result }, which is stale
step-read-refused = { $node } refused a read
step-configuration-used = { $configuration } took effect
step-configuration-committed = { $configuration } was committed
configuration-joint = the joint configuration
configuration-with = the configuration with { $nodes }
configuration-without = the configuration without { $nodes }
configuration-new = the new configuration
step-snapshot-taken = { $nodes } took a snapshot
step-snapshot-chunk = { $node } sent { $other } a chunk of its snapshot
step-snapshot-installed = { $node } installed a snapshot
step-caught-up = { $nodes } caught up
step-violation = { $property } was violated
step-heartbeat-lost = { $node }’s { $message } did not reach { $nodes }
step-heartbeat = heartbeat
step-idle = Nothing changed for { $duration }
step-rejects-writes = { $node } rejected { $writes }: the logs don’t match
step-rejects-log = { $node } told { $other } that their logs don’t match
step-rejects-term = { $node } rejected { $other }’s old { $term_word }
step-two-writes = { $first } and { $last }
step-many-writes = { $count } writes, up to { $last }
step-many-entries = { $count } { $entries_word }, up to { $last }
entries-two = { $entries_word } { $first } and { $last }
entries-range = { $entries_word } { $first } to { $last }
entries-up-to-term = { $entries } (up to { $term })
step-through-wall = { $step } (the message was { $sent })
step-drops = { $count } messages were dropped
step-dropped = A message from { $other } to { $node } was dropped
step-crashes = { $node } crashed
step-wiped = { $node } restarted with an empty disk
step-pauses = { $node } was paused
step-resumes = { $node } resumed
step-shutdown = { $node } was asked to shut down
step-resign = { $node } was asked to resign
step-transfer = { $node } was asked to transfer its leadership
step-transfer-to = { $node } was asked to transfer its leadership to { $other }
step-add-voters = { $node } was asked to add { $members } to the voters
step-remove-members = { $node } was asked to remove { $members }
step-add-learners = { $node } was asked to add { $members } to the learners
step-replace-voters = { $node } was asked to replace the voters with { $members }
step-upgrade = A quorum upgrade was requested
step-snapshot = { $node } was asked to take a snapshot
step-snapshot-finished = { $node } completed its work on a snapshot
step-session = A client asked for a session
step-write = A write was submitted
step-read = A read was submitted
step-client = A client joined
step-writes-stop = Continuous writes stopped
step-writes = The client began to write every { $value }
step-partition = The network was partitioned
step-heals = The network was healed
step-partition-ends = The partition ended
step-blocked = The link from { $other } to { $node } was blocked
step-restored = The link from { $other } to { $node } was restored
step-blocked-both-ways = The link between { $nodes } was blocked
step-restored-both-ways = The link between { $nodes } was restored
step-link = From { $other } to { $node }: { $value }
step-held = A message from { $other } to { $node } was held
step-released = A message from { $other } to { $node } was released
step-duplicated = A message from { $other } to { $node } was duplicated
step-delayed = A message from { $other } to { $node } was delayed by { $value }
step-swapped = Two messages were swapped
step-task-delayed = A task on { $node } was delayed by { $value }
step-aligned = The timers were set to expire together
step-staggered = The timers were set to expire { $value } apart
step-clock = { $node }’s clock was set to { $value }% of normal speed
step-cancelled = A task on { $node } was cancelled
step-edited = { $node }’s state was edited
step-logs = The logs were loaded
step-sync-interval = { $node }’s sync interval was set to { $value }
step-durations = On { $node }, { $value }
step-stall-ends = { $node }’s disk stall ended
step-stall = { $node }’s disk stalled for { $value }
step-no-durations = { $node }’s disk became instant again
step-timeout-set = { $node } was set to time out in { $value }
step-timer-delayed = { $node }’s timer was delayed by { $value }
step-all-links = All links: { $value }
step-progress-set = For { $node }, nextIndex was set to { $next_index } and matchIndex to { $match_index }
step-backup = { $node }’s disk was backed up
step-from-backup = { $node } restarted from a backup
step-damaged = { $node } restarted with a damaged log
step-seed = The run got a new seed
step-task-failed = A task on { $node } was made to fail
step-message = { $node } got { $other }’s { $message }
step-missed-message = { $node } was down and missed a message
step-own-fetch = { $node } looked for the leader
step-queued-message = { $node } handled { $other }’s queued message
step-rejects-request = { $node } rejected { $other }’s request
step-expired-timer = { $node } handled an expired timer
step-other-inputs = It also handled { $count ->
        [one] one other message or timer
       *[other] { $count } other messages or timers
    }
step-delivered = A message from { $other } to { $node } was delivered
step-links-blocked = { $count } links were blocked
step-links-restored = { $count } links were restored
round-defeat = { $node } did not win { $term }
round-pre-vote-defeat = { $node } did not win { $count ->
        [one] its pre-vote
       *[other] their pre-votes
    }
round-snapshot-sent = { $node } sent snapshot chunks to { $other }
round-few-votes = { $node } got too few votes in { $term }
round-few-pre-votes = { $node } got too few pre-votes
round-replaced = { $new } replaced { $old } on { $nodes }
round-reached = { $writes } reached { $nodes }
round-majority = { $writes } reached a majority
round-deliveries = { $count } messages were delivered
repeat-failed = { $opening }, “{ $name }” fails, because { $reason }.
repeat-no-leader = there is no leader
repeat-already-leader = { $node } is already the leader
repeat-no-message = no message from { $from } to { $to } is in flight
repeat-full = the run has reached its maximum length
repeat-leader-out-of-reach = the only leader is out of reach
repeat-no-takeover = { $node } does not take over in time
repeat-refused = { $opening }, “{ $name }” fails: { $node } refuses, because { $reason }.
repeat-not-voter = it is not a voter
repeat-not-leader = it is not the leader
repeat-in-protocol = In { $protocol }
repeat-with = With { $option }
repeat-without = Without { $option }
repeat-with-options = With these options
repeat-these-options = these options
repeat-resigned = { $opening }, { $node } resigns, because it cannot transfer its leadership.
repeat-voters-waited = { $opening }, the voters refuse { $node }’s pre-vote, and wait for their own timers.
repeat-request-waited = { $opening }, “{ $name }” waits until { $winner } is elected.
repeat-pre-vote-refused = { $opening }, the voters refuse { $node }’s pre-vote because they still follow their leader.
repeat-too-few-fetches = { $opening }, { $node } resigns because too few voters are fetching from it.
repeat-no-quorum = { $opening }, { $node } steps down because it has not heard from a majority.
repeat-pre-vote-rounds = { $opening }, a round of pre-votes comes before an election.
repeat-result = { $opening }, { $result }.
repeat-elected = { $node } wins another election
repeat-elected-instead = { $node } is elected instead of { $other }
repeat-elected-by-timer = { $node } is elected only after its own timer has expired
repeat-not-elected = { $node } has not won its election yet
repeat-keeps-leading = { $node } remains the leader, and { $other } is not elected
repeat-needs-no-election = { $node } remains the leader without another election
repeat-steps-down = { $node } steps down, and has no successor yet
repeat-does-not-step-down = { $node } does not step down
repeat-the-read = the read
repeat-the-change = the { $change }
repeat-committed = { $request } is { $count ->
        [one] committed
        [2] committed twice
       *[other] committed { $count } times
    }
repeat-waiting = { $request } is still waiting
repeat-doomed = { $request } will be lost
repeat-lost = { $request } is lost
repeat-not-accepted = { $request } is not accepted
repeat-read-returns = the read returns { $result }
repeat-violation = { $property } is violated
repeat-no-violation = no safety property is violated
result-table = Results of both runs
result-differs = , differs
result-first-leader = First leader
result-next-leader = Next leader
result-later-leader = Leader no. { $number }
result-read = Read
result-later-read = Read no. { $number }
result-safety = Safety
result-addition = addition of { $nodes }
result-removal = removal of { $nodes }
result-new-learner = change of { $nodes } to { $count ->
        [one] a learner
       *[other] learners
    }
result-replacement = membership change to { $nodes }
cell-not-yet = not yet
cell-not-made = not requested
cell-waiting = still waiting
cell-safe = holds so far
cell-by-timer = { $node }, by its timer
cell-forced = { $node }, forced
cell-by-transfer = { $node }, by transfer
cell-kept = none; { $node } stays
cell-vacated = not yet; { $node } stepped down
cell-committed = { $count ->
        [one] committed
        [2] committed twice
       *[other] committed { $count } times
    }
cell-doomed = will be lost
cell-lost = lost
cell-refused = refused
cell-violated = { $property } violated
repeat-parted = The runs part at “{ $name }”, and later results are not compared. { $opening }, { $reason }.
parting-extra-leader = { $node } was the leader, while the other run had none
parting-missing-leader = there was no leader, while the other run had one
parting-unlike-leader = the leader was { $node }, which had other faults than the other run’s leader
parting-other-voters = the cluster had other voters
parting-other-nodes = other nodes were running
repeat-renumbered = { $opening }, the leader was { $node }.
repeat-renumbered-there = The leader there was { $node }.
repeat-renumbered-earlier = Your moves followed each run’s own leader.
repeat-followed-leader = Your moves followed the leader, which was { $node }.
repeat-committed-once = { $request } is committed only once
repeat-other-winners = Each run has its own timers, so another node can win.
comparison-sentences = { $first } { $second }
result-folded = { $count } more { $count ->
        [one] result
       *[other] results
    }
result-fold = Show fewer results
cell-forgotten = no longer known
comparison-title = { $first } and { $second }
comparison-branches-part = The branches part at “{ $name }”.
step-both = { $first }. { $second }
step-reply = { $node } got { $other }’s reply
step-response = { $rpc } response
step-timer = { $node }’s timer fired: { $name }
step-runs-task = { $node } ran a task: { $name }
step-sends = { $node } sent a message
step-applied = { $node } applied entries
step-synced = { $node } synced its disk
step-acknowledges = { $node } sent an acknowledgement
step-busy = { $node } was busy
step-task = An executor task ran

## What the author of a question has set

given-settings = Settings: { $list }
given-link = Between { $nodes }: { $value }
given-more-links = … and { $count } more links with their own settings
given-election-timeout = election timeout { $value }
given-fetch-timeout = fetch timeout { $value }
given-request-timeout = request timeout { $value }
given-heartbeat = a heartbeat every { $value }
given-linger = append linger { $value }
given-batch = batch size { $value }
given-snapshot-interval = snapshot interval { $value }
given-latency = latency { $value }
given-loss = { $value }% of messages lost
given-duplication = { $value }% of messages duplicated
given-reordering = { $value }% of messages reordered
given-sync-interval = a disk sync every { $value }
given-sync-time = a sync takes { $value }
given-apply-time = applying a write takes { $value }
given-snapshot-time = a snapshot takes { $value }
