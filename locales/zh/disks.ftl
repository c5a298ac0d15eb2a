### 磁盘，以及需要时间的工作。

action-sync-blocking = { $node } 此后同步磁盘需要 { $duration }，其间无法处理其他工作。
action-sync-background = { $node } 此后在后台同步磁盘，每次需要 { $duration }。
action-apply-time = { $node } 此后每应用一个{ $entry_word }需要 { $duration }。
action-snapshot-time = { $node } 此后写入快照需要 { $duration }。
action-no-durations = { $node } 此后同步、应用和写入快照都不耗时。
action-stall = { $node } 的磁盘卡顿 { $duration }。
action-end-stall = { $node } 的磁盘不再卡顿。
action-take-backup = { $node } 的磁盘已备份。
action-restart-from-backup = { $node } 收到从备份重启的指令。
action-restart-truncated = { $node } 收到指令：在损坏的{ $entry } 处截断日志并重启。

work-sync = 同步磁盘
work-apply = 应用{ $entries_word }
work-apply-entries = 应用 { $count } 个条目
work-apply-records = 应用 { $count } 条记录
work-snapshot = 写入快照
work-entry-range = { $first } 至{ $last }
work-pending = { $work }结束
work-pending-fetch = 仅确认已同步记录的 Fetch

note-work-blocks = { $node } 开始{ $work }，需要 { $duration }，其间无法处理其他工作。
note-work-in-background = { $node } 开始在后台{ $work }，需要 { $duration }。
note-work-finished = { $node } { $work }完毕，用时 { $duration }。
note-message-queued = { $node } 正忙于{ $work }，来自{ $from } 的消息只能排队等待。
note-request-queued = { $node } 正忙于{ $work }，该请求只能排队等待。
note-queue-full = { $node } 的队列已达到上限 { $limit }，因此丢弃了一条消息或请求。
note-node-busy = { $node } 正忙于{ $work }，该任务必须等待。
note-withheld = { $node } 暂缓发送 { $count } 条消息，等手头的工作做完再发。
note-released = { $node } 发出之前暂缓发送的 { $count } 条消息。
note-acknowledged-synced = { $node } 还没把{ $entry } 同步到磁盘，所以只确认前面的部分。
note-sync-interrupted = { $node } 丢失了尚未同步的写入，不过这些写入都还没有对外确认。
note-backup-restored = { $node } 的磁盘回到 { $time } 时的状态。
note-backup-lacks = { $node } 的磁盘回到 { $time } 时的状态，丢失了{ $lost }。
note-no-backup = { $node } 没有备份，所以无法重启。
note-log-damaged = { $node } 的磁盘丢失了{ $lost }。
note-entry-not-in-log = { $entry } 不在日志中，或已并入快照，所以{ $node } 没有重启。

slow-stalled = { $nodes } 的磁盘卡顿
slow-sync = { $nodes } 同步一次磁盘最多需要 { $duration }
slow-apply = { $nodes } 应用一个{ $entry_word }最多需要 { $duration }
slow-snapshot = { $nodes } 将快照写入磁盘最多需要 { $duration }
slow-end-stall = 请先让卡顿的磁盘恢复正常。
slow-shorten-sync = 请缩短同步时间。
slow-shorten-apply = 请缩短应用时间。
slow-shorten-snapshot = 请缩短生成快照的耗时。

outlook-unproven-during-work = Raftwerk 没有找到让该节点当选的办法。不过还有工作没做完，投票结果仍可能改变。
answer-includes-syncs = 其中包括{ $nodes } 同步磁盘的时间。
answer-stalled-disks = { $nodes } 的磁盘卡住了，恢复后才能投票。

loss-unsynced = { $nodes } 的磁盘丢失了未同步的写入。
loss-backup = { $nodes } 的磁盘曾从备份恢复。
loss-damaged = { $nodes } 磁盘上的日志损坏，末尾一段已丢失。
loss-wiped = { $nodes } 的磁盘曾被清空。
loss-outside-assumptions = Raft 假定这种情况不会发生。

experiment-field-sync-ms = 同步时间（毫秒）
experiment-sync = 同步 { $ms } 毫秒
