## Navigation

practice-title = 练习
practice-intro = 题目根据模拟过程生成。你在哪条规则上出错，之后就会多考哪条。
practice-keywords = 练习 习题 测验 考试 作业 练习卷 practice
practice-kinds = 题型
practice-election = 选举
practice-commit = 提交
practice-bug = 找出错误
practice-number = 第 { $seed } 题
practice-bad-link = 无法打开此练习链接
practice-bad-kind = “{ $value }”不是有效的题型。请使用 node、vote、append、election、commit 或 bug。
practice-bad-seed = “{ $value }”不是有效的题号（种子）。请使用 0 到 { $max } 之间的整数。
practice-bad-count = “{ $value }”不是有效的题目数量。请使用 1 到 { $max } 之间的整数。
practice-no-problem = 用种子 { $seed } 无法生成题目，请换一个。

## Statements

practice-vote-question = 你会投这一票吗？
practice-vote-task = 你是收到该请求的节点。请决定如何响应，并给出处理后的 currentTerm。
practice-append-question = 你会接受这些条目吗？
practice-append-task = 你是收到该请求的跟随者。请决定如何响应，并给出处理后的状态。图 2 中的“最后一个新条目”指请求中的最后一个条目。
practice-election-question = 哪些节点能成为领导者？
practice-election-task = 当前没有领导者。请逐个判断运行中的节点：如果只有它是候选人，且任期比其他节点都高，能否当选？假定这些节点之间通信正常，已崩溃的节点不会重启。
practice-commit-question = 这个领导者能提交到哪里？
practice-commit-task = 你是收到该响应的领导者。请更新 matchIndex，然后在规则允许的范围内尽量推进 commitIndex。
practice-bug-question = 哪个事件违反了规则？
practice-bug-task = 这次模拟禁用了一条规则，五个事件中恰有一个结果有误。请选出该事件，并指出它违反了哪条规则。
practice-assumptions = 集群有五个节点。请依据 Raft 论文图 2 的规则作答。日志条目上的数字表示任期。
practice-node = 节点 { $node }
practice-node-crashed = 节点 { $node }（已崩溃）
practice-receiver = 节点 { $node }（{ $role }）
practice-request = 来自节点 { $node } 的 { $name }
practice-response = 节点 { $node } 的 AppendEntries 响应（请求中的条目到索引 { $index } 为止）
practice-event = 事件 { $number }
practice-result = 结果
practice-entries = 请求

## The answer form

practice-your-answer = 你的答案
practice-field-reply = 响应
practice-field-term = 处理后的 currentTerm
practice-field-log = 处理后日志中的任期
practice-field-commit = 处理后的 commitIndex
practice-field-winners = 能当选的节点
practice-field-event = 结果有误的事件
practice-field-rule = 违反的规则
practice-grant = 同意
practice-accept = 接受
practice-reject = 拒绝
practice-need-option = 请选择一项。
practice-need-node = 请至少选择一个节点。
practice-check = 检查答案
practice-skip = 跳过
practice-next = 下一题

## Feedback

practice-correct = 回答正确。
practice-incorrect = 回答有误。
practice-given = 你的答案：{ $answer }
practice-rule = 起决定作用的规则
practice-missed = 需要复习的规则
practice-rule-own-term = 领导者只能把 commitIndex 推进到当前任期的条目处。
practice-rule-majority = 领导者必须确认过半节点都保存了某个条目，才能提交它。
practice-rule-votes = 候选人需要获得过半节点的选票。
practice-replay = 重播
practice-open = 在模拟器中打开这次模拟
practice-progress = 你的进度：共 { $total } 题，答对 { $correct } 题
practice-score = 共 { $total } 题，答对 { $correct } 题
practice-review = 之后的题目会更多地考查这条规则。
practice-not-saved = 浏览器存储已满、被禁用或无法读取，进度未能保存。离开本页后，进度将丢失。

## Explanations

