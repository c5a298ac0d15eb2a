### Counterparts of the messages that a changed rule makes false. `src/text/changed_rules.rs` lists the suffixes.

callout-voted--kept-vote = 按修改后的规则，我之前投给节点 { $node } 的票在{ $term } 仍然有效。
callout-voted-for-self--kept-vote = 按修改后的规则，我之前投给自己的票在{ $term } 仍然有效。
callout-enough-votes--quorum = 我拿到了 { $tally }，票数已经够了。
callout-enough-pre-votes--quorum = 预投票已达到选举法定人数，现在我需要正式的选票。
callout-replicated--quorum = 它是当前{ $term_word }写入的，副本也够数了。
callout-replicated--unverified-match = 这一条是当前{ $term_word }写入的，但我没核实副本够不够，就直接提交了。
callout-joint-replicated--unverified-match = 我假定新旧配置中都已有过半的节点保存了它。
callout-earlier-term--unverified-match = 我假定副本已经够数，但它是{ $term } 写入的，不属于当前{ $term_word }。
callout-earlier-term--quorum = 副本虽然够了，但它是{ $term } 写入的，不属于当前{ $term_word }。
callout-earlier-term--observers = 副本虽然够了，但它是{ $term } 写入的，不属于当前{ $term_word }。
callout-earlier-term--self-count = 副本虽然够了，但它是{ $term } 写入的，不属于当前{ $term_word }。

## Separate quorum sizes

raft-pre-vote-won--quorum = { $node } 在预投票中拿到了足够的票数，于是成为{ $term } 的{ GLOSSARY("candidate", "候选人") }，投票给自己并请求{ GLOSSARY("vote", "选票") }。
raft-elected--quorum = { $node } 拿到了当选所需的票数，成为{ $term } 的{ GLOSSARY("leader", "领导者") }，并向其他节点发送 AppendEntries。
event-only-voter--quorum = { $node } 只凭自己的一票就能当选，因此立即成为{ $term } 的{ GLOSSARY("leader", "领导者") }。
raft-quorum-lost--quorum = { $node } 在一个{ GLOSSARY("election-timeout", "选举超时") }内联系到的节点太少，不足以提交条目，于是退位，但仍处于{ $term }。
raft-committed--quorum = 索引 { $index } 处的条目已达到提交所需的副本数，所以{ $node } 把 commitIndex 推进到该索引。
raft-older-term--quorum = { $index } 处的条目虽然副本已经够数，却是{ $term } 写入的。{ $node } 必须先把{ $current } 的条目复制到足够多的节点，才能将两者一并提交。
because-older-term--quorum = { $entry } 的副本虽然够了，但它属于之前的{ $term_word }，仅凭副本数还不能保证它不被覆盖。{ $leader } 提交本{ $term_word }的首个{ $entry_word }（{ $start }）时才会一并提交它。
answer-too-slow--quorum = 该节点从发出请求到收齐所需的选票，至少要 { $trip } 毫秒，而选举超时最长只有 { $timeout } 毫秒，所以票还没收齐，它就超时了。
violated-high-watermark-on-majority--quorum = 数据还没达到提交所需的副本数，领导者就提交了。
headline-replicated--quorum = { $write } 的副本已足够提交。
headline-older-on-majority--quorum = { $write } 的副本已经够了，却还没有提交。
because-no-quorum--quorum = 它没有收到足够多节点的消息。
because-read-awaits-confirmation--quorum = 先要有足够多的节点确认{ $node } 仍是领导者。
lack-unreached-majority--quorum = 联系不上足够多的节点
lack-unheard-majority--quorum = 收不到足够多节点的回应
because-read-unconfirmed--quorum = { $node } 联系不上足够多的节点，无法确认自己仍是领导者。
because-read-confirmed--quorum = 它先请足够多的节点确认了自己仍是领导者。
headline-read-confirmed--quorum = 足够多的节点已确认{ $leader } 仍是领导者。
round-majority--quorum = { $writes } 已复制到足够多的节点
step-down-without-quorum--quorum = { $event }：没有收到足够多节点的消息
step-read-awaits-confirmation--quorum = 读取在等待足够多的节点确认{ $node } 仍是领导者
step-read-confirmed--quorum = 足够多的节点确认{ $node } 仍是领导者
brief-elected-alone--quorum = 它只凭自己的一票就能当选。
brief-bare-quorum--quorum = { $node } 已宕机。剩余 { $left } 个投票者，刚好达到法定人数。
brief-committed--quorum = 这次写入已达到所需的副本数，于是领导者将它提交。
brief-committed-entry--quorum = { $entry } 已达到所需的副本数，于是领导者将它提交。
stall-partitioned--quorum = 分区的任何一侧都凑不齐法定人数
stall-disconnected--quorum = 没有一个投票者能与足够多的节点双向通信，凑不齐法定人数
election-all-cut-off--quorum = 它们能联系上的节点太少
election-cut-off--quorum = 它能联系上的节点太少
cause-vacant-cut-off--quorum = 每位候选人能互通消息的节点都太少
stall-isolated-leader--quorum = { $node } 仍是领导者，但能与它双向通信的节点太少，不足以提交
stall-no-successor--quorum = 能与{ $node } 双向通信的节点太少，不足以提交，而新的领导者还没选出
stall-outdated-log--quorum = { $node } 能联系到的节点足以选出领导者，但它的日志不如{ $nodes } 的新
reason-leads--quorum = 投票者共有 { $voters } 个，该领导者能联系上其中足够多的节点，可以提交条目。
reason-minority--quorum = 该节点联系不上领导者，能联系到的节点又太少，凑不够当选所需的票数。

