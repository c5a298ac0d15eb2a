### Explanations of the cluster's state.

## KRaft events

change-observer-does-not-flush = 不把日志刷盘的观察者不能成为投票者
note-change-uncommitted = { $node } 不再等待这次投票者变更，并返回错误。记录仍在它的日志里：变更已经生效，但尚未提交。
note-fetch-to-self = { $node } 把这个 Fetch 发给了自己：为了找到领导者，它随机询问一台引导服务器，而它自己也是其中之一。响应是 NOT_LEADER_OR_FOLLOWER。
