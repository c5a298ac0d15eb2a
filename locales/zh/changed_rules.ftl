### Counterparts of the messages that a changed rule makes false. `src/text/changed_rules.rs` lists the suffixes.

callout-voted--kept-vote = 规则已改：我投给节点 { $node } 的票在{ $term } 仍然有效。
callout-voted-for-self--kept-vote = 规则已改：我投给自己的票在{ $term } 仍然有效。
callout-tally--quorum = { $all } 张{ $votes }中我有 { $have } 张，法定人数是 { $need }。
callout-lost-contact--quorum = { $all } 个投票者中只有 { $have } 个保持联系，法定人数是 { $need }。
callout-replicated--quorum = { $all } 个副本中已有 { $have } 个，达到法定人数，且它属于我的{ $own }。
callout-too-few-replicas--quorum = { $all } 个副本中只有 { $have } 个，法定人数是 { $need }。

## Separate quorum sizes

raft-pre-vote-won--quorum = { $node } 获得选举法定人数的预投票。它成为{ $term } 的{ GLOSSARY("candidate", "候选人") }，投票给自己并请求{ GLOSSARY("vote", "选票") }。
raft-elected--quorum = { $node } 获得选举法定人数的选票，成为{ $term } 的{ GLOSSARY("leader", "领导者") }，并向其他节点发送 AppendEntries。
event-only-voter--quorum = { $node } 自己的一票就达到选举法定人数，因此立即成为{ $term } 的{ GLOSSARY("leader", "领导者") }。
raft-quorum-lost--quorum = { $node } 在一个{ GLOSSARY("election-timeout", "选举超时") }内未收到提交法定人数的消息。它退位，仍处于{ $term }。
raft-committed--quorum = { $node } 将 commitIndex 推进到 { $index }，因为复制了该条目的节点已达提交法定人数。
raft-older-term--quorum = 拥有{ $index } 的条目的节点已达提交法定人数，但该条目属于{ $term }。{ $node } 必须先让{ $current } 的条目达到提交法定人数，才能提交它。
because-older-term--quorum = 拥有{ $entry } 的节点已达提交法定人数，但它属于旧{ $term_word }，仅凭副本数不能证明它是安全的。{ $leader } 提交本{ $term_word }的首个{ $entry_word }（{ $start }）时才会一并提交它。
answer-too-slow--quorum = 与选举法定人数的节点往返一次至少需要 { $trip } 毫秒，而它的超时最长只有 { $timeout } 毫秒。选票到达之前它就会超时。
violated-high-watermark-on-majority--quorum = 领导者未达提交法定人数就提交了。
headline-replicated--quorum = { $write } 在 { $nodes }上，已达提交法定人数。
brief-elected-alone--quorum = 它自己的一票就达到选举法定人数。
brief-quorum-lost--quorum = { $node } 已宕机。法定人数是 { $need } 个投票者，现在只有 { $left } 个。
brief-bare-quorum--quorum = { $node } 已宕机。剩余 { $left } 个投票者，刚好达到法定人数。
brief-committed--quorum = 复制已达提交法定人数（{ $voters } 个投票者中的至少 { $need } 个），写入已提交。
brief-committed-entry--quorum = { $entry } 的复制已达提交法定人数（{ $voters } 个投票者中的至少 { $need } 个），它已提交。
stall-partitioned--quorum = 分区的任何一侧都没有足够的投票者达到法定人数
stall-disconnected--quorum = 没有投票者能与法定人数的节点双向通信
stall-isolated-leader--quorum = { $node } 仍是领导者，但无法与提交法定人数的节点双向通信
stall-no-successor--quorum = { $node } 与提交法定人数的节点失去联系，而选举尚未产生新的领导者
stall-outdated-log--quorum = { $node } 能联系到选举法定人数的节点，但它的日志不如{ $nodes } 的新
reason-leads--quorum = 该领导者能联系到提交法定人数的节点（{ $voters } 个中至少 { $need } 个）。
reason-minority--quorum = 该节点联系不上领导者，也联系不上选举法定人数的节点。

## Votes

