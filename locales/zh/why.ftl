### Why?, the outcomes of an election, and the history of a state.

## Questions

why-violation = 为什么违反了{ $property }？
why-write-lost = { $entry } 为什么丢失了？
why-stall = 集群为什么停滞了？
why-superseded = { $entry } 为什么永远无法提交？
why-loss = { $node } 为什么失去了 { $entry }？
why-read = { $node } 上的读取为什么返回这个值？
why-commit = { $entry } 为什么已提交？
why-step-down = { $node } 为什么退位了？
why-leader = { $node } 为什么当选了？
why-event = 上一个事件为什么会发生？
why-others = 其他问题
why-replay = 去掉第 { $numbers } 项后重放
why-untested = 运行太长，无法检验这条因果链所依赖的每个故障。
why-diagram = 导致此结果的事件
why-count = { $total } 个中的 { $count } 个
why-causes = 原因
why-all-events = 全部事件
branch-without = 去掉事件 { $events }

## The links of a chain

cause-forced = { $node } 被强制超时，发起{ $term } 的选举。
cause-timed-out = { $node } 发起{ $term } 的选举。
cause-silence = { $node } 最后一次收到领导者{ $leader } 的消息 { $duration }后，发起{ $term } 的选举。
cause-voted-again = { $node } 在{ $term } 第二次投票，这次投给{ $candidate }。
cause-voted-although = { $node } 在{ $term } 投票给{ $candidate }，尽管自己的日志更新。
cause-voted-empty = { $node } 在{ $term } 投票给{ $candidate }；两份日志都是空的。
cause-voted-equal = { $node } 在{ $term } 投票给{ $candidate }；两份日志一样新。
cause-voted-later = { $node } 在{ $term } 投票给{ $candidate }；候选人的最后一个条目比它的新。
cause-voted-longer = { $node } 在{ $term } 投票给{ $candidate }；候选人的日志更长。
cause-set-up = { $node } 被设定为{ $term } 的领导者。
cause-elected = { $node } 凭{ $voters } 的选票成为{ $term } 的领导者。
cause-elected-without = { $node } 没有 { $entry }，却凭{ $voters } 的选票成为{ $term } 的领导者。
cause-elected-stale = { $node } 计入了{ $voter } 在{ $earlier } 投出的迟到选票，成为{ $term } 的领导者。
cause-stepped-down = { $node } 从{ $from } 得知{ $term }，于是退位。
cause-appended = { $node } 作为{ $term } 的领导者追加 { $entry }。
cause-sent = { $node } 向{ $to } 发送 AppendEntries：prevLogIndex 为 { $previous }，带 { $count } 个条目，leaderCommit 为 { $commit }。
cause-stored = { $node } 从{ $from } 收到 { $entry } 并将其保存。
cause-committed = { $node } 提交 { $entry }，它保存在{ $nodes } 上。
cause-committed-older = { $node } 提交来自较早的{ $term } 的 { $entry }，它保存在{ $nodes } 上。
cause-committed-minority = { $node } 提交 { $entry }，但它只保存在{ $nodes } 上。
cause-committed-miscounted = { $node } 凭{ $follower } 的响应提交 { $entry }，但该节点并未保存它。
cause-committed-stale = { $node } 凭{ $follower } 在{ $earlier } 发出的迟到响应提交 { $entry }，但该节点并未保存它。
cause-committed-against = { $node } 提交 { $entry }，它与 { $other } 冲突。
cause-learned = { $node } 得知 { $entry } 已提交。
cause-learned-against = { $node } 把自己的 { $entry } 标记为已提交，而已提交的{ $position } 是 { $other }。
cause-learned-rejected = { $node } 拒绝了请求，却把自己的 { $entry } 标记为已提交，而已提交的{ $position } 是 { $other }。
cause-truncated = { $node } 收到{ $from } 的消息后删除 { $entry }。
cause-wiped = { $node } 以空磁盘重启，因而失去 { $entry }。
cause-backup = { $node } 从一份没有 { $entry } 的备份重启。
cause-damaged = { $node } 带着损坏的日志重启，因而失去 { $entry }。
cause-unsynced = { $node } 在崩溃中失去 { $entry }，因为它不在磁盘上。
cause-read = { $node } 用自己的状态机回答读取：{ $result }。
cause-read-stale = { $node } 尚未应用 { $entry } 就回答了读取：{ $result }。
cause-dropped = { $count } 条消息被丢弃。
cause-blocked = { $count } 条单向链路被阻断。
cause-stalled = { $symptom }：{ $cause }。

