### Saved runs, files and exports.

failure-file-unreadable = Cannot read { $detail }. No changes were made.
failure-not-utf8 = This file is not valid UTF-8 text. Save it as UTF-8 and open it again. No changes were made.
failure-saved-file-incomplete = This Raftwerk HTML file is incomplete: its end is missing. Download it again. No changes were made.
failure-saved-file-damaged = The link inside this Raftwerk HTML file is damaged. Ask for a new copy. No changes were made.
failure-saved-file-empty = This HTML file contains only Raftwerk itself, without a saved run, lesson or assignment. No changes were made.
failure-saved-file-snapshot = This file is a browser’s snapshot of a page (MHTML) and has no Raftwerk link. To save your work as a file, select Share, then Download as HTML. No changes were made.
failure-saved-file-too-large = This Raftwerk HTML file exceeds the limit of 20 MB, so it has been altered. Ask for a new copy. No changes were made.
failure-saved-file-not-alone = Open a Raftwerk HTML file on its own, without other files. No changes were made.
failure-picture = The image could not be exported ({ $detail }).
failure-video = The video could not be exported ({ $detail }).
failure-video-unsupported = This browser cannot record videos. Export an image instead.
failure-worker-blocked = The search needs a web worker, which this site’s security policy blocks ({ $detail }). Ask the site’s administrator to allow web workers.
failure-export-time = Nothing was exported. In “{ $detail }”, enter a time in seconds, such as 1.5.
failure-export-empty = Nothing was exported: there are no events in this time range.
failure-export-too-far = Nothing was exported: the range starts more than 100,000 events after the current event. Advance the run, then try again.
failure-export-too-long = Nothing was exported: the limit is 100,000 events. End the range at { $detail } s and export the rest separately.
failure-diagram-too-long = The diagram was exported, but it exceeds the 50,000 characters that Mermaid renders. End the range at { $detail } s, or raise Mermaid’s maxTextSize.
failure-diagram-too-dense = The diagram was exported, but even its first millisecond exceeds the 50,000 characters that Mermaid renders. Raise Mermaid’s maxTextSize.
failure-solution-not-saved = Your solution could not be saved because browser storage is full. Go back to the assignment in this tab and copy your result.
failure-solution-too-long = This solution is too long for your assignment’s result. Solve the challenge again with fewer actions.
failure-answers-not-saved = Your answers could not be saved in this browser.
failure-not-deleted = The browser could not delete this run.
failure-log-not-kept = Imported logs are not stored. Import them again to continue.

saved-earlier-state = You have saved a later state of this run.
saved-open-latest = Open the latest
saved-summary = { $branches ->
    [1] { $run }
   *[other] { $run }, { $branches } branches
}
saved-actions = { $protocol }: { $actions }
saved-duration = { $protocol } cluster after { $time }
saved-new = New { $protocol } cluster
saved-timeouts = { $count } { $count ->
        [one] timeout
       *[other] timeouts
    }
saved-writes = { $count } { $count ->
        [one] write
       *[other] writes
    }
saved-reads = { $count } { $count ->
        [one] read
       *[other] reads
    }
saved-crashes = { $count } { $count ->
        [one] crash
       *[other] crashes
    }
saved-partitions = { $count } { $count ->
        [one] partition
       *[other] partitions
    }
saved-blocks = { $count } { $count ->
        [one] blocked link
       *[other] blocked links
    }
saved-membership-changes = { $count } { $count ->
        [one] membership change
       *[other] membership changes
    }
saved-transfers = { $count } { $count ->
        [one] leadership transfer
       *[other] leadership transfers
    }
saved-snapshots = { $count } { $count ->
        [one] snapshot
       *[other] snapshots
    }
saved-nodes =
    { $count ->
        [one] { $count } node
       *[other] { $count } nodes
    }
saved-unreadable = A run that this version of Raftwerk cannot read
saved-download = Download
saved-delete = Delete
saved-cancel = Cancel
saved-confirm-delete = Delete permanently

copy-manually = The clipboard is unavailable. Copy the selected text:
link-local = Local link: it opens only on this computer.
link-from-file = This link has no web address. To open it, paste it into the search field under Lessons in any copy of Raftwerk.
single-file-download = Download as HTML
single-file-about = One file that contains all of Raftwerk and opens at this point, even offline
single-file-suggestion = You can send the HTML file instead.
single-file-running = Downloading…
download-failed-lesson = The lesson could not be downloaded.
download-failed-lessons = The lessons could not be downloaded.
download-failed-language = The language could not be downloaded.
download-failed-log-reader = The program that reads logs could not be downloaded.
download-failed-mail-reader = The program that reads mail could not be downloaded.
download-failed-worker = The program that runs searches and experiments could not be downloaded.
download-failed-recorder = The recorder could not be downloaded.
download-failed-single-file = The HTML file could not be downloaded.
download-advice = Check your connection.
download-retry = Try again
download-skip-lessons = Continue without the lessons
frame-storage = Inside another site, your browser may not keep your work, and challenges solved in another tab may not count. Use a separate tab from the start.
copy-blocked-link = This embedded page cannot open a new tab. Copy the link:
