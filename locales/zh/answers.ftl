### Explanations of the cluster's state.

## KRaft events

change-observer-does-not-flush = 不把日志刷盘的观察者不能成为投票者
note-change-uncommitted = { $node } 没等到这次成员变更提交，于是返回错误。不过记录仍在日志里，所以变更虽未提交，却已生效。
note-fetch-to-self = { $node } 寻找领导者时会随机询问一台引导服务器，这次恰好把 Fetch 发给了自己，得到的响应是 NOT_LEADER_OR_FOLLOWER。
note-message-to-self = { $node } 寻找领导者时会随机询问一台引导服务器，这次恰好把 Fetch 发给了自己。
note-own-response-ignored = { $node } 寻找领导者时给自己发过 Fetch，现在收到的正是该请求的响应，所以直接忽略。
note-own-fetch-stale = { $node } 寻找领导者时给自己发过 Fetch，该请求现已过期，所以拒绝处理。
note-own-fetch-abandoned = { $node } 寻找领导者时给自己发过 Fetch，现在放弃了该请求。
note-own-backoff-over = { $node } 寻找领导者时给自己发过 Fetch，随后开始退避，现在退避结束。

## Fragments

answer-list = { $list }、{ $next }
answer-about = { $nodes }：{ $answer }
pause-clause = { $nodes } 暂停
pause-remark = { $pause }了。
pause-condition = { $pause }期间都是如此。
answer-unknown = 原因不明。

## Headlines and narration

headline-split-vote = 选票被瓜分了，没有候选人能在{ $term } 当选。
headline-pre-vote = { $votes ->
        [0] { $node } 正在预投票，还没有得票。
       *[other] { $node } 正在预投票，已有 { $votes } 票。
    }
brief-pre-vote-starts = { $node } 超时后发起预投票，但仍停留在{ $term }。
brief-resignation-ends = { $node } 退位后超时，于是在{ $term } 发起预投票。
brief-pre-vote-won = { $node } 赢得预投票，在{ $term } 正式发起选举。
brief-pre-vote-granted = { $voter } 同意{ $node } 的预投票请求，但这一票没有约束力。
brief-pre-vote-rejected = { $voter } 拒绝{ $node } 的预投票请求。
brief-pre-vote-counted = { $node } 在预投票中得到{ $voter } 的一票。
brief-pre-vote-denied = { $node } 得知{ $voter } 拒绝了自己的预投票请求。
brief-elected-jointly = { $nodes } 在新旧配置中都得票过半，成功当选。
brief-paused = { $nodes } 已暂停。
brief-wiped = { $nodes } 以空磁盘重启。

## Elections

reason-pre-votes = 要在预投票中拿到 { $need } 票才能发起选举，该节点已有 { $votes } 票。
reason-new-disk = 该节点换了磁盘，新的目录 ID 不在投票者集合中，所以只是观察者。
reason-lacks-majority = 该领导者联系不上{ $nodes } 中的多数派。
reason-pause-blocks-commit = { $pause }期间，该领导者无法提交新的写入。
reason-leader-paused = 领导者（{ $nodes }）已暂停。该节点如果先超时，就会发起选举。
answer-pause-blocks-votes = { $pause }期间，该节点得不到足够的选票。
answer-can-win = 该节点拿到{ $nodes } 的选票就能当选。
answer-can-win-after = 等{ $after } 超时之后，该节点就能凭{ $nodes } 的选票当选。
answer-timer-suppressed = 不过，{ $leader } 虽然无法提交，却仍在发消息；该节点只要收得到这些消息，就不会超时。
answer-timer-cancelled = 该节点的计时器任务已被取消，因此只有在超时之后被其他事件唤醒，它才会发起选举。
answer-loyal-voters = { $nodes } 会一直等待前任领导者，并拒绝所有预投票。
answer-stale-leader = { $leader } 已是{ $term } 的领导者，这个旧领导者得知这一点后就会退位。
answer-deposed-leader = { $nodes } 已进入更高的{ $term_word }，所以这个旧领导者无法再提交新{ $entry_word }，得知情况后就会退位。
answer-unaware = 该节点还不知道自己已是投票者，所以不会发起选举。
answer-unaware-voters = { $nodes } 还不知道自己已是投票者，会一直等待前任领导者，并拒绝所有预投票。
answer-can-win-if = 只要选票及时送达，{ $nodes } 就能当选。
answer-shutting-down = 该节点正在关闭，不会再发起新的选举。
answer-no-winner = 现在没有节点能当选。
answer-no-winner-paused = { $pause }期间，没有节点能当选。
answer-needs-votes = 该节点需要 { $need } 票才能当选。
answer-only-votes = 当选需要 { $need } 票，该节点却只能得到 { $count } 票。
answer-last-term-lower = 该节点最后一条日志的{ $word }是 { $term }，比{ $nodes } 的低，所以无法当选。
answer-log-shorter = 该节点的日志（末尾{ $word }为 { $term }，长度为 { $length }）不如{ $nodes } 的新，所以无法当选。
answer-new-disks = { $nodes } 丢失磁盘后有了新的目录 ID，不再算作投票者。
answer-lease-active = { $nodes } 认为领导者可能还在工作，所以不会投票给该节点。
answer-too-slow = 收到多数派的响应至少要 { $trip } 毫秒，而该节点的选举超时最长只有 { $timeout } 毫秒，所以选票还没到就超时了。
answer-joint-old = 联合共识要求新旧配置分别过半，而旧配置（{ $nodes }）现在凑不齐多数派。下面只统计旧配置中的投票者。
answer-joint-new = 联合共识要求新旧配置分别过半，而新配置（{ $nodes }）现在凑不齐多数派。下面只统计新配置中的投票者。

## Log entries

answer-entry-on = { $entry }（{ $term }）保存在{ $nodes } 上。
answer-entry-committed = 该条目已提交。
answer-entry-superseded = 该条目与已提交的日志冲突，永远无法提交。
answer-entry-conflicts = 该条目与已提交的日志冲突。
answer-entry-differs = 领导者（{ $nodes }）没有该条目，可能会把它覆盖掉。不过，与它冲突的条目目前也都没有提交。
answer-entry-no-leader = 现在没有领导者，该条目暂时无法提交。
answer-entry-at-risk = { $nodes } 没有该条目也能当选，所以该条目仍可能被覆盖。
answer-entry-on-winners = 现在能当选的节点都存有该条目。
answer-entry-older = 该条目属于之前的{ $term_word }，只能随{ $term } 的条目一起提交。
answer-can-commit = 仍有可能提交，比如在{ $leader } 担任领导者的情况下。
answer-can-commit-repaired = 仍有可能提交，例如让所有节点正常运行、互相连通，再由{ $leader } 担任领导者。
answer-never-commits = 永远无法提交：存有这段日志的节点得不到{ $nodes } 的选票，都无法当选。
answer-commit-undetermined = 没有找到能让它提交的步骤，但这不代表一定无法提交。
