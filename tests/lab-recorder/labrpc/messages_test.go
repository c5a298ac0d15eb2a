package labrpc

import (
	"encoding/gob"
	"testing"
	"time"
)

func entries(terms ...int) (list []entry) {
	for _, term := range terms {
		list = append(list, entry{"x", term})
	}
	return list
}

func (b *bench) append(index, logTerm, commit int, terms ...int) {
	b.call(0, 1, "AppendEntries", appendArgs{2, 0, index, logTerm, entries(terms...), commit}, appendReply{0, true})
}

func TestTheMessagesOfThePaper(t *testing.T) {
	b := newBench(t, false, "")
	b.append(0, 0, 0, 1, 2)
	b.call(0, 1, "AppendEntries", appendArgs{2, 0, 300, 2, nil, 200}, appendReply{3, false})
	b.call(0, 1, "InstallSnapshot", snapshotArgs{2, 0, 9, 1, []byte("x")}, appendReply{2, false})
	b.expect(sends,
		"0,send,append,id:4,to:1,term:2,index:0,log_term:0,entries:[1,2],commit:0",
		"1,send,append_answer,id:4,to:0,index:2,ok:true",
		"0,send,append,id:8,to:1,term:2,index:300,log_term:2,entries:[],commit:200",
		"1,send,append_answer,id:8,to:0,term:3,ok:false",
		"0,send,snapshot,id:12,to:1,term:2,index:9,log_term:1",
		"1,send,snapshot_answer,id:12,to:0,term:2")
}

func TestOtherNamesAndTypes(t *testing.T) {
	type number uint16
	type Header struct{ Term number }
	type position struct{ Index, Term uint64 }
	type pointed struct {
		Header
		LogIndex int32
	}
	for want, args := range map[string]interface{}{
		"term:2,index:0,log_term:0,entries:[1,2],commit:0": struct {
			Header
			Prev           position
			Logs           []*pointed
			CommittedIndex uint
		}{Header: Header{2}, Logs: []*pointed{{Header{1}, 1}, {Header{2}, 2}}},
		"term:3,index:0,log_term:0,entries:[3],commit:0": struct {
			Leader_Term, PreLogIdx, PreLogTerm, CommitIndex int64
			LogEntries                                      []entry
		}{Leader_Term: 3, LogEntries: entries(3)},
	} {
		b := newBench(t, false, "")
		b.call(0, 1, "HandleAppendEntry", args, appendReply{})
		b.expect(requests, "0,send,append,id:4,to:1,"+want)
	}
}

func TestHeartbeatsAndPreVotes(t *testing.T) {
	b := newBench(t, false, "")
	type flagged struct {
		Term, LastLogIndex, LastLogTerm int
		IsPreVote                       bool
	}
	b.call(0, 1, "RequestPreVote", voteArgs{Term: 1}, voteReply{0, true})
	b.call(0, 1, "RequestVote", flagged{Term: 1, IsPreVote: true}, voteReply{})
	b.call(0, 1, "RequestVote", flagged{Term: 1}, voteReply{})
	b.call(0, 1, "HeartBeat", struct{ Term, LeaderId int }{1, 0}, appendReply{1, true})
	b.expect(sends,
		"0,send,pre_vote,id:4…", "1,send,pre_vote_answer,id:4,to:0,ok:true",
		"0,send,pre_vote,id:8…", "1,send,pre_vote_answer,id:8,to:0,ok:false",
		"0,send,vote,id:12…", "1,send,vote_answer,id:12…",
		"note: the request of HeartBeat has no field for index, log_term, entries, commit",
		"0,send,append,id:16,to:1,term:1,entries:[]", "1,send,append_answer,id:16,to:0,term:1,ok:true")
}

