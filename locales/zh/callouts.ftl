### What a node says about its decision. A result and its reason have at most 20 words together.

callout-quotation = { $node }：“{ $result }{ $reason }”
callout-speaker = { $node }：{ $result }
callout-changed-rule = 规则已改：

departure-does-not-accept = 规则已改：按标准规则，这里不会接受。
departure-accepts = 规则已改：按标准规则，这里会接受。
departure-does-not-win = 规则已改：按标准规则，此时还不能获胜。
departure-wins = 规则已改：按标准规则，此时已经获胜。
departure-commits-less = 规则已改：按标准规则，不会提交到这里。
departure-commits-more = 规则已改：按标准规则，会提交得更多。
departure-counts-others = 规则已改：按标准规则，计数结果会不同。
departure-acts-differently = 规则已改：按标准规则，节点不会这样做。

## Votes

callout-vote = 投票
callout-pre-vote = 预投票
callout-grant = 我同意节点 { $node } 的{ $vote }请求。
callout-deny = 我拒绝节点 { $node } 的{ $vote }请求。
callout-grant-anyway = 规则已改：我照样同意{ $vote }请求。
callout-log-behind = 它的日志不如我的新
callout-log-ahead = 它的日志比我的新
callout-last-terms = { $verdict }：它的以{ $theirs } 结尾，我的以{ $own } 结尾。
callout-shorter-log = 两份日志都以{ $term } 结尾，但它比我少 { $entries }。
callout-longer-log = 两份日志都以{ $term } 结尾，而它比我多 { $entries }。
callout-their-log-empty = 它的日志是空的，不如我的新。
callout-own-log-empty = 我的日志是空的，所以它的比我的新。
callout-both-logs-empty = 它的日志和我的一样新：都是空的。
callout-equal-logs = 它的日志和我的一样新：末尾都是{ $index }、{ $term }。
callout-only-lengths = 规则已改：只比较日志长度。它有 { $theirs } 个条目，我有 { $own } 个。
callout-only-terms = 规则已改：只比较日志末尾的任期。它的是 { $theirs }，我的是 { $own }。
callout-not-newer = 规则已改：它的日志必须比我的新，但两者一样新。
callout-voted = 我在{ $term } 已经投给了节点 { $node }。
callout-repeated-vote = 我在{ $term } 投的就是它，这次只是重复一遍。
callout-voted-for-self = 我在{ $term } 已经投给了自己。
callout-voted-for-other-disk = 我在{ $term } 已经投过它，但那时它的目录 ID 不同。
callout-other-voter = 请求中的目录 ID 不是我的。
callout-still-leader = 我仍是{ $term } 的领导者。
callout-was-leader = 我当时仍是{ $term } 的领导者。
callout-recent-leader = 我 { $elapsed } 毫秒前刚收到领导者的消息，还没到 { $timeout } 毫秒的超时时间。
callout-recent-restart = 我 { $elapsed } 毫秒前刚重启，领导者的租约可能还没到期。
callout-fetching = 我还在从领导者节点 { $node } 拉取日志。
callout-known-leader = 节点 { $node } 已经在{ $term } 当选。

## Elections

callout-votes = { $count } 张选票
callout-pre-votes = { $count } 张预投票
callout-win = 我在{ $term } 当选了。
callout-win-pre-vote = 我正式发起选举。
callout-await-votes = 我还没有当选。
callout-await-pre-votes = 我还不能发起选举。
callout-lose = 我落选了。
callout-lose-pre-vote = 我没有通过预投票。
callout-rejections = 我需要 { $needed }，但 { $all } 个投票者中已有 { $count } 个拒绝。
callout-tally = 我有 { $tally }，需要 { $need } 张。
callout-enough-votes = 我有 { $tally }，已经过半。
callout-old-voters = 旧投票者
callout-new-voters = 新投票者
callout-joint-tally = 我从{ $voters }那里得到 { $tally }，需要 { $need } 张。
callout-joint-enough-votes = 我在新旧两组投票者中得票都已过半。
callout-joint-rejections = 我需要新旧两个多数派，但拒绝的投票者太多了。
callout-concede = 我退出选举。
callout-step-down = 我退位。
callout-win-and-step-down = 我当选了，但随即退位。
callout-step-down-for = 我得知{ $term } 已开始，于是退位。
callout-resign = 我主动退位。
callout-time-out = 我超时了。
callout-start-election = 我发起{ $term } 的选举。
callout-request-pre-votes = 我请求预投票。
callout-follow = 我在{ $term } 跟随节点 { $node }。
callout-enter-term = 我进入{ $term }。
callout-enter-and-request = 我进入{ $term }，并请求预投票。
callout-then = 接着：{ $statement }
callout-more = 之后还有 { $count } 个决定。
callout-older-term = 请求来自{ $theirs }，而我已经在{ $own } 了。
callout-timer-kept = 请求来自{ $theirs }，而我已经在{ $own } 了，所以不重置计时器。
callout-higher-term = 我刚得知{ $theirs } 已经开始，而我之前还在{ $own }。
callout-lost-contact = 保持联系的投票者只有 { $have } 个，需要 { $need } 个。
callout-no-fetches = { $timeout } 毫秒的计时器触发了，来拉取过的投票者还没过半。
callout-removed = 新配置已提交，我不再是投票者。
callout-requested = 我收到了退位的请求。

