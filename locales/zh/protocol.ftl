### The protocol view.

## Arrows

rpc-reply = { $rpc } 响应：{ $outcome }
rpc-from-to = { $rpc }，从{ $from } 到{ $to }
rpc-client = 请求
rpc-read = 读取
rpc-increment = 递增
rpc-granted = ✓ 同意
rpc-rejected = ✗ 拒绝
rpc-success = ✓ 成功
rpc-committed = ✓ 已提交
rpc-not-leader = ✗ 不是领导者
rpc-unknown = ? 结果未知
rpc-no-value = 无值
node-votes = 得票来自 { $nodes }
node-rejections = 被 { $nodes } 拒绝
ballot-old = 旧
ballot-new = 新
node-clock = 时钟 { $rate } %
arrow-heartbeat = 心跳
arrow-rejected = 拒绝
arrow-no-match = ✗ 索引 { $index } 不匹配
arrow-offsets = 记录 { $range }
arrow-configuration = 配置
arrow-held = 已暂扣
arrow-lost = 已丢失
arrow-hidden = { $count } 条消息未绘制

## Header and controls

switch-protocol = 共识协议
switch-view = 视图
view-simple = 简洁
view-protocol = 协议
control-back = 上一步
panels = 面板
states-list = 规则列表
states-diagram = 状态图
states-any = 任意状态
states-none = 上一个事件没有改变任何节点的状态。
states-transition = { $node }：{ $from } → { $to }。发生条件：{ $condition }。
states-election-timeout = 选举超时
states-timeout-or-transfer = 未启用 PreVote 时选举超时，或领导权转移
states-fetch-timeout = 拉取超时（EndQuorumEpoch 会使其提前）
states-pre-votes = 多数派同意预投票（除非跳过这一步）
states-votes = 多数派同意投票
states-pre-vote-ends = 预投票失败，或另一次选举抢先
states-leader-or-term = 其他节点当选、出现更高的任期或选举失败
states-steps-down = 领导者看到更高的任期、失去多数派或离任
states-resigns = 领导者与多数派失去联系，或被要求离任
states-resigned-ends = 选举超时，或出现更高的纪元
states-learns-leader = 节点得知某个领导者
states-higher-epoch = 节点得知更高的纪元，或不再知道领导者
tab-rules = 规则
tab-sequence = 时序图
frame-maximise = 最大化
frame-restore = 还原
tab-analysis = 分析
speed-adaptive = 自适应
speed-fast = 10 倍速
speed-log-slow = ¼ 倍速
speed-log-fast = 30 倍速

## Node table

table = 节点表
table-positions = 日志{ $place }
table-snapshot-content = { $content }，至{ $place } { $last }（{ $term }）
table-tally = 条目 { $index } 已存于：{ $old }，{ $new }
table-tally-old = { $mark } 旧投票者 { $has }/{ $all }
table-tally-new = { $mark } 新投票者 { $has }/{ $all }
table-check = { $place } { $number } 的一致性检查：{ $result }
table-check-pending = 节点 { $node } 的条目属于{ $term } 吗？
table-check-missing = 节点 { $node } 没有该条目 ✗
table-legend = 图例
table-no-entries = 所有日志都是空的。
table-machine = 状态机
table-empty = 空
table-snapshot = 快照
table-membership = 成员
table-configuration = 投票者
table-voter = 投票者
table-voter-old = 旧投票者
table-voter-new = 新投票者
table-voter-both = 新旧投票者
table-learner = 学习者
table-observer = 观察者
table-unsynced = 未同步到磁盘
sequence-waiting = { $timer }已到期，等待中
table-non-member = 非成员
table-voters = 投票者 { $nodes }
table-learners = 学习者 { $nodes }
table-leader-change = 领导者 { $node }
table-committed = 已提交
table-unannounced = 已提交，本节点尚不知
table-uncommitted = 未提交
table-conflicting = 与领导者冲突
table-superseded = 与已提交的日志冲突
table-extra = 不在领导者的日志中
table-missing = 缺失
table-compacted = 已包含在快照中
table-carried = 所选消息携带
table-framed = 已突出显示
table-checked = 一致性检查在此比较
table-unfold = 显示这些条目
table-position = 日志中的位置
table-follow = 跟随事件
state = 状态
state-role = 角色
state-of-leader = { $leader } 的 { $variable }
state-logs-empty = 所有日志均为空。
state-lease = 租约到期

## Next events

next-events = 待处理事件
past-events = 历史
next-empty = 没有待处理的事件。
next-more = 还有 { $count } 个事件
next-receiver-down = 接收方已停机
next-receiver-paused = 接收方已暂停
next-duplicate = 重复消息
action-deliver = 送达
action-duplicate = 重复发送
action-fire = 强制超时
action-delay = 推迟
action-run = 执行
bulk-deliver = 全部送达
bulk-idle = 直到空闲
bulk-idle-hint = 送达所有消息及其引发的消息，直到空闲
bulk-drop = 全部丢弃
bulk-by-node = 按节点
bulk-deliver-from = 送达全部，发自
bulk-deliver-to = 送达全部，发往
bulk-drop-from = 丢弃全部，发自
bulk-drop-to = 丢弃全部，发往

