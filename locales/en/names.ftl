### Names of nodes, roles, messages, timers and fields.

name-no-node = no node
name-node = node { $number }
name-nodes = nodes { $others } and { $last }
name-client = client { $number }
name-numbered = { $noun } { $number }
name-record-count = { $count ->
        [one] { $count } record
       *[other] { $count } records
    }
name-entry-count = { $count ->
        [one] { $count } entry
       *[other] { $count } entries
    }
name-list = { $list }, { $next }
name-sentences = { $first } { $second }

message-not-leader = not leader
message-request = request
message-committed = committed
message-not-accepted = not accepted
message-granted = granted
message-rejected = rejected
message-append-entries = AppendEntries t{ $term }: { $entries }
message-heartbeat = heartbeat t{ $term }
message-ack = ack
message-appended = appended
message-chunk-stored = chunk stored
message-transfer = transfer
message-read-index = read index
message-fetch-rejected = fetch rejected
message-no-records = no records
message-acknowledged = acknowledged
message-no-such-snapshot = no such snapshot
message-snapshot-chunk = snapshot chunk
message-not-changed = not changed
message-changed = changed
message-versions = versions

raft-term = term
raft-entry = entry
raft-entries = entries
raft-index = index
raft-spare = spare
raft-last-contact = last contact

field-state = state
field-leader = leader
field-last-index = last index
field-role = role
field-epoch = epoch
field-voted-for = voted for
field-end-offset = end offset
field-high-watermark = high watermark
field-paused = paused
field-clock-rate = clock rate
field-in-flight = in flight
field-min-latency = min latency
field-max-latency = max latency
field-loss = loss
field-duplication = duplication
field-reordering = reordering
field-request = request
field-attempt = attempt
field-command = command
field-result = result
field-outcome = outcome
field-name = name
field-applied-up-to = applied up to
field-catching-up = catching up
field-elected-by = elected by
field-flushed-up-to = flushed up to
field-granted-by = granted by
field-rejected-by = rejected by
field-transfer-target = transfer target
field-has-fetched-from-leader = has fetched from leader
field-active-since-last-check-quorum = active since last CheckQuorum
field-is-leader = is leader
field-learners = learners
field-lingering-records = lingering records
field-log-starts-after = log starts after
field-log-start-offset = log start offset
field-matches-up-to = matches up to
field-membership = membership
field-latest-snapshot = latest snapshot
field-not-acknowledged-by = not acknowledged by
field-old-voters = old voters
field-preferred-successors = preferred successors
field-sessions = sessions
field-snapshot-up-to = snapshot up to
field-state-machine = state machine
field-voters = voters
field-correlation-id = correlation id
field-directory-id = directory id
field-epoch-start-offset = epoch start offset
field-hint-index = hint: index
field-hint-term = hint: term
field-request-offset = request offset
field-request-prev-log-index = rejected prevLogIndex
field-voters-in-log = voters in log
field-last-notified-leader = last notified leader

role-unattached = unattached
role-pre-candidate = pre-candidate
role-candidate = candidate
role-leader = leader
role-follower = follower
role-resigned = resigned
role-prospective = prospective

traffic-votes = votes
traffic-entries-and-responses = entries and responses
traffic-heartbeats = heartbeats
traffic-client-requests = client requests
traffic-records = records
traffic-fetches-without-records = fetches without records

kraft-epoch = epoch
kraft-record = record
kraft-records = records
kraft-offset = offset
kraft-observer = observer
kraft-fetch-offset = fetch offset
kraft-last-fetch = last fetch

timer-election = election timeout
timer-fetch = fetch timeout
timer-check-quorum = check-quorum timeout
timer-begin-quorum-epoch = BeginQuorumEpoch round
timer-request = request timeout
timer-retry-backoff = retry backoff
timer-long-poll = parked fetch timeout
timer-shutdown = shutdown timeout
timer-linger = linger
timer-heartbeat = heartbeat
timer-update-voter = UpdateVoter period
timer-voter-change = membership change timeout
timer-transfer = leadership transfer timeout
timer-catch-up = catch-up timeout
timer-for-peer = { $name } for { $peer }
timer-timeout = timeout
timer-retry = retry
timer-next-request = next request

value-no-nodes = none
value-in-term = { $subject }, { $term }
value-shut-down = shut down
value-crashed = crashed
value-failed = failed
value-none = none
value-yes = yes
value-no = no
value-empty = empty
value-not-notified = none
value-epoch-end = { $epoch }, ends before { $offset }
value-unknown = unknown
value-paused = incoming messages are queued
value-clock-rate = { $rate }%

filter-all-events = all events
filter-role-changes = role changes
filter-votes = votes
filter-rejections = rejections
filter-commits = commits
filter-logs = logs
filter-faults-and-commands = faults and commands
filter-clients = clients

label-inbound-message = inbound-message from { $from }
label-request = user request
label-arrival = arrival from { $from }
label-message-count = { $count ->
        [one] { $count } message
       *[other] { $count } messages
    }
label-poll-idle = poll: no pending work
label-poll-work = poll: will handle { $work }
label-last-task = The last task, #{ $number } ({ $task }), ran immediately.
label-last-task-queued = The last task, #{ $number } ({ $task }), was queued for { $time }.
label-task-at = { $task } at { $time }
label-task-counters = Tasks run: { $total }. Idle polls: { $idle }. Messages are handled in arrival order.
label-message = message
label-duplicate-delivery = { $message }, { $from } → { $to }, duplicate
label-delivery = { $message }, { $from } → { $to }
label-task-number = task #{ $number }
label-pending = { $owner }: { $event }
label-held = held
label-queued = queued
label-paused = paused
label-group = group { $letter }
label-with-detail = { $name }, { $detail }
label-new-session = new
label-never = never
label-ago = { $ms } ms ago

payload-leader-change = LeaderChange to { $leader }
payload-no-op = no-op
payload-voters = Voters: { $voters } ({ $changed } changed)
payload-members = voters { $voters }
payload-joint = voters { $voters } (old: { $old })
payload-learners = { $voters }, learners { $learners }
payload-new-session = new session
payload-read = read { $key }

link-state-blocked = blocked
link-state-partitioned = partitioned
link-state-connected = connected
link-state-lost-in-transit = lost in transit

result-committed = committed at { $offset }
result-redirect = not the leader; try { $leader }
result-no-leader = leader unknown
result-full = buffer full
result-unknown = leadership lost; outcome unknown
result-value = success; the value is { $value }
result-no-value = success; no value
result-transferring = transferring leadership to { $to }
result-expired = session expired