## Votes

brief-vote-granted--second-vote = { $voter } 投票给{ $to }。
rejection-own-vote--kept-vote = 它曾投票给自己，而进入新任期时不会清空 votedFor
rejection-voted--kept-vote = 它曾投票给{ $other }，而进入新任期时不会清空 votedFor
because-votes-cast--kept-vote = 它需要 { $need } 票，但{ $voters } 的 votedFor 还记着其他节点。不过，它仍有可能赢得之后的选举。
raft-elected--stale-votes = { $node } 凑够了票数，不过其中可能混有之前选举的选票。它就此成为{ $term } 的{ GLOSSARY("leader", "领导者") }，并向其他节点发送 AppendEntries。
preview-late-vote--stale-votes = 投出赞成票

## Log comparisons

event-voted-for-older--by-length = { $node } 的{ GLOSSARY("log", "日志") }（{ $ours }）虽然比{ $candidate } 的（{ $theirs }）新，但现在只比较日志长度，所以它还是把票投给了对方。
event-voted-for-older--by-term = { $node } 的{ GLOSSARY("log", "日志") }（{ $ours }）虽然比{ $candidate } 的（{ $theirs }）新，但现在只比较最后一个条目的任期，所以它还是把票投给了对方。
event-voted-for-older--logs-compared = { $node } 已经投票给{ $candidate }，因此不再比较{ GLOSSARY("log", "日志") }，直接再次同意。
event-pre-voted-for-older--by-length = { $node } 的{ GLOSSARY("log", "日志") }（{ $ours }）虽然比{ $candidate } 的（{ $theirs }）新，但现在只比较日志长度，所以它还是同意了对方的预投票请求。
event-pre-voted-for-older--by-term = { $node } 的{ GLOSSARY("log", "日志") }（{ $ours }）虽然比{ $candidate } 的（{ $theirs }）新，但现在只比较最后一个条目的任期，所以它还是同意了对方的预投票请求。
rejection-log-behind--by-length = 候选人的{ GLOSSARY("log", "日志") }（{ $theirs }）比自己的（{ $ours }）短
rejection-log-behind--strictly-newer = 候选人的{ GLOSSARY("log", "日志") }（{ $theirs }）不比自己的（{ $ours }）新

## Election timers

reason-follows--no-reset = 该节点跟随{ $leader }，但领导者的请求不会重置它的计时器。
reason-follows--reset-on-acceptance = 该节点跟随{ $leader }，每次接受领导者的请求都会重置计时器。
raft-heartbeats--no-reset = { $node } 向 { $count } 个节点发送心跳。心跳不会重置选举计时器。

## Replication and commits

raft-matched--unverified-match = { $node } 假定到{ $index } 为止，{ $follower } 的{ GLOSSARY("log", "日志") }都与自己的一致，并更新 matchIndex。
raft-committed--unverified-match = 已有足够多节点的 matchIndex 达到 { $index }，所以{ $node } 把 commitIndex 推进到该索引。
raft-older-term--unverified-match = 已有足够多节点的 matchIndex 达到{ $index }，但该处的条目属于{ $term }。{ $node } 只会把它与{ $current } 的条目一并提交。
brief-committed--unverified-match = 领导者假定这次写入的副本已经足够，于是将它提交。
brief-committed-entry--unverified-match = 领导者假定{ $entry } 的副本已经足够，于是将它提交。
raft-committed--self-count = 已有足够多的节点存有索引 { $index } 处的条目，所以{ $node } 把 commitIndex 推进到该索引。领导者即使已不是投票者，也会算上自己的副本。
brief-committed--observers = 算上观察者，这次写入的副本已经足够，领导者将它提交。
brief-committed-entry--observers = 算上观察者，{ $entry } 的副本已经足够，领导者将它提交。
brief-committed--self-count = 算上领导者，这次写入的副本已经足够，因此提交成功。
brief-committed-entry--self-count = 算上领导者，{ $entry } 的副本已经足够，因此提交成功。
raft-older-term--on-all = { $index } 处的条目虽然副本已经够数，却是{ $term } 写入的。它要么随{ $current } 的条目一起提交，要么等每个节点都存有{ $node } 的全部旧条目后再提交。
because-older-term--on-all = { $entry } 的副本虽然够了，但它属于之前的{ $term_word }。它要么随{ $leader } 在{ $start } 处的{ $entry_word }一起提交，要么等每个节点都存有此前的全部日志后再提交。
because-earlier-term--on-all = 它属于之前的{ $term_word }，可能要随更新的{ $entry_word }一起提交。
answer-entry-older--on-all = 它属于之前的{ $term_word }，所以要么随{ $term } 的条目一起提交，要么等每个节点都存有领导者的全部旧条目后再提交。
raft-commit-learned--unverified-commit = { $node } 将 commitIndex 推进到{ $index }，但并未确认自己的{ GLOSSARY("log", "日志") }与领导者一致。
raft-up-to-date--always-truncates = { $node } 无需追加条目，但超出请求范围的未提交条目会一律删除。现在最后一个条目的索引为 { $last }。
preview-truncates--always-truncates = 截断日志

