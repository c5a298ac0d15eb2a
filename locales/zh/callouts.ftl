### What a node says about its decision. A result and its reason have at most 20 words together.

callout-quotation = { $node }：“{ $result }{ $reason }”
callout-changed-rule = 按修改后的规则，
callout-ignores-rule = 不过规则改了，我不再受这条限制。

departure-does-not-accept = 如果按标准规则，这个请求不会通过。
departure-accepts = 如果按标准规则，这个请求本可以通过。
departure-does-not-win = 如果按标准规则，这些票还不够。
departure-wins = 如果按标准规则，票数已经够了。
departure-commits-less = 如果按标准规则，日志还不会提交到这个位置。
departure-commits-more = 如果按标准规则，此时已经能提交更多日志了。
departure-counts-others = 如果按标准规则，对这些回复的统计会有所不同。
departure-other-role = 如果按标准规则，该节点不会是现在这个角色。
departure-other-term = 如果按标准规则，该节点此时会处于另一个{ $term_word }。
departure-other-log = 如果按标准规则，该节点的日志不会是现在这样。
departure-other-next-index = 如果按标准规则，会从另一个索引开始重试。
departure-does-not-answer = 如果按标准规则，现在还不会答复客户端。

## Votes

callout-vote = 投票
callout-pre-vote = 预投票
callout-grant = 我同意节点 { $node } 的{ $vote }请求。
callout-deny = 我拒绝节点 { $node } 的投票请求。
callout-deny-pre-vote = 我拒绝节点 { $node } 的预投票请求。
callout-log-behind = 它的日志不如我的新
callout-log-ahead = 它的日志比我的新
callout-last-terms = { $verdict }：它的最后一条属于{ $theirs }，我的属于{ $own }。
callout-shorter-log = 双方日志的最后一条都属于{ $term }，但它比我少 { $entries }。
callout-longer-log = 双方日志的最后一条都属于{ $term }，而它还比我多 { $entries }。
callout-their-log-empty = 它的日志是空的，不如我的新。
callout-lost-log = 我重启时丢了日志。
callout-lost-entries = 我重启时丢了一部分日志。
callout-own-log-empty = 它的日志比我的新，我的还是空的。
callout-both-logs-empty = 它的日志和我的一样新：都是空的。
callout-equal-logs = 它的日志和我的一样新：最后一条都在{ $index }，都属于{ $term }。
callout-only-lengths = 按修改后的规则，只比日志长短：它有 { $theirs } 个条目，我有 { $own } 个。
callout-only-terms = 按修改后的规则，只看日志末尾的任期，不看长短：双方都是{ $term }。
callout-not-newer = 按修改后的规则，它的日志必须比我的新，一样新还不够。
callout-voted = 我在{ $term } 已经投给了节点 { $node }。
callout-repeated-vote = 我在{ $term } 投的就是它，这次只是重复一遍。
callout-voted-for-self = 我在{ $term } 已经投给了自己。
callout-voted-for-other-disk = 我在{ $term } 已经投过它，但那时它的目录 ID 不同。
callout-other-voter = 请求里的目录 ID 和我的对不上。
callout-still-leader = 我仍是{ $term } 的领导者。
callout-was-leader = 我当时仍是{ $term } 的领导者。
callout-recent-leader = 我 { $elapsed } 毫秒前刚收到领导者的消息，还没到 { $timeout } 毫秒的超时时间。
callout-recent-restart = 我 { $elapsed } 毫秒前刚重启，领导者的租约可能还没到期。
callout-fetching = 节点 { $node } 是领导者，我还在从它那里拉取日志。
callout-known-leader = 节点 { $node } 已经在{ $term } 当选。

## Elections

callout-votes = { $count } 票
callout-pre-votes = { $count } 票
callout-win = 我在{ $term } 当选了。
callout-win-pre-vote = 预投票通过了，我正式发起选举。
callout-await-votes = 我还没有当选。
callout-await-pre-votes = 预投票还没通过，我不能发起选举。
callout-lose = 我落选了。
callout-lose-pre-vote = 我没有通过预投票。
callout-rejections = 我需要 { $needed }，可 { $all } 个投票者中已经有 { $count } 个拒绝了我。
callout-tally = 需要 { $need } 票，我才拿到 { $tally }。
callout-counted-once = 我已经有节点 { $node } 的选票了，它只算一次。
callout-no-votes = 需要 { $needed }，我还一票都没有。
callout-enough-votes = 我拿到了 { $tally }，已经过半。
callout-enough-pre-votes = 过半的节点同意了，现在我需要正式的选票。
callout-sole-vote = 我只需要 { $tally }，现在已经拿到了。
callout-old-voters = 旧配置
callout-new-voters = 新配置
callout-joint-tally = 我在{ $voters }中还差 { $tally }。
callout-joint-enough-votes = 我在新旧两个配置中的得票都已过半。
callout-joint-rejections = 我得在新旧两个配置中都过半，可拒绝我的节点太多了。
callout-concede = 我退出这次选举。
callout-conceded = 我刚刚退出了选举。
callout-step-down = 我不再担任领导者。
callout-win-and-step-down = 我虽然当选了，却得马上退位。
callout-step-down-for = { $term } 已经开始，所以我退位了。
callout-resign = 我主动退位。
callout-time-out = 我超时了。
callout-after-timeout = 计时器超时了，所以{ $statement }
callout-start-election = 我发起{ $term } 的选举。
callout-request-pre-votes = 我发起预投票。
callout-follow = 我开始跟随{ $term } 的领导者节点 { $node }。
callout-enter-term = 我进入了{ $term }。
callout-enter-and-request = 我进入{ $term }，并发起预投票。
callout-then = 接着：{ $statement }
callout-more = 之后还有 { $count } 个决定。
callout-older-term = 这是{ $theirs } 的请求，而我已经进入{ $own } 了。
callout-timer-kept = 这是{ $theirs } 的请求，而我已进入{ $own }。过期的请求不会重置我的计时器。
callout-higher-term = 我原本在{ $own }，现在得知{ $theirs } 已经开始了。
callout-lost-contact = { $have ->
        [0] 我得和 { $need } 个投票者保持联系，现在一个也联系不上。
       *[other] 我得和 { $need } 个投票者保持联系，现在只剩 { $have } 个。
    }