brief-vote-granted--second-vote = { $voter } 在{ $term } 投票给{ $to }。
rejection-own-vote--kept-vote = 它的 votedFor 是它自己，而新任期不会清空 votedFor
rejection-voted--kept-vote = 它的 votedFor 是{ $other }，而新任期不会清空 votedFor
because-votes-cast--kept-vote = 它需要 { $need } 票，但{ $voters } 的 votedFor 是其他节点。它仍有可能赢得之后的选举。
raft-elected--stale-votes = { $node } 已计得足够的选票，其中可能有先前选举的选票。它成为{ $term } 的{ GLOSSARY("leader", "领导者") }，并向其他节点发送 AppendEntries。
preview-late-vote--stale-votes = { $node } 同意投票

## Log comparisons

event-voted-for-older--by-length = { $node } 投票给{ $candidate }，尽管对方的{ GLOSSARY("log", "日志") }（{ $theirs }）不如自己的（{ $ours }）新。投票者只比较长度。
event-voted-for-older--by-term = { $node } 投票给{ $candidate }，尽管对方的{ GLOSSARY("log", "日志") }（{ $theirs }）不如自己的（{ $ours }）新。投票者只比较最后的任期。
event-voted-for-older--logs-compared = { $node } 已经投票给{ $candidate }，因此不再比较{ GLOSSARY("log", "日志") }，直接重复这一票。
event-pre-voted-for-older--by-length = { $node } 同意{ $candidate } 的预投票，尽管对方的{ GLOSSARY("log", "日志") }（{ $theirs }）不如自己的（{ $ours }）新。投票者只比较长度。
event-pre-voted-for-older--by-term = { $node } 同意{ $candidate } 的预投票，尽管对方的{ GLOSSARY("log", "日志") }（{ $theirs }）不如自己的（{ $ours }）新。投票者只比较最后的任期。
rejection-log-behind--by-length = 候选人的{ GLOSSARY("log", "日志") }（{ $theirs }）比自己的（{ $ours }）短
rejection-log-behind--strictly-newer = 候选人的{ GLOSSARY("log", "日志") }（{ $theirs }）不比自己的（{ $ours }）更新

## Election timers

reason-follows--no-reset = 该节点跟随{ $leader }，但领导者的请求不会重置它的计时器。
reason-follows--reset-on-acceptance = 该节点跟随{ $leader }，每次接受领导者的请求都会重置计时器。
raft-heartbeats--no-reset = { $node } 向 { $count } 个节点发送心跳。心跳不会重置选举计时器。

## Replication and commits

raft-matched--unverified-match = { $node } 假定{ $follower } 的{ GLOSSARY("log", "日志") }直到{ $index } 都与自己一致，并更新 matchIndex。
raft-committed--unverified-match = { $node } 将 commitIndex 推进到 { $index }，因为已有足够多的 matchIndex 达到该索引。
raft-older-term--unverified-match = 已有足够多的 matchIndex 达到{ $index }，但该条目属于{ $term }。{ $node } 只会把它与{ $current } 的条目一并提交。
brief-committed--unverified-match = 领导者假定 { $voters } 个投票者中至少 { $need } 个已有该写入，因此提交了它。
brief-committed-entry--unverified-match = 领导者假定 { $voters } 个投票者中至少 { $need } 个已有{ $entry }，因此提交了它。
raft-committed--self-count = { $node } 将 commitIndex 推进到 { $index }，因为已有足够多的节点拥有该条目。即使已不是投票者，领导者也把自己计算在内。
brief-committed--observers = 包括观察者在内，至少 { $need } 个节点已有该写入，写入已提交。
brief-committed-entry--observers = 包括观察者在内，至少 { $need } 个节点已有{ $entry }，它已提交。
brief-committed--self-count = 包括领导者在内，至少 { $need } 个节点已有该写入，写入已提交。
brief-committed-entry--self-count = 包括领导者在内，至少 { $need } 个节点已有{ $entry }，它已提交。
raft-older-term--on-all = { $index } 的条目已在足够多的节点上，但它属于{ $term }。它会随{ $current } 的条目提交，或在每个节点都有{ $node } 的全部旧条目后提交。
because-older-term--on-all = { $entry } 已在足够多的节点上，但它属于旧{ $term_word }。它会随{ $leader } 在{ $start } 的{ $entry_word }提交，或在每个节点都有此前的全部日志后提交。
answer-entry-older--on-all = 它属于旧{ $term_word }，将与{ $term } 的条目一起提交，或在所有节点都拥有领导者之前的全部条目时提交。
raft-commit-learned--unverified-commit = { $node } 将 commitIndex 推进到{ $index }，但并未确认自己的{ GLOSSARY("log", "日志") }与领导者一致。
raft-up-to-date--always-truncates = { $node } 无需追加条目，也不保留该请求之后的未提交条目。最后索引为 { $last }。
preview-truncates--always-truncates = { $node } 截断日志

