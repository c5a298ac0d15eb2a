### The rules of Raft and KRaft.

## Raft

rule-raft-higher-term = 节点看到更高的任期时，采用该任期并成为跟随者。
rule-raft-current-term = 消息不得来自更早的任期。
rule-raft-leader-term = 领导者的任期不得小于 currentTerm。
rule-raft-follow-leader = 收到现任领导者的请求后，重置选举计时器。
rule-raft-pre-vote = 启用预投票时，超时的节点先询问自己能否当选。
rule-raft-start-election = 新的候选人递增任期，投票给自己，并请求其他节点投票。
rule-raft-leader-contact = 启用 CheckQuorum 时，投票者最近不得收到过领导者的消息。
rule-raft-pre-vote-contact = 同意预投票的前提是最近没有收到领导者的消息。
rule-raft-one-vote = 投票者在本任期内不得已投票给其他节点。
rule-raft-up-to-date = 候选人的日志必须至少与投票者的一样新。
rule-raft-grant-vote = 投票者先持久化选票，再发送响应。
rule-raft-current-election = 选票只在所属的选举进行期间有效。
rule-raft-majority-votes = 候选人需要获得多数节点的选票。
rule-raft-become-leader = 新领导者把各 nextIndex 设为其最后一个条目之后的索引。
rule-raft-check-quorum = 启用 CheckQuorum 时，领导者必须持续收到多数节点的消息。
rule-raft-no-op = 若已启用，新领导者追加一个空操作条目。
rule-raft-client-command = 领导者把客户端命令追加到自己的日志。
rule-raft-heartbeat = 领导者定期发送心跳，以避免发起选举。
rule-raft-send-entries = 领导者向跟随者发送从 nextIndex 开始的条目。
rule-raft-consistency = 跟随者在 prevLogIndex 处必须有任期为 prevLogTerm 的条目。
rule-raft-conflict = 跟随者只在第一个冲突条目处截断日志。
rule-raft-append = 跟随者追加并持久化自己缺少的条目。
rule-raft-match-index = 收到成功响应后，领导者推进 matchIndex 和 nextIndex。
rule-raft-next-index = 一致性检查失败后，领导者减小 nextIndex 并重试。
rule-raft-majority-match = 提交索引 N 的前提是多数节点已存储它，且 N 大于 commitIndex。
rule-raft-own-term = 索引 N 处的条目必须属于领导者的当前任期。
rule-raft-follower-commit = 跟随者在日志匹配的范围内，把 commitIndex 推进到领导者的值。
rule-raft-apply = 已提交的条目按顺序应用到状态机。
rule-raft-take-snapshot = 快照保存已应用的状态，包括客户端会话。
rule-raft-send-snapshot = 若跟随者需要的条目已被丢弃，领导者改为发送快照。
rule-raft-new-snapshot = 只有跟随者缺少快照的最后一个条目时，才用快照替换日志。
rule-raft-one-change = 上一次成员变更必须已提交。
rule-raft-change-after-commit = 成员变更前，领导者必须已提交本任期的条目。
rule-raft-catch-up = 新成员先追上日志，再成为投票者。
rule-raft-latest-configuration = 配置一经追加即生效。
rule-raft-leave-joint = 联合配置提交后，领导者追加新配置。
rule-raft-removed-leader = 被移除的领导者在该变更提交后退位。
rule-raft-transfer = 领导权转移的目标必须拥有领导者的全部日志。
rule-raft-read-after-commit = 处理读请求前，领导者必须已提交本任期的条目。
rule-raft-read-quorum = 没有租约时，读请求需要多数节点确认领导者的身份。

## KRaft

rule-kraft-higher-epoch = 副本看到更高的纪元时，采用该纪元。
rule-kraft-current-epoch = 消息不得来自更早的纪元。
rule-kraft-expected-response = 响应必须对应尚未完成的请求。
rule-kraft-follow-leader = 得知本纪元领导者的副本成为跟随者。
rule-kraft-discover = 没有可用领导者的副本向引导服务器发送 Fetch，对方可能是它自己。
rule-kraft-pre-vote = 超时的投票者进入预候选状态，纪元保持不变。
rule-kraft-leader-contact = 领导者以及已从领导者拉取过的跟随者不会同意预投票。
rule-kraft-majority-pre-votes = 预候选人需要获得多数投票者的预投票。
rule-kraft-start-election = 新的候选人递增纪元，投票给自己，并请求其他节点投票。
rule-kraft-voter-key = 请求必须与该投票者的 ID 和目录 ID 一致。
rule-kraft-one-vote = 投票者在本纪元内不得已投票给其他副本。
rule-kraft-no-leader = 投票者不得已知本纪元的领导者。
rule-kraft-up-to-date = 候选人的日志必须至少与投票者的一样新。
rule-kraft-grant-vote = 投票者先持久化选票，再发送响应。
rule-kraft-majority-votes = 候选人需要获得多数投票者的选票。
rule-kraft-begin-quorum = 领导者向未拉取的投票者发送 BeginQuorumEpoch。
rule-kraft-check-quorum = 仍在拉取的投票者加上领导者不足多数时，领导者退位。
rule-kraft-successor = 收到 EndQuorumEpoch 后，跟随者按继任顺序等待。
rule-kraft-leader-change = 新领导者以一条 LeaderChange 记录开始其纪元。
rule-kraft-append-batch = 批次已满或等待时间结束时，领导者追加该批次。
rule-kraft-only-leader = 接收方必须是请求所属纪元的领导者。
rule-kraft-consistency = 拉取偏移量和上次拉取的纪元必须与领导者的日志一致。
rule-kraft-long-poll = 没有新内容时，领导者延迟 Fetch 响应。
rule-kraft-truncate = 跟随者在与领导者分歧的位置截断日志。
rule-kraft-append = 跟随者追加拉取到的记录，并重置拉取计时器。
rule-kraft-only-voters = 只有投票者的拉取偏移量计入高水位。
rule-kraft-own-epoch = 多数投票者必须拥有领导者本纪元的记录。
rule-kraft-high-watermark = 高水位推进到多数投票者已达到的最大日志末端偏移量。
rule-kraft-follower-watermark = 跟随者采用领导者的高水位，但不超过自己的日志末尾。
rule-kraft-send-snapshot = 领导者的日志无法提供所需偏移量时，副本必须拉取快照。
rule-kraft-one-change = 上一次投票者变更必须已提交。
rule-kraft-latest-voters = 日志中最新的投票者集合立即生效，无论是否已提交。

## Topics

topic-terms = 所有节点
topic-election = 领导者选举
topic-replication = 日志复制
topic-commit = 提交
topic-snapshots = 快照
topic-membership = 成员变更
topic-reads = 读请求