func TestAVoteWithAnUnknownFieldMayBeAPreVote(t *testing.T) {
	type numbered struct{ Term, LastLogIndex, LastLogTerm, Phase int }
	type named struct {
		Term, LastLogIndex, LastLogTerm int
		Phase                           string
	}
	for _, args := range []interface{}{numbered{Term: 1, Phase: 1}, numbered{Term: 1}, named{Term: 1, Phase: "pre"}} {
		b := newBench(t, false, "")
		b.call(0, 1, "RequestVote", args, voteReply{1, true})
		b.expect(sends, "note: the contents of calls to RequestVote are left out, because the unknown fields Phase…",
			"0,send,vote,id:4,to:1", "1,send,vote_answer,id:4,to:0")
	}

	for names, kind := range map[string]string{"Phase=pre_vote": "pre_vote", "Phase=ignore": "vote"} {
		b := newBench(t, false, names)
		b.call(0, 1, "RequestVote", numbered{Term: 1, Phase: 1}, voteReply{})
		b.call(0, 1, "RequestVote", numbered{Term: 1}, voteReply{})
		b.expect(requests, "0,send,"+kind+",id:4,to:1,term:1…", "0,send,vote,id:8,to:1,term:1…")
	}
}

func TestUnmatchedFieldsAreNamedOnceAndOverridden(t *testing.T) {
	type odd struct{ Epoch int }
	args := struct {
		Term, Before, PrevLogTerm, LeaderCommit int
		Entries                                 []odd
	}{Term: 1, Entries: []odd{{1}}}
	b := newBench(t, false, "")
	b.call(0, 1, "AppendEntries", args, appendReply{})
	b.call(0, 1, "AppendEntries", args, appendReply{})
	b.expect(requests,
		"note: the request of AppendEntries has no field for index; its unmatched fields are Before; "+
			"to name one, set RAFTWERK_NAMES=AppendEntries.FIELD=index",
		"note: the entry of AppendEntries has no field for term; its unmatched fields are Epoch…",
		"0,send,append,id:4,to:1,term:1,entries:1,commit:0", "0,send,append,id:8…")

	b = newBench(t, false, "Sync=append, Sync.Before=index,Epoch=term,Ping=ignore,Oops=idx")
	b.call(0, 1, "Sync", args, appendReply{})
	b.call(0, 1, "Ping", args, appendReply{})
	b.expect(requests, "note: RAFTWERK_NAMES: Oops=idx is not NAME=MEANING…",
		"0,send,append,id:4,to:1,term:1,index:0,log_term:0,entries:[1],commit:0")
}

func TestAnAmbiguousNameIsNotGuessed(t *testing.T) {
	b := newBench(t, false, "")
	b.call(0, 1, "RequestVote", struct{ LeaderTerm, CurrentTerm, LastIndex, LastTerm int }{1, 2, 0, 0}, voteReply{})
	b.expect(sends, "note: the request of RequestVote has no field for term; its unmatched fields are LeaderTerm, CurrentTerm…",
		"note: the rest of this run is not recorded…")
}

func TestIndexesCountFromOne(t *testing.T) {
	// How each convention writes the empty log in votes and in appends, and its term.
	for _, empty := range [][3]int{{0, 0, 0}, {0, 0, -1}, {-1, -1, -1}, {-1, -1, 0}, {1, 0, 0}, {1, 1, 0}} {
		vote, base, term := empty[0], empty[1], empty[2]
		b := newBench(t, false, "")
		b.call(0, 1, "RequestVote", voteArgs{1, 0, vote, term}, voteReply{})
		b.append(base, term, base, 1)
		b.append(base+1, 1, base+1, 2)
		b.call(0, 1, "RequestVote", voteArgs{3, 0, vote + 2, 2}, voteReply{})
		b.expect(requests,
			"0,send,vote,id:4,to:1,term:1,index:0,log_term:0",
			"0,send,append,id:8,to:1,term:2,index:0,log_term:0,entries:[1],commit:0",
			"0,send,append,id:12,to:1,term:2,index:1,log_term:1,entries:[2],commit:1",
			"0,send,vote,id:16,to:1,term:3,index:2,log_term:2")
	}
}

