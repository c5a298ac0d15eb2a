### The state editor, forecasts and membership controls.

## Editor

editor-open = 编辑状态
editor-paste = 粘贴日志（文本或表格）
editor-node = 名称
editor-log = 日志
editor-timeout = 超时（毫秒）
editor-side = 分区
editor-crashed = 已崩溃
editor-any-role = 未指定
editor-add = 添加节点
editor-help = 把每份日志写成任期的列表，例如 1 1 2。新的运行开始时没有在途消息。
editor-preview = 得到的状态
editor-no-preview = 表格可以开始运行后，这里会显示日志。
editor-remove = 移除最后一个节点
editor-load-moment = 载入当前状态
editor-load-start = 载入初始状态
editor-clear = 清空表格
editor-delays = 链路延迟
editor-delays-help = 请输入单向延迟（毫秒）或延迟范围（如 10-20），输入 x 则阻断链路。如果只填一个方向，反方向也使用同一个值。
editor-settings = 设置
editor-kraft = 在 KRaft 中，你指定的领导者也要在模拟开始时先赢得选举，所以纪元可能会增大。
editor-start-anyway = 仍然开始
editor-copy = 复制表格链接
editor-share = 分享此表格
editor-link = 此表格的链接
editor-return = 编辑表格
editor-resumed = 这是你之前打开的表格。点击“载入当前状态”可改为显示当前模拟的状态，这张表格会存为草稿。
editor-unsaved = 浏览器无法保存此表格。请复制表格链接，以免内容丢失。
editor-unsaved-paste = 浏览器无法保存此表格。请先确认表格，再复制链接，以免内容丢失。
editor-draft-name = “{ $title }”（{ $count } 个节点）
editor-cells-too-long = 无法粘贴：粘贴后表格将有 { $count } 行，超过了 { $limit } 行的上限。
editor-cells-too-wide = 无法粘贴：内容有 { $count } 列，而此处只能容纳 { $limit } 列。
editor-status-changed-voters = 原模拟中发生过成员变更或磁盘丢失，所以不检查该状态是否满足多数派要求。
editor-status = { $count ->
        [0] 未发现问题，但不代表 Raft 一定能运行到该状态。
       *[other] 发现 { $count } 个问题
    }

## Pasted logs

paste-read = 已读取 { $count } 个节点。
paste-marked = 解读（选择任一部分可更正）
paste-result = 得到的表格
paste-confirm = 确认表格
paste-pending = 请对照粘贴的文本检查表格，然后确认。
paste-not-shared = 此表格是根据粘贴的文本生成的，请先在编辑器中确认再分享。
paste-reset = 重置解读
paste-outdated = 旧版本对这段文本的解读与现在不同。要保留原结果，请确认表格；否则请重置解读。
paste-more-lines = 已读取但未显示的行数：{ $count }
paste-no-logs = 未找到日志，表格保持不变。请选择一个数字并指定其含义，或每行写一个节点，例如“S1: 1 1 2”。
paste-too-long = 文本超过 { $limit } MB，表格保持不变。请只粘贴日志。
paste-unused = 有 { $count } 个数字或角色没有填入表格，其中第一个是“{ $text }”。
paste-assumed = 文本中有些条目没写任期，已自动补上。
paste-missing = 粘贴的文本中，有些条目的任期无法识别，请检查“日志”列。
paste-decreasing = 有一份日志中，后面的数字比前面的小，所以有些数字可能不是任期。
paste-renumbered = 索引 { $index } 已变为索引 1。
paste-meaning = “{ $text }”的含义
paste-mark-unused = 忽略
paste-mark-role = 角色
paste-mark-entry = 任期
paste-means-entry = 条目的任期
paste-mark-index = 索引
paste-means-index = 条目的索引
paste-mark-length = 长度
paste-means-length = 条目数（最后索引）
paste-mark-last-term = 最后任期
paste-mark-committed = 已提交
paste-means-committed = 已提交的条目数
paste-mark-repeat = 个数
paste-means-repeat = 某任期的条目数
paste-mark-range-end = 结束索引
paste-means-range-end = 某任期的最后索引
paste-mark-digits = 每位一个任期
paste-means-digits = 没有空格的多个任期
paste-mark-bare = 条目
paste-means-bare = 未给出任期的条目
paste-mark-command = 命令
paste-means-command = 命令（忽略）
paste-means-label = 表头或标签
paste-scope = 应用于
paste-scope-similar = 所有对应部分（{ $count }）
paste-scope-start = 各节点的同一位置（{ $count }）
paste-scope-end = 各节点倒数的同一位置（{ $count }）
paste-scope-alternate = 每隔一项（{ $count }）
paste-scope-line = 这一行（{ $count }）
paste-scope-single = 仅此部分
paste-scope-numbers = 所有数字（{ $count }）
paste-layout = 布局
paste-lines = 没有表头的行
paste-rows = 表头之后每行一个节点
paste-columns = 每列一个节点
paste-alignment = 各值属于
paste-aligned = 正上方的表头
paste-packed = 依次排列的表头
paste-pairs = 数对
paste-index-first = 索引，任期
paste-term-first = 任期，索引
paste-unnamed = 没有名称的行
paste-repeats = 重复的名称
paste-continue = 延续日志
paste-separate = 是不同的节点
paste-state = 使用第 { $number } 个状态
paste-earlier = 索引 { $index } 之前的条目
paste-keep-indexes = 使用任期 1
paste-renumber = 省略