## Membership changes and leadership transfer

raft-members--committed-configuration = { $node } 在{ $index } 追加新配置，它在{ GLOSSARY("committed", "已提交") }之后才生效。{ $members }
raft-joint-voters--one-majority = { $old } 与{ $voters } 合为一组投票者，其中任一{ GLOSSARY("majority", "多数派") }即可决定。
raft-transfer-waits--early-transfer = { $node } 开始将领导权转移给{ $to }，并停止接受命令。它不等待对方追上日志。
raft-timeout-now-sent--early-transfer = 无论{ $to } 的{ GLOSSARY("log", "日志") }是否最新，{ $node } 都向它发送 TimeoutNow。

## A timer that is fired by hand

brief-timeout--forced = { $node } 被强制超时，发起选举。
brief-pre-vote-starts--forced = { $node } 被强制超时。它请求预投票，仍留在 { $term }。
raft-pre-vote-starts--forced = { $node } 成为预候选人并请求预投票，仍处于{ $term }。
raft-election-starts--forced = { $node } 成为{ $term } 的{ GLOSSARY("candidate", "候选人") }，投票给自己并请求{ GLOSSARY("vote", "选票") }。
raft-election-restarts--forced = { $node } 在{ $term } 重新发起选举，投票给自己并请求{ GLOSSARY("vote", "选票") }。
raft-quorum-lost--forced = { $node } 自上次检查以来联系到的投票者太少。它退位，仍处于{ $term }。
raft-no-vote--forced = { $node } 不是投票者，因此不发起选举。
kraft-fetch-timeout--forced = { $node } 不再跟随{ $leader }。它成为预候选人并请求预投票，仍处于{ $epoch }。
kraft-named-successor--forced = 领导者已退位。{ $node } 成为预候选人并请求预投票，仍处于{ $epoch }。
kraft-election-expired--forced = { $node } 放弃本次选举，重新成为预候选人并请求预投票。
kraft-pre-vote-starts--forced = { $node } 成为预候选人并请求预投票，仍处于{ $epoch }。
kraft-pre-vote-expired--forced = { $node } 放弃预投票，进入未关联状态，仍处于{ $epoch }。
kraft-quorum-lost--forced = { $node } 从{ $epoch } 退位。
kraft-request-timed-out--forced = { $node } 放弃发给{ $peer } 的请求，可以重试。
kraft-backoff-over--forced = { $node } 结束对{ $peer } 的重试退避。
kraft-high-watermark--any-epoch = { $node } 把高水位设为 { $to }，并将该偏移量之前的记录都视为已提交。
kraft-fetch-timeout--no-pre-votes = { $node } 的拉取计时器触发，于是不再跟随{ $leader }。
kraft-named-successor--no-pre-votes = 领导者已退位，轮到{ $node } 发起选举。
kraft-election-expired--no-pre-votes = { $node } 还没获胜，选举计时器就触发了。
kraft-pre-vote-starts--no-pre-votes = { $node } 的选举计时器已触发，而它没有可跟随的领导者。
kraft-named-successor--second-role = 该领导者已退位，于是{ $node } 成为预候选人并请求预投票。
kraft-pre-vote-starts--second-role = { $node } 随后成为预候选人并请求预投票。
event-timer-kept--reset-on-any-request = { $rejection }
kraft-shutdown-expired--forced = { $node } 未完成优雅关闭，直接停止。

event-election-lost--pre-vote = { $node } 收到的拒绝过多，无法通过预投票。它仍处于{ $term }，并等待{ GLOSSARY("election-timeout", "选举超时") }。
rejection-leader-active--leases = 在最小{ GLOSSARY("election-timeout", "选举超时") }内有{ GLOSSARY("leader", "领导者") }处于活动状态，或它重启过
raft-ignored--leases = { $node } 忽略{ $from } 在{ $term } 的 RequestVote，因为在最小{ GLOSSARY("election-timeout", "选举超时") }内有{ GLOSSARY("leader", "领导者") }处于活动状态，或它重启过。
raft-heartbeats--read = { $node } 向 { $count } 个节点发送心跳，以确认自己仍是领导者。
raft-heartbeats--unscheduled = { $node } 向 { $count } 个节点发送心跳。
