// Package raft is a small Raft for testing the recorder from end to end. It has
// no state machine, so a snapshot is only a position.
package raft

import (
	"math/rand"
	"sync"

	"standin/labrpc"
)

// Bug is a rule that a node breaks.
type Bug int

// The planted bugs.
const (
	None Bug = iota
	VotesTwice
	ForgetsEntries
	CommitsAlone
)

// Entry is a log entry.
type Entry struct {
	Term    int
	Command interface{}
}

// Disk is the state that survives a crash. Log[0] is the entry at index Base.
type Disk struct {
	Term, VotedFor, Base int
	Log                  []Entry
}

// VoteArgs asks for a vote.
type VoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

// AppendArgs carries entries. Like many solutions, the leader leaves LeaderId unset.
type AppendArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                                 []Entry
}

// SnapshotArgs carries a snapshot.
type SnapshotArgs struct{ Term, LastIncludedIndex, LastIncludedTerm int }

// Reply answers any request.
type Reply struct {
	Term    int
	Success bool
}

// Raft is one instance of a node.
type Raft struct {
	mu     sync.Mutex
	peers  []*labrpc.ClientEnd
	me     int
	bug    Bug
	disk   Disk
	commit int
	// The election timer counts ticks, so a slow machine causes no more elections.
	ticksLeft int
	// These are nil unless the node leads.
	next, match []int
}

// Make returns a follower. It acts only when it is called.
func Make(peers []*labrpc.ClientEnd, me int, disk Disk, bug Bug) *Raft {
	if disk.Log == nil || bug == ForgetsEntries {
		disk.Base, disk.Log = 0, []Entry{{}}
	}
	rf := &Raft{peers: peers, me: me, bug: bug, disk: disk, commit: disk.Base}
	rf.resetTimer()
	return rf
}

// State returns a copy of the disk, and the commit index.
func (rf *Raft) State() (Disk, int) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	disk := rf.disk
	disk.Log = append([]Entry(nil), disk.Log...)
	return disk, rf.commit
}

func (rf *Raft) last() int            { return rf.disk.Base + len(rf.disk.Log) - 1 }
func (rf *Raft) termAt(index int) int { return rf.disk.Log[index-rf.disk.Base].Term }

func (rf *Raft) resetTimer() {
	rf.ticksLeft = 6 + rand.Intn(9)
}

// observe follows a higher term, and reports whether term is current.
func (rf *Raft) observe(term int) bool {
	if term > rf.disk.Term {
		rf.disk.Term, rf.disk.VotedFor, rf.next, rf.match = term, -1, nil, nil
	}
	return term == rf.disk.Term
}

// RequestVote is a handler.
func (rf *Raft) RequestVote(args *VoteArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	isCurrent, term := rf.observe(args.Term), rf.termAt(rf.last())
	isFree := rf.disk.VotedFor < 0 || rf.disk.VotedFor == args.CandidateId || rf.bug == VotesTwice
	isUpToDate := args.LastLogTerm > term || args.LastLogTerm == term && args.LastLogIndex >= rf.last()
	*reply = Reply{rf.disk.Term, isCurrent && isFree && isUpToDate}
	if reply.Success {
		rf.disk.VotedFor = args.CandidateId
		rf.resetTimer()
	}
}

// AppendEntries is a handler.
func (rf *Raft) AppendEntries(args *AppendArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	isCurrent, index := rf.observe(args.Term), args.PrevLogIndex
	reply.Term = rf.disk.Term
	if !isCurrent {
		return
	}
	rf.resetTimer()
	if index > rf.last() || index >= rf.disk.Base && rf.termAt(index) != args.PrevLogTerm {
		return
	}
	for _, entry := range args.Entries {
		if index++; index > rf.last() || index > rf.disk.Base && rf.termAt(index) != entry.Term {
			rf.disk.Log = append(rf.disk.Log[:index-rf.disk.Base], entry)
		}
	}
	if args.LeaderCommit < index {
		index = args.LeaderCommit
	}
	rf.advance(index)
	reply.Success = true
}