cause-without = 没有这一项，{ $result }。
cause-without-any = 去掉第 { $numbers } 项中的任何一项，{ $result }。
cause-without-all = 第 { $numbers } 项各自都足以导致此结果；全部去掉后，{ $result }。
cause-no-violation = 安全性不会被违反
cause-no-stall = 集群不会停滞
cause-no-loss = { $entry } 不会丢失
cause-no-election = { $node } 不会当选
cause-no-step-down = { $node } 不会退位
cause-standard-decision = 第一处不同：按标准规则，{ $decision }
cause-standard-joint = 标准规则从这里开始不同：{ $node } 会追加联合配置。
cause-standard-state = 标准规则从这里开始不同：{ $node } 的 { $name } 应为 { $standard }，而不是 { $actual }。
cause-standard-other = 标准规则从这里开始不同。
cause-standard-no-answer = 标准规则从这里开始不同：{ $node } 此时还不会应答。
cause-configuration = 配置 { $voters }
cause-joint-configuration = 联合配置
cause-command = { $entry }（{ $command }）
cause-full-stop = 。
cause-semicolon = ；
cause-sessions = 会话数
cause-log-length = 日志长度
cause-voter-set = 投票者集合
cause-disk-assumption = 只有每块磁盘都保留其节点已确认的选票和条目，Raft 才是安全的。

## Captions in the diagram

caption-candidate = { $term } 的候选人
caption-voted = 投票
caption-voted-again = 再次投票
caption-leader = { $term } 的领导者
caption-leader-without = 没有 { $entry } 的领导者
caption-stepped-down = 退位
caption-appended = 追加 { $entry }
caption-committed = 提交 { $entry }
caption-lost = 失去 { $entry }
caption-read = 回答读取
caption-violated = 违反安全性
caption-stalled = 停滞
caption-partition = 分区
caption-fault = 故障

## The effect of a next event

preview-vote = { $node } 投票给{ $candidate }，后者目前收到 { $votes } 票，需 { $need } 票
preview-late-vote = { $node } 同意，但这张选票已无用
preview-pre-vote = { $node } 同意预投票
preview-log-behind = { $node } 因候选人的日志而拒绝
preview-has-leader = { $node } 不投票：领导者仍在工作
preview-own-vote = { $node } 拒绝：已投给自己
preview-other-vote = { $node } 拒绝：已投给{ $other }
preview-term-taken = { $node } 拒绝：已处于{ $term }
preview-rejects = { $node } 拒绝请求
preview-stops = { $node } 停止运行
preview-busy = { $node } 正忙，须等待
preview-leader = { $node } 成为领导者
preview-candidate = { $node } 发起{ $term } 的选举
preview-prospective = { $node } 请求预投票
preview-count = { $node } 收到选票，已有 { $votes } 票，需 { $need } 票
preview-count-pre-vote = { $node } 收到预投票，已有 { $votes } 票，需 { $need } 票
preview-count-rejection = { $node } 收到拒绝
preview-abandons-election = { $node } 放弃选举
preview-abandons-pre-vote = { $node } 放弃预投票
preview-it = 随后
preview-both = { $first }；{ $second }
preview-violation = 违反安全性：{ $effect }
preview-steps-down = { $node } 退位
preview-truncates = { $node } 删除冲突的{ $entries_word }
preview-appends = { $node } 把日志追加到{ $entry }
preview-commits = { $node } 把{ $entry } 标记为已提交
preview-follows = { $node } 跟随{ $leader }
preview-term = { $node } 进入{ $term }
preview-progress = { $node } 更新跟随者的进度
preview-resets = { $node } 重置计时器
preview-sends = { $node } 发送 { $count } 条消息
preview-nothing = 日志和选票都不变

## Outcomes

