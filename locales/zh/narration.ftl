### Headlines and narration.

violated-write-lost = { $write } 已提交，新领导者却没有它。
violated-election-safety = { $term } 出现两个领导者。
violated-leader-append-only = 领导者删除或覆盖了自己的部分日志。
violated-log-matching = 两份日志在同一{ $index_word }处的{ $term_word }相同，到该处为止的内容却不同。
violated-leader-completeness = 新领导者缺少已提交的{ $entry_word }。
violated-state-machine-safety = 同一{ $index_word }上提交了不同的{ $entries_word }。
violated-same-state = 两个状态机应用了同样多的{ $entries_word }，状态却不同。
violated-discarded = { $node } 丢弃了已提交的{ $entry }，投票者中剩下的副本不够了。
violated-monotonic-epoch = 有节点退回了之前的{ $term_word }。
violated-monotonic-commit = 有节点的提交位置（{ $commit_word }）倒退了。
violated-high-watermark-on-majority = 领导者提交了尚未复制到多数派的数据。
violated-leader-high-watermark = 新领导者的提交位置（{ $commit_word }）比之前的领导者还低。
violated-linearizable-reads = 客户端读到了过期数据。
violated-stale-value = { $node } 返回了过期的值 { $stale }。
violated-exactly-once = 重试的命令被应用了两次。

headline-clause = { $clause }。
headline-committed = { $write } 已提交。
headline-also-commits = { $write } 已提交，{ $other } 也随之提交。
headline-also-commits-several = { $write } 已提交，之前的 { $count } 次写入也随之提交。
headline-rival-write = { $write } 只在{ $nodes } 上。
headline-older-on-majority = { $write } 已复制到多数派，却还没有提交。
headline-overwritten = { $write } 曾复制到多数派，却还是被覆盖了。
headline-deleted = { $write } 曾复制到多数派，却还是被删除了。
headline-retry = { $write }（重试）
headline-retry-first = 重试的 { $write }
headline-lost-after-heal = 网络恢复后，{ $write } 将会丢失。
headline-will-be-lost = { $write } 将会丢失。
headline-lost = { $write } 已丢失。
headline-leader-in-term = { $node }（{ $term }）
headline-leaders = 同时有 { $count } 个领导者：{ $list }。
headline-candidate = { $votes ->
        [0] { $node } 正在竞选，还没有得票。
       *[other] { $node } 正在竞选，已有 { $votes } 票。
    }
headline-candidates = { $nodes } 都是候选人。
headline-pre-votes = { $nodes } 正在进行预投票。
headline-cannot-win = { $nodes } 无法在{ $term } 当选。
headline-cannot-win-pre-vote = { $nodes } 无法通过这次预投票。
headline-lost-election = { $node } 没有赢得{ $term } 的选举。
headline-lost-pre-vote = { $node } 没有通过预投票。
election-cannot-win = { $node } 无法在{ $term } 当选：{ $reasons }。
election-cannot-win-pre-vote = { $node } 无法通过这次预投票：{ $reasons }。
election-paused = { $pause }期间，{ $nodes } 无法赢得本次选举。
election-paused-and = { $reasons }，所以在{ $pause }期间，{ $node } 无法在{ $term } 当选。
election-logs-behind = 它们的日志不够新，拿不到足够的选票
election-all-cut-off = 它们联系不上多数派
election-too-few-left = 剩下的选票已经不够了
election-asks-once = 丢失的消息太多，而本模拟器中的候选人只请求一次
election-list = { $list }，{ $next }
election-and = { $first }，{ $second }
election-cut-off = 它联系不上多数派
election-votes-blocked = 能送回它那里的选票太少
election-log-behind = 它的日志不够新，拿不到足够的选票
election-rival-ahead = 除去投给{ $rival } 的票，剩下的已经不够了
election-voted-for = { $nodes } 把票投给了{ $rival }
election-voted-for-self = { $nodes } 把票投给了自己
election-voted-for-others = { $nodes } 把票投给了别人
election-logs-ahead = { $nodes } 的日志比它的新
election-later-term = { $nodes } 已进入更高的{ $term_word }
election-has-leader = { $nodes } 仍认可现任领导者
election-rejected = { $nodes } 拒绝给它投票
election-down = { $nodes } 已宕机
election-unreachable = { $nodes } 联系不上
election-cannot-answer = { $nodes } 的答复送不到它那里
election-paused-without-link = { $nodes } 已暂停且链路不通
election-silent = { $nodes } 的选票送不到
election-not-asked-again = 消息丢失后，模拟器不会再次请求{ $nodes }
repeats-pre-votes-granted = { $nodes } 接连同意了 { $count } 个预投票请求。
repeats-rejections-sent = { $nodes } 接连拒绝了 { $count } 个请求。
repeats-rejections-received = { $nodes } 接连被拒绝了 { $count } 次。
repeats-pre-votes-received = { $node_count ->
        [1] { $nodes } 在预投票中又拿到 { $count } 票。
       *[other] { $nodes } 在预投票中一共又拿到 { $count } 票。
    }