func TestThePlaceholderIsNoEntry(t *testing.T) {
	b := newBench(t, false, "")
	b.append(-1, -1, 0, 0, 1)
	b.append(1, 1, 1)
	b.expect(requests,
		"0,send,append,id:4,to:1,term:2,index:0,log_term:0,entries:[1],commit:0",
		"0,send,append,id:8,to:1,term:2,index:1,log_term:1,entries:[],commit:1")
}

func TestUncertainIndexesAreLeftOut(t *testing.T) {
	b := newBench(t, false, "")
	b.vote(0, 1, 1)
	b.append(-1, 0, 0, 1)
	b.append(0, 0, 0)
	b.call(0, 1, "RequestVote", voteArgs{3, 0, 1, 1}, voteReply{})
	b.call(0, 1, "InstallSnapshot", snapshotArgs{3, 0, 9, 1, nil}, appendReply{})
	b.expect(requests, "0,send,vote,id:4…",
		"note: the commit index is left out…", "0,send,append,id:8,to:1,term:2,index:0,log_term:0,entries:[1]",
		"note: the indexes of heartbeats…", "0,send,append,id:12,to:1,term:2,entries:[]",
		"note: the index of vote requests is left out…", "0,send,vote,id:16,to:1,term:3,log_term:1",
		"note: the index of snapshots is left out…", "0,send,snapshot,id:20,to:1,term:3,log_term:1")

	// The leader has an entry before any follower, and later omits a term.
	b = newBench(t, false, "")
	b.append(1, 1, 0, 2)
	b.append(0, 0, 0, 1, 2)
	b.append(2, 0, 0, 2)
	b.expect(requests, "note: the index of appends is left out…", "0,send,append,id:4,to:1,term:2,log_term:1,entries:[2],commit:0",
		"0,send,append,id:8,to:1,term:2,index:0,log_term:0,entries:[1,2],commit:0",
		"note: a request of the kind append gives an entry's index without its term…",
		"0,send,append,id:12,to:1,term:2,index:2,entries:[2],commit:0")

	// Index 0 means both the empty log and the first entry.
	b = newBench(t, false, "")
	b.append(0, 0, 0, 1)
	b.append(0, 1, 0, 1)
	b.expect(requests, "0,send,append,id:4…", "note: indexes and entries are left out…", "0,send,append,id:8,to:1,term:2")

	// The entries begin with the previous one.
	type indexed struct{ Index, Term int }
	b = newBench(t, false, "")
	for index, first := range []int{1, 1} {
		b.call(0, 1, "AppendEntries", struct {
			Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
			Entries                                       []indexed
		}{1, index, index, 0, []indexed{{first, 1}}}, appendReply{})
	}
	b.expect(requests, "0,send,append,id:4…", "note: indexes and entries are left out…", "0,send,append,id:8,to:1,term:1")
}

type operation struct {
	Request interface{}
	Next    *operation
}

type put struct {
	Shards [2]uint8
	Groups map[int][]string
	When   time.Time
	Weight float64
	Angle  complex128
	Data   []byte
	Mixed  []interface{}
}

func TestCommandsOfAnyTypeAreSkipped(t *testing.T) {
	gob.Register(operation{})
	gob.Register(put{})
	gob.Register([]int{})
	command := put{[2]uint8{0, 1}, map[int][]string{1: {"a", ""}}, time.Now(), 0.5, 1i, []byte{1}, []interface{}{nil, 0, []int{1}}}
	args := appendArgs{Term: 5, LeaderCommit: 700, Entries: []entry{
		{nil, 1}, {0, 2}, {operation{command, &operation{Request: "x"}}, 3}, {operation{Request: command}, 4}, {true, 5},
	}}
	b := newBench(t, false, "")
	b.append(0, 0, 0, 1)
	b.call(0, 1, "AppendEntries", args, appendReply{})
	b.expect(requests, "0,send,append,id:4…", "0,send,append,id:8,to:1,term:5,index:0,log_term:0,entries:[1,2,3,4,5],commit:700")

	data := encode(args)
	for length := range data {
		if recDecode(data[:length:length]) != nil {
			t.Errorf("%d of %d bytes were read as a value", length, len(data))
		}
	}
}
