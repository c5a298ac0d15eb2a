### What a node says about its decision. A result and its reason have at most 20 words together.

callout-quotation = { $node }：“{ $result }{ $reason }”
callout-speaker = { $node }：{ $result }
callout-changed-rule = 规则已改：

departure-does-not-accept = 规则已改：标准节点不会接受。
departure-accepts = 规则已改：标准节点会接受。
departure-does-not-win = 规则已改：标准节点此时不会获胜。
departure-wins = 规则已改：标准节点此时会获胜。
departure-commits-less = 规则已改：标准节点不会提交到这里。
departure-commits-more = 规则已改：标准节点会提交更多。
departure-counts-others = 规则已改：标准节点的计数会不同。
departure-acts-differently = 规则已改：标准节点的做法会不同。

## Votes

callout-vote = 选票
callout-pre-vote = 预投票
callout-grant = 我把{ $vote }投给节点 { $node }。
callout-deny = 我不给节点 { $node } { $vote }。
callout-grant-anyway = 规则已改：仍然给出{ $vote }。
callout-log-behind = 它的日志比我的旧
callout-log-ahead = 它的日志比我的新
callout-last-terms = { $verdict }：它止于{ $theirs }，我止于{ $own }。
callout-shorter-log = 它的日志较短：长度为 { $theirs }，我为 { $own }。两者都止于{ $term }。
callout-longer-log = 它的日志较长：长度为 { $theirs }，我为 { $own }。两者都止于{ $term }。
callout-their-log-empty = 它的日志比我的旧：它是空的，我止于{ $own }。
callout-own-log-empty = 它的日志比我的新：它止于{ $theirs }，我的是空的。
callout-both-logs-empty = 它的日志和我的一样新：都是空的。
callout-equal-logs = 它的日志和我的一样新：都止于{ $index }、{ $term }。
callout-only-lengths = 规则已改：只比较长度。它的日志长度为 { $theirs }，我为 { $own }。
callout-only-terms = 规则已改：只比较最后的任期。它是 { $theirs }，我是 { $own }。
callout-not-newer = 规则已改：它的日志必须比我的新，但两者相同（长度 { $length }）。
callout-voted = 我在{ $term } 已经投给了节点 { $node }。
callout-voted-for-self = 我在{ $term } 已经投给了自己。
callout-voted-for-other-disk = 我在{ $term } 已经投给了它的另一个目录 ID。
callout-other-voter = 请求中的目录 ID 不是我的。
callout-still-leader = 我仍是{ $term } 的领导者。
callout-was-leader = 我当时仍是{ $term } 的领导者。
callout-recent-leader = 我 { $elapsed } 毫秒前收到过领导者的消息，未到 { $timeout } 毫秒的超时。
callout-recent-restart = 我在 { $elapsed } 毫秒前重启，之前支持的领导者租约可能仍有效。
callout-fetching = 我仍跟随领导者 { $node }，并且从它拉取成功过。
callout-known-leader = 节点 { $node } 已经赢得{ $term }。

## Elections