repeats-votes-received = { $node_count ->
        [1] { $nodes } 又收到 { $count } 张选票。
       *[other] { $nodes } 一共又收到 { $count } 张选票。
    }
headline-no-leader = 目前没有领导者。
headline-too-few = { $count ->
        [0] { $all } 个节点都没有运行。
       *[other] { $all } 个节点中只有 { $count } 个在运行。
    }
headline-controller-count = { $count } 个控制器
headline-node-count = { $count } 个节点
headline-replicating = 已有 { $nodes }存下 { $write }。
headline-replicated = { $write } 已复制到多数派。
headline-voter-count = { $count } 个投票者
headline-only-non-voters = 还没有投票者存下 { $write }。
headline-lacks-old = 旧配置中还差 { $count } 个节点
headline-lacks-new = 新配置中还差 { $count } 个节点
headline-lacks-both = 旧配置中还差 { $old } 个节点，新配置中还差 { $new } 个
headline-leads = { $leader } 是{ $term } 的领导者。
headline-elected = { $node } 当选为领导者。
headline-new-leader = { $node } 是新的领导者。
headline-several-leaders = { $nodes } 同时是领导者。
headline-leader-paused = 领导者{ $node } 已暂停。
headline-leader-cut-off = { $node } 仍是领导者，但{ $lack }。
headline-resigned = { $node } 已主动退位。
headline-stepped-down = { $node } 已退位。
headline-forgotten = { $node } 的日志中丢失了 { $writes }。
headline-retries = 客户端向{ $node } 重试 { $write }。
headline-applied-twice = { $write } 被应用了两次。
headline-applied-once = { $write } 只应用了一次。
headline-read-waits = 读请求仍在等待。
headline-read-confirmed = 多数派已确认{ $leader } 仍是领导者。
headline-read-answered = { $node } 答复了读取：{ $result }。
headline-read-refused = { $node } 拒绝了读取。
headline-becoming-voter = { $nodes } 正在成为投票者。
headline-removing-voter = { $nodes } 正在被移出投票者。
headline-becoming-learner = { $nodes } 正在成为学习者。
headline-removing-learner = { $nodes } 正在被移出学习者。
headline-changing-voters = 投票者正在变更为{ $nodes }。
headline-now-voter = { $nodes } 现在是投票者。
headline-no-longer-voter = { $nodes } 不再是投票者。
headline-now-learner = { $nodes } 现在是学习者。
headline-new-voters = 现在的投票者是{ $nodes }。
headline-learner-left = { $nodes } 不再是学习者。
headline-joint = 联合共识已生效。
headline-waits-to-vote = { $nodes } 正在等待成为投票者。
headline-change-waits = 成员变更还没有提交。
headline-transferring = { $leader } 正在把领导权转移给{ $node }。
headline-snapshot-taken = { $nodes } 生成了快照。
headline-snapshot-sent = { $leader } 向{ $node } 发送快照。
headline-snapshot-fetched = { $node } 从{ $leader } 拉取快照。
headline-snapshot-lost = 发给{ $node } 的快照丢失了。
headline-snapshot-installed = { $node } 安装了领导者的快照。
headline-caught-up-by-snapshot = { $node } 通过安装快照追上了领导者。
headline-caught-up = { $nodes } 已追上领导者。
refused-write = { $node } 拒绝了写入
refused-change = { $node } 拒绝了成员变更
refused-request = { $node } 拒绝了请求
refused-unfinished-change = { $node } 放弃了成员变更
refused-unfinished-transfer = { $node } 放弃了领导权转移
refused-election = { $node } 没有发起选举
answer-won = { $node } 赢得了{ $term } 的选举。
answer-committed = 这次写入在{ $term } 追加到日志，现在已有 { $count } 份副本。
answer-committed-later = 这次写入在{ $term } 追加到日志，后来才随{ $later } 的{ $entry_word }一起提交。
answer-no-leader-possible = 选不出新的领导者。
answer-failed-elections = 几次选举都失败了
answer-failed-pre-votes = 几次预投票都失败了
answer-undecided = { $writes } 仍未有定论，存于{ $nodes }
recap-pending-line = 尚未提交：{ $list }
recap-pending = { $writes } 存于{ $nodes }
recap-pending-list = { $first }；{ $next }
answer-results = 提问之后发生的事
answer-more-results = ……还有 { $count } 个结果
answer-earlier-moves = ……之前还有 { $count } 次操作
answer-earlier-events = ……之前还有 { $count } 个事件
answer-by-author = 出题人的答案
recap-earlier-steps = ……之前还有 { $count } 步
recap-more-entries = ……还有 { $count } 个{ $count ->
        [1] { $entry_word }
       *[other] { $entries_word }
    }

