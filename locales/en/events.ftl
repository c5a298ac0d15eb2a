### Events, commands and client requests in either protocol.

event-voted-for-older = { $node } votes for { $candidate }, whose { GLOSSARY("log", "log") } ({ $theirs }) is less up-to-date than the voter’s ({ $ours }). The election restriction is disabled.
event-pre-voted-for-older = { $node } grants a pre-vote to { $candidate }, whose { GLOSSARY("log", "log") } ({ $theirs }) is less up-to-date than the voter’s ({ $ours }). The election restriction is disabled.
event-voted-after-own-vote = { $node } votes for { $candidate }, although it already voted for itself in { $term }. The one-vote rule is disabled.
event-voted-again = { $node } votes for { $candidate }, although it already voted for { $previous } in { $term }. The one-vote rule is disabled.
event-pre-vote-rejected = { $node } rejects { $candidate }’s PreVote request because { $reason }.
event-vote-rejected = { $node } rejects { $candidate }’s vote request because { $reason }.
event-timer-kept = { $rejection } A stale request does not reset the timer.
event-vote-counted = { $node } receives a vote from { $voter } and now has { $have } { $have ->
        [one] vote
       *[other] votes
    }; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
event-pre-vote-counted = { $node } receives a pre-vote from { $voter } and now has { $have } { $have ->
        [one] pre-vote
       *[other] pre-votes
    }; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
event-rejection-counted = { $node } receives a rejection from { $voter } and has { $have } { $have ->
        [one] vote
       *[other] votes
    }; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
event-pre-vote-rejection-counted = { $node } receives a rejection from { $voter } and has { $have } { $have ->
        [one] pre-vote
       *[other] pre-votes
    }; { $need } { $need ->
        [one] is
       *[other] are
    } needed.
event-only-voter = { $node } is the only voter, so it immediately becomes the { GLOSSARY("leader", "leader") } of { $term }.
event-vote-granted = { $node } grants its { GLOSSARY("vote", "vote") } to { $to } in { $term }. The candidate’s { GLOSSARY("log", "log") } ({ $theirs }) is at least as up-to-date as the voter’s.
event-election-lost = { $node } has received too many rejections to win the election for { $term }. It waits for its { GLOSSARY("election-timeout", "election timeout") } to expire.
event-late-response = { $node } ignores a late response from { $from }.
event-began = Nothing has happened yet. Press Step or Play to begin.
event-more-tasks = The executor has more tasks to run.
event-receiver-down = “{ $message }” from { $from } is lost because { $to } is down.
event-message-queued = “{ $message }” from { $from } is queued on { $to }’s executor.
event-message-causes-sends = “{ $message }” from { $from } reaches { $to }, which sends { $count ->
        [one] a message
       *[other] { $count } messages
    }.
event-message-arrives = “{ $message }” from { $from } reaches { $to }.
event-timer = { $owner }: { $timer }.
event-task-no-effect = { $node } runs the task “{ $task }”, which has no effect.
event-task-sends = { $node } runs the task “{ $task }” and sends { $count ->
        [one] a message
       *[other] { $count } messages
    }.
event-request-accepted = { $node } accepts a request that was waiting in its queue.
event-repeated = { $sentence } This happens { $count } times in a row.
event-task-queued = { $node } has a queued task.

change-not-leader = only the { GLOSSARY("leader", "leader") } can change the membership
change-shutting-down = it is shutting down
change-invalid = the request is invalid
change-busy = another membership change is in progress
change-nothing-committed = it has not committed anything since its election (send a write first)
change-last-not-committed = the previous membership change has not been committed yet
change-configured = this cluster uses a static quorum
change-is-voter = that node is already a voter
change-no-such-voter = that node is not a voter or is the only voter
change-unreachable = the new voter did not respond
change-behind = the new voter has not caught up with the leader’s { GLOSSARY("log", "log") } yet
change-not-supported = some voters have not reported support for kraft.version 1
change-timed-out = the change timed out; if its record was appended, that may still be committed

rejection-stale = it has already advanced to { $term }
rejection-own-vote = it already voted for itself in { $term }
rejection-voted = it already voted for { $other } in { $term }
rejection-log-behind = the candidate’s { GLOSSARY("log", "log") } ({ $theirs }) is less up-to-date than the voter’s ({ $ours })
rejection-leader-active = a { GLOSSARY("leader", "leader") } was active within the minimum { GLOSSARY("election-timeout", "election timeout") }
rejection-knows-leader = { $leader } is already the leader of { $term }
rejection-fetched = it recently fetched from { $leader }, the leader of { $term }
rejection-leads = it is the leader of { $term }
rejection-has-resigned = it was the leader of { $term }
rejection-wrong-voter = the request is addressed to a different voter
rejection-invalid = the request is invalid

