### Notices and errors.

input-shape = { $detail }
input-range = { $detail }
input-too-much = { $detail }
input-no-such = { $detail }
input-contradiction = { $detail }
input-version = { $detail }
input-cannot-be-done = { $detail }

link-damaged = This link is incomplete or damaged
link-damaged-help = Some characters are missing or have changed. Check that you copied the entire link.
link-unknown = This link uses an unknown format version
link-unknown-help = This page cannot read link format { $version }. Try a newer version of Raftwerk.
link-invalid = This link contains an invalid scenario
link-invalid-help = Error in { $path }: { $error }.

notice-cannot-open = The input cannot be opened: { $reason }. No changes were made.
notice-field-error = { $path }: { $error }
notice-damaged = the link is incomplete or damaged
notice-unknown-version = link format version { $version } is not supported
notice-lost-run = This version of Raftwerk cannot open your last run, so a new one has started. The old run is still saved.
notice-the-start = the start
notice-command = command { $number }
notice-the-shared-moment = the shared moment
notice-differs = This is not the run that was shared. The replay diverges between { $from } and { $to }.
notice-not-opened = The run was not opened. No changes were made.
notice-replaced = Your previous run is saved.
notice-no-lesson = That lesson, chapter or variant does not exist.
notice-left-lesson = You are in the sandbox. The lesson is paused.
notice-lesson-over = Lesson complete. Select a node or the client to keep experimenting.
notice-not-saved = Your run could not be saved: browser storage is full or disabled.
notice-action-failed = The action failed: { $reason }.
notice-branched = The previous branch is saved.
notice-scheduled = The action is scheduled for { $time }.
notice-not-yet = The condition was not met within { $seconds } s of simulated time.
notice-nothing-left = There are no more events.
notice-full = This run has reached the maximum length. Rewind it or start a new one.
notice-recording = Recording video. Pause the simulation to stop recording.
notice-newer = A newer version of this page is available.
notice-was-hidden = The simulation was paused while this tab was hidden.
notice-download = Download
notice-nothing-to-undo = There is nothing to undo here.
notice-only-raft-starts-with-roles = This run starts with a leader or a candidate. KRaft cannot start in that state, so the two cannot be compared.
notice-nothing-to-redo = There is nothing to redo here.
notice-previous-run = Back to the previous run
notice-go-back-to-it = Go back to it
notice-all-lessons = All lessons
notice-another-lesson = Another lesson
notice-go-there = Go there
notice-keep-waiting = Keep waiting
notice-reload = Reload
notice-later = Not now

## Why a skip has failed

skip-full = The run would reach its maximum length before the condition is met.
skip-resigned = { $old } resigned before { $new } was elected.
skip-stepped-down = { $old } stepped down before { $new } was elected.
skip-periodic-writes = A client kept writing.
skip-no-majority = No node could exchange messages with enough voters to win an election.
skip-in-minority = { $node } could not exchange messages with a majority.
skip-cut-off = { $nodes } could not exchange messages with the leader.
skip-no-leader = At the end, there was no leader.
skip-same-leader = { $node } remained the leader.
skip-new-leader = { $node } was elected and remained the leader.