## The reasons below a headline

because-violation = 这违反了{ $property }。
because-stale = 此前 { $committed } 已经提交。
because-needs-votes = 当选共需 { $need } 票。
because-needs-pre-votes = 总共拿到 { $need } 票才能正式发起选举。
because-joint-votes = 它还没凑够选票：{ $shortfall }。
because-each-needs = 当选共需 { $need } 票。
because-split-vote = 剩下的选票已不够任何候选人当选。
because-too-few = 选出领导者或提交写入都需要 { $need } 个。
because-timed-out = 它还没得到足够的选票就超时了。
late-earlier-term = { $node } 已经不在{ $term } 了，所以{ $sender } 的响应不会改变什么。
late-after-win = { $node } 已经当选，所以{ $sender } 的响应不会改变什么。
late-repeated-vote = { $node } 已经计入了{ $sender } 的选票，所以这份重复的选票不会改变什么。
late-not-counted = { $node } 已不再等待{ $sender } 的响应，所以它不会改变什么。
late-rejection = 这次拒绝针对的是{ $node } 较早的请求，所以不会改变什么。
late-response = { $node } 没有从这条响应中得知新的情况，所以它不会改变什么。
late-receiver-down = { $node } 已宕机，所以{ $sender } 的消息丢失了。
line-safe-write = { $write } 是安全的，但{ $node } 要在自己的{ $term_word }提交新的{ $entry_word }后才能知道这一点。
because-leader-alive = 其他节点仍有领导者。
because-leader-not-missed = 其他节点仍然认为自己有领导者。
because-elected = 多数派在{ $term } 把票投给了它。
because-elected-alone = 它是唯一的投票者。
because-elected-jointly = 它在新旧配置中都得票过半。
because-transferred = { $node } 把领导权转移给了它。
because-deposed = 它的{ $term_word }更大，迫使{ $node } 退位。
because-earlier-leaders = { $leader } 已赢得{ $term }，但{ $nodes } 仍停留在之前的{ $term_word }。
because-outlasted = 即使没有{ $nodes }，它仍拥有多数派。
because-unheard-term = 它一得知{ $term } 就会退位。
because-predecessor-down = 前任领导者{ $node } 已宕机。
because-term-from = 它从{ $node } 得知了{ $term }。
because-term = 它得知了{ $term }。
because-no-quorum = 它没有收到多数派的消息。
because-too-few-fetches = 向它拉取日志的投票者太少。
because-removed = 它提交了移除自己的变更。
because-shutdown = 它收到了关闭的请求。
because-too-few-copies = 要凑够 { $need } 个才能提交。
because-copies-blocked = 它需要 { $need } 份副本，但{ $node } { $lack }。
because-joint-copies = 新旧配置中都要过半才能提交，目前{ $shortfall }。
because-rival-write = { $nodes } 在同一{ $index_word }处存的是 { $other }。
because-unheard = 领导者还不知道这一点。
because-earlier-term = 它是在之前的{ $term_word }写入的，{ $node } 只能随自己的新{ $entry_word }一起提交它。
because-majority = 多数派已经存下了它。
because-majority-despite-down = 虽然{ $nodes } 已宕机，多数派仍然存下了它。
because-majority-despite-unreachable = 虽然联系不上{ $nodes }，多数派仍然存下了它。
because-only-voter = { $node } 是唯一的投票者。
because-inherited = 它是新领导者{ $node } 从{ $term } 继承下来的。
because-earlier-in-log = 提交一个条目时，日志中排在它前面的都一并提交。
because-replaced = 它一直没有提交，现在在{ $nodes } 上被 { $other } 取代了。
because-deleted = 它一直没有提交，现在{ $nodes } 上已经没有它了。
because-other-write = 集群在同一{ $index_word }处提交的是 { $other }。
because-conflict = 集群提交了与它冲突的{ $entries_word }。
because-no-copy = 它一直没有提交，现在任何日志里都没有它了。
because-in-doubt = 它不知道之前的尝试是否成功。
because-retry-committed = 第一次尝试和重试都提交了。
because-two-entries = 同一个请求的两个条目都提交了。
because-session = 它提交了两次，但客户端的会话识别出了重复。
because-read-awaits-index = { $node } 必须先从领导者那里得知已提交到哪里。
because-read-awaits-commit = { $node } 要先提交一个本任期的条目。
because-read-awaits-confirmation = 先要由多数派确认{ $node } 仍是领导者。
because-read-unconfirmed = { $node } 联系不上多数派，无法确认自己仍是领导者。
because-read-unheard = { $node } { $lack }，无法确认自己仍是领导者。
because-read-awaits-apply = { $node } 要先应用完已提交的条目。
because-read-awaits-entry = 读取要经过日志，所以{ $node } 要先提交它的条目。
because-read-confirmed = 它先请多数派确认了自己仍是领导者。
because-read-index = 它先向领导者询问了提交到哪里。
because-lease = 它持有租约，所以不必询问其他节点。
because-own-state = 它没有询问任何其他节点。
because-joint = 每个决定都需要 { $old_count } 个旧投票者中的 { $old_need } 个，以及 { $new_count } 个新投票者中的 { $new_need } 个。
because-change-in-effect = 领导者已经在使用新配置，但还没有提交它。
because-out-of-reach = { $node } 联系不上{ $nodes }。
because-nodes-unheard = { $node } 收不到{ $nodes } 的回应。
because-leader-out-of-reach = { $node } 已经询问领导者提交到了哪里，但联系不上它。
because-leader-unheard = { $node } 已经询问领导者提交到了哪里，但回答传不回来。
because-lacks-entry-and-majority = { $node } 必须先提交一个本任期的条目，却{ $lack }。
because-paused = { $node } 已暂停。
because-message-held = { $rpc } 消息被暂扣了。
because-message-lost = { $rpc } 消息丢失了，而且没有节点会重发。
because-awaits-response = { $node } 要先收到{ $nodes } 的答复。
because-must-catch-up = { $nodes } 要先追上领导者的日志。
because-refuses-writes = 在此期间，它会拒绝写入。
because-lacks-majority = { $node } { $lack }。
lack-unreached-majority = 联系不上多数派
lack-unheard-majority = 收不到多数派的回应
lack-unreached-new-voters = { $node } 联系不上新投票者中的多数派
lack-unheard-new-voters = { $node } 收不到新投票者中多数派的回应
because-awaits-acknowledgements = 新配置要先得到多数派的确认。
because-change-committed = 变更已提交，多数派是 { $count } 个投票者中的 { $need } 个。
because-discarded = { $leader } 已丢弃{ $node } 需要的{ $entries_word }。
because-snapshot-lost = 该节点仍然落后，所以领导者必须重新发送。
because-snapshot-covers = 快照包含直到{ $entry } 的全部内容。
because-snapshot-replaces = 快照取代了{ $entry } 及之前的日志。
because-new-disk = { $nodes } 丢失了磁盘，所以现在是没有投票权的观察者。
because-not-leader = 它不是领导者。
because-no-known-leader = 它不知道谁是领导者。
because-transferring = 它正在把领导权转移给{ $node }。
because-no-takeover = { $node } 没有及时接任。
because-not-voter = 只有投票者才能发起选举。
because-nothing-new = 没有新内容可以写入快照。
because-change-unfinished = 上一次变更还没有提交。
because-change-too-early = 它在自己的{ $term_word }内还没有提交任何内容。
because-voter-behind = 新的投票者没有追上日志。
because-voter-silent = 新的投票者没有响应。
because-change-timed-out = 变更没能按时完成。
because-static-quorum = 此集群使用静态仲裁。