## Membership changes and leadership transfer

raft-members--committed-configuration = { $node } 在{ $index } 处追加新配置，该配置要等{ GLOSSARY("committed", "提交") }之后才生效。{ $members }
raft-joint-voters--one-majority = 旧配置（{ $old }）和新配置（{ $voters }）合为一组，其中任一{ GLOSSARY("majority", "多数派") }即可做出决定。
raft-transfer-waits--early-transfer = { $node } 开始将领导权转移给{ $to }，并停止接受命令，但不会等对方补齐日志。
raft-timeout-now-sent--early-transfer = 无论{ $to } 的{ GLOSSARY("log", "日志") }是否最新，{ $node } 都向它发送 TimeoutNow。

## A timer that is fired by hand

brief-timeout--forced = { $node } 的超时被强制触发，于是它发起选举。
brief-pre-vote-starts--forced = { $node } 的超时被强制触发，于是它发起预投票，但仍处于{ $term }。
raft-pre-vote-starts--forced = { $node } 成为预候选人并发起预投票，但仍处于{ $term }。
raft-election-starts--forced = { $node } 成为{ $term } 的{ GLOSSARY("candidate", "候选人") }，投票给自己并请求{ GLOSSARY("vote", "选票") }。
raft-election-restarts--forced = { $node } 在{ $term } 重新发起选举，投票给自己并请求{ GLOSSARY("vote", "选票") }。
raft-quorum-lost--forced = { $node } 自上次检查以来联系到的投票者太少，于是退位，但仍处于{ $term }。
raft-no-vote--forced = { $node } 不是投票者，因此不发起选举。
kraft-fetch-timeout--forced = { $node } 不再跟随{ $leader }。它成为预候选人并发起预投票，但仍处于{ $epoch }。
kraft-named-successor--forced = 领导者已退位。{ $node } 成为预候选人并发起预投票，但仍处于{ $epoch }。
kraft-election-expired--forced = { $node } 放弃本次选举，重新成为预候选人并发起预投票。
kraft-pre-vote-starts--forced = { $node } 成为预候选人并发起预投票，但仍处于{ $epoch }。
kraft-pre-vote-expired--forced = { $node } 放弃预投票，进入未关联状态，仍处于{ $epoch }。
kraft-quorum-lost--forced = { $node } 退位，不再担任{ $epoch } 的领导者。
kraft-request-timed-out--forced = { $node } 不再等待{ $peer } 的响应，之后可以重发请求。
kraft-backoff-over--forced = { $node } 结束退避，可以再次向{ $peer } 发送请求。
kraft-high-watermark--any-epoch = { $node } 把高水位设为 { $to }，并将该偏移量之前的记录都视为已提交。
kraft-fetch-timeout--no-pre-votes = { $node } 的拉取计时器触发了，于是它不再跟随{ $leader }。
kraft-named-successor--no-pre-votes = 领导者已退位，轮到{ $node } 发起选举。
kraft-election-expired--no-pre-votes = { $node } 还没获胜，选举计时器就触发了。
kraft-pre-vote-starts--no-pre-votes = { $node } 的选举计时器已触发，而它没有可跟随的领导者。
kraft-named-successor--second-role = 该领导者已退位，于是{ $node } 成为预候选人并发起预投票。
kraft-pre-vote-starts--second-role = { $node } 随后成为预候选人并发起预投票。
event-timer-kept--reset-on-any-request = { $rejection }
kraft-shutdown-expired--forced = { $node } 没等优雅关闭完成，就直接停止了运行。

event-election-lost--pre-vote = { $node } 收到的反对票太多，预投票已不可能通过。它仍处于{ $term }，并等待{ GLOSSARY("election-timeout", "选举超时") }。
rejection-leader-active--leases = 距离{ GLOSSARY("leader", "领导者") }上次活动或本节点重启，还不到一个最小{ GLOSSARY("election-timeout", "选举超时") }
raft-ignored--leases = 距离{ GLOSSARY("leader", "领导者") }上次活动或本节点重启，还不到一个最小{ GLOSSARY("election-timeout", "选举超时") }，所以{ $node } 忽略了{ $from } 在{ $term } 发来的 RequestVote。
raft-heartbeats--read = { $node } 向 { $count } 个节点发送心跳，以确认自己仍是领导者。
raft-heartbeats--unscheduled = { $node } 向 { $count } 个节点发送心跳。