## Findings. $index and $term include their nouns, as in “index 3” and “term 2”.

finding-number = 此处应填 { $min } 到 { $max } 之间的整数，而输入的是“{ $text }”。
finding-time = 时间应在 0 到 600,000 毫秒之间，而输入的是“{ $text }”。
finding-delay = 此处应填延迟（0.1 到 600,000 毫秒）、延迟范围或 x，而输入的是“{ $text }”。
finding-unknown-node = 没有节点“{ $text }”。请输入节点的名称或编号，或用连字符表示未投票。
finding-too-many-entries = 初始日志最多包含 { $limit } 个条目。
finding-too-many-nodes = 集群最多包含 { $limit } 个节点。请删除一些行。
finding-not-elected = 此节点无法当选。请先不设领导者，开始模拟后再打开“可能的结果”查看原因。
finding-gap = 日志匹配：日志在{ $index } 处不能有空缺。领导者按顺序追加条目，跟随者也要先通过一致性检查，确认已有前一个条目，才会接受新条目（§5.3）。
finding-term-decreases = 日志中的任期不会减小。领导者创建{ $index } 处的条目时，日志里已有{ $previous } 的条目，因此不可能仍处于{ $term }（§5.1、§5.3）。
finding-term-below-log = 任期单调性：此节点持有{ $term } 的条目，因此至少已进入{ $term }（§5.1）。
finding-prefix = 日志匹配：此节点和 { $other } 在{ $index } 处都有{ $term } 的条目，因此之前的所有条目必须相同（§5.3）。但这两份日志在{ $first } 处不同，Raft 不可能产生这种状态。
finding-term-start = 选举安全性与日志匹配：{ $term } 的条目在此节点上从{ $index } 开始，在 { $other } 上却从{ $other_index } 开始。每个任期只有一个领导者，两份日志都必须与该领导者的日志一致（§5.2、§5.3）。
finding-two-leaders = 选举安全性：{ $other } 已是{ $term } 的领导者（§5.2）。
finding-own-entry = 领导者只追加：{ $other } 在{ $index } 处有{ $term } 的条目，此领导者却没有。该条目只可能由此领导者创建，而领导者从不删除自己的条目（§5.3）。
finding-candidate = { $term } 的候选人不可能持有该任期的条目，因为它一收到这样的条目就会转为跟随者（§5.2）。
finding-own-vote = 候选人或领导者必定已投票给自己（§5.2）。
finding-vote = { $other } 从未成为{ $term } 的候选人，所以不可能得到这一票（§5.2）。
finding-majority = 多数票规则：{ $term } 的领导者不可能得到过半选票。请检查其他节点的任期和投票记录（§5.2）。
finding-restriction = 选举限制：{ $term } 的领导者不可能当选，因为日志比它新的投票者太多了（§5.4.1）。
finding-commit-beyond = 节点的提交位置不能超过自身日志的末尾（图 2）。
finding-commit-conflict = 状态机安全性：{ $other } 在{ $index } 处提交了不同的条目（§5.4.3）。
finding-commit-minority = 提交规则：{ $index } 处的条目还没复制到多数投票者，所以不可能已提交（§5.3）。
finding-commit-lost = 领导者完整性：{ $other } 即使没有{ $index } 处的条目也能当选，所以该条目不可能已提交（§5.4.2）。
finding-match = matchIndex 过高：此节点的日志在{ $index } 处与领导者并不匹配（§5.3）。