## Events

brief-elected-alone = 该节点只凭自己的一票就能当选。
brief-elected = { $leader } 得到了当选所需的 { $need } 票。
brief-forced-timeout = 你让{ $node } 超时了，于是它发起选举。
brief-timeout = { $node } { GLOSSARY("election-timeout", "超时") }，发起选举。
brief-timed-out = { $node } 超时了，于是发起{ $term } 的选举。
brief-vote-received = { $candidate } 收到{ $from } 的选票。
brief-rejection-received = { $candidate } 被{ $from } 拒绝。
brief-vote-granted = { $voter } 投票给{ $to }。每个节点在一个{ $term_word }内只有一张{ GLOSSARY("vote", "选票") }。
brief-vote-rejected = { $voter } 拒绝投票给{ $to }。
brief-quorum-lost = { $node } 已宕机。运行中的投票者只剩 { $left } 个，而至少需要 { $need } 个。
brief-bare-quorum = { $node } 已宕机。剩余 { $left } 个投票者，刚好构成多数派。
brief-stopped = { $node } 已宕机，还有 { $left } 个投票者在运行。
brief-down = { $nodes } 已宕机。
brief-started = { $node } 恢复运行，目前处于{ $term }。
brief-healed = 所有节点恢复互通。
brief-partitioned = 网络出现分区。
brief-link-blocked = { $from } 与{ $to } 之间的链路被双向阻断。
brief-links-blocked = 网络没有分区，但有些链路被阻断。
brief-steps-down-and-follows = { $node } 退位，在{ $term } 跟随{ $leader }。
brief-steps-down = { $node } 退位，现处于{ $term }。
brief-follows = { $node } 在{ $term } 跟随{ $leader }。
brief-all-follow = 其他所有运行中的节点都已承认{ $leader } 是领导者。
brief-some-follow = 其他 { $all } 个运行中的节点里，已有 { $count } 个承认{ $leader } 是领导者。
brief-new-node = { $nodes } 已启动，日志为空，还不是投票者。
brief-commit-learned = { $message } 告知{ $node }：{ $writes } 已提交。
brief-commit-known = { $nodes } 现已知道 { $writes } 已提交。
brief-stopped-by-partition = { $node } 的{ $message } 无法越过分区送达{ $nodes }。
brief-stopped-by-block = 链路被阻断，{ $node } 的{ $message } 无法送达{ $nodes }。
brief-lost-on-link = { $node } 发给{ $nodes } 的{ $message } 在途中丢失。
brief-receiver-down = { $nodes } 已宕机，{ $node } 的{ $message } 得不到答复。
brief-idle = { $duration } 内没有任何变化。
idle-long = 很长时间
brief-late-leader = { $node } 收到{ $leader } 宕机前发出的消息。
brief-term = { $node } 现处于{ $term }。
brief-committed = 这次写入已复制到{ GLOSSARY("majority", "多数派") }，于是领导者提交了它。
brief-committed-entry = { $entry } 已复制到{ GLOSSARY("majority", "多数派") }，于是领导者提交了它。
brief-conflicting-append = { $node } 追加了 { $write }，但它与已提交的{ GLOSSARY("log", "日志") }冲突。
brief-append = { $node } 将 { $write } 追加到{ GLOSSARY("log", "日志") }。
brief-configuration = { $node } 已有新配置。
brief-log-changed = { $node } 的{ GLOSSARY("log", "日志") }发生变化。
brief-truncates-to-leader = { $node } 删除与{ GLOSSARY("leader", "领导者") }{ $leader } 冲突的{ $entries_word }。
brief-truncates = { $node } 删除冲突的{ $entries_word }。
brief-start-alone = 这个集群只有一个投票者，它一{ GLOSSARY("election-timeout", "超时") }就会选自己当领导者。
brief-start-kraft = 这 { $count } 个控制器需要一个领导者：谁先{ GLOSSARY("election-timeout", "超时") }，谁就请求{ GLOSSARY("vote", "投票") }。
brief-start-raft = 这 { $count } 个节点需要一个领导者：谁先{ GLOSSARY("election-timeout", "超时") }，谁就请求{ GLOSSARY("vote", "投票") }。

