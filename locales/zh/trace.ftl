### Log import.

## Events

trace-event-timeout = { $node } 超时。
trace-event-lost-leader = { $node } 不再认为 { $peer } 是领导者。
trace-event-steps-down = { $node } 退位。
trace-event-tally = { $node } 得到 { $count } 票。
trace-event-pre-vote-tally = { $node } 得到 { $count } 张预投票。
trace-event-higher-term = { $node } 从 { $peer } 得知{ $term }。
trace-event-ignored-vote = { $node } 刚收到过领导者的消息，因此忽略 { $peer } 的投票请求。
trace-event-quorum-lost = { $node } 没有收到多数节点的消息，因此退位。
trace-event-transfer = { $node } 正在转移领导权。
trace-event-timeout-now = { $node } 收到 { $peer } 的 TimeoutNow。
trace-event-unreachable = { $node } 连不上 { $peer }。
trace-event-reachable = { $node } 已连上 { $peer }。
trace-event-shutting-down = { $node } 正在关闭。
trace-event-initializing = { $node } 加载持久化状态。
trace-event-new-server = { $node } 以空数据启动。
trace-event-log-lost = { $node } 被要求提交索引 { $commit }，但它的日志只到索引 { $last }。
trace-event-gap = { $node } 的日志在别处继续，中间可能缺行。
trace-event-has-leader = { $node } 跟随某个领导者。
trace-event-newer-term = { $node } 得知另一个节点的任期更高。
trace-event-transferred = { $node } 已转移领导权。
trace-event-transfer-failed = { $node } 转移领导权失败。
trace-event-forced = { $node } 以运维人员强制指定的配置启动。
trace-event-pause = { $node } 在重启之前不再输出日志。
trace-event-own-vote = { $node } 计入自己的一票。
trace-event-own-entries = { $node } 已持久化自己的条目。
trace-event-follows = { $node } 跟随 { $peer }。
trace-event-leads = { $node } 是{ $term } 的领导者。
trace-event-is-leader = { $node } 是领导者。
trace-event-campaigns = { $node } 发起{ $term } 的选举。
trace-event-in-term = { $node } 在{ $term }。
trace-event-configuration = { $node } 的配置中有 { $count } 个投票者。

## Cluster view

trace-no-leader = 没有领导者。
trace-leader-unknown = 日志中还没有出现领导者。
trace-outage = 无领导者 { $duration }
trace-silent = 无响应
trace-stopped = 已停止

## Election table

trace-elections = 选举
trace-no-elections = 日志中没有选举。
trace-column-leader = 领导者
trace-column-time = 当选时间
trace-column-cause = 原因
trace-column-leaderless = 无领导者时长
trace-column-line = 行
trace-none = 无
trace-unknown = 未知
trace-end = 日志结束
trace-at-least = 至少 { $duration }
trace-at-most = 至多 { $duration }
trace-between = { $shortest } 至 { $longest }
trace-on-one-node = 未知（{ $node } 上为 { $duration }）
trace-old-leader = 领导者
trace-cause-unknown = 未能识别
trace-cause-startup = 集群启动
trace-cause-timeout = 等待 { $leader } 超时
trace-cause-unreachable = 与 { $leader } 的连接中断
trace-cause-transfer = { $leader } 转移了领导权
trace-cause-stopped = { $leader } 已停止
trace-cause-shutdown = { $leader } 已关闭
trace-cause-shutdown-transfer = { $leader } 关闭并转移了领导权
trace-cause-quorum-lost = { $leader } 与多数节点失去联系
trace-cause-higher-term = { $leader } 退位：{ $peer } 的任期更高
trace-cause-restart = { $leader } 已重启
trace-cause-all-restarted = 所有节点都已重启
trace-cause-nodes-restarted = { $nodes } 同时停机后重启
trace-cause-forced = 在 { $node } 上强制建立了新集群
trace-other-node = 另一个节点
trace-after-unlisted = { $cause }；此前可能有选举未列出
trace-cause-no-quorum = { $cause }；缺少 { $nodes }，不足法定人数

## Report

