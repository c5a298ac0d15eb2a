### Headlines and narration.

violated-write-lost = { $write } 已提交，新领导者却没有它。
violated-election-safety = { $term } 出现两个领导者。
violated-leader-append-only = 领导者删除或覆盖了自己的部分日志。
violated-log-matching = 两份日志在同一{ $index_word }上的{ $entries_word }属于同一{ $term_word }，但从开头到该位置的内容并不完全相同。
violated-leader-completeness = 新领导者缺少已提交的{ $entry_word }。
violated-state-machine-safety = 同一{ $index_word }上提交了不同的{ $entries_word }。
violated-same-state = 两个状态机应用了同样多的{ $entries_word }，状态却不同。
violated-discarded = { $node } 丢弃了已提交的{ $entry }，投票者中剩下的副本不够了。
violated-monotonic-epoch = 有节点退回了之前的{ $term_word }。
violated-monotonic-commit = 有节点的提交位置（{ $commit_word }）倒退了。
violated-high-watermark-on-majority = 领导者提交了尚未复制到多数派的数据。
violated-leader-high-watermark = 新领导者的提交位置（{ $commit_word }）比之前的领导者还低。
violated-linearizable-reads = 客户端读到了过期数据。
violated-exactly-once = 重试的命令被应用了两次。

headline-violation = { $violation }这违反了安全性。
headline-committed = { $write } 已提交。
headline-also-commits = { $write } 已提交，{ $term } 的 { $other } 也随之提交。
headline-also-commits-several = { $write } 已提交，{ $term } 之前的 { $count } 次写入也随之提交。
headline-rival-write = { $write } 只在{ $nodes } 上。{ $rivals } 在同一{ $index_word }处存的是 { $other }。
headline-older-on-majority = { $write } 已复制到多数派，但它是在之前的{ $term_word }写入的，所以还不能提交。
headline-overwritten = { $write } 曾复制到多数派，却一直没有提交。现在它在{ $nodes } 上被 { $other } 覆盖了。
headline-deleted = { $write } 曾复制到多数派，却一直没有提交。现在{ $nodes } 已经把它删除了。
headline-retry = { $write }（重试）
headline-retry-first = 重试的 { $write }
headline-lost-after-heal = 网络恢复后，{ $write } 将会丢失。
headline-will-be-lost = { $write } 将会丢失。
headline-lost = { $write } 已丢失。
headline-leader-in-term = { $node }（{ $term }）
headline-leaders = 同时有 { $count } 个领导者：{ $list }。
headline-no-voters = 没有运行中的投票者。
headline-too-few = 需要 { $need } 个投票者，现在只有 { $left } 个在运行。
headline-enough-votes = { $candidate } 获得 { $votes } 票。
headline-candidate = { $votes ->
        [0] { $candidate } 正在竞选，还没有得票，当选需要 { $need } 票。
       *[other] { $candidate } 正在竞选，已有 { $votes } 票，当选需要 { $need } 票。
    }
