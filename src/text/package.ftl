### Field keys and values that the package and the command return. Programs compare them, so they never change.
### The page shows the messages of the same IDs in locales/.

name-no-node = nobody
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

message-not-leader = leads no more
message-request = request
message-committed = committed
message-not-accepted = not taken
message-granted = granted
message-rejected = refused
message-append-entries = AppendEntries t{ $term }: { $entries }
message-heartbeat = heartbeat t{ $term }
message-ack = heard
message-appended = appended
message-chunk-stored = chunk stored
message-transfer = hand over
message-read-index = read index
message-fetch-rejected = fetch refused
message-no-records = nothing new
message-acknowledged = acknowledged
message-no-such-snapshot = no such snapshot
message-snapshot-chunk = piece of a snapshot
message-not-changed = not changed
message-changed = changed
message-versions = its versions

raft-term = term
raft-entry = entry
raft-entries = entries
raft-index = index

field-state = state
field-leader = leader
field-last-index = last index
field-role = role
field-epoch = epoch
field-voted-for = voted for
field-end-offset = end offset
field-high-watermark = high watermark
field-paused = paused
field-clock-rate = clock
field-in-flight = in flight
field-min-latency = shortest latency
field-max-latency = longest latency
field-loss = lost
field-duplication = delivered twice
field-reordering = may overtake
field-request = request
field-attempt = attempt
field-command = sets
field-result = says
field-outcome = fate
field-name = name
field-applied-up-to = applied to
field-catching-up = catching up
field-elected-by = elected by
field-flushed-up-to = flushed to
field-granted-by = granted by
field-rejected-by = refused by
field-transfer-target = hands over to
field-has-fetched-from-leader = has fetched from leader
field-active-since-last-check-quorum = heard since CheckQuorum looked
field-is-leader = leads
field-learners = learners
field-lingering-records = lingering records
field-log-starts-after = log after
field-log-start-offset = log start offset
field-matches-up-to = matches up to
field-membership = membership
field-latest-snapshot = newest snapshot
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
field-request-offset = of offset
field-request-prev-log-index = of prevLogIndex
field-voters-in-log = voters by its log
field-last-notified-leader = was told

role-unattached = unattached
role-pre-candidate = pre-candidate
role-candidate = candidate
role-leader = leader
role-follower = follower
role-resigned = resigned
role-prospective = prospective

kraft-epoch = epoch
kraft-record = record
kraft-records = records
kraft-offset = offset

value-no-nodes = nobody
value-in-term = { $subject }, { $term }
value-shut-down = shut down
value-crashed = crashed
value-none = none
value-yes = yes
value-no = no
value-empty = empty
value-not-notified = nothing
value-epoch-end = { $epoch }, ends at { $offset }
value-unknown = unknown
value-paused = it does nothing, and messages wait
value-clock-rate = goes at { $rate } %

payload-leader-change = LeaderChange to { $leader }
payload-no-op = no-op
payload-voters = Voters: { $voters } ({ $changed } changed)
payload-members = voters { $voters }
payload-joint = voters { $voters } with { $old }
payload-learners = { $voters }, learners { $learners }
payload-new-session = new session
payload-read = read { $key }

result-committed = committed at { $offset }
result-redirect = does not lead; { $leader } does
result-no-leader = does not lead and knows nobody who does
result-full = has no room for it
result-unknown = leads no more; what becomes of it is open
result-value = done; the value is { $value }
result-no-value = done; there is no value
result-transferring = hands over to { $to }; ask there
result-expired = the session has ended

property-election-safety = Election Safety
property-leader-append-only = Leader Append-Only
property-log-matching = Log Matching
property-leader-completeness = Leader Completeness
property-state-machine-safety = State Machine Safety
property-monotonic-epoch = No way back
property-monotonic-commit = Commits stay
property-high-watermark-on-majority = Commits on a majority
property-leader-high-watermark = Leaders go on
property-linearizable-reads = Linearizable Reads
property-exactly-once = Exactly Once

traffic-votes = votes
traffic-entries-and-responses = entries and responses
traffic-heartbeats = heartbeats
traffic-client-requests = client requests
traffic-records = records
traffic-fetches-without-records = fetches without records

trace-section = Run { $number }
trace-restart-snapshot = restored from a snapshot
trace-restart-reformatted = reformatted
trace-restart-empty = restarted without data
trace-restart-older = restarted with older data