trace-section = 第 { $number } 次运行
trace-restart-snapshot = 从快照恢复
trace-restart-reformatted = 重新格式化
trace-restart-empty = 以空数据重启
trace-restart-older = 以较旧的数据重启
trace-restart-title = { $title }，{ $reason }
trace-restart-note = 新的历史从这里开始（{ $reason }）。任期可能与之前重复，之前的条目可能已丢失。
trace-reformatted = 在集群运行期间被重新格式化：{ $nodes }。目录 ID 改变的节点按新副本检查。
trace-summary = 共 { $lines } 行，已识别 { $understood } 行。
trace-rejected = 有 { $count } 行跟踪记录被拒绝，结果不完整。
trace-between-tests = 测试之间的 { $count } 行未检查。
trace-unattributed = 有 { $count } 行 Raft 日志因无法确定所属节点而被略过（第一处：{ $place }），原因可能不完整。请为每台服务器导入单独的文件。
trace-mixed-servers = 多台服务器的日志似乎混在一起，且没有可识别的前缀加以区分，结果可能有误。请为每台服务器导入单独的文件。
trace-no-times = 至少有一个文件没有时间，因此不显示时长。
trace-coarse = 日志的时间只精确到秒。
trace-zone = 时区为 { $zone }。
trace-moved = 各节点时钟不一致：{ $count } 个事件已移到其起因之后，时长为近似值。
trace-omitted-observers = 有 { $count } 个观察者未显示。
trace-unchecked = 未检查
trace-unchecked-one-leader = 每个任期至多一个领导者：没有领导者记录自己的任期。
trace-unchecked-one-vote = 每个任期至多一票：没有带任期的投票记录。
trace-unchecked-up-to-date = 选举限制：缺少投票记录，或缺少投票者或候选人的最后条目。
trace-unchecked-persistence = 持久化：缺少启动记录或任期记录。
trace-unchecked-replication = 日志复制：需要复制消息，并且带有 id 和各条目的任期，或者带有各节点的最后索引。
trace-unchecked-commit = 提交规则：需要复制消息，并且带有各节点的提交索引，或者从集群启动起就带有 id。
trace-unchecked-follower-commit = 跟随者的提交索引：消息只显示领导者的提交索引。
trace-unchecked-apply = 应用顺序：需要记录节点的每次启动和每个已应用的条目。
trace-unchecked-majority = { $total } 次选举中有 { $count } 次无法核实多数票：日志没有记录选票或投票者。
trace-unchecked-elections = 日志文件没有覆盖所有节点的全部时段，表中可能缺少部分选举。
trace-unchecked-nodes = 没有自己日志的节点：{ $nodes }。
trace-evidence = 证据
trace-line = 第 { $number } 行
trace-counts = { $nodes } 个节点的 { $events } 个事件，另有 { $others } 行。

## Messages and other events

trace-term = 任期
trace-event-start = { $node } 启动。
trace-event-stop = { $node } 停止。
trace-event-apply = { $node } 应用条目 { $index }。
trace-event-state = { $node } 报告自己的状态。
trace-event-pre-vote = { $node } 发起预投票。
trace-event-sends = { $node } 向 { $peer } 发送 { $rpc }。
trace-event-votes = { $node } 投票给 { $peer }。
trace-event-accepts = { $node } 接受 { $peer } 的 { $rpc }。
trace-event-rejects = { $node } 拒绝 { $peer } 的 { $rpc }。
trace-event-replies = { $node } 响应 { $peer } 的 { $rpc }。
trace-event-receives = { $node } 收到 { $peer } 的 { $rpc }。
trace-event-receives-reply = { $node } 收到 { $peer } 对 { $rpc } 的响应。
trace-event-new-voters = { $node } 的配置变为：{ $voters }。
trace-note-timeout = 超时
trace-note-start = 启动
trace-note-stop = 停止
trace-note-shutdown = 关闭
trace-note-transfer = 转移
trace-note-unreachable = 连不上 { $peer }

## Violations