practice-why-adopts = 请求的任期（{ $term }）高于 currentTerm（{ $own }），因此节点先进入任期 { $term } 并清空 votedFor。
practice-why-stale = 请求的任期（{ $term }）低于 currentTerm（{ $own }），因此节点必须拒绝请求，自己的任期不变。
practice-why-voted = 节点在任期 { $term } 已投票给节点 { $voted }，因此必须拒绝请求。
practice-why-own-vote = 节点在任期 { $term } 已投票给自己，因此必须拒绝请求。
practice-why-old-own-vote = 节点虽然给自己投过票，但那一票只在任期 { $own } 有效。候选人的日志至少与投票者的一样新，因此投票者同意投票。
practice-voted-for-self = 投给了自己
practice-why-repeated = 节点在任期 { $term } 的那一票本来就投给了这个候选人（节点 { $voted }），而且对方的日志至少和自己的一样新，所以再次同意投票。
practice-why-new-term = 之前投给节点 { $voted } 的那一票只在任期 { $own } 有效。候选人的日志至少与投票者的一样新，因此投票者同意投票。
practice-why-older = 候选人最后一个条目的任期是 { $term }，而投票者的是 { $own }。比较日志要先看任期再看长度，所以投票者必须拒绝请求。
practice-why-newer = 候选人最后一个条目的任期是 { $term }，投票者的是 { $own }。比较日志要先看任期再看长度，所以投票者同意投票。
practice-why-shorter = 双方最后一个条目的任期都是 { $term }，但 lastLogIndex（{ $index }）小于投票者的最后索引（{ $own }），因此投票者必须拒绝请求。
practice-why-long-enough = 双方最后一个条目的任期都是 { $term }，且 lastLogIndex（{ $index }）不小于投票者的最后索引（{ $own }），因此投票者同意投票。
practice-why-missing = 跟随者的日志只到索引 { $own }，在 prevLogIndex（{ $index }）处没有条目，因此必须拒绝请求。
practice-why-mismatch = 跟随者在 prevLogIndex（{ $index }）处的条目任期为 { $own }，而 prevLogTerm 是 { $term }，因此必须拒绝请求。
practice-why-conflict = 一致性检查通过。在索引 { $index } 处，跟随者的条目任期为 { $own }，而请求中的条目任期为 { $term }，两者冲突。所以跟随者删除该条目及其后的所有条目，再追加新条目。
practice-why-known = 一致性检查通过，且跟随者已有请求中的所有条目。既然没有冲突，整份日志（到索引 { $index } 为止）就必须原样保留。
practice-why-appends = 跟随者在 prevLogIndex（{ $index }）处的条目任期为 { $term }，与 prevLogTerm 相同。跟随者接受请求，并追加自己缺少的条目。
practice-why-unchanged = 既然拒绝了请求，日志和 commitIndex 就都不变。
practice-why-commit-min = leaderCommit 是 { $commit }，请求中最后一个条目的索引是 { $last }。跟随者取两者中较小的，把 commitIndex 设为 { $own }。
practice-why-commit-same = leaderCommit（{ $commit }）没有超过跟随者的 commitIndex，所以 commitIndex 仍为 { $own }。
practice-why-stored = 节点 1 至 5 的 matchIndex 现在是 { $indexes }（领导者按自己最后一个条目的索引算）。至少三个节点都达到的最高索引是 N = { $index }。
practice-why-no-majority = N 没有超过 commitIndex，所以 commitIndex 仍为 { $commit }。
practice-why-old-term = 该条目属于任期 { $term }，而 currentTerm 是 { $own }，因此 commitIndex 必须保持为 { $commit }。
practice-why-commits = 该条目属于当前任期（{ $term }），因此 commitIndex 推进到 { $index }。
practice-why-indirect = 该条目属于当前任期（{ $term }），因此 commitIndex 推进到 { $index }。前面那些旧任期的条目也随之提交。
practice-why-election = 即使有节点崩溃，候选人仍需要三票。投票者先比较最后一个条目的任期，再比较日志长度。
practice-why-wins = 节点 { $node }（最后任期 { $term }，最后索引 { $index }）获得自己和{ $voters } 的选票，可以当选。
practice-why-loses = 节点 { $node }（最后任期 { $term }，最后索引 { $index }）只获得自己和{ $voters } 的选票。
practice-why-alone = 节点 { $node }（最后任期 { $term }，最后索引 { $index }）只获得自己的一票。
practice-why-bug = 节点 { $node } 在事件 { $number } 中违反了这条规则。

## Worksheets

practice-worksheet = 练习卷
practice-key = 参考答案
practice-make-worksheet = 生成练习卷
practice-first = 起始题号
practice-count = 题目数量
practice-update = 更新
practice-print = 打印
practice-student = 姓名

## Play a node

