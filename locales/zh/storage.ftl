### Saved runs, files and exports.

failure-file-too-large = 无法打开 { $detail }：大小上限为 20 MB。当前内容未改变。
failure-file-unreadable = 无法读取 { $detail }。当前内容未改变。
failure-picture = 图片导出失败（{ $detail }）。
failure-video = 视频导出失败（{ $detail }）。
failure-video-unsupported = 此浏览器无法录制视频，请改为导出图片。
failure-worker-blocked = 搜索需要 Web Worker，但本站的安全策略禁止了它（{ $detail }）。请联系网站管理员。
