### The first screen, and the controls and pictures of the story. Its text is in lessons/.

## The first screen

welcome-title = 看懂 Raft
welcome-about = Raft 让多台服务器就同一份数据达成一致，即使其中一台出故障，数据也不会丢失。
welcome-story = 发明 Raft
welcome-story-about = 从一台服务器开始，破坏它，再修复它。约 25 分钟，无需任何基础。
welcome-election = 单步观察一次选举
welcome-sandbox = 打开沙盒
welcome-picture = 五台服务器选出一个领导者，它再把一次写入复制给其他服务器。
welcome-electing = 五台服务器选出一个领导者。
welcome-replicating = 领导者把一次写入复制给其他服务器。
welcome-pause = 暂停
welcome-play = 播放

## The card and the rules

story-run-attack = 重演攻击
story-skip-part = 跳过这一部分
story-holds = 修复有效。
story-fails = 这个设计也不行。
story-raft-holds = 攻击失败了。
story-another-repair = 换一种修复
story-another-attack = 换一种攻击
story-protocol = 你目前的协议
story-no-rules = 协议就是服务器共同遵守的一组规则。每修复一次，这里就会多一条。
story-suspended = （暂时失效）
story-figure = 图 2
story-prevents = 防止：{ $failure }

## The toolbar

story-select-server = 请选择一台服务器。
story-tool-first = 请先选择操作，再选择操作对象。
story-no-writer = 只有领导者才接受写入。

## The picture

story-server = 服务器 { $number }
story-node = 节点 { $number }
story-role-server = 服务器
story-role-primary = 主机
story-role-backup = 备机
story-empty = 空
story-arrow-ask = 请投我一票
story-arrow-copy = 副本
story-arrow-confirmed = 已确认
story-message = { $name }，从{ $from } 到{ $to }
story-event-write = { $who } 收到 { $write }
story-event-crash = { $who } 崩溃
story-event-restart = { $who } 重启
story-event-replace = { $who } 被替换
story-event-partition = 网络分区
story-event-heal = 网络恢复
story-event-timeout = { $who } 超时
story-event-win = { $who } 当选
story-event-takeover = { $who } 成为主机
story-clients = 客户端得到的答复
story-waiting = 等待中…
story-unanswered = 没有答复
story-saved = ✓ 已保存
story-unavailable = “已保存”，却读不到
story-missing = “已保存”，{ $who } 却没有

## The list of lessons

story-section = 故事
story-section-about = 初学 Raft？从这里开始。
