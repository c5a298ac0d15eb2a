### 工具栏。

toolbar-partition = 分区
toolbar-add-node = 添加节点
toolbar-set-up = 配置
toolbar-more = 更多
toolbar-split-vote = 全部超时
toolbar-two-candidates = 两个候选人
toolbar-tie = 选票瓜分
toolbar-tie-with-crash = 选票瓜分（使节点 { $node } 崩溃）
toolbar-no-two-candidates = 现在无法让两个节点在同一任期成为候选人。请先恢复网络、重启节点或让领导者崩溃。
toolbar-no-tie = 现在无法制造选票瓜分。这需要两个日志足够新的候选人，还需要多数节点互相连通，以便最终选出领导者。
toolbar-too-few-timers = 至少要有两个节点能超时，才会出现选票瓜分。
toolbar-split = 分开

toolbar-hint-write = 请选择向哪个领导者写入。
toolbar-hint-read = 请选择从哪个领导者读取。
toolbar-hint-crash = 请选择让哪个节点崩溃。
toolbar-hint-drop = 请选择要丢弃哪个箭头的消息。
toolbar-hint-restart = 请选择重启哪个节点。
toolbar-hint-partition = 请点选或圈出要分到同一侧的节点。
toolbar-hint-selected = 已选择：{ $nodes }。
toolbar-no-leader = { $node } 无法连接到领导者。请继续播放，直到它所在的一侧选出领导者。
toolbar-no-reads = KRaft 不处理客户端的读请求。如需读取，请切换到 Raft。
toolbar-one-node = 网络分区至少需要两个节点。请先添加节点。
toolbar-write-needs-leader = 写入需要领导者，请先选出一个。
toolbar-read-needs-leader = 读取需要领导者，请先选出一个。
options-repeat = 用以下选项重现本次运行
option-no-op = 空操作条目
option-no-op-item = 每个任期一个空操作条目
option-local-reads = 本地读
option-local-reads-item = 本地读（不安全）
option-log-reads = 经日志读
option-lease-reads = 租约读
option-pipelining = 流水线复制
option-backtracking-by-term = 按任期回退
option-backtracking-by-both-logs = 结合双方日志回退
option-candidates-step-down = 候选人被拒后退位
option-automatic-snapshots = 自动快照
option-static-quorum = 静态仲裁
option-upgradable-quorum = 可升级的静态仲裁
option-auto-join = 自动加入
option-leader-discovery = 领导者发现
options-with = { $protocol }，启用 { $options }
options-without = { $protocol }，关闭 { $options }
option-same-result = 无论是否启用 { $options }，领导者和各个请求的结果都相同。
option-only-pre-votes = 结果相同，只是启用 PreVote 时，选举之前要先进行一轮预投票。
option-undo = 回到原来的运行
trial-offer = 试试去掉这条规则
trial-earlier = 这条规则在更早的这一步就起作用了。
trial-differs = 去掉这条规则后，这一步的结果不同。
trial-refused-vote = 在标准的 { $protocol } 中，{ $node } 在这一步拒绝了投票。
trial-rejected = 在标准的 { $protocol } 中，{ $node } 拒绝了这个请求。
trial-withheld-commit = 在标准的 { $protocol } 中，{ $node } 在这一步没有提交。
trial-safe-so-far = 目前还没有违反安全属性，但这不说明这条规则是多余的。
trial-counterexample = 查看反例
toolbar-leader-paused = 领导者已暂停，请先让它恢复运行。
toolbar-no-timers = 所有节点的选举计时器都没有运行。
toolbar-all-up = 没有宕机的节点。
toolbar-all-down = 所有节点都已宕机。
toolbar-messages-wait = 剩下的消息被扣留，或正在等待已暂停的节点。

## 添加节点

add-node-full = 一个集群最多有 { $count } 个节点。
add-node-fixed-voters = 此集群的投票者是固定的。如需添加节点，请新建集群。
add-node-static-quorum = 此集群的投票者是固定的。请新建集群，并在“全部设置”中将“仲裁类型”设为“动态”。
add-node-partitioned = 请先恢复网络，再添加节点。
add-node-no-quorum = 多数投票者在运行时才能添加节点，请先重启一个投票者。
add-node-too-long = 这次模拟已运行太久，无法再添加节点。请新建集群。
add-node-needs-leader = 添加节点需要领导者，请先选出一个。
add-node-needs-write = 领导者必须先提交一个本任期的条目。请选择“写入”，并让这次写入提交。
add-node-awaits-commit = 领导者必须先提交自己追加的内容。请选择“全部送达”。
add-node-unfinished = 上一次成员变更必须先完成。请选择“全部送达”。
add-node-abandoned = { $node } 没有成为投票者。如需重试，请选中它，再选择“添加投票者”。
add-node-after-election = { $node } 没有成为投票者。请等到选出新的领导者，再重新添加它。
add-node-after-repair = 然后选中{ $node }，再次选择“添加投票者”。

## 配置

new-cluster-state = 初始状态
new-cluster-empty = 空日志

## The Disks panel, and a node's work in pictures.

disks = 磁盘
disks-menu = 磁盘…
disks-node = 节点
disks-all-nodes = 所有节点
disks-differ = 各节点的设置不同。这里显示第一个节点的设置。
disks-durations = 耗时
disks-sync-mode = 同步期间
disks-blocking = 阻塞同步
disks-background = 后台同步
disks-sync-time = 同步耗时
disks-apply-time = 每个条目的应用耗时
disks-snapshot-time = 快照耗时
disks-set-durations = 设置耗时
disks-stall = 磁盘卡顿时长
disks-end-stall = 结束卡顿
disks-data-loss = 数据丢失
disks-outside-assumptions = Raft 假定节点确认过的数据不会从磁盘上丢失。一旦同步间隔大于 0、节点从备份恢复，或者有条目损坏，这一假定就不再成立。
disks-sync-interval = 同步间隔
disks-power-failure = 断电
disks-back-up = 备份
disks-restore = 从备份重启
disks-backup-time = 备份时间为 { $time }。
disks-damaged-entry = 损坏的条目
disks-damage = 损坏并重启
disks-work-sync = 同步
disks-work-apply = 应用
disks-work-snapshot = 快照
disks-stalled = 磁盘卡顿
disks-progress = { $work }：{ $elapsed } / { $total }
disks-heartbeat-waiting = { $work }，心跳待发
disks-queued = { $work }，{ $count } 个排队

## Actions on one node

toolbar-hint-timeout = 请选择让哪个节点超时。
toolbar-hint-node = 请选择一个节点。
toolbar-no-timer = { $node } 的选举计时器没有运行，请选择其他节点。
toolbar-node-down = { $node } 已宕机，不会超时。
toolbar-not-applicable = { $node } 现在无法执行此操作，请选择其他节点。
toolbar-no-messages = 没有传输中的消息，请先点击“下一步”或“播放”。
toolbar-messages = 选择消息
toolbar-wipe = 空盘重启
toolbar-voters = 添加或移除投票者
