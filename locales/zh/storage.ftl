### Saved runs, files and exports.

failure-file-unreadable = 无法读取 { $detail }。你当前打开的内容不受影响。
failure-not-utf8 = 此文件不是有效的 UTF-8 文本。请将它另存为 UTF-8 后重新打开。你当前打开的内容不受影响。
failure-saved-file-incomplete = 此 Raftwerk HTML 文件末尾缺失，请重新下载。你当前打开的内容不受影响。
failure-saved-file-damaged = 此 Raftwerk HTML 文件中的链接已损坏，请让对方重发一份。你当前打开的内容不受影响。
failure-saved-file-empty = 此 HTML 文件只有 Raftwerk 本身，不含已保存的模拟、课程或作业。你当前打开的内容不受影响。
failure-saved-file-snapshot = 此文件是浏览器保存的页面快照（MHTML），不含 Raftwerk 链接。如需保存为文件，请依次选择“分享”和“下载为 HTML”。你当前打开的内容不受影响。
failure-saved-file-too-large = 此 Raftwerk HTML 文件超过了 20 MB 的上限，说明有人改动过，请让对方重发一份。你当前打开的内容不受影响。
failure-saved-file-not-alone = 请单独打开 Raftwerk HTML 文件，不要同时选择其他文件。你当前打开的内容不受影响。
failure-picture = 图片导出失败（{ $detail }）。
failure-video = 视频导出失败（{ $detail }）。
failure-video-unsupported = 此浏览器无法录制视频，请改为导出图片。
failure-worker-blocked = 本站的安全策略禁用了 Web Worker（{ $detail }），所以无法搜索。请联系网站管理员解除限制。
failure-export-time = 无法导出：请在“{ $detail }”中输入秒数，例如 1.5。
failure-export-empty = 无法导出：此时间范围内没有事件。
failure-export-too-far = 无法导出：导出起点与当前位置相隔超过 100,000 个事件。请让模拟继续运行一段后再试。
failure-export-too-long = 无法导出：每次最多导出 100,000 个事件。请把终点设为第 { $detail } 秒，其余部分另行导出。
failure-diagram-too-long = 时序图已导出，但 Mermaid 最多只能渲染 50,000 个字符，此图已超限。请把终点设为第 { $detail } 秒，或调大 Mermaid 的 maxTextSize。
failure-diagram-too-dense = 时序图已导出，但 Mermaid 最多只能渲染 50,000 个字符，此图仅第一毫秒的内容就已超限。请调大 Mermaid 的 maxTextSize。
failure-solution-not-saved = 浏览器存储已满，你的解法未能保存。请在此标签页中返回作业，并复制你的结果。
failure-solution-too-long = 这个解法步骤太多，作业结果中存不下。请用更少的操作重新完成挑战。
failure-answers-not-saved = 无法在此浏览器中保存你的答案。
failure-not-deleted = 浏览器无法删除这次模拟。
failure-log-not-kept = 导入的日志不会保存。如需继续，请重新导入。

saved-earlier-state = 这次模拟还有一份进度更靠后的存档。
saved-open-latest = 打开最新状态
saved-summary = { $branches ->
    [1] { $run }
   *[other] { $run }，{ $branches } 个分支
}
saved-actions = { $protocol }：{ $actions }
saved-duration = 运行了 { $time } 的 { $protocol } 集群
saved-new = 新的 { $protocol } 集群
saved-timeouts = { $count } 次超时
saved-writes = { $count } 次写入
saved-reads = { $count } 次读取
saved-crashes = { $count } 次崩溃
saved-partitions = { $count } 次网络分区
saved-blocks = { $count } 条链路被阻断
saved-membership-changes = { $count } 次成员变更
saved-transfers = { $count } 次领导权转移
saved-snapshots = { $count } 个快照
saved-nodes = { $count } 个节点
saved-unreadable = 此版本无法读取的模拟
saved-download = 下载
saved-delete = 删除
saved-cancel = 取消
saved-confirm-delete = 永久删除

copy-manually = 剪贴板不可用，请手动复制选中的文字：
link-local = 本地链接：只能在这台电脑上打开。
link-from-file = 此链接不含网址，粘贴到任意 Raftwerk 页面的“课程”搜索框中即可打开。
single-file-download = 下载为 HTML
single-file-about = 把 Raftwerk 和当前内容存成一个文件，离线也能打开
single-file-suggestion = 也可以改为发送 HTML 文件。
single-file-running = 正在下载……
download-failed-lesson = 无法下载这节课程。
download-failed-lessons = 无法下载课程。
download-failed-language = 无法下载该语言。
download-failed-log-reader = 无法下载用于读取日志的程序。
download-failed-mail-reader = 无法下载用于读取邮件的程序。
download-failed-worker = 无法下载用于搜索和实验的程序。
download-failed-recorder = 无法下载记录器。
download-failed-single-file = 无法下载 HTML 文件。
download-advice = 请检查网络连接。
download-retry = 重试
download-skip-lessons = 跳过课程，继续
frame-storage = 本页嵌在其他网站中时，浏览器可能不会保存你的作答，在其他标签页完成的挑战也可能不计入结果。请先在单独的标签页中打开本页，再开始作答。
copy-blocked-link = 此嵌入页面无法打开新标签页，请复制链接：