callout-votes = 选票
callout-pre-votes = 预投票
callout-win = 我赢得了{ $term }。
callout-win-pre-vote = 我发起选举。
callout-await-votes = 我还没有当选。
callout-await-pre-votes = 我还不能发起选举。
callout-lose = 我输掉了这次选举。
callout-lose-pre-vote = 我没有通过预投票。
callout-rejections = 我需要 { $all } 个投票者中的 { $need } 张{ $votes }，但已有 { $count } 个拒绝。
callout-tally = { $all } 张{ $votes }中我有 { $have } 张，多数派需要 { $need } 张。
callout-joint = 我需要两个多数派：旧投票者 { $old } 个中有 { $in_old } 个，新的 { $new } 个中有 { $in_new } 个。
callout-concede = 我退出选举。
callout-step-down = 我退位。
callout-win-and-step-down = 我赢了，但立即退位。
callout-step-down-for = 我因{ $term } 退位。
callout-resign = 我主动退位。
callout-time-out = 我超时了。
callout-start-election = 我为{ $term } 发起选举。
callout-request-pre-votes = 我请求预投票。
callout-follow = 我在{ $term } 跟随节点 { $node }。
callout-enter-term = 我进入{ $term }。
callout-enter-and-request = 我进入{ $term }，并请求预投票。
callout-then = 接着：{ $statement }
callout-more = 之后还有 { $count } 个决定。
callout-older-term = 请求属于{ $theirs }，低于我的{ $own }。
callout-timer-kept = 它的{ $theirs } 低于我的{ $own }，所以我不重置计时器。
callout-higher-term = 我收到了{ $theirs }，高于我原来的{ $own }。
callout-lost-contact = { $all } 个投票者中只有 { $have } 个保持联系，多数派需要 { $need } 个。
callout-no-fetches = { $timeout } 毫秒的计时器触发前，没有多数派向我拉取。
callout-removed = 已提交的配置中，我不再是投票者。
callout-requested = 我被要求不再担任领导者。

## Logs

callout-append = 我追加 { $count } 个{ $entries }。
callout-append-anyway = 规则已改：我仍然追加。
callout-reject = 我拒绝节点 { $node } 的请求。
callout-reject-change = 我拒绝这次成员变更。
callout-change-unfinished = 上一次变更还没有提交。
callout-log-start = 请求从索引 1 开始，没有前一个条目需要匹配。
callout-previous-matches = 前一个条目一致：两份日志的{ $index } 都属于{ $term }。
callout-previous-missing = 它要求{ $index } 属于{ $theirs }，但我那里没有条目。
callout-previous-differs = 它要求{ $index } 属于{ $theirs }，但我那里是{ $own }。
callout-previous-in-snapshot = 前一个条目已在我的快照中，无需检查。
callout-continues-log = 领导者的响应从{ $index } 开始，正好接上我的日志。
callout-diverges = 节点 { $node } 的日志有分歧。
callout-longer-epoch = 它的{ $term } 到达{ $theirs }，而我的在{ $own } 之前就结束了。
callout-unknown-epoch = 我没有{ $term }，所以报告{ $own }，其结束偏移量为 { $end }。
callout-retry = 我从{ $index } 重试。
callout-next-index = 节点 { $node } 拒绝了请求，所以它的 nextIndex 从 { $old } 变为 { $new }。
callout-send-snapshot = 我发送快照。
callout-compacted = 节点 { $node } 需要{ $index }，但我已将其丢弃。
callout-install-snapshot = 我安装领导者的快照。
callout-snapshot-covers = 它涵盖直到{ $index } 的日志。
callout-replace = 我从{ $index } 起替换日志。
callout-conflict = 此处冲突：领导者是{ $theirs }，我原来是{ $own }。
callout-truncate = 我从{ $index } 起截断日志。
callout-leader-lacks = 我在此处的记录属于{ $own }，领导者的日志没有它。
callout-always-truncates = 规则已改：即使没有冲突，我也删除请求之后的所有条目。

## Commits

callout-commit = 我提交{ $index }。
callout-commit-anyway = 规则已改：我仍然提交{ $index }。
callout-no-commit = 我不能提交{ $index }。
callout-commit-unknown = 我还不知道{ $index } 已经提交。
callout-unaware-term = 它属于{ $term }，不是我的{ $own }。
callout-unaware-count = 我只数到它的 { $have } 个副本。
callout-replicated = { $all } 个副本中已有 { $have } 个，达到多数派，且它属于我的{ $own }。
callout-too-few-replicas = { $all } 个副本中只有 { $have } 个，多数派需要 { $need } 个。
callout-earlier-term = { $all } 个副本中已有 { $have } 个，但它属于{ $term }，不是我的{ $own }。
callout-counts-non-voters = 规则已改：算上非投票者共有 { $have } 个副本，我需要 { $need } 个。
callout-learn-commit = 我把{ $index } 标记为已提交。
callout-leader-commit = 领导者告知它已提交到{ $index }。