callout-no-fetches = { $timeout } 毫秒的计时结束了，来拉取过日志的投票者还没过半。
callout-removed = 新配置已提交，我不再是投票者。
callout-requested = 有人要求我让出领导权。

## Logs

callout-append = 我追加了 { $appended }。
callout-ignore-response = 我忽略节点 { $node } 的响应。
callout-old-election = 它针对的是{ $theirs } 的选举，而我已经进入{ $own } 了。
callout-old-response = 它来自{ $theirs }，而我已经进入{ $own } 了。
callout-known-match = 我已经知道它的日志到{ $index } 为止与我的一致。
callout-no-longer-leader = 我已经不是领导者了。
callout-not-awaited = 我已经不再等它了。
callout-keep-log = 我的日志保持不变。
callout-has-entries = 这些条目我都有了；只有出现冲突，才会删除后面的条目。
callout-reject = 我拒绝节点 { $node } 的请求。
callout-reject-change = 我拒绝这次成员变更。
callout-change-unfinished = 上一次变更还没有提交。
callout-log-start = 请求从索引 1 开始，前面没有条目需要检查。
callout-previous-matches = 前一个条目对得上：在{ $index } 处，我和领导者的条目都属于{ $term }。
callout-previous-missing = 我的日志在{ $index } 处本该有{ $theirs } 的条目，可那里是空的。
callout-previous-differs = { $index } 处本该是{ $theirs } 的条目，我的却属于{ $own }。
callout-previous-in-snapshot = 前一个条目已在我的快照中，无需检查。
callout-continues-log = Fetch 响应中的记录从{ $index } 开始，正好接上我的日志。
callout-diverges = 节点 { $node } 的日志和我的不一致。
callout-longer-epoch = 它在{ $term } 的记录一直到{ $theirs }，我的在{ $own } 之前就结束了。
callout-unknown-epoch = 我没有{ $term } 的记录，而{ $own } 的记录在偏移量 { $end } 之前就结束了。
callout-no-such-epoch = 它的最后一条记录属于{ $term }，而我没有这么早的记录。
callout-retry = 我从{ $index } 开始重发日志。
callout-next-index = 节点 { $node } 拒绝了请求，所以我把它的 nextIndex 从 { $old } 改为 { $new }。
callout-send-snapshot = 我改为发送快照。
callout-compacted = 节点 { $node } 需要{ $index } 处的条目，可这一条我已经删掉了。
callout-install-snapshot = 我安装了领导者发来的快照。
callout-snapshot-covers = 它涵盖{ $index } 及之前的日志。
callout-replace = 我覆盖了从{ $index } 开始的日志。
callout-conflict = 在这个位置，领导者的条目属于{ $theirs }，我原来的却属于{ $own }。
callout-truncate = 我截掉了从{ $index } 开始的日志。
callout-leader-lacks = 这个位置原有一条{ $own } 的记录，领导者的日志里却没有。
callout-always-truncates = 按修改后的规则，即使没有冲突，请求范围之后的条目也要全部删除。

## Commits

callout-commit = 我把日志提交到了{ $index }。
callout-no-commit = { $index } 处的日志还不能提交。
callout-commit-unknown = 我还无法确定{ $index } 处的日志是否已提交。
callout-unaware-term = 它是早先在{ $term } 写入的，光看副本数还不能下结论。
callout-unaware-count = 据我所知只有 { $have } 个副本。
callout-replicated = 这一条是当前{ $term_word }写入的，而且已经复制到多数派。
callout-too-few-replicas = 需要 { $need } 个副本，目前只确认了 { $have } 个。
callout-no-replicas = 据我所知，还没有投票者保存它。
callout-joint-replicated = 这一条在新旧配置中都已复制到多数派。
callout-joint-too-few-replicas = 在{ $voters }中，保存了这一条的节点还没过半，还差 { $count } 个。
callout-earlier-term = 它虽然已复制到多数派，却是{ $term } 写入的，不属于当前{ $term_word }。
callout-counts-non-voters = 按修改后的规则，非投票者也算数：需要 { $need } 个副本，现有 { $have } 个。
callout-learn-commit = 我跟着把日志提交到{ $index }。
callout-leader-commit = 领导者说，{ $index } 及之前的日志都已提交。