## Stalls

stall-cannot-commit = 新的写入无法提交
stall-no-leader = 一直选不出领导者
stall-unstable-leader = 领导者总是当不长
stall-no-commits = 写入一直没有提交
stall-by-membership-change = 成员变更让集群停滞了
stall-while-paused = { $pause }期间，{ $symptom }

stall-too-few = { $running ->
        [0] 投票者都已停止运行
       *[other] 至少要有 { $need } 个投票者在运行，现在只剩 { $running } 个
    }
stall-too-few-old = { $running ->
        [0] 旧配置中的投票者都没在运行，而至少需要 { $need } 个
       *[other] 旧配置中至少要有 { $need } 个投票者在运行，现在只剩 { $running } 个
    }
stall-too-few-new = { $running ->
        [0] 新配置中的投票者都没在运行，而至少需要 { $need } 个
       *[other] 新配置中至少要有 { $need } 个投票者在运行，现在只剩 { $running } 个
    }
stall-lost-disks = { $nodes } 的磁盘数据丢了，剩下的投票者已经不够了
stall-partitioned = 分区的任何一侧都凑不齐多数派
stall-disconnected = 没有投票者能与多数派双向通信
stall-isolated-leader = { $node } 仍是领导者，但无法与多数派双向通信
stall-no-successor = { $node } 与多数派失去联系，而多数派还没选出新的领导者
stall-paused-leader = 还没有其他节点接任领导者
stall-outdated-log = { $node } 能联系到多数派，但它的日志不如{ $nodes } 的新
stall-unaware-voters = { $nodes } 还不知道自己已是投票者，所以拒绝了所有预投票请求
stall-disruptive = { $node } 收不到{ $leader } 的消息，于是不断发起选举
stall-removed-node = { $node } 已不是投票者，却不断发起选举
stall-latency = 一次往返最长需要 { $trip } 毫秒，而超时最短只有 { $timeout } 毫秒
stall-slow-acknowledgements = 一次往返最长需要 { $trip } 毫秒，因此领导者仍在等待确认
stall-heartbeats = 心跳间隔为 { $interval } 毫秒，而选举超时最短只有 { $timeout } 毫秒
stall-fetch-wait = 领导者最长会等 { $interval } 毫秒才响应 Fetch，而请求 { $timeout } 毫秒就超时了
stall-narrow-timeouts = 各节点的选举超时最多只差 { $spread } 毫秒，所以反复出现选票瓜分
stall-clocks = { $nodes } 的时钟走得太快或太慢，与超时设置不匹配
stall-loss = 链路的丢包率最高达 { $percent }%
stall-cancelled-timer = { $nodes } 的一个计时器任务被取消了
stall-older-entries = 未提交的条目属于之前的任期，只能随当前任期的条目一起提交
stall-unrepaired = { $nodes } 丢失了已确认的条目，而按本次模拟的旧规则，领导者不会重发
stall-redirected = { $node } 一直把客户端 { $client } 重定向到并非领导者的{ $to }
stall-client = 客户端 { $client } 无法与领导者双向通信

