### The first screen, and the controls and pictures of the story. Its text is in lessons/.

## The first screen

welcome-title = 看懂 Raft
welcome-about = 即使部分服务器出故障，Raft 也能让多台服务器就数据达成一致。
welcome-story = 亲手发明 Raft
welcome-story-about = 从一台服务器开始，先弄坏，再修好。约 25 分钟，无需任何基础。
welcome-election = 一步步完成一次选举
welcome-sandbox = 打开沙盒
welcome-kafka = 从 Raft 到 Kafka 的 KRaft
welcome-replicating = 客户端请求服务器保存一个值。
welcome-saved = 过半的服务器已经保存了这个值。
welcome-crash = 点击领导者，让它崩溃。
welcome-electing = 领导者崩溃了，其他服务器会另选一个。
welcome-survived = 现在服务器 { $node } 是领导者，这个值没有丢。
welcome-toggle = 点击任意服务器，让它崩溃或重启。
welcome-waiting = Raft 只能等待：需要 { $need } 台服务器在线，现在{ $running ->
    [0] 一台也没有
   *[other] 只有 { $running } 台
    }。
welcome-restart = 点击已崩溃的服务器，让它重启。
welcome-pause = 暂停
welcome-play = 播放
election-start = 这 { $count } 台服务器称为节点，它们需要一个领导者。节点一旦超时，就会发起选举。
election-select-node = 点击一个节点，让它超时。
election-first-term = Raft 把时间分成一个个任期，每个任期都从一次选举开始。
election-select-rival = 点击箭头即可送达消息，也可以再让一个节点超时。
election-select-arrow = 点击箭头即可送达消息。
election-candidate = { $node } 先投自己一票，再请其他节点投票。
election-later-candidate = { $node } 现在是任期 { $term } 的候选人，之前任期的选票不再算数。
election-one-vote = 每个节点在一个任期内只能投给一位候选人。
election-outdated-log = 候选人的日志不够新时，节点会拒绝投票，也不会重置自己的计时器。
election-vote-in-flight = 选票送达候选人后才算数。
election-stale-vote = 这张选票不会算数，因为候选人已经离开了任期 { $term }。
election-spare-vote = 这张选票用不上了，因为候选人已经在任期 { $term } 当选。
election-leader-steps-down = { $node } 看到了更大的任期，于是退位。
election-candidate-gives-up = { $node } 看到了更大的任期，于是放弃自己的选举。
election-old-term = 旧任期的消息不再算数。
election-won = 任期 { $term } 不可能再有别的节点当选。
election-won-meanwhile = { $node } 已在任期 { $term } 当选。
election-tour = 看看领导者会做什么
election-select-candidate = 让一个候选人超时，或者点击“播放”，由随机的超时来决定。
election-select-crash = 点击领导者让它发送心跳，或者让它崩溃，再选出一个新的领导者。
election-select-restart = 请重启一个节点。
election-select-leader = 点击领导者，让它发送心跳。
election-select-heartbeats = 请送达它的心跳，让其他节点知道谁是领导者。
election-select-any-leader = 点击一个领导者，让它发送心跳。
election-select-heal = 请恢复网络。
election-select-pause = 点击“暂停”即可继续手动操作。
election-partition = 消息无法穿过分区，而且没有节点会得到通知。
election-heal = 消息又能送达了，但已丢失的消息不会回来。
election-heartbeats = { $node } 发送心跳，以免其他节点超时。
election-heartbeat-received = { $node } 跟随{ $sender }，并重置自己的计时器。
election-heartbeat-also-received = 它跟随{ $sender }，并重置自己的计时器。
election-heartbeat-rejected = 任期 { $term } 已经结束，所以{ $node } 拒绝了{ $sender } 的心跳。
election-heartbeat-confirmed = { $node } 得知{ $sender } 已收到心跳。
election-learns-term = { $node } 得知任期 { $term } 已经开始。
election-candidate-concedes = 任期 { $term } 已有领导者，所以{ $node } 放弃了自己的选举。
election-rivals-conceded = 任期 { $term } 只能有一个领导者，所以{ $nodes } 收到领导者的消息后就放弃了选举。
election-drop-heartbeat = { $from } 发给{ $to } 的心跳丢失了。
election-drop-response = { $from } 发给{ $to } 的响应丢失了。
election-size = { $count } 个节点
election-enter = 从这里开始一步步完成选举
election-crash = 没有人会收到{ $node } 崩溃的通知。
election-crash-with-messages = { $node } 崩溃了，但它已发出的消息仍然可以到达。
election-drop-harmless = 它本来就改变不了结果，丢了也没有影响。
election-drop-request = { $from } 发给{ $to } 的请求丢失了。
election-drop-vote = { $from } 投给{ $to } 的选票丢失了。
election-drop-refusal = { $from } 发给{ $to } 的拒绝丢失了。
election-drop-fatal = 没有它，{ $node } 就凑不够多数票。
election-drop-keeps-leader = { $node } 还不知道任期 { $term }，所以仍是领导者。
election-drop-survivable = { $node } 仍可能当选。
election-orphaned-vote = 这张票不会算数，因为{ $node } 已经不是候选人了。
election-restarted = { $node } 以跟随者的身份回来了。
election-restarted-term = { $node } 以跟随者的身份回来了，它记得任期 { $term }。
election-restarted-vote = { $node } 记得任期 { $term }，也记得投给了{ $candidate }，所以不会再投给别人。
election-restarted-own-vote = { $node } 以跟随者的身份回来了，它记得任期 { $term }，也记得投给了自己。
election-deliver = 送达下一条消息
election-restart = 重新开始

