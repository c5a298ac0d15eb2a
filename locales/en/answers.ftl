### Explanations of the cluster's state.

## KRaft events

change-observer-does-not-flush = an observer that does not flush its log cannot become a voter
note-change-uncommitted = { $node } stops waiting for the voter change and reports an error. The record stays in its log: the change is in force, but not committed.
note-fetch-to-self = { $node } sent this Fetch to itself: to find the leader it asks a random bootstrap server, and it is one of them. The response is NOT_LEADER_OR_FOLLOWER.
