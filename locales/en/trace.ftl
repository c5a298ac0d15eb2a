### Log import.

## Events

trace-event-timeout = { $node } times out.
trace-event-lost-leader = { $node } no longer regards { $peer } as the leader.
trace-event-steps-down = { $node } steps down.
trace-event-tally = { $node } has { $count ->
        [one] one vote
       *[other] { $count } votes
    }.
trace-event-pre-vote-tally = { $node } has { $count ->
        [one] one pre-vote
       *[other] { $count } pre-votes
    }.
trace-event-higher-term = { $node } learns of { $term } from { $peer }.
trace-event-ignored-vote = { $node } ignores a vote request from { $peer } because it recently heard from a leader.
trace-event-quorum-lost = { $node } steps down because it has not heard from a majority.
trace-event-transfer = { $node } is transferring leadership.
trace-event-timeout-now = { $node } receives TimeoutNow from { $peer }.
trace-event-unreachable = { $node } cannot reach { $peer }.
trace-event-reachable = { $node } is connected to { $peer }.
trace-event-shutting-down = { $node } is shutting down.
trace-event-initializing = { $node } loads its persistent state.
trace-event-new-server = { $node } starts without data.
trace-event-log-lost = { $node } is told to commit index { $commit }, but its log ends at index { $last }.
trace-event-gap = The log of { $node } continues elsewhere; lines may be missing.
trace-event-own-vote = { $node } counts its own vote.
trace-event-own-entries = { $node } has persisted its entries.
trace-event-follows = { $node } follows { $peer }.
trace-event-leads = { $node } leads { $term }.
trace-event-is-leader = { $node } is the leader.
trace-event-campaigns = { $node } starts an election for { $term }.
trace-event-in-term = { $node } is in { $term }.
trace-event-configuration = { $node } has a configuration with { $count ->
        [one] one voter
       *[other] { $count } voters
    }.

## Cluster view

trace-no-leader = There is no leader.
trace-leader-unknown = The log shows no leader yet.
trace-outage = No leader for { $duration }
trace-silent = silent

## Election table

trace-elections = Elections
trace-no-elections = The log shows no election.
trace-column-leader = Leader
trace-column-time = Elected at
trace-column-cause = Cause
trace-column-leaderless = No leader for
trace-column-line = Line
trace-none = none
trace-unknown = unknown
trace-end = end of log
trace-at-least = at least { $duration }
trace-about = about { $duration }
trace-under = under { $duration }
trace-old-leader = the leader
trace-cause-unknown = not in the log
trace-cause-startup = cluster start
trace-cause-timeout = timeout waiting for { $leader }
trace-cause-unreachable = connection to { $leader } lost
trace-cause-transfer = { $leader } transferred leadership
trace-cause-shutdown = { $leader } shut down
trace-cause-shutdown-transfer = { $leader } shut down and transferred leadership
trace-cause-quorum-lost = { $leader } lost contact with the majority
trace-cause-higher-term = { $leader } stepped down: { $peer } had a higher term
trace-cause-restart = { $leader } restarted
trace-cause-no-quorum = { $cause }; no quorum without { $nodes }

## Report

trace-section = Run { $number }
trace-summary = Understood { $understood } of { $lines ->
        [one] 1 line
       *[other] { $lines } lines
    }.
trace-rejected = { $count ->
        [one] One trace line was
       *[other] { $count } trace lines were
    } rejected, so the result is incomplete.
trace-between-tests = { $count ->
        [one] One line between two tests was
       *[other] { $count } lines between tests were
    } not checked.
trace-no-times = At least one file has no times, so no durations are shown.
trace-coarse = The log has whole seconds only.
trace-zone = Times are in { $zone }.
trace-moved = The clocks disagree: { $count ->
        [one] one event was moved behind its cause
       *[other] { $count } events were moved behind their causes
    }. Durations are approximate.
trace-omitted-observers = { $count ->
        [one] One observer is
       *[other] { $count } observers are
    } not shown.
trace-unchecked = Not checked
trace-unchecked-one-leader = One leader per term: no leader logs its term.
trace-unchecked-one-vote = One vote per term: no granted vote is logged with its term.
trace-unchecked-up-to-date = Election restriction: the last entries of voters and candidates are not logged.
trace-unchecked-persistence = Persistence: no start is logged.
trace-unchecked-replication = Log replication: replication messages or log ends are not logged.
trace-unchecked-commit = Commit rules: replication messages or commit indexes are not logged.
trace-unchecked-apply = Order of application: starts or applied entries are not logged.
trace-unchecked-majority = Majority in { $count } of { $total ->
        [one] 1 election
       *[other] { $total } elections
    }: the votes or the voters are not logged.
trace-unchecked-nodes = Nodes without lines of their own: { $nodes }.
trace-evidence = Evidence