## Rules

narration-vote = { $now }事件 { $event }：{ $reason }
rules-applied = 应用的规则
rules-other-protocol = 以下是 { $listed } 的规则，当前模拟使用 { $running }。
rules-by = { $node }：事件 { $event } 中应用的规则
rules-none = 此事件没有应用任何规则。
rules-start = 单步执行，即可看到节点应用的规则。
rules-passed = 条件成立
rules-failed = 条件不成立
rules-action = 动作
rules-disabled = 此规则已禁用。
rules-breakpoint = 运行到下次应用
rules-without = 缺少它会怎样？
rules-sources = § 指 Raft 论文扩展版，D § 指 Ongaro 的博士论文。
operand-own = 本地
operand-new = 新值

## Sequence diagram

sequence = 时序图
sequence-by-event = 按事件
sequence-by-time = 按时间
sequence-fewer = 显示更少事件
sequence-more = 显示更多事件
sequence-filter = 筛选
sequence-position = 当前事件
sequence-event = 事件 { $event }
sequence-delivered = 事件 { $event }：{ $message }
sequence-lost = 在事件 { $event } 丢失：{ $message }
sequence-in-flight = 传输中：{ $message }
sequence-crash = 崩溃
sequence-restart = 重启
sequence-pause = 暂停
sequence-resume = 恢复

## Event executor

executor = 执行器
executor-step = 执行一个任务
executor-advance = 推进时钟
executor-compare = 比较两种模式
executor-thread = 轮询线程（示意）
executor-poll = 单个轮询事件
executor-separate = 独立事件
executor-no-tasks = 没有任务队列
executor-count = 已执行 { $count } 个任务
executor-past = 已执行
executor-clock = 模拟时钟：{ $time }
executor-real-clock = 时钟：{ $time }
executor-future = 排队中，按截止时间排序
executor-due = 已到期
executor-waited = 已等待 { $time }
executor-waits-until = 等待至 { $time }
executor-cancelled = 已取消
executor-dropped = 从未执行
executor-response = { $rpc } 响应
executor-unnamed-response = 响应
executor-received = { $message }（来自 { $node }）
executor-sent = { $message }（发往 { $node }）
executor-shown-node = 跟随的节点
executor-follow = { $node }（自动）
executor-background = 后台：{ $work }
executor-withheld = { $count } 条消息等待发送
executor-down = 已停止
executor-shutdown-completed = 优雅关闭已完成。
executor-shutdown-timed-out = 优雅关闭已超时。
executor-fault = 一个任务失败，驱动器调用了故障处理器。
executor-cancel = 取消任务“{ $task }”（{ $lane }）
executor-messages = RaftMessageQueue：{ $count ->
        [0] 空
       *[other] { $count } 条在等待
    }
executor-phase-state = 检查状态
executor-phase-wait = 线程阻塞
executor-phase-message = 处理消息
executor-phase-listeners = 通知监听器
executor-diverged-by-work = 由于工作需要时间，两种模式在此处不同。一次轮询是一个任务，它的消息要等全部工作结束。使用独立事件时，消息在下一个任务应用条目之前发出。
executor-diverged = 在此事件处，两种模式的状态不同。
executor-too-long = 比较仅覆盖一次运行的前 { $count } 个事件。
task-message = inbound-message（来自 { $from }）
task-request = 请求
task-append = 追加请求
task-resign = 退位请求
task-shutdown = 关闭请求

## Votes and entries in the cluster view

node-voted-for = 投给了 { $node }
table-voted-for = 投给
arrow-vote-for = { $vote }给 { $node }
arrow-for = 给 { $node }
arrow-no-vote-for = { $vote }不给 { $node }
arrow-not-for = 不给 { $node }
arrow-request-for = { $request } 给 { $node }？
arrow-vote-request = { $vote }给 { $node }？
arrow-short-request = 给 { $node }？
arrow-entries = { $count } 个{ $count ->
        [1] { $entry_word }
       *[other] { $entries_word }
    }

## Inspector