headline-candidates = { $candidates } 都是候选人，拿到 { $need } 票才能当选。
election-can-win = { $nodes } 还有机会当选。
election-each-needs = 当选需要 { $need } 票。
election-requests-votes = { $nodes } 正在请求投票。
election-requests-pre-votes = { $nodes } 正在进行预投票。
election-cannot-win = { $node } 无法在{ $term } 当选：{ $reasons }。
election-cannot-win-pre-vote = { $node } 无法通过这次预投票：{ $reasons }。
election-paused = { $pause }期间，{ $nodes } 无法当选。
election-paused-and = { $reasons }，所以在{ $pause }期间，{ $node } 无法在{ $term } 当选。
election-logs-behind = { $nodes } 都无法当选：它们的日志不够新，拿不到足够的选票。
election-all-cut-off = { $nodes } 都无法当选：它们联系不上多数派。
election-too-few-left = { $nodes } 已经凑不够票数，这一轮无法当选。
election-list = { $list }，{ $next }
election-and = { $first }，{ $second }
election-cut-off = 它联系不上多数派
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
election-paused-without-link = { $nodes } 已暂停且链路不通
election-silent = { $nodes } 的选票送不到
repeats-pre-votes-granted = { $nodes } 接连同意了 { $count } 个预投票请求。
repeats-rejections-sent = { $nodes } 接连拒绝了 { $count } 个请求。
repeats-rejections-received = { $nodes } 接连被拒绝了 { $count } 次。
repeats-pre-votes-received = { $nodes } 在预投票中接连拿到 { $count } 票。
repeats-votes-received = { $nodes } 接连收到 { $count } 张选票。
headline-no-leader = 目前没有领导者。
headline-controller-count = { $count } 个控制器
headline-node-count = { $count } 个节点
headline-replicating = 已有 { $nodes }存下 { $write }，要凑够 { $need } 个才能提交。
headline-older-term = 已有 { $nodes }存下 { $write }，但它是在之前的{ $term_word }写入的，只能随当前{ $term_word }的{ $entry_word }一起提交。
headline-replicated = 已有 { $nodes }存下 { $write }，副本数已经过半。
headline-voter-count = { $count } 个投票者
headline-mixed-count = { $count } 个投票者（算上非投票者共 { $all } 个节点）
headline-mixed-replicated = 已有 { $count } 个节点存下 { $write }；只算投票者，也已经过半。
headline-needs-voters = 已有 { $nodes }存下 { $write }，要凑够 { $need } 个才能提交。
headline-only-non-voters = 还没有投票者存下 { $write }，其他节点上的副本不算数。
headline-joint-replicating = 要提交 { $write }，新旧配置中都得有过半节点存下它，目前{ $shortfall }。
headline-joint-replicated = { $write } 在新旧两个配置中都已复制到多数派。
headline-joint-older-term = { $write } 在新旧配置中的副本都够了，但它是在之前的{ $term_word }写入的，只能随当前{ $term_word }的{ $entry_word }一起提交。
headline-joint-candidate = { $node } 正在竞选，还没凑够选票：{ $shortfall }。
headline-joint-pre-vote = { $node } 还没通过预投票：{ $shortfall }。
headline-lacks-old = 旧配置中还差 { $count } 个节点
headline-lacks-new = 新配置中还差 { $count } 个节点
headline-lacks-both = 旧配置中还差 { $old } 个节点，新配置中还差 { $new } 个
headline-joint-candidates = { $nodes } 是候选人。
headline-leads-alone = { $leader } 是唯一的投票者，也是{ $term } 的领导者。
headline-leads = { $leader } 是{ $term } 的领导者。
answer-won = { $node } 赢得了{ $term } 的选举。
answer-lost = { $node } 没有赢得{ $term } 的选举。
answer-timed-out = 它还没得到足够的选票就超时了。
answer-committed = 这次写入在{ $term } 追加到日志，现在已有 { $count } 份副本。
answer-committed-later = 这次写入在{ $term } 追加到日志，后来才随{ $later } 的{ $entry_word }一起提交。
answer-lost-pre-vote = { $node } 没有通过预投票。
headline-unapplied = { $write } 已提交，但领导者（{ $leader }）要等提交了{ $term } 的条目才会知道。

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
brief-lost-to-write = 这次写入在{ $term } 追加后一直没有提交，后来集群在同一{ $index_word }处提交了 { $other }。
brief-lost = 这次写入在{ $term } 追加后一直没有提交，后来集群提交了与它冲突的{ $entries_word }。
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
brief-start-kraft = 这 { $count } 个控制器复制同一份日志，需要一个领导者。谁先{ GLOSSARY("election-timeout", "超时") }，谁就请求{ GLOSSARY("vote", "投票") }。
brief-start-raft = 这 { $count } 个节点复制同一份日志，需要一个领导者。谁先{ GLOSSARY("election-timeout", "超时") }，谁就请求{ GLOSSARY("vote", "投票") }。

## Stalls

stall-cannot-commit = 新的写入无法提交
stall-no-leader = 一直选不出领导者
stall-unstable-leader = 领导者总是当不长
stall-no-commits = 写入一直没有提交
stall-while-paused = { $pause }期间，{ $symptom }：{ $cause }。
stall-read = 读取同样需要多数派确认，所以客户端只能等待。
stall-lease-read = 得不到多数派确认就无法续租，所以读取也只能等待。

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
stall-client = 客户端 { $client } 联系不上领导者

stall-restart = 请重启{ $nodes }。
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

## Reasons for a node's state

reason-down-empty = 该节点已宕机，磁盘上保存着{ $term }。
reason-down = 该节点已宕机，磁盘上保存着{ $term } 和 { $entries }。
reason-paused = 该节点已暂停，发来的消息只能排队等待。
reason-leads-alone = 该节点是领导者，集群只有一个投票者。
reason-leads = 投票者共 { $voters } 个，该领导者能联系到半数以上。
reason-isolated-leader = 该领导者联系不上其他投票者。
reason-minority-leader = 该领导者加上{ $peers }，只占 { $voters } 个投票者中的 { $count } 个。
reason-stale-leader = 该领导者尚不知道{ $term } 已开始。
reason-candidate = 该候选人已有 { $votes } 票，当选需要 { $need } 票。
reason-cannot-win = 把票投给别人的节点太多了，该候选人无法在本{ $term_word }当选。
reason-follows = 该节点跟随{ $leader }，每次收到领导者的消息都会重置计时器。
reason-observes-many = 该节点保存日志副本，但不在 { $count } 个投票者之列。
reason-observes = 该节点保存日志副本。只有{ $voters } 可以投票。
reason-waits = 该节点正在等待领导者的消息，如果到超时还没等到，就会发起选举。
reason-minority = 该节点联系不上领导者，也联系不上多数派。
reason-would-lose = 日志比该节点新的投票者太多了，所以它无法当选。
reason-resigned = 该节点已退位，正在请投票者选出继任者。
narration-client-searches = 客户端不知道谁是领导者，所以先尝试{ $node }。点击“播放”，看它如何寻找领导者。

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