// InstallSnapshot is a handler.
func (rf *Raft) InstallSnapshot(args *SnapshotArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	reply.Success = rf.observe(args.Term)
	reply.Term = rf.disk.Term
	if index := args.LastIncludedIndex; reply.Success && index > rf.commit {
		if index > rf.last() || rf.termAt(index) != args.LastIncludedTerm {
			rf.disk.Base, rf.disk.Log = index, []Entry{{Term: args.LastIncludedTerm}}
		}
		rf.advance(index)
	}
}

// advance raises the commit index, and compacts the log now and then.
func (rf *Raft) advance(commit int) {
	if commit > rf.commit {
		rf.commit = commit
	}
	if rf.commit >= rf.disk.Base+8 {
		rf.disk.Base, rf.disk.Log = rf.commit, rf.disk.Log[rf.commit-rf.disk.Base:]
	}
}

// ask sends a request of the current term, and runs then if the term is still
// current when the reply arrives.
func (rf *Raft) ask(calls *sync.WaitGroup, peer int, method string, args interface{}, then func(ok bool)) {
	term := rf.disk.Term
	calls.Add(1)
	go func() {
		defer calls.Done()
		var reply Reply
		if rf.peers[peer].Call("Raft."+method, args, &reply) {
			rf.mu.Lock()
			defer rf.mu.Unlock()
			if rf.observe(reply.Term); rf.disk.Term == term {
				then(reply.Success)
			}
		}
	}()
}

// Tick lets a leader append and replicate a command, and any other node
// campaign if its timer has expired or isTimedOut. Calls counts the requests in flight.
func (rf *Raft) Tick(calls *sync.WaitGroup, isTimedOut bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.ticksLeft--
	if rf.next != nil {
		rf.disk.Log = append(rf.disk.Log, Entry{rf.disk.Term, "x"})
		for peer := range rf.peers {
			if peer != rf.me {
				rf.replicate(calls, peer)
			}
		}
	} else if isTimedOut || rf.ticksLeft <= 0 {
		rf.campaign(calls)
	}
}

func (rf *Raft) campaign(calls *sync.WaitGroup) {
	rf.observe(rf.disk.Term + 1)
	rf.disk.VotedFor = rf.me
	rf.resetTimer()
	votes, args := 1, &VoteArgs{rf.disk.Term, rf.me, rf.last(), rf.termAt(rf.last())}
	count := func(granted bool) {
		if granted {
			votes++
		}
		if granted && votes == len(rf.peers)/2+1 {
			rf.next, rf.match = make([]int, len(rf.peers)), make([]int, len(rf.peers))
			for peer := range rf.next {
				rf.next[peer] = rf.last() + 1
			}
		}
	}
	for peer := range rf.peers {
		if peer != rf.me {
			rf.ask(calls, peer, "RequestVote", args, count)
		}
	}
}

func (rf *Raft) replicate(calls *sync.WaitGroup, peer int) {
	previous, base, last := rf.next[peer]-1, rf.disk.Base, rf.last()
	if previous < base {
		args := &SnapshotArgs{rf.disk.Term, base, rf.termAt(base)}
		rf.ask(calls, peer, "InstallSnapshot", args, func(bool) { rf.acknowledge(peer, base) })
		return
	}
	if rf.bug == CommitsAlone {
		rf.commit = last
	}
	args := &AppendArgs{Term: rf.disk.Term, PrevLogIndex: previous, PrevLogTerm: rf.termAt(previous), LeaderCommit: rf.commit}
	args.Entries = append(args.Entries, rf.disk.Log[previous+1-base:]...)
	rf.ask(calls, peer, "AppendEntries", args, func(ok bool) {
		if ok {
			rf.acknowledge(peer, last)
		} else {
			rf.next[peer] = rf.match[peer] + 1
		}
	})
}

func (rf *Raft) acknowledge(peer, index int) {
	if index > rf.match[peer] {
		rf.match[peer], rf.next[peer] = index, index+1
	}
	copies := 1
	for _, match := range rf.match {
		if match >= index {
			copies++
		}
	}
	if copies > len(rf.peers)/2 && index > rf.commit && rf.termAt(index) == rf.disk.Term {
		rf.advance(index)
	}
}
