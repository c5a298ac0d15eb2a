### Counterparts of the messages that a changed rule makes false. `src/text/changed_rules.rs` lists the suffixes.

callout-voted--kept-vote = 按修改后的规则，我之前投给节点 { $node } 的票在{ $term } 仍然有效。
callout-voted-for-self--kept-vote = 按修改后的规则，我之前投给自己的票在{ $term } 仍然有效。
callout-enough-votes--quorum = 我拿到了 { $tally }，达到了法定人数。
callout-replicated--quorum = 它是当前{ $term_word }写入的，副本也够数了。
callout-replicated--unverified-match = 它是当前{ $term_word }写入的，而且我假定副本已经够数。
callout-joint-replicated--unverified-match = 我假定它在新旧两个配置中都已复制到多数派。
callout-earlier-term--unverified-match = 我假定副本已经够数，但它是{ $term } 写入的，不属于当前{ $term_word }。
callout-earlier-term--quorum = 副本虽然够了，但它是{ $term } 写入的，不属于当前{ $term_word }。
callout-earlier-term--observers = 副本虽然够了，但它是{ $term } 写入的，不属于当前{ $term_word }。
callout-earlier-term--self-count = 副本虽然够了，但它是{ $term } 写入的，不属于当前{ $term_word }。

## Separate quorum sizes

raft-pre-vote-won--quorum = { $node } 的预投票已达选举法定人数。它成为{ $term } 的{ GLOSSARY("candidate", "候选人") }，投票给自己并请求{ GLOSSARY("vote", "选票") }。
raft-elected--quorum = { $node } 得票达到选举法定人数，成为{ $term } 的{ GLOSSARY("leader", "领导者") }，并向其他节点发送 AppendEntries。
event-only-voter--quorum = { $node } 自己的一票就达到选举法定人数，因此立即成为{ $term } 的{ GLOSSARY("leader", "领导者") }。
raft-quorum-lost--quorum = { $node } 在一个{ GLOSSARY("election-timeout", "选举超时") }内联系到的节点不足提交法定人数。它退位，仍处于{ $term }。
raft-committed--quorum = { $node } 将 commitIndex 推进到 { $index }，因为复制了该条目的节点已达提交法定人数。
raft-older-term--quorum = 拥有{ $index } 的条目的节点已达提交法定人数，但该条目属于{ $term }。{ $node } 必须先让{ $current } 的条目达到提交法定人数，才能提交它。
because-older-term--quorum = 拥有{ $entry } 的节点已达提交法定人数，但它属于之前的{ $term_word }，仅凭副本数不能证明它是安全的。{ $leader } 提交本{ $term_word }的首个{ $entry_word }（{ $start }）时才会一并提交它。
answer-too-slow--quorum = 与选举法定人数的节点往返一次至少需要 { $trip } 毫秒，而它的超时最长只有 { $timeout } 毫秒。选票到达之前它就会超时。
violated-high-watermark-on-majority--quorum = 领导者提交了副本数未达提交法定人数的数据。
headline-replicated--quorum = { $write } 已写入 { $nodes }，达到了提交所需的法定人数。
headline-mixed-replicated--quorum = { $write } 已保存在 { $count } 个节点上，其中的投票者已达提交法定人数。
brief-elected-alone--quorum = 它自己的一票就达到选举法定人数。
brief-bare-quorum--quorum = { $node } 已宕机。剩余 { $left } 个投票者，刚好达到法定人数。
brief-committed--quorum = 这次写入的副本数已达提交法定人数，领导者将它提交。
brief-committed-entry--quorum = { $entry } 的副本数已达提交法定人数，领导者将它提交。
stall-partitioned--quorum = 分区的任何一侧都凑不齐法定人数
stall-disconnected--quorum = 没有哪个投票者能双向连通足够的节点来凑齐法定人数
stall-isolated-leader--quorum = { $node } 仍是领导者，但能与它双向通信的节点不足提交法定人数
stall-no-successor--quorum = { $node } 能联系到的节点不足提交法定人数，而新的领导者还没选出
stall-outdated-log--quorum = { $node } 能联系到的节点已达选举法定人数，但它的日志不如{ $nodes } 的新
reason-leads--quorum = 在 { $voters } 个投票者中，该领导者能联系到的已达提交法定人数。
reason-minority--quorum = 该节点联系不上领导者，能联系到的节点也不足选举法定人数。

## Votes

brief-vote-granted--second-vote = { $voter } 投票给{ $to }。
rejection-own-vote--kept-vote = 它曾投票给自己，而新任期不会清空 votedFor
rejection-voted--kept-vote = 它曾投票给{ $other }，而新任期不会清空 votedFor
because-votes-cast--kept-vote = 它需要 { $need } 票，但{ $voters } 的 votedFor 仍是其他节点。它仍有可能赢得之后的选举。
raft-elected--stale-votes = { $node } 已计得足够的选票，其中可能有先前选举的选票。它成为{ $term } 的{ GLOSSARY("leader", "领导者") }，并向其他节点发送 AppendEntries。
preview-late-vote--stale-votes = 投出赞成票

## Log comparisons

