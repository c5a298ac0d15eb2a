### Explanations of the cluster's state.

## KRaft events

change-observer-does-not-flush = 不把日志刷盘的观察者不能成为投票者
note-change-uncommitted = { $node } 不再等待这次成员变更提交，并返回错误。记录仍在它的日志里：变更已经生效，但尚未提交。
note-fetch-to-self = { $node } 把这个 Fetch 发给了自己：为了找到领导者，它随机询问一台引导服务器，而它自己也是其中之一。响应是 NOT_LEADER_OR_FOLLOWER。
note-message-to-self = { $node } 把这个 Fetch 发给了自己：为了找到领导者，它随机询问一台引导服务器，而它自己也是其中之一。
note-own-response-ignored = { $node } 寻找领导者时给自己发过 Fetch，现在忽略它的响应。
note-own-fetch-stale = { $node } 拒绝了寻找领导者时发给自己的过期 Fetch。
note-own-fetch-abandoned = { $node } 放弃了寻找领导者时发给自己的 Fetch。
note-own-backoff-over = { $node } 寻找领导者时给自己发过 Fetch，现在结束了随后的退避。

## Fragments

answer-list = { $list }、{ $next }
answer-nodes = { $count ->
        [0] 没有节点
       *[other] 节点 { $list }
    }
answer-join = { $first }{ $second }
answer-about = { $nodes }：{ $answer }
pause-clause = { $nodes } 暂停
pause-remark = { $pause }了。
pause-condition = { $pause }期间都是如此。
answer-unknown = 原因不明。

## Headlines and narration

headline-split-vote = 选票瓜分：没有候选人能在{ $term } 当选。
headline-pre-vote = { $node } 已有 { $votes } 张预投票，需要 { $need } 张。
brief-pre-vote-starts = { $node } 超时了。它请求预投票，仍处于{ $term }。
brief-resignation-ends = { $node } 退位后超时。它进入{ $term }，然后请求预投票。
brief-pre-vote-won = { $node } 通过了预投票，现在请求{ $term } 的正式投票。
brief-pre-vote-granted = { $voter } 同意{ $node } 的预投票请求；预投票没有约束力。
brief-pre-vote-rejected = { $voter } 拒绝{ $node } 的预投票请求。
brief-pre-vote-counted = { $node } 收到{ $voter } 的预投票。
brief-pre-vote-denied = { $node } 得知{ $voter } 拒绝了它的预投票请求。
brief-elected-jointly = 新旧两组投票者的多数派都选了{ $nodes }。
brief-paused = { $nodes } 已暂停。
brief-wiped = { $nodes } 以空磁盘重启。

## Elections

reason-pre-votes = 该节点已有 { $votes } 张预投票，需要 { $need } 张才能发起选举。
reason-new-disk = 它是观察者：它的新磁盘的目录 ID 不在投票者集合中。
reason-lacks-majority = 该领导者联系不上{ $nodes } 中的多数派。
reason-pause-blocks-commit = { $pause }期间，该领导者无法提交新的写入。
reason-leader-paused = 该节点的领导者（{ $nodes }）已暂停。若计时器先到期，该节点将发起选举。
answer-pause-blocks-votes = { $pause }期间，该节点得不到足够的选票。
answer-can-win = 它可以凭{ $nodes } 的选票当选。
answer-can-win-after = 等{ $after } 超时之后，它可以凭{ $nodes } 的选票当选。
answer-timer-suppressed = 但只要还能收到{ $leader } 的消息，它就不会超时，而该领导者无法提交。
answer-timer-cancelled = 该节点的计时器任务已被取消，在计时器重新设置之前不会发起新的选举。
answer-loyal-voters = { $nodes } 会一直等待前任领导者，并拒绝所有预投票。
answer-stale-leader = 该领导者已过时：{ $leader } 是{ $term } 的领导者。它得知后就会退位。
answer-deposed-leader = 该领导者已被取代，无法再提交新的{ $entry_word }：{ $nodes } 已进入更高的{ $term_word }。它得知后就会退位。
answer-unaware = 该节点还不知道自己已是投票者，所以不会发起选举。
answer-unaware-voters = { $nodes } 还不知道自己已是投票者，会一直等待前任领导者，并拒绝所有预投票。
answer-can-win-if = { $nodes } 只要选票及时到达，就能当选。
answer-shutting-down = 它正在关闭，不会再发起新的选举。
answer-no-winner = 现在没有节点能当选。
answer-no-winner-paused = { $pause }期间，没有节点能当选。
answer-needs-votes = 它需要 { $need } 票。
answer-only-votes = 它需要 { $need } 票，只能得到 { $count } 票。
answer-last-term-lower = 它无法当选：它的日志末尾的{ $word }是 { $term }，比{ $nodes } 的低。
answer-log-shorter = 它无法当选：它的日志（末尾的{ $word }为 { $term }，长度 { $length }）不如{ $nodes } 的新。
answer-new-disks = { $nodes } 丢失磁盘后有了新的目录 ID，不再算作投票者。
answer-lease-active = { $nodes } 会拒绝它，因为可能仍有领导者在工作。
answer-too-slow = 与多数派往返一次至少需要 { $trip } 毫秒，而它的超时最长只有 { $timeout } 毫秒。选票到达之前它就会超时。
answer-joint-old = 联合共识需要两个多数派，现在缺少旧投票者（{ $nodes }）的多数派。下面只统计这些投票者。
answer-joint-new = 联合共识需要两个多数派，现在缺少新投票者（{ $nodes }）的多数派。下面只统计这些投票者。

## Log entries

answer-entry-on = { $entry }（{ $term }）在{ $nodes } 上。
answer-entry-committed = 它已提交。
answer-entry-superseded = 它与已提交的日志冲突，永远无法提交。
answer-entry-conflicts = 它与已提交的日志冲突。
answer-entry-differs = 领导者（{ $nodes }）没有它，可能将它覆盖。目前还没有与它冲突的内容被提交。
answer-entry-no-leader = 现在没有领导者来提交它。
answer-entry-at-risk = 它可能被覆盖：{ $nodes } 没有它也能当选。
answer-entry-on-winners = 现在能当选的节点都有它。
answer-entry-older = 它属于之前的{ $term_word }，领导者只能将它与{ $term } 的条目一起提交。
answer-can-commit = 仍有可能提交，例如由{ $leader } 担任领导者。
answer-can-commit-repaired = 仍有可能提交，例如所有节点都运行且连通，并由{ $leader } 担任领导者。
answer-never-commits = 永远无法提交：持有者的日志会被{ $nodes } 拒绝，因此无法当选。
answer-commit-undetermined = 没有找到提交的办法，但也不能排除。