stall-restart = 请重启{ $nodes }。
stall-restart-some = 请重启{ $nodes } 中的 { $count } 个。
stall-resume = 请让{ $nodes } 恢复运行。
stall-crash = 请让{ $node } 宕机。
stall-heal = 请恢复网络。
stall-restore-links = 请恢复被阻断的链路。
stall-reduce-loss = 请降低丢包率。
stall-lower-latency = 请降低延迟，或延长超时时间。
stall-reduce-latency = 请降低延迟。
stall-check-quorum = 若启用 CheckQuorum，该领导者会退位。
stall-pre-vote = PreVote 可以保护领导者免受这类选举的干扰。
stall-shorten-heartbeats = 请新建一个心跳间隔更短的集群。
stall-shorten-fetch-wait = 请新建一个超时时间更长的集群。
stall-widen-timeouts = 请新建一个选举超时范围更宽的集群。
stall-reset-clocks = 请重置时钟速率。
stall-submit = 请发起一次新的写入。
stall-wait = 请等待下一次选举。
stall-no-known-repair = 目前还不知道如何修复。
stall-no-repair = 重启节点也没用。
advice-let-time-pass = 先要让时间前进，请点击“下一步”或“播放”。
advice-successors-wait = 继任者在等待各自的计时器。请点击“下一步”或“播放”。
advice-release = 请放行被暂扣的消息。
advice-read-again = 这次读取不会得到响应，请重新读取。
advice-commit-write = 提交一次写入之后，读取就能继续。