## Logs

callout-append = 我追加 { $appended }。
callout-append-anyway = 规则已改：我照样接受请求。
callout-reject = 我拒绝节点 { $node } 的请求。
callout-reject-change = 我拒绝这次成员变更。
callout-change-unfinished = 上一次变更还没有提交。
callout-log-start = 请求从索引 1 开始，前面没有条目需要检查。
callout-previous-matches = 前一个条目对得上：我们在{ $index } 的条目都属于{ $term }。
callout-previous-missing = 它要求{ $index } 的条目属于{ $theirs }，但我在这个位置没有条目。
callout-previous-differs = 它要求{ $index } 的条目属于{ $theirs }，但我的属于{ $own }。
callout-previous-in-snapshot = 前一个条目已在我的快照中，无需检查。
callout-continues-log = 领导者的响应从{ $index } 开始，正好接上我的日志。
callout-diverges = 节点 { $node } 的日志和我的有分歧。
callout-longer-epoch = 它在{ $term } 的记录一直到{ $theirs }，而我的在{ $own } 之前就结束了。
callout-unknown-epoch = 我没有{ $term } 的记录。在我的日志里，{ $own } 在偏移量 { $end } 之前结束。
callout-retry = 我从{ $index } 开始重试。
callout-next-index = 节点 { $node } 拒绝了请求，所以我把它的 nextIndex 从 { $old } 改为 { $new }。
callout-send-snapshot = 我发送快照。
callout-compacted = 节点 { $node } 需要{ $index } 的条目，但我已经丢弃了。
callout-install-snapshot = 我安装领导者的快照。
callout-snapshot-covers = 快照涵盖了到{ $index } 为止的日志。
callout-replace = 我从{ $index } 起覆盖自己的日志。
callout-conflict = 这里有冲突：领导者的条目属于{ $theirs }，我的属于{ $own }。
callout-truncate = 我从{ $index } 起截断日志。
callout-leader-lacks = 我在这里的记录属于{ $own }，而领导者没有这条记录。
callout-always-truncates = 规则已改：即使没有冲突，我也删除请求范围之后的所有条目。

## Commits

callout-commit = 我提交{ $index }。
callout-commit-anyway = 规则已改：我照样提交{ $index }。
callout-no-commit = 我还不能提交{ $index }。
callout-commit-unknown = 我还无法确定{ $index } 是否已提交。
callout-unaware-term = 它属于{ $term }，不是我的当前{ $term_word }。
callout-unaware-count = 据我所知只有 { $have } 个副本。
callout-replicated = 它已复制到多数派，而且属于我的当前{ $term_word }。
callout-too-few-replicas = 据我所知有 { $have } 个副本，需要 { $need } 个。
callout-joint-replicated = 它在新旧两组投票者中都已复制到多数派。
callout-joint-too-few-replicas = 据我所知，{ $voters }中有 { $have } 个副本，需要 { $need } 个。
callout-earlier-term = 它已复制到多数派，但属于{ $term }，不是我的当前{ $term_word }。
callout-counts-non-voters = 规则已改：算上非投票者共有 { $have } 个副本，需要 { $need } 个。
callout-learn-commit = 我把{ $index } 标记为已提交。
callout-leader-commit = 领导者通知我：已提交到{ $index }。