trace-fault-voted-twice = { $node } 在任期 { $term } 投票给 { $second }，而此前已投给 { $first }。
trace-fault-older-log = { $node } 投票给 { $peer }，而对方的日志比自己的旧。
trace-fault-kept-vote = { $node } 在任期 { $term } 拒绝了 { $peer }，而它在该任期还没投过票，对方的日志也至少一样新。
trace-fault-no-majority = { $node } 成为任期 { $term } 的领导者，但只得到 { $have } 票，需要 { $need } 票。
trace-fault-second-leader = { $node } 成为任期 { $term } 的领导者，而 { $peer } 已在该任期当选。
trace-fault-term-fell = { $node } 从任期 { $from } 退回任期 { $to }。
trace-fault-ignored-term = { $node } 已收到任期 { $told }，却留在任期 { $term }。
trace-fault-old-leader = { $node } 在任期 { $term }，却接受任期 { $old } 的领导者发来的条目。
trace-fault-no-match = { $node } 的日志在索引 { $index } 处不匹配，却接受了其后的条目。
trace-fault-cut-log = { $node } 在没有冲突时把日志从索引 { $from } 截断到 { $to }。
trace-fault-commit-too-far = { $node } 提交了索引 { $index }，但只确知到索引 { $agrees } 为止与领导者一致。
trace-fault-commit-old-term = { $node } 在提交本任期的条目之前，提交了旧任期的索引 { $index }。
trace-fault-commit-no-majority = { $node } 提交了索引 { $index }，但连同自己只有 { $have } 个节点确认过它，需要 { $need } 个。
trace-fault-commit-other = { $node } 在索引 { $index } 提交条目，而该处已提交过另一个条目。
trace-fault-forgot-term = { $node } 重启前在任期 { $from }，现在却在任期 { $to }。
trace-fault-forgot-vote = { $node } 重启后丢失了任期 { $term } 的投票记录。
trace-fault-forgot-log = { $node } 确认过到索引 { $from } 为止的条目，但日志现在只到索引 { $to }。
trace-fault-apply-order = { $node } 应用了索引 { $index }，而下一个应是 { $next }。
trace-fault-apply-early = { $node } 应用了索引 { $index }，而提交索引只有 { $commit }。
trace-fault-voted-then-campaigned = { $node } 在任期 { $term } 投票给自己，而此前已投给 { $first }。
trace-fault-campaigned-then-voted = { $node } 在任期 { $term } 投票给 { $second }，而此前已投给自己。
trace-fault-older-entry = { $node } 投票给 { $peer }，而对方的最后条目（{ $candidate }）比自己日志中的条目（{ $voter }）旧。
trace-fault-second-sender = { $node } 以任期 { $term } 的领导者身份发送请求，而 { $peer } 已经这样做过。
trace-fault-old-candidate = { $node } 已进入任期 { $term }，却为任期 { $old } 投出一票。
trace-fault-old-heartbeat = { $node } 已进入任期 { $term }，却接受任期 { $old } 的领导者发来的心跳。
trace-fault-old-request = { $node } 已进入任期 { $term }，却接受任期 { $old } 的领导者发来的 { $rpc }。
trace-fault-heartbeat-no-match = { $node } 接受了 prevLogIndex 为 { $index } 的心跳，而它的日志在该索引处与领导者不匹配。
trace-fault-rejected-stored = { $node } 拒绝了 prevLogIndex 为 { $index } 的 AppendEntries，而它确认过该条目，也没有冲突将其替换。
trace-fault-rejected-after-restart = { $node } 重启后拒绝了 prevLogIndex 为 { $index } 的 AppendEntries，而它确认过该条目。
trace-fault-advertised = { $node } 请求投票时给出的最后条目（{ $sent }）比它发送或确认过的条目（{ $known }）旧。
trace-fault-advertised-after-restart = { $node } 重启后请求投票时给出的最后条目（{ $sent }）比它确认过的条目（{ $known }）旧。
trace-fault-repeated-term = { $node } 重启前已进入任期 { $from }，现在却发起任期 { $to } 的选举。
trace-fault-replaced = { $node } 是任期 { $term } 的领导者，它在索引 { $index } 的条目属于任期 { $sent }，而该处已提交过任期 { $committed } 的条目。
trace-rule-one-vote = Raft §5.2：每个节点在每个任期至多投一票
trace-rule-up-to-date = Raft §5.4.1：选举限制
trace-rule-new-vote = Raft 图 2：本任期尚未投票的节点须投票给日志足够新的候选人
trace-rule-majority = Raft §5.2：领导者须在本任期得到多数票
trace-rule-one-leader = Raft §5.2：每个任期最多一个领导者
trace-rule-monotonic = Raft §5.1：任期从不减小
trace-rule-adopt = Raft §5.1：节点须采用更高的任期
trace-rule-stale = Raft §5.1：拒绝任期过时的请求
trace-rule-consistency = Raft §5.3：一致性检查
trace-rule-conflict = Raft 图 2：只有冲突才截断日志
trace-rule-follower-commit = Raft 图 2：跟随者最多提交到最后一个新条目
trace-rule-current-term = Raft §5.4.2：只有当前任期的条目靠计数提交
trace-rule-commit = Raft §5.3：提交需要多数节点
trace-rule-durable = Raft §5.4：已提交的条目不再改变
trace-rule-persist = Raft 图 2：任期、投票和日志须先持久化再响应
trace-rule-apply-order = Raft §5.3：按日志顺序应用条目
trace-rule-apply-committed = Raft §5.3：只应用已提交的条目