## Reasons for a node's state

reason-down-empty = 该节点已宕机，磁盘上保存着{ $term }。
reason-down = 该节点已宕机，磁盘上保存着{ $term } 和 { $entries }。
reason-paused = 该节点已暂停，发来的消息只能排队等待。
reason-leads-alone = 该节点是领导者，集群只有一个投票者。
reason-leads = 投票者共 { $voters } 个，该领导者能联系到半数以上。
reason-isolated-leader = 该领导者联系不上其他投票者。
reason-unheard-leader = 该领导者收不到其他任何投票者的回应。
reason-minority-leader = 该领导者加上{ $peers }，只占 { $voters } 个投票者中的 { $count } 个。
reason-stale-leader = 该领导者尚不知道{ $term } 已开始。
reason-candidate = 该候选人已有 { $votes } 票，当选需要 { $need } 票。
reason-follows = 该节点跟随{ $leader }，每次收到领导者的消息都会重置计时器。
reason-observes-many = 该节点保存日志副本，但不在 { $count } 个投票者之列。
reason-observes = 该节点保存日志副本。只有{ $voters } 可以投票。
reason-waits = 该节点正在等待领导者的消息，如果到超时还没等到，就会发起选举。
reason-minority = 该节点联系不上领导者，也联系不上多数派。
reason-would-lose = 日志比该节点新的投票者太多了，所以它无法当选。
reason-resigned = 该节点已退位，正在请投票者选出继任者。
narration-client-searches = 客户端不知道谁是领导者，所以先试{ $node }。

## The view of one node

viewpoint = 视角
viewpoint-enter = 以此节点的视角查看
viewpoint-leave = 退出此节点的视角
viewpoint-own = { $node } 知道什么
viewpoint-cluster = 整个集群
viewpoint-you = 你
viewpoint-just-now = 刚刚
viewpoint-ago = { $seconds } 秒前
viewpoint-never = 没有消息
viewpoint-led = { $name } { $term } 曾当选
viewpoint-was-candidate = 曾是候选人
viewpoint-heard = { $node }；最近一条消息：{ $message }
viewpoint-no-node = 链接指定了节点“{ $value }”的视角，但此集群只有节点 1 到 { $nodes }。
viewpoint-start = 该节点还没收到任何消息。每个节点只知道自己的状态和收到的消息。
viewpoint-down = { $node } 没有运行。
viewpoint-leads = { $node } 认为自己是{ $term } 的领导者。
viewpoint-candidate = { $node } 是{ $term } 的候选人。
viewpoint-prospective = { $node } 正在进行预投票。
viewpoint-follows = { $node } 认为{ $leader } 是{ $term } 的领导者。
viewpoint-no-leader = { $node } 在{ $term } 没有跟随任何领导者。
table-unconfirmed = 尚不知是否已提交
table-withheld = 提交状态已隐藏
table-unknown = 未知
table-omitted = 未保留
viewpoint-left = 左侧模拟
viewpoint-right = 右侧模拟