## Setup commands

command-set-timeout = { $node } 的选举计时器已设为 { $delay }后到期。
command-set-role = { $node } 的角色已手动设置。
command-set-progress = { $follower } 的 nextIndex 已设为 { $next_index }，matchIndex 已设为 { $match_index }。
command-number-entries = 初始日志已载入。
cannot-no-election-timer = { $node } 的选举计时器未运行
cannot-invalid-edit = 该修改不适用于当前状态
raft-starts-as-leader = { $node } 以{ $term } 领导者的身份开始运行。
raft-starts-as-candidate = { $node } 以{ $term } 候选人的身份开始运行，并请求投票。
raft-why-edited = 这个角色是在自定义初始状态时指定的。

## Forecasts

forecast-show = 演示
forecast-playing = 暂停模拟即可查看此分析。
forecast-hidden = 回答问题后即可查看此分析。
failure-ignored-parameters = 链接中的这一部分无效：{ $detail }
failure-comparison-damaged = 链接不完整或已损坏，所以打开时不含对比。请检查是否复制了完整的链接。
failure-no-demonstration = 没有找到可供演示的模拟。请检查链路是否丢包，或是否预设了故障。
branch-election = { $node } 发起选举
branch-overwrite = { $node } 覆盖条目
outlook = 安全条目
outlook-subject = { $entries }（{ $term }）：{ $verdict }
outlook-holders = 存储于 { $nodes }。
outlook-committed = { $entries }：已提交
outlook-committed-reason = 只要磁盘数据不丢失，之后各任期的领导者都会有这些条目（领导者完整性）。
outlook-no-guarantee = 这次模拟或是改动了保护日志的规则，或是磁盘不可靠（可能或已经丢失数据），或是已违反安全性，所以已提交的条目也可能丢失。
outlook-lost = { $entry } 已没有任何副本。
outlook-conflicting = 与已提交的日志冲突
outlook-conflicting-reason = 这次模拟或是改动了保护日志的规则，或是磁盘不可靠（可能或已经丢失数据），或是已违反安全性，所以冲突的条目仍有可能提交。
outlook-safe = 安全
outlook-safe-reason = 虽然还没有节点把这些条目标记为已提交，但由于选举限制，缺少这些条目的节点都无法当选（§5.4.1）。
outlook-overwritable = 可能被覆盖
outlook-rival = { $node } 即使没有这些条目，也能成为领导者。
outlook-leader-lacks = 领导者（{ $node }）没有这些条目。
outlook-superseded = 永远无法提交
outlook-superseded-reason = 与之冲突的条目已经提交（§5.4.3）。
outlook-undetermined = 无法判定
outlook-unproven-win = 无法确定：集群已违反安全性，Raftwerk 也没找到让该节点当选的办法。
outlook-undetermined-reason = Raftwerk 既无法证明这些条目是安全的，也没找到反例（只考虑了更换一次领导者的情况）。
outlook-more = 仅列出前 { $limit } 组条目。

## Membership

members = 成员变更
members-joint = 联合共识
members-new-voters = 新配置中的投票者
members-start-joint = 开始联合变更
members-add-spare = 添加备用节点
members-single = 单节点变更
members-voter = 投票者
members-make-voter = 设为投票者
members-make-learner = 设为学习者
members-remove = 移除
members-needs-commit = 新领导者必须先提交一个本任期的条目，才能变更成员。
members-commit = 提交一个条目
members-no-leader = 只有领导者才能变更成员。
members-elect = 运行至选出领导者
members-static = 此集群使用静态仲裁，无法变更投票者。