command-message = a { $noun } from { $from } to { $to }
command-flush-and-crash = { $node } flushes all writes to disk and crashes.
command-crash = { $node } crashes. Only data flushed to disk survives.
command-restart-wiped = { $node } restarts with an empty disk, so it has no log and no record of its vote. This is safe only if the node rejoins as a new member.
command-restart = { $node } restarts from its persistent state.
command-resign = { $node } is asked to resign.
command-add-voters = { $node } is asked to add { $members } to the voter set.
command-remove-voters = { $node } is asked to remove { $members } from the voter set.
command-add-learners = { $node } is asked to add { $members } to the set of learners.
command-replace-voters = { $node } is asked to replace the voters with { $members }.
command-transfer-to = { $node } is asked to transfer leadership to { $to }.
command-transfer = { $node } is asked to transfer leadership.
command-read = A client asks { $node } for the value of { $key }.
command-register = A client asks { $node } to open a session.
command-add = A client asks { $node } to add { $by } to { $key }.
command-add-in-session = A client asks { $node } to add { $by } to { $key } (session { $session }, command { $number }).
command-take-snapshot = { $node } is asked to take a snapshot.
command-upgrade = { $node } is asked to upgrade to a dynamic quorum.
command-append = A client sends { $count } { $count ->
        [one] command
       *[other] commands
    } to { $node }.
command-shutdown = { $node } is asked to shut down gracefully.
command-cancel = A waiting task is removed from { $node }’s executor. The node is not notified.
command-time-out = { $node } is forced to time out.
command-fire-timer = { $node }’s timer “{ $timer }” is fired by hand.
command-deliver = { $message } is delivered immediately.
command-run-now = The event “{ $event }” runs immediately.
command-drop = { $message } is dropped.
command-hold = { $message } is held until you release it.
command-release = { $message } is released.
command-duplicate = { $message } is duplicated.
command-delay = { $message } is delayed by { $delay }.
command-swap = The messages “{ $first }” and “{ $second }” swap arrival times.
command-push-back = The event “{ $event }” is delayed by { $delay }.
command-align-timers = All election timers will expire at the same time.
command-stagger-timers = The election timers will expire { $interval } apart.
command-pause = { $node } is paused. Its incoming messages are queued, and its clock keeps running.
command-resume = { $node } resumes and processes its queued events.
command-set-clock = { $node }’s clock now runs at { $rate }% of normal speed.
action-sync-always = { $node } now syncs every write before acknowledging it.
action-sync-periodically = { $node } now acknowledges writes at once, and syncs its disk only every { $interval }.
note-lost-unsynced = { $node } loses what it wrote after its last sync at { $time }.
note-lost-unsynced-entries = { $node } loses what it wrote after its last sync at { $time }, including { $count } { $count ->
        [one] entry
       *[other] entries
    }.
note-lost-unsynced-records = { $node } loses what it wrote after its last sync at { $time }, including { $count } { $count ->
        [one] record
       *[other] records
    }.
command-partition-healed = The partition is healed.
command-partition = The network is partitioned into { $count } groups. New messages between groups are dropped.
command-heal = The network is healed, and all links are restored.
command-add-client = A client joins.
command-add-counter = A counter client joins.
command-add-session-counter = A counter client with a session joins.
command-client-options = The client waits up to { $timeout } ms for a response and makes at most { $attempts } { $attempts ->
        [one] attempt
       *[other] attempts
    } per request.
command-client-increment = { $client } sends a request to increment the counter.
command-client-request = { $client } sends a request to set { $key } to { $value }.
command-client-read = { $client } requests the value of { $key }.
command-client-queued = { $client } queues the request, because it sends one at a time and an earlier one is still pending.
command-stop-writing = { $client } stops writing.
command-set-rate = { $client } now writes every { $interval }.
command-block-link = The link from { $from } to { $to } is blocked. New messages on this link are dropped.
command-restore-link = The link from { $from } to { $to } is restored.
command-set-link = The link from { $from } to { $to } has new settings.
command-set-all-links = The settings of all network links are updated.