## The verdict

trace-verdict-none = 未发现违规
trace-verdict-failed = 测试失败，但未发现违规
trace-verdict-passed = 测试通过，但有 { $count } 处违规
trace-verdict-failed-with = 测试失败，有 { $count } 处违规
trace-verdict-partial = 部分规则无法检查，见下方列表。
trace-test-failed = 失败
trace-counterexample = 模拟一个反例（新标签页）
trace-replay-violation = 在回放中查看
trace-state-before = { $line } 之前的节点状态
trace-state-at = { $line } 处的节点状态
trace-cited-lines = 引用的日志行
trace-later-violations = 后续违规
trace-later-violations-note = 它们可能由第一处违规引起。
trace-violation-group = { $rule }（{ $count } 处）
trace-name-rule = 规则
trace-name-handler = 检查位置
trace-name-candidate-entry = 候选人的最后条目
trace-name-voter-entry = 投票者已知的最后条目
trace-name-previous = 请求中的前一条目
trace-name-own-entry = 自己在索引 { $index } 的条目
trace-name-stored-up-to = 此前的日志已到
trace-name-requested-entry = 请求中的最后条目
trace-name-committed = 提交的条目
trace-name-replacement = 替换它的条目
trace-name-leader-term = 领导者的任期
trace-name-acknowledged = { $node } 已确认
trace-name-first-vote = 第一票
trace-name-second-vote = 第二票
trace-name-request-term = 请求的任期
trace-name-own-term = 自己的任期
trace-name-votes = 票数（含自己）
trace-name-majority = 多数
trace-value-entry = 任期 { $term }，索引 { $index }
trace-value-no-entry = 无
trace-value-term = 任期 { $term }
trace-value-index = 索引 { $index }
trace-value-up-to = 至索引 { $index }
trace-value-nothing = 本任期内没有确认
trace-value-ends = 无；索引 { $index } 之后没有条目
trace-value-terms-up-to = 无，或任期至多为 { $term }
trace-field-heartbeat = AppendEntries（心跳）
trace-field-matched = （至索引 { $index }）
trace-field-entries = （{ $count } 个条目）
trace-field-disconnected = （未送达）
trace-handler-vote = RequestVote 处理函数，以及所有设置 votedFor 的地方
trace-handler-vote-response = RequestVote 响应的处理
trace-handler-append = AppendEntries 处理函数
trace-handler-append-response = AppendEntries 响应的处理：matchIndex 和 commitIndex
trace-handler-election = RequestVote 处理函数和计票；另外，任期和角色须在同一把锁下读取
trace-handler-term = 每个请求和响应中的任期比较
trace-handler-persistence = currentTerm、votedFor 和日志的保存与加载
trace-handler-durability = RequestVote 处理函数中的日志比较、提交规则和持久化
trace-handler-apply = 应用已提交条目的循环

## Hints and notes