inspector-request-title = { $from } 发给 { $to } 的 { $rpc }
inspector-response-title = { $from } 发给 { $to } 的 { $rpc } 响应
inspector-client-response-title = { $from } 发给{ $to }的响应
inspector-request = 请求
inspector-response = 响应
inspector-before = 此前的{ $node }
inspector-vote = 选票
inspector-vote-for = 投给 { $node }
inspector-no-vote = 尚未投票
inspector-no-vote-in = { $term } 内未投票
inspector-granted = 同意
inspector-tally = 已有 { $votes } 票，需 { $need } 票
inspector-last-entry = 最后的{ $entry_word }
inspector-previous-entry = 前一{ $entry_word }
inspector-snapshot-entry = 快照末尾处的{ $entry_word }
inspector-at = { $position } 处
inspector-diverging-epoch = 分歧纪元
inspector-fetch-offset = 拉取偏移量
inspector-end-offset = 末端偏移量 { $offset }
inspector-entry = { $term }，{ $position }
inspector-no-entry = { $position } 处没有
inspector-empty-log = 日志为空
inspector-log-end = 已到{ $position }
inspector-commit = 提交索引
inspector-high-watermark = 高水位
inspector-no-match = 不匹配处
inspector-leader = 领导者
inspector-deciding = 这一行起决定作用。
inspector-if-delivered = 若送达：
inspector-if-run = 若现在发生：
inspector-delivered = 已送达
inspector-event = 事件 { $event }
inspector-dropped = 已丢弃
inspector-effect = { $effect }。
inspector-values = 此处：{ $values }。
inspector-changes = 变化：{ $changes }。
inspector-deleted = 删除{ $entries }
inspector-appended = 追加{ $entries }
inspector-compacted = { $entries } 由快照取代
inspector-timer-reset = 重置{ $timer }
inspector-commit-index = 此处 N 为 { $end }。
inspector-commit-offset = 该偏移量为 { $end }。
inspector-replicas = 按领导者的记录，{ $tally }（{ $nodes }）存有{ $term } 的{ $entry }。
inspector-share = { $count }/{ $all }
inspector-voters = { $share } 的投票者
inspector-joint-voters = { $old } 的旧投票者和 { $new } 的新投票者
inspector-raft-up-to-date = 先比较最后条目的任期，再比较索引。
inspector-kraft-up-to-date = 先比较最后记录的纪元，再比较偏移量。
inspector-receiver-paused = 接收方已暂停，消息要等它恢复后才能送达。
inspector-times-out = 将在 { $time } 超时
inspector-show-response = 查看响应
inspector-next-message = 下一条消息
inspector-previous-message = 上一条消息
inspector-change = 回到此前
inspector-key = 按键：{ $key }
inspector-drag = 也可以把消息拖到接收方。
inspector-invitation = 选择一个箭头，或把它拖到接收方。

## The events on the timeline

timeline-events = 此刻前后的事件
timeline-times-out = { $node } 超时
timeline-campaigns = { $node } 发起选举
timeline-votes = { $node } 投给 { $other }
timeline-pre-votes = { $node } 预投给 { $other }
timeline-rejects = { $node } 拒绝 { $other }
timeline-counts = { $node } 收到 { $other } 的选票
timeline-counts-pre-vote = { $node } 收到 { $other } 的预投票
timeline-counts-rejection = { $node } 收到 { $other } 的拒绝
timeline-wins = { $node } 当选
timeline-steps-down = { $node } 退位
timeline-stops = { $node } 停止
timeline-starts = { $node } 启动
timeline-commits = { $node } 提交
timeline-appends = { $node } 追加
timeline-truncates = { $node } 截断
timeline-dropped = { $other }→{ $node } 被丢弃
timeline-crashes = { $node } 崩溃
timeline-wiped = { $node } 空盘重启
timeline-pauses = { $node } 暂停
timeline-resumes = { $node } 恢复运行
timeline-shutdown = { $node }：关闭
timeline-resign = 要求 { $node } 退位
timeline-transfer = 领导权转移
timeline-membership = 成员变更
timeline-upgrade = 升级为动态仲裁
timeline-snapshot = { $node }：快照
timeline-session = 会话请求
timeline-read = 读取
timeline-client = 客户端加入
timeline-writes-stop = 停止写入
timeline-writes = 持续写入
timeline-heals = 网络恢复
timeline-partition-ends = 分区结束
timeline-blocked = { $other }→{ $node } 被阻断
timeline-restored = { $other }→{ $node } 已恢复
timeline-link = 链路设置
timeline-held = { $other }→{ $node } 被暂扣
timeline-released = { $other }→{ $node } 被放行
timeline-duplicated = { $other }→{ $node } 被复制
timeline-delayed = { $other }→{ $node } 被延迟
timeline-swapped = 交换消息顺序
timeline-task-delayed = { $node }：任务被延迟
timeline-timer-set = { $node }：调整计时器
timeline-aligned = 对齐超时
timeline-staggered = 错开超时
timeline-clock = { $node }：时钟速率
timeline-cancelled = { $node }：取消任务
timeline-edited = { $node }：编辑状态
timeline-logs = 载入日志
timeline-sync-interval = { $node }：同步间隔
timeline-durations = { $node }：磁盘耗时
timeline-stall-ends = { $node }：磁盘停顿结束
timeline-stall = { $node }：磁盘停顿
timeline-backup = { $node }：备份
timeline-from-backup = { $node }：从备份重启
timeline-damaged = { $node }：日志损坏后重启
timeline-seed = 新的随机种子
timeline-message = { $other }→{ $node } { $message }
timeline-response = { $rpc } 响应
timeline-trigger = { $node }：{ $trigger }
timeline-sends = { $node } 发送
timeline-applied = { $node } 应用完毕
timeline-synced = { $node } 同步完毕
timeline-acknowledges = { $node } 确认
timeline-busy = { $node } 正忙
timeline-task = 执行器任务