practice-play = 扮演节点
practice-play-question = 你能替一个节点做决定吗？
practice-play-task = 你只能看到自己的状态和收到的消息。
practice-opening = 前面都是看节点做决定，现在轮到你了：先当跟随者，再当候选人，最后当领导者。你要做 { $count } 个决定，而且只能看到自己的状态和收到的消息。
practice-opening-help = 要用的规则前面都学过。拿不准可以看提示，每题答完还有讲解。
practice-start = 开始
practice-skip-step = 跳过这一步
practice-another-run = 再玩一次
practice-no-worksheet = “扮演节点”的每道题都会透露上一题的答案，所以不提供练习卷。
practice-run-position = 你是节点 { $node } · 第 { $number } 题，共 { $count } 题
practice-run-score = 你做了 { $total } 个决定，做对了 { $correct } 个。
practice-run-over = 现在从整个集群的视角重看这次模拟，刚才看不到的网络分区和消息丢失，这回都能看到。
practice-continue = 继续
practice-timed-out = 你超时了，于是在任期 { $term } 投票给了自己，并向其他节点请求投票。
practice-written = 你追加了客户端命令，日志已写到索引 { $index }。
practice-role = 角色
practice-field-role = 处理后的角色
practice-field-next = 处理后它的 nextIndex
practice-why-counted = 算上自己的一票，你现在有 { $votes } 票，但要 3 票才能当选，所以你仍是候选人。
practice-why-rejected = 对方虽然拒绝了，但任期并不比你高，所以选举继续。你仍有 { $votes } 票，需要 3 票。
practice-why-duplicate = 节点 { $node } 的响应重复送达了。每个节点只算一票，所以你仍只有 { $votes } 票。
practice-why-elected = 算上自己的一票，你现在有 { $votes } 票，已经过半，所以你是任期 { $term } 的领导者。
practice-why-backtracks = 节点 { $node } 缺少你日志中索引 { $index } 处的条目，所以要把它的 nextIndex 减到 { $index }，下次请求就会带上该条目，并改为检查前一个条目。
practice-why-steps-down = 响应的任期是 { $term }，而你的是 { $own }，说明已经有了新的选举，所以你要进入新任期并成为跟随者。

## Answering on the stage

practice-ask-vote = 节点 { $node } 请你投它一票。你同意吗？
practice-ask-append = 节点 { $node } 发来了条目。你接受吗？
practice-ask-commit = 节点 { $node } 确认收到了条目。你能提交到哪里？
practice-ask-next = 节点 { $node } 拒绝了你的请求。该从哪个条目开始重发？
practice-ask-tally = 节点 { $node } 回复了你的投票请求。你现在是什么角色？
practice-ask-role = 节点 { $node } 拒绝了你的请求。你现在是什么角色？
practice-ask-term = 处理之后，你的 currentTerm 是多少？
practice-ask-log = 处理之后，你的日志中有哪些条目？
practice-ask-follower-commit = 处理之后，你的 commitIndex 是多少？
practice-ask-rule = 这个事件违反了哪条规则？
practice-confirmed = { $field }：{ $value }
practice-your-log = 你
practice-node-selected = 节点 { $node }（已选）
practice-outcome = 结果：{ $values }
practice-help-log = 请在表中排出处理后的日志。点击请求中的条目即可追加；点击自己的条目，会删除它和后面的所有条目。再点一次可撤销。
practice-help-commit = 表中显示的是收到这个响应之前各跟随者的进度。
practice-help-follower-commit = 你的 commitIndex 要向领导者看齐，但不能超过请求中最后一个条目的索引，也不能后退。
practice-help-election = 请选出所有能当选的节点。条目上的数字表示任期。
practice-hint-vote = 请求的任期比你的低就拒绝，比你的高就进入该任期。每个任期只投给一个候选人。投票前还要比较双方的最后一个条目：对方条目的任期必须更高，或者任期相同且索引不比你的小。
practice-hint-append = 请求的任期比你的低就拒绝，比你的高就进入该任期。前一个条目的索引和任期都对得上，才能接受。如有条目冲突（索引相同、任期不同），就连同后面的一起删除，再追加缺少的条目。最后提交到请求给出的提交索引处，但不能超过请求的最后一个条目。
practice-hint-commit = 算上你自己和刚响应的节点，看看哪些条目至少有三个副本，再找出其中最后一个。如果它属于当前任期，就可以连同之前的条目一起提交。
practice-hint-election = 算上自己的一票，候选人需要三票。投票者会比较双方的最后一个条目：如果自己那条的任期更高，或任期相同而索引更大，就拒绝投票。
practice-hint-role = 任何节点发现更高的任期，都要进入该任期并成为跟随者。候选人得到三个不同节点的选票即成为领导者。已计入的票显示在你的节点上方。
practice-hint-next = nextIndex 表示你估计跟随者从哪个位置起缺少条目。一致性检查每失败一次，就把它减一。
practice-counterexample = 看看没有这条规则会怎样
practice-for-sender = 节点 { $node }：{ $value }
practice-node-down = 节点 { $node }，已崩溃
practice-keys = 用 Tab 切换行，用 ← 和 → 切换条目。