outcomes = 可能的结果
outcome-term = { $term } 会如何结束？
outcome-next = 下一次选举会如何结束？
outcome-wins = { $node } 当选
outcome-leads = { $node } 是领导者
outcome-split = 选票瓜分
outcome-no-winner = 无人当选
outcome-cannot-win = { $nodes } 无法当选
outcome-cannot-win-now = { $nodes } 目前无法当选
outcome-no-election = 没有选举
outcome-no-candidate = { $duration } 内没有开始新的选举。
outcome-votes-after-timeouts = 如果投票者不再收到领导者的消息，它可以得到{ $nodes } 的选票而当选。
outcome-votes-after-catching-up = 如果它的日志先追上，它可以得到{ $nodes } 的选票而当选。
outcome-votes-other-timing = 如果消息和计时器的时序不同，它可以得到{ $nodes } 的选票而当选。
outcome-undetermined = { $nodes }：无法确定
outcome-votes = 它可以先得到{ $nodes } 的选票。
outcome-votes-divided = { $nodes } 瓜分选票，谁都得不到足够的票。
outcome-any-votes-divided = 多个候选人瓜分选票，谁都得不到足够的票。
outcome-unreachable = { $nodes } 请求选票，但联系不到足够的投票者。
outcome-any-unreachable = 没有候选人能联系到足够的投票者。
outcome-log-rejected = { $nodes } 请求选票，但因日志而被拒绝。
outcome-any-log-rejected = 候选人因日志而被拒绝。
outcome-ignored = 仍能收到领导者消息的投票者忽略{ $nodes }。
outcome-any-ignored = 仍能收到领导者消息的投票者忽略候选人。
outcome-votes-late = 及时到达的选票太少。
outcome-next-leader = 下一任领导者：{ $list }。
outcome-next-share = { $node }（{ $share }）
outcome-next-none = { $duration } 内无人当选
outcome-no-next-leader = 此后 { $duration } 内没有新的领导者。
outcome-assumption = 假设节点和链路保持不变，但消息可能延迟或丢失，计时器可能以任意顺序到期。
outcome-sampled = 随机运行中出现过这一结果。
outcome-down = 已宕机的节点不会发起选举。
outcome-paused = 已暂停的节点不会计票。
outcome-not-a-voter = 只有投票者才能成为候选人。
outcome-voted = 选票已经投给了{ $node }。
outcome-past-term = 下一次选举将属于更高的{ $term_word }。
outcome-too-few = 没有{ $nodes }，所需的 { $need } 票最多只能得到 { $left } 票。
outcome-log-behind = { $nodes } 的日志更新，剩下的选票不够。
outcome-not-found = 没有找到当选的办法，但也不能排除。
outcome-exhaustive = 其他节点都无法当选。
outcome-not-exhaustive = 搜索并未穷尽所有可能。
outcome-shares = 比例来自使用当前网络和计时器的 { $runs } 次运行。

## The history of a state

history-find = 这些日志是如何产生的？
history-progress = 正在搜索：已尝试 { $attempts } 个方案，最多 { $limit } 个。
history-title = 这些日志如何产生
history-start = 所有节点都以跟随者身份从任期 0 开始，日志为空。
history-restarted = { $nodes } 崩溃后重启。
history-crashed = { $nodes } 崩溃。
history-elected = { $node } 凭{ $nodes } 的选票赢得了{ $term }。
history-elected-late = { $node } 在 { $count } 次选举失败后，凭{ $nodes } 的选票赢得了{ $term }。
history-no-leader = { $nodes } 在{ $term } 发起了选举，但无人当选。
history-entry = 索引 { $index } 的条目
history-entries = 索引 { $first } 至 { $last } 的条目
history-appended = { $node } 追加了{ $entries }。
history-received = { $nodes } 收到了{ $entries }。
history-replaced = { $nodes } 收到了{ $entries }，替换了冲突的条目。
history-committed = { $nodes } 提交到了索引 { $index }。
history-link = 从{ $from } 到{ $to }
history-links = { $list }；{ $next }
history-lost = 部分消息丢失：{ $links }。
history-unreachable-in-any-term = 无论空白的任期取何值都不可达。例如，{ $reason }
history-end = 集群现在处于表中的状态。
history-finding = { $node }：{ $reason }
history-unreachable = 不可达。{ $reason }
history-unsupported = 搜索只适用于投票者固定的 Raft：最多 { $nodes } 个节点，任期不超过 { $term }，每份日志最多 { $entries } 个条目。
history-not-found = 在 { $states } 个部分方案和 { $attempts } 次重放的限度内没有找到。该状态仍可能可达。