cannot-no-such-replica = there is no { $node }
cannot-is-down = { $node } is down
cannot-is-up = { $node } is running
cannot-is-paused = { $node } is paused
cannot-is-not-paused = { $node } is not paused
cannot-no-such-event = that event is no longer pending
cannot-is-held = that message is held
cannot-is-not-held = that message is not being held
cannot-cannot-swap = a swap requires two in-flight messages
cannot-no-such-client = there is no such client
cannot-too-many-clients = the limit of { $limit } clients has been reached
cannot-client-is-full = client { $number } has reached the limit of { $limit } queued requests
cannot-too-few-timers = fewer than two election timers are running
cannot-not-in-this-protocol = reads and client sessions are simulated only for Raft
cannot-nothing-to-heal = there is no partition or blocked link
cannot-has-copy = that message has already been duplicated
cannot-wrong-time = { $at_us } µs is not between the current time ({ $now_us } µs) and the next event ({ $next_us } µs)
cannot-branch = the limit of { $limit } branches has been reached; remove one first

halt-contradictory-leader = { $node } stops because a message contradicts what it knows about the leader of { $term }.
halt-forgotten-leadership = { $node } stops because a message names it as the leader of { $term }, but it has no record of being elected.
halt-truncation = { $node } stops because it was told to truncate its log to { $offset }, below its { $commit_word } of { $committed }.
halt-invalid-request = { $node } stops because a peer rejected its request as invalid.
halt-snapshot-mismatch = { $node } stops because it received a snapshot that it did not request.
halt-commit-decreased = { $node } stops because its { $commit_word } would have decreased from { $from } to { $to }.
halt-exception = { $node } stops because one of its tasks threw an exception.
halt-executor-full = { $node } stops because its executor queue is full and cannot accept a required task.
halt-task-loop = { $node } stops because it ran too many tasks at a single instant of simulated time.

call-sent = { $actor } sends request { $number } to { $to }, which it assumes is the leader.
call-resent = { $actor } retries request { $number } at { $to } (attempt { $attempt }).
call-accepted = { $actor } accepts { $client }’s request { $number }, assigns it { $offset } and will respond once the request is committed.
call-declined = { $actor } is not the leader. It rejects request { $number } and redirects { $client } to { $leader }.
call-no-leader = { $actor } is not the leader and does not know of one, so it rejects { $client }’s request { $number }.
call-full = { $actor } has a full buffer, so it rejects { $client }’s request { $number }.
call-committed = { $actor } tells { $client } that request { $number } is committed at { $offset }.
call-leadership-lost = { $actor } is no longer the leader and tells { $client } that the outcome of request { $number } is unknown.
call-acknowledged = { $actor } learns that request { $number } is committed at { $offset }.
call-session-opened = { $actor } opens session { $session }, in which each command is applied at most once.
call-read = { $actor } reads the value { $value } (request { $number }).
call-read-empty = { $actor } learns that the key has no value (request { $number }).
call-applied = { $actor } learns that request { $number } was applied. The value is now { $value }.
call-session-ended = { $actor }’s session has expired, so request { $number } was rejected. The client opens a new session.
call-acknowledged-late = { $actor } had given up on request { $number } but now learns that the request is committed at { $offset }.
call-redirected = { $actor } follows the redirect and sends request { $number } to { $to }.
call-backs-off = { $actor } backs off before sending request { $number } to { $to }.
call-timed-out = { $actor }’s request { $number } to { $node } timed out. The request may or may not have been accepted.
call-outcome-unknown = { $actor } gives up on request { $number } without knowing its outcome.
call-gave-up = { $actor } gives up on request { $number } because no node accepted it.
call-stale = { $actor } ignores a late response to request { $number }.
call-skipped = { $actor } skips a write because it already has { $limit } queued requests.

request-not-leader = it is not the leader of { $term }
request-ahead = it has not reached { $term }
request-nothing = there is nothing to append
request-too-large = a batch cannot hold { $entries }
request-full = its write buffer is full
request-resign-ahead = it is in { $current } and cannot resign as the leader of { $term }
request-unsupported = this protocol does not support that operation
request-transferring = it is transferring leadership to { $to }
request-invalid-target = leadership can be transferred only to another voter
request-nothing-new = nothing has been applied since its last snapshot
request-rejected = { $node } rejects the request because { $reason }.
