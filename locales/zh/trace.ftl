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
trace-about = 约 { $duration }
trace-under = 不到 { $duration }
trace-old-leader = 领导者
trace-cause-unknown = 日志中没有记录
trace-cause-startup = 集群启动
trace-cause-timeout = 等待 { $leader } 超时
trace-cause-unreachable = 与 { $leader } 的连接中断
trace-cause-transfer = { $leader } 转移了领导权
trace-cause-shutdown = { $leader } 已关闭
trace-cause-shutdown-transfer = { $leader } 关闭并转移了领导权
trace-cause-quorum-lost = { $leader } 与多数节点失去联系
trace-cause-higher-term = { $leader } 退位：{ $peer } 的任期更高
trace-cause-restart = { $leader } 已重启
trace-cause-no-quorum = { $cause }；缺少 { $nodes }，不足法定人数

## Report

trace-section = 第 { $number } 次运行
trace-summary = 共 { $lines } 行，读懂 { $understood } 行。
trace-rejected = 有 { $count } 行跟踪记录被拒绝，结果不完整。
trace-between-tests = 测试之间的 { $count } 行未检查。
trace-no-times = 至少有一个文件没有时间，因此不显示时长。
trace-coarse = 日志的时间只精确到秒。
trace-zone = 时区为 { $zone }。
trace-moved = 各节点时钟不一致：{ $count } 个事件已移到其起因之后，时长为近似值。
trace-omitted-observers = 有 { $count } 个观察者未显示。
trace-unchecked = 未检查
trace-unchecked-one-leader = 每个任期一个领导者：没有领导者记录自己的任期。
trace-unchecked-one-vote = 每个任期一票：没有带任期的投票记录。
trace-unchecked-up-to-date = 选举限制：没有记录投票者和候选人的最后条目。
trace-unchecked-persistence = 持久化：没有启动记录。
trace-unchecked-replication = 日志复制：没有记录复制消息或日志末尾。
trace-unchecked-commit = 提交规则：没有记录复制消息或提交索引。
trace-unchecked-apply = 应用顺序：没有记录启动或已应用的条目。
trace-unchecked-majority = { $total } 次选举中有 { $count } 次的多数票：没有记录选票或投票者。
trace-unchecked-nodes = 没有自己日志的节点：{ $nodes }。
trace-evidence = 证据
