### The toolbar.

toolbar-partition = Partition
toolbar-add-node = Add node
toolbar-set-up = Set up
toolbar-more = More
toolbar-split-vote = All at once
toolbar-two-candidates = Two candidates
toolbar-tie = Split vote
toolbar-tie-with-crash = Split vote (crashes node { $node })
toolbar-no-two-candidates = No two nodes can become candidates in one term now. Heal the network, restart nodes or crash the leader first.
toolbar-no-tie = No split vote can be arranged from here. It needs two candidates with up-to-date logs, and a connected majority to resolve it.
toolbar-too-few-timers = A split vote needs two nodes that can time out.
toolbar-split = Split

toolbar-hint-write = Select the leader to write to.
toolbar-hint-read = Select the leader to read from.
toolbar-hint-crash = Select the node to crash.
toolbar-hint-drop = Select the arrow whose message is lost.
toolbar-hint-restart = Select the node to restart.
toolbar-hint-partition = Select the nodes on one side, or draw a line around them.
toolbar-hint-selected = Selected: { $nodes }.
toolbar-no-leader = { $node } cannot reach a leader. Play until its side elects one.
toolbar-no-reads = KRaft does not serve client reads. Switch to Raft to read.
toolbar-one-node = A partition needs at least two nodes. Add a node first.
toolbar-write-needs-leader = A write needs a leader. Elect one first.
toolbar-read-needs-leader = A read needs a leader. Elect one first.
options-repeat = Repeat this run with
option-no-op = no-op entries
option-no-op-item = A no-op entry in each term
option-local-reads = local reads
option-local-reads-item = Local reads (unsafe)
option-log-reads = reads through the log
option-lease-reads = lease reads
option-pipelining = pipelining
option-backtracking-by-term = backtracking by term
option-backtracking-by-both-logs = backtracking that uses both logs
option-candidates-step-down = rejected candidates stepping down
option-automatic-snapshots = automatic snapshots
option-static-quorum = a static quorum
option-upgradable-quorum = an upgradable static quorum
option-auto-join = auto-join
option-leader-discovery = leader discovery
options-with = { $protocol } with { $options }
options-without = { $protocol } without { $options }
option-same-result = With and without { $options }, the leaders and the results of your requests are the same.
option-only-pre-votes = The results are the same, but with PreVote, a round of pre-votes comes before an election.
option-undo = Back to the original run
trial-offer = Try without this rule
trial-earlier = The rule first acts at this earlier step.
trial-differs = This step goes differently without the rule.
trial-refused-vote = In standard { $protocol }, { $node } said no here.
trial-rejected = In standard { $protocol }, { $node } rejected this request.
trial-withheld-commit = In standard { $protocol }, { $node } did not commit here.
trial-safe-so-far = No safety property is violated yet, but that does not make the rule needless.
trial-counterexample = See a counterexample
toolbar-leader-paused = The leader is paused. Resume it first.
toolbar-no-timers = No node has a running election timer.
toolbar-all-up = No node is down.
toolbar-all-down = All nodes are down.
toolbar-messages-wait = The remaining messages are held, or are waiting for a paused node.

## Add node

add-node-full = A cluster can have at most { $count } nodes.
add-node-fixed-voters = This cluster’s voters are fixed. Start a new cluster to add nodes.
add-node-static-quorum = This cluster’s voters are fixed. In New cluster → All settings, set Quorum type to dynamic.
add-node-partitioned = Heal the partition before you add a node.
add-node-no-quorum = Adding a node needs a majority. Restart a voter first.
add-node-too-long = This run is too long to add a node. Start a new cluster.
add-node-needs-leader = Adding a node needs a leader. Elect one first.
add-node-needs-write = The leader must first commit an entry from its own term. Select Write, and let that write commit.
add-node-awaits-commit = The leader must first commit something that it has appended. Select Deliver all.
add-node-unfinished = The previous membership change must finish first. Select Deliver all.
add-node-abandoned = { $node } has not become a voter. To try again, select it and then Add voter.
add-node-after-election = { $node } has not become a voter. Wait for a new leader before you add it again.
add-node-after-repair = Then select { $node } and Add voter again.

## Set up

new-cluster-state = Initial state
new-cluster-empty = Empty logs

## The Disks panel, and a node's work in pictures.

disks = Disks
disks-menu = Disk…
disks-node = Node
disks-all-nodes = All nodes
disks-differ = The nodes have different settings. These are the first node’s.
disks-durations = Durations
disks-sync-mode = During a sync
disks-blocking = Blocking sync
disks-background = Background sync
disks-sync-time = Sync time
disks-apply-time = Apply time per entry
disks-snapshot-time = Snapshot time
disks-set-durations = Set durations
disks-stall = Stall the disk for
disks-end-stall = End the stall
disks-data-loss = Data loss
disks-outside-assumptions = Raft assumes that a disk keeps what its node has acknowledged. A sync interval above 0, a restored backup or a damaged entry breaks that assumption.
disks-sync-interval = Sync interval
disks-power-failure = Power failure
disks-back-up = Back up
disks-restore = Restart from backup
disks-backup-time = The backup is from { $time }.
disks-damaged-entry = Damaged entry
disks-damage = Damage it and restart
disks-work-sync = sync
disks-work-apply = apply
disks-work-snapshot = snapshot
disks-stalled = disk stalled
disks-progress = { $work }: { $elapsed } of { $total }
disks-heartbeat-waiting = { $work }, heartbeat waiting
disks-queued = { $work }, { $count } queued

## Actions on one node

toolbar-hint-timeout = Select a node to time out.
toolbar-hint-node = Select a node.
toolbar-no-timer = { $node } has no running election timer. Select another node.
toolbar-node-down = { $node } is down, so it cannot time out.
toolbar-not-applicable = { $node } cannot do that now. Select another node.
toolbar-no-messages = No message is in flight. Select Step or Play first.
toolbar-messages = Select a message
toolbar-wipe = Restart empty
toolbar-voters = Add or remove a voter
