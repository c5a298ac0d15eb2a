### Saved runs, files and exports.

failure-file-too-large = Cannot open { $detail }: the limit is 20 MB. Nothing has changed.
failure-file-unreadable = Cannot read { $detail }. Nothing has changed.
failure-picture = The image could not be exported ({ $detail }).
failure-video = The video could not be exported ({ $detail }).
failure-video-unsupported = This browser cannot record videos. Export an image instead.
failure-worker-blocked = The search needs a web worker, which this site’s security policy blocks ({ $detail }). Ask the site’s administrator to allow it.