trace-hints = 提示
trace-hint-refusals = { $node } 在任期 { $term } 连续拒绝了 { $leader } 的 { $count } 个 AppendEntries，持续 { $seconds } 秒，直到运行结束。
trace-hint-refusals-index = 最后一个请求的 prevLogIndex 是 { $index }。
trace-hint-refusals-advice = 请检查领导者被拒绝后如何降低 nextIndex。
trace-hint-never-campaigns = { $node } 在 { $seconds } 秒内拒绝了 { $terms } 个任期的投票请求，自己却从未发起选举。
trace-hint-never-campaigns-advice = 请确认拒绝投票或仅更新任期时不会重置选举计时器。
trace-recorder-note = 记录器报告：{ $note }。
trace-misprint-placeholder = 打印的日志包含索引 0 处的占位条目，因此按少一个条目读取。
trace-misprint-role = 候选人角色可能在任期递增之前就被打印，因此忽略了这些角色。请在递增 currentTerm 之后打印。
trace-misprint-maybe-role = 候选人角色可能在任期递增之前就被打印。若是如此，请在递增 currentTerm 之后打印。
trace-misprint-killed = 已被终止的实例在新实例启动后继续打印，也会造成这种结果。请只在 killed() 为 false 时打印。

## Page

trace-open = 检查日志
trace-about = 查看每次选举及其原因，回放集群，并找出能证明违规的行。文件只留在你的浏览器里。
trace-kind-systems = etcd、Kafka、Consul、Vault、Nomad 和 TiKV
trace-kind-own = 你自己的 Raft：JSON 行，或配合模式的任意文本
trace-kind-files = 请一起选择所有节点的文件，文本或 gzip 均可
trace-recorder = 记录 MIT 6.5840（6.824）Raft 实验
trace-recorder-file = 把记录器放到 labrpc.go 所在的目录。
trace-recorder-download = 下载 recorder.go
trace-recorder-edits = 在 labrpc.go 中修改两处。
trace-recorder-replace = 把
trace-recorder-with = 改为
trace-recorder-run = 运行测试，然后导入 run.log。
trace-choose = 选择文件
trace-example = 查看示例
trace-title = 导入的日志
trace-violations = 违规
trace-no-violation = 日志不能证明任何违规。
trace-violation-count = { $count } 处违规
trace-simulate = 从这里开始模拟
trace-patterns = 模式
trace-patterns-help = 每种行复制一行，把会变的部分换成 {"{node}"}、{"{term}"} 或 {"{to}"}，再加上 => 和含义：follower、candidate、leader、grants、refuses、got vote、start、stop 或 applies。例如：{"S{node} Granting Vote to S{to} at T{term} => grants"}
trace-unknown-format = 未知的日志格式
trace-reading = 正在读取日志
trace-cancel = 取消
trace-replay = 从头回放
trace-supported = 支持的日志
trace-choose-other = 检查其他日志
trace-report = 返回报告
trace-select-section = 测试运行或 Raft 组
trace-more-sections = 只列出前 { $count } 个，有违规的在前。raftwerk trace 命令会报告全部。
trace-show-election = 查看这次选举：{ $row }
trace-rows = 第 { $first }–{ $last } 行，共 { $count } 行
trace-earlier = 更早
trace-later = 更晚
trace-more-violations = 只列出前 { $count } 处违规。
trace-rejected-lines = 被拒绝的行
trace-search = 搜索日志
trace-no-match = 没有匹配的行。
trace-more-matches = 只列出前 { $count } 个匹配。
trace-partial-search = 从 { $line } 起只搜索与 Raft 有关的行。
trace-unknown-legend = 问号表示日志中没有该值。
trace-recorded-legend = 每行是正确的节点在这些消息之后应有的状态，实际状态可能更新。? 表示未知。
trace-position = 事件 { $number }

## Errors

trace-error = 日志未导入。{ $detail }
trace-error-worker = 日志读取程序启动失败或内存不足。请刷新页面，或导入较短的片段。
trace-pasted = 这段文本
trace-error-empty = { $file } 是空的。
trace-error-binary = { $file } 是二进制文件，不是文本日志。
trace-error-archive = { $file } 是 { $kind } 压缩包，请先解压。
trace-error-unreadable = 无法读取 { $file }（{ $reason }）。
trace-error-folder = { $detail } 是文件夹，请选择其中的日志文件。
trace-error-nodes = 一个 Raft 组的节点超过 { $max } 个。
trace-error-limit = { $file } 超出上限（{ $limit }）。请导入较短的片段。
trace-limit-bytes = 解压后 { $max } MB
trace-limit-lines = { $max } 行
trace-limit-line-length = 每行 { $max } MB
trace-limit-events = { $max } 个 Raft 事件
trace-limit-sections = { $max } 个测试运行或 Raft 组