event-voted-for-older--by-length = { $node } 投票给{ $candidate }，尽管对方的{ GLOSSARY("log", "日志") }（{ $theirs }）不如自己的（{ $ours }）新。投票者只比较长度。
event-voted-for-older--by-term = { $node } 投票给{ $candidate }，尽管对方的{ GLOSSARY("log", "日志") }（{ $theirs }）不如自己的（{ $ours }）新。投票者只比较最后的任期。
event-voted-for-older--logs-compared = { $node } 已经投票给{ $candidate }，因此不再比较{ GLOSSARY("log", "日志") }，直接重复这一票。
event-pre-voted-for-older--by-length = { $node } 同意{ $candidate } 的预投票，尽管对方的{ GLOSSARY("log", "日志") }（{ $theirs }）不如自己的（{ $ours }）新。投票者只比较长度。
event-pre-voted-for-older--by-term = { $node } 同意{ $candidate } 的预投票，尽管对方的{ GLOSSARY("log", "日志") }（{ $theirs }）不如自己的（{ $ours }）新。投票者只比较最后的任期。
rejection-log-behind--by-length = 候选人的{ GLOSSARY("log", "日志") }（{ $theirs }）比自己的（{ $ours }）短
rejection-log-behind--strictly-newer = 候选人的{ GLOSSARY("log", "日志") }（{ $theirs }）不比自己的（{ $ours }）新

## Election timers

reason-follows--no-reset = 该节点跟随{ $leader }，但领导者的请求不会重置它的计时器。
reason-follows--reset-on-acceptance = 该节点跟随{ $leader }，每次接受领导者的请求都会重置计时器。
raft-heartbeats--no-reset = { $node } 向 { $count } 个节点发送心跳。心跳不会重置选举计时器。

## Replication and commits

raft-matched--unverified-match = { $node } 假定{ $follower } 的{ GLOSSARY("log", "日志") }直到{ $index } 都与自己一致，并更新 matchIndex。
raft-committed--unverified-match = { $node } 将 commitIndex 推进到 { $index }，因为已有足够多的 matchIndex 达到该索引。
raft-older-term--unverified-match = 已有足够多的 matchIndex 达到{ $index }，但该条目属于{ $term }。{ $node } 只会把它与{ $current } 的条目一并提交。
brief-committed--unverified-match = 领导者假定这次写入的副本已经足够，于是将它提交。
brief-committed-entry--unverified-match = 领导者假定{ $entry } 的副本已经足够，于是将它提交。
raft-committed--self-count = { $node } 将 commitIndex 推进到 { $index }，因为已有足够多的节点拥有该条目。即使已不是投票者，领导者也把自己计算在内。
brief-committed--observers = 算上观察者，这次写入的副本已经足够，领导者将它提交。
brief-committed-entry--observers = 算上观察者，{ $entry } 的副本已经足够，领导者将它提交。
brief-committed--self-count = 算上领导者，这次写入的副本已经足够，它已提交。
brief-committed-entry--self-count = 算上领导者，{ $entry } 的副本已经足够，它已提交。
raft-older-term--on-all = { $index } 的条目已在足够多的节点上，但它属于{ $term }。它会随{ $current } 的条目提交，或在每个节点都有{ $node } 的全部旧条目后提交。
headline-older-term--on-all = { $write } 虽已写入 { $nodes }，但它属于之前的{ $term_word }，可能要等新条目一起提交。
headline-only-non-voters--self-count = { $write } 还没写入任何投票者。
headline-only-non-voters--observers = { $write } 还没写入任何投票者。
headline-joint-older-term--on-all = { $write } 在新旧配置中的副本都够了，但它属于之前的{ $term_word }，可能要等新条目一起提交。
because-older-term--on-all = { $entry } 已在足够多的节点上，但它属于之前的{ $term_word }。它会随{ $leader } 在{ $start } 的{ $entry_word }提交，或在每个节点都有此前的全部日志后提交。
answer-entry-older--on-all = 它属于之前的{ $term_word }，将与{ $term } 的条目一起提交，或在所有节点都拥有领导者之前的全部条目时提交。
raft-commit-learned--unverified-commit = { $node } 将 commitIndex 推进到{ $index }，但并未确认自己的{ GLOSSARY("log", "日志") }与领导者一致。
raft-up-to-date--always-truncates = { $node } 无需追加条目，也不保留该请求之后的未提交条目。最后索引为 { $last }。
preview-truncates--always-truncates = 截断日志

## Membership changes and leadership transfer

raft-members--committed-configuration = { $node } 在{ $index } 追加新配置，它在{ GLOSSARY("committed", "提交") }之后才生效。{ $members }
raft-joint-voters--one-majority = 旧配置（{ $old }）和新配置（{ $voters }）合为一组，其中任一{ GLOSSARY("majority", "多数派") }即可做出决定。
raft-transfer-waits--early-transfer = { $node } 开始将领导权转移给{ $to }，并停止接受命令。它不等待对方追上日志。
raft-timeout-now-sent--early-transfer = 无论{ $to } 的{ GLOSSARY("log", "日志") }是否最新，{ $node } 都向它发送 TimeoutNow。

## A timer that is fired by hand

brief-timeout--forced = { $node } 被强制超时，发起选举。
brief-pre-vote-starts--forced = { $node } 被强制超时。它请求预投票，仍处于{ $term }。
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
kraft-quorum-lost--forced = { $node } 退位，不再担任{ $epoch } 的领导者。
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
