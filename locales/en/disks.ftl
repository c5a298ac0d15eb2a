### Disks, and work that takes time.

action-sync-blocking = { $node } now takes { $duration } to sync its disk and does nothing else meanwhile.
action-sync-background = { $node } now takes { $duration } to sync its disk, in the background.
action-apply-time = { $node } now takes { $duration } to apply each { $entry_word }.
action-snapshot-time = { $node } now takes { $duration } to write a snapshot.
action-no-durations = { $node } now syncs, applies and writes snapshots without delay.
action-stall = { $node }’s disk stalls for { $duration }.
action-end-stall = { $node }’s disk is no longer stalled.
action-take-backup = { $node }’s disk is backed up.
action-restart-from-backup = { $node } is asked to restart from its backup.
action-restart-truncated = { $node } is asked to restart with its log truncated at damaged { $entry }.

## What a node is doing.

work-sync = syncing its disk
work-apply = applying { $entries_word }
work-apply-entries = applying { $count } { $count ->
        [one] entry
       *[other] entries
    }
work-apply-records = applying { $count } { $count ->
        [one] record
       *[other] records
    }
work-snapshot = writing a snapshot
work-entry-range = { $first } to { $last }
work-pending = end of { $work }
work-pending-fetch = Fetch for the synced records only

note-work-blocks = { $node } will be busy { $work } for { $duration }.
note-work-in-background = { $node } starts { $work } in the background, which will take { $duration }.
note-work-finished = { $node } finishes { $work } after { $duration }.
note-message-queued = { $node } is busy { $work }, so the message from { $from } waits in its queue.
note-request-queued = { $node } is busy { $work }, so the request waits in its queue.
note-queue-full = { $node } drops a message or request, because its queue has reached the limit of { $limit }.
note-node-busy = { $node } is busy { $work }, so the task has to wait.
note-withheld = { $node } withholds { $count } outgoing { $count ->
        [one] message
       *[other] messages
    } until its work is complete.
note-released = { $node } sends { $count } withheld { $count ->
        [one] message
       *[other] messages
    }.
note-acknowledged-synced = { $node } has not synced { $entry } yet, so it acknowledges only what precedes it.
note-sync-interrupted = { $node } loses the writes that it had not synced yet. It had acknowledged none of them.
note-backup-restored = { $node }’s disk returns to its state at { $time }.
note-backup-lacks = { $node }’s disk returns to its state at { $time } and loses { $lost }.
note-no-backup = { $node } has no backup, so it stays down.
note-log-damaged = { $node }’s disk loses { $lost }.
note-entry-not-in-log = { $node } stays down, because { $entry } is not in its log or is covered by a snapshot.

## Slow work, as the cause of a stall or as a remark after the headline.

slow-stalled = the { $count ->
        [one] disk of { $nodes } is
       *[other] disks of { $nodes } are
    } stalled
slow-sync = a disk sync takes up to { $duration } on { $nodes }
slow-apply = applying one { $entry_word } takes up to { $duration } on { $nodes }
slow-snapshot = writing a snapshot to disk takes up to { $duration } on { $nodes }
slow-end-stall = End the disk stall.
slow-shorten-sync = Shorten the sync time.
slow-shorten-apply = Shorten the apply time.
slow-shorten-snapshot = Shorten the snapshot time.

outlook-unproven-during-work = No election was found that this node can win. Work in progress can still change the votes.
answer-includes-syncs = This includes the disk { $count ->
        [one] sync
       *[other] syncs
    } of { $nodes }.
answer-stalled-disks = Votes wait for the stalled { $count ->
        [one] disk
       *[other] disks
    } of { $nodes }.

## The disks that had lost data before a violation.

loss-unsynced = The { $count ->
        [one] disk
       *[other] disks
    } of { $nodes } lost unsynced writes.
loss-backup = The { $count ->
        [one] disk of { $nodes } was
       *[other] disks of { $nodes } were
    } restored from a backup.
loss-damaged = The { $count ->
        [one] disk
       *[other] disks
    } of { $nodes } lost the end of a damaged log.
loss-wiped = The { $count ->
        [one] disk of { $nodes } was
       *[other] disks of { $nodes } were
    } wiped.
loss-outside-assumptions = This is outside Raft’s assumptions.

experiment-field-sync-ms = Sync time (ms)
experiment-sync = sync { $ms } ms
