## Creating an assignment

assignment-create = 创建作业
assignment-intro = 全班使用同一个链接。每位学生完成各自的题目，再把一小段结果文本发给你，由本页面评分。
assignment-not-secure = 这是练习，不是防作弊的考试。学号不经验证，学生可以在另一个浏览器中得知答案，也可以伪造结果。
assignment-title = 标题（可选）
assignment-create-link = 生成链接
assignment-earlier = 此浏览器中的作业
assignment-untitled = 作业 { $serial }
assignment-bad-count = “{ $value }”不是有效的题目数量。请使用 0 到 { $max } 之间的整数。
assignment-bad-total = 一份作业总共需要 1 到 { $max } 道题，当前为 { $total } 道。
assignment-damaged-link = 作业代码不完整或已被改动。请重新复制完整的链接。
assignment-newer-link = 这份作业由较新版本的 Raftwerk 创建。请更新页面，或使用创建它的网站。
assignment-invalid-link = 作业代码无效。它必须指定 1 到 { $max } 道题。

## Solving it

assignment-instructions = 你的题目由学号决定。每道题只计第一次作答。以后在此浏览器中输入同一学号即可继续。最后你会得到一段结果文本，请把它发给老师。
assignment-id = 学号
assignment-bad-id = 请输入 1 到 { $max } 个字符的学号或姓名。
assignment-start = 开始
assignment-for-lecturers = 教师入口：收集结果
assignment-student = 学号：{ $id }
assignment-change-student = 更换学号
assignment-discard = 你的答案尚未保存，将会丢失。仍要更换学号吗？
assignment-steps = 题目
assignment-step-open = 第 { $number } 题，未作答
assignment-step-correct = 第 { $number } 题，正确
assignment-step-wrong = 第 { $number } 题，错误
assignment-position = 第 { $number } 题，共 { $total } 题
assignment-first-answer = 只计第一次作答。
assignment-answers-not-saved = 浏览器存储已满、被禁用或无法读取，答案未能保存。离开本页之前，请先复制你的结果。
assignment-challenges-need-storage = 浏览器存储已满或被禁用，完成的挑战无法保存。请清理或启用存储，或换用其他浏览器。
assignment-show-result = 查看我的结果
assignment-your-result = 你的结果
assignment-score = 共 { $total } 题，已答 { $answered } 题，答对 { $correct } 题。
assignment-continue = 继续完成未作答的题目
assignment-hand-in = 结果不会自动发送。请把这段文本完整地发给老师，例如通过电子邮件或课程网站。
assignment-result-label = 结果文本
assignment-result-text = Raftwerk 作业结果，学号 { $id }，共 { $total } 题，已答 { $answered } 题：{ $code }
assignment-copy-result = 复制我的结果
assignment-download = 下载为文件

## Collecting results

assignment-distribute = 分享作业
assignment-link = 学生链接
assignment-copy-link = 复制链接
assignment-collect = 收集结果
assignment-paste = 在此粘贴结果，或把文件、文件夹拖到本页面
assignment-collect-hint = 也可以使用整封邮件或导出的 CSV 文件。结果只保存在此浏览器中。
assignment-add = 添加结果
assignment-choose = 选择文件
assignment-remove = 移除
assignment-remove-all = 全部移除
assignment-undo = 撤销移除
assignment-reading = 正在读取邮件…
assignment-found = 找到 { $count } 份结果。
assignment-none-pasted = 没有找到结果。结果以 RWRESULT 开头，以 RWCLOSE 结尾。
assignment-too-many = 一份作业最多容纳 { $max } 份结果，因此没有添加任何内容。请移除重复的结果，或减少添加的数量。
assignment-results-not-saved = 浏览器存储已满、被禁用或无法读取，结果未能保存。离开本页之前，请先下载表格。
assignment-grading = 共 { $total } 题，已评 { $graded } 题

## Tables

assignment-notices = 需要核对的结果
assignment-by-student = 按学生
assignment-by-rule = 按规则
assignment-rules-note = 答案的每一项都计入决定该项的规则，因此一道题可能计入多条规则。
assignment-correct = 答对
assignment-wrong = 答错
assignment-answered = 已答
assignment-column-of = { $name }（共 { $total } 题）
assignment-column-rule = 规则
assignment-wording = 内容
assignment-students-wrong = 出错的学生数
assignment-missed-rules = 需要复习的规则
assignment-notice = 备注
assignment-source = 来源
assignment-source-pasted = 粘贴的文本，第 { $line } 行
assignment-source-file = 文件 { $name }
assignment-source-line = 文件 { $name }，第 { $line } 行
assignment-incomplete = 未完成：共 { $total } 题，已答 { $answered } 题。
assignment-conflict-counted = 不一致：该学号有多份答案不同的结果。这一份已计入（答对 { $correct } 题）。
assignment-conflict = 不一致：该学号有多份答案不同的结果。这一份未计入（答对 { $correct } 题）。
assignment-identical = 重复：与之前的一份结果相同，不再计入。
assignment-superseded = 重复：已计入的结果包含这些答案，且作答更多。
assignment-foreign = 其他作业：这份结果属于“{ $name }”，未计入。
assignment-damaged = 已损坏：部分文本缺失或被改动，学号也可能有误。未计入，请让学生重新发送。
assignment-newer = 格式较新：这份结果需要较新版本的 Raftwerk，未计入。
assignment-no-result = 此文件、邮件或附件中没有找到结果。请先解压压缩包，把电子表格另存为 CSV，或从 PDF、Word 文件中复制文本。否则请让学生以文本形式重新发送。
assignment-undecoded = 此邮件未能解码，可能遗漏了结果。邮件读取程序首次使用需要网络连接。请刷新页面后重新添加，或从邮件程序中复制文本并粘贴。
assignment-unreadable = 无法读取数据，或超出了每次 30 MB 的上限。
assignment-rule-raft-current-term = 过期的候选人
assignment-rule-raft-one-vote = 每个任期一票
assignment-rule-raft-up-to-date = 日志至少一样新
assignment-rule-raft-higher-term = 更高的任期
assignment-rule-raft-leader-term = 过期的领导者
assignment-rule-raft-consistency = 一致性检查
assignment-rule-raft-conflict = 冲突的条目
assignment-rule-raft-append = 追加条目
assignment-rule-raft-follower-commit = 跟随者的 commitIndex
assignment-rule-raft-majority-votes = 多数选票
assignment-rule-raft-majority-match = 多数 matchIndex
assignment-rule-raft-own-term = 提交当前任期的条目
assignment-challenges = 挑战
assignment-too-many-challenges = 一份作业最多包含 { $max } 个挑战。
assignment-unsolved = 未解决
assignment-return = 返回作业
assignment-review-lessons = 与错题相关的课程
assignment-answers = 答案
assignment-plain-csv = 纯文本学号的 CSV
assignment-unknown-challenge = 当前版本的 Raftwerk 缺少这份作业中的一个挑战，因此无法显示或评分。请联网后重新加载页面，并接受更新。
assignment-no-lessons = 挑战加载失败，请刷新页面。
assignment-decisions = 正确的决定（%）