## The card and the rules

story-parts = 故事的各个部分
story-example = 攻击示例
story-prepared-attack = 我们会用预设的攻击来检验你的方案。
story-select-server = 请选择服务器或竞拍者。
story-select-node-or-bidder = 请选择节点或竞拍者。
story-select-node = 请选择节点。
story-show-solution = 看一种解法
story-try-yourself = 自己试试
story-broken = 你攻破了它。
story-holds = 修复有效。
story-fails = 这个设计也不行。
story-retest = 试着攻破它
story-stopped = 新规则挡住了你的攻击。
story-raft-holds = 攻击失败了。
story-another-repair = 换一种修复方案
story-another-attack = 换一种攻击
story-protocol = 你目前的协议
story-new-rule = 规则 { $number }：{ $rule }
story-earlier-rules = 之前的 { $count } 条规则
story-suspended = （暂时失效）
story-rule-suspended = 规则 { $number } 暂停
story-figure = Raft 论文的图 2 如何表述这些规则
story-prevents = 防止：{ $failure }

## The menu of a bidder

story-bid = 出价 { $price }
story-bid-at = 向{ $who } 出价 { $price }
story-no-actions = 这里没有可用的操作。

## Nodes and messages

story-server = 服务器 { $number }
story-node = 节点 { $number }
story-role-server = 服务器
story-role-primary = 主机
story-role-backup = 备机
story-empty = 空
story-spare = 空闲机器
story-archive = 存档
story-vote-in-memory = 内存：投给了 { $node }
story-no-vote-in-memory = 内存：没有投票
story-time-left = 还剩 { $seconds } 秒
story-arrow-copy = 副本
story-arrow-confirmed = 已存储
story-arrow-bid = 出价 { $price }
story-arrow-write = 写入
story-arrow-saved = 已保存
story-message = { $name }，从{ $from } 到{ $to }
story-message-term = { $name }（任期 { $term }）

## The bidders. A line of a receipt has at most 21 letters, or 11 Chinese characters.

story-alice = 小红
story-bob = 小明
story-price = ¥{ $amount }
story-waiting = { $price } 等待中…
story-unanswered = { $price } 没有答复
story-saved = ✓ { $value } 已保存
story-promised = ✗ 说是“{ $price } 已保存”，
story-unavailable = 现在却读不到
story-missing = { $who } 却没有
story-cannot-bid = 无法出价
story-no-primary = 联系不上主机
story-bidding-stopped = 出价已经停止
story-no-leader = 联系不上领导者
story-which-leader = 该听哪个领导者的？

## Callouts. A result and its reason have at most 20 words together.

story-says-saved = { $price } 已保存。
story-says-commit = { $price } 及之前的条目，我全部提交。
story-says-not-saved = { $price } 还没保存好。
story-says-no-commit = 我还不能提交 { $price }。
story-says-unaware = 我还不知道 { $price } 已经保存。
story-says-on-disk = 它在我的磁盘上。
story-says-no-wait = 我已经存好了，不等其他服务器。
story-says-copies = 据我所知，{ $all } 个{ $machines }中有 { $have } 个存好了，要 { $need } 个才够。
story-says-enough-copies = 据我所知，{ $all } 个{ $machines }中有 { $have } 个存好了，足够了。
story-servers = 服务器
story-nodes = 节点
story-says-any-term = 有 { $have } 个节点存着这个条目。虽然是之前任期的，但我不管。
story-says-old-term = 有 { $have } 个节点存着这个条目，但它是任期 { $term } 的，我已进入任期 { $own }。
story-says-store = { $price } 我存好了。
story-says-copy = 主机给我发来了副本。
story-says-append = 我把 { $price } 追加到索引 { $index } 处。
story-says-no-check = 我不检查它前面的条目。
story-says-rejected = { $who } 拒绝了我的请求。
story-says-grant = 我投给{ $who }。
story-says-deny = 我不投给{ $who }。
story-myself = 自己
story-says-asked = 谁来要票，我就投给谁。
story-says-second-vote = 我已经投给了{ $who }，但没有规则禁止再投一次。
story-says-voted = 我已经投给了{ $who }。
story-says-first-vote = 我在任期 { $term } 还没投给过别人。
story-says-forgotten-vote = 我不记得在任期 { $term } 投过票。
story-says-stale-request = 这是任期 { $theirs } 的请求，而我已经进入任期 { $own } 了。
story-says-no-comparison = 没有规则要求我比较日志。
story-says-only-lengths = 我只比较日志长度：它有 { $theirs } 个条目，我有 { $own } 个。
story-says-only-terms = 我只比较最后一个条目的任期：它的是 { $theirs }，我的是 { $own }。
story-says-votes = 我拿到了 { $have } 票，当选需要 { $need } 票。
story-says-enough-votes = 我拿到了 { $have } 票，已经够了。
story-says-take-over = 我来当主机。
story-says-silence = 计时器走完了，还没收到心跳。
story-says-leader = 我是领导者。
story-says-candidate = 我超时了，请大家投我一票。
story-says-timeout = 我已经投给了自己，并重新开始计时。

## The list of lessons

story-section = 故事
tour-title = 三分钟看懂 Raft
tour-about = 以一场拍卖为例，看 Raft 如何选出领导者、保存数据、应对崩溃和网络分区。零基础也能看懂。
tour-offer = 想先了解个大概，可以看“三分钟看懂 Raft”。
