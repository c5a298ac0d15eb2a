package labrpc

import (
	"testing"
)

func TestEachLineIsPrintedAtItsMoment(t *testing.T) {
	inBothModes(t, func(b *bench) {
		b.handler = func() {
			b.expect(all, "0,start", "1,start", "2,start",
				"2,send,vote,id:4,to:0,term:1,index:0,log_term:0",
				"0,receive,vote,id:4,from:2,term:1,index:0,log_term:0")
		}
		b.vote(2, 0, 1)
		b.expect(all,
			"0,send,vote_answer,id:4,to:2,term:1,ok:true",
			"2,receive,vote_answer,id:4,from:0,term:1,ok:true")
	})
}

func TestHandlersOverlap(t *testing.T) {
	b := newBench(t, false, "")
	b.handler = func() {
		b.handler = nil
		b.vote(1, 0, 1)
	}
	b.vote(2, 0, 1)
	b.expect("^0,(send|receive)", "0,receive,vote,id:4…", "0,receive,vote,id:6…", "0,send,vote_answer,id:6…", "0,send,vote_answer,id:4…")
}

func TestCutLinksAndLostReplies(t *testing.T) {
	inBothModes(t, func(b *bench) {
		b.peers[1][0].Enable(false)
		if b.vote(1, 0, 1) {
			b.Error("a call crossed a cut link")
		}
		b.expect("vote", "1,send,vote,id:4,to:0,term:1,index:0,log_term:0,cut:true")
		b.handler = func() { b.peers[1][2].Enable(false) }
		b.vote(1, 2, 1)
		b.expect("vote", "1,send,vote,id:5…", "2,receive,vote,id:5…", "2,send,vote_answer,id:5…")
	})
}

func TestKilledInstancesAreSilent(t *testing.T) {
	inBothModes(t, func(b *bench) {
		b.vote(1, 0, 1)
		b.out.Reset()
		old := b.peers[1]
		b.crash(1)
		b.start(1)
		for _, end := range []*ClientEnd{old[0], old[2]} {
			b.callOn(end, "Raft.RequestVote", voteArgs{Term: 9, CandidateId: 1}, voteReply{})
		}
		b.expect(all, "1,stop", "1,start")
		b.handler = func() { b.crash(0) }
		b.vote(1, 0, 2)
		b.expect(all, "1,send,vote,id:10…", "0,receive,vote,id:10…", "0,stop")
	})
}

func TestCallsOfReconnectedKilledInstancesAreLost(t *testing.T) {
	inBothModes(t, func(b *bench) {
		b.vote(1, 0, 1)
		b.out.Reset()
		killed := []*ClientEnd{b.peers[1][0], b.peers[1][2]}
		if !b.isRemote {
			// This instance is killed before the recorder sees it.
			b.crash(1)
			b.start(1)
			killed = append(killed, b.peers[1][0])
		}
		b.crash(1)
		b.start(1)
		b.handler = func() { b.Error("a call of a killed instance arrived") }
		for _, end := range killed {
			end.Enable(true)
			b.callOn(end, "Raft.RequestVote", voteArgs{Term: 9, CandidateId: 1}, voteReply{})
		}
		b.callOn(killed[0], "Raft.AppendEntries", appendArgs{Term: 1}, appendReply{})
		b.handler = nil
		b.vote(1, 0, 2)
		b.expect(requests, "1,send,vote,id:10,to:0,term:2…")
	})
}

func TestKilledInstancesGetNoMessages(t *testing.T) {
	b := newBench(t, false, "")
	b.Transit = func() bool { b.crash(0); return true }
	b.handler = func() { t.Error("a handler ran after its server was shut down") }
	b.vote(1, 0, 1)
	b.expect("vote|stop", "1,send,vote,id:4…", "0,stop")

	b.Transit = nil
	hasRun := false
	b.handler = func() { hasRun = true }
	b.Transit = func() bool {
		if hasRun {
			b.crash(1)
		}
		return true
	}
	if b.vote(1, 2, 1) {
		t.Error("a caller got a reply after it was shut down")
	}
	b.expect("answer|stop", "2,send,vote_answer,id:6…", "1,stop")
}

func TestTheLeaderIdMayBeUnset(t *testing.T) {
	inBothModes(t, func(b *bench) {
		b.vote(0, 1, 1)
		b.vote(2, 0, 1)
		b.call(2, 0, "AppendEntries", appendArgs{Term: 1}, appendReply{})
		// No vote request has used this link.
		b.call(2, 1, "AppendEntries", appendArgs{Term: 1}, appendReply{})
		b.expect(",send,append,", "2,send,append,id:12,to:0…", "2,send,append,id:16,to:1…")
	})
}

func TestAVoteRequestOnACutLinkRevealsItsOwner(t *testing.T) {
	b := newBench(t, true, "")
	b.vote(0, 2, 1)
	b.peers[2][1].Enable(false)
	b.vote(2, 1, 1)
	b.peers[2][1].Enable(true)
	b.call(2, 1, "AppendEntries", appendArgs{Term: 1}, appendReply{})
	b.expect(",send,append,", "2,send,append,id:9,to:1…")
}

func TestAnUnknownSenderEndsTheRecording(t *testing.T) {
	b := newBench(t, true, "")
	b.vote(0, 2, 1)
	b.vote(2, 0, 1)
	b.out.Reset()
	if !b.call(2, 1, "AppendEntries", appendArgs{Term: 1}, appendReply{}) || !b.vote(1, 0, 2) {
		t.Error("a call failed")
	}
	b.expect(all, "note: the rest of this run is not recorded: the sender of a call to AppendEntries is unknown…")
}

func TestANumberIsNoResult(t *testing.T) {
	b := newBench(t, false, "")
	b.call(2, 1, "RequestVote", voteArgs{Term: 1}, struct{ Term, Choice int }{1, 2})
	b.expect("send,vote_answer", "note: the reply of RequestVote has no boolean for ok…", "1,send,vote_answer,id:4,to:2,term:1")
}

func TestLocalSendersNeedNoField(t *testing.T) {
	b := newBench(t, false, "")
	b.call(2, 1, "RequestVote", voteArgs{Term: 1, CandidateId: 7}, voteReply{})
	b.expect(requests, "2,send,vote,id:4,to:1…")
}

func TestOtherCallsAreLeftOut(t *testing.T) {
	inBothModes(t, func(b *bench) {
		b.callOn(b.peers[0][1], "KVServer.Append", appendArgs{}, appendReply{})
		b.expect(all)
		b.vote(1, 1, 1)
		b.call(0, 1, "TimeoutNow", voteArgs{}, 7)
		b.call(0, 1, "TimeoutNow", 7, 7)
		b.call(0, 1, "RequestVoteReply", voteReply{}, 7)
		b.expect("send|receive", "note: calls to TimeoutNow are left out…", "note: calls to RequestVoteReply are left out…")
		b.call(0, 1, "Sync", appendArgs{}, 7)
		b.vote(0, 1, 1)
		b.expect(all, "note: the rest of this run is not recorded: Sync is an unknown method…")
	})
}

func TestGroupsAndNetworksAreToldApart(t *testing.T) {
	b := newBench(t, false, "").beside(MakeNetwork(), "server-7-")
	const line = "1,send,vote,id:4,to:2,term:1,index:0,log_term:0"
	for prefix, group := range map[string]string{"server-0-": "", "server-100-": ",group:100", "ctrler": ",group:ctrler"} {
		b.beside(b.Network, prefix).vote(1, 2, 1)
		b.expect("^1,s", "1,start"+group, line+group)
	}
	second := b.beside(MakeNetwork(), "")
	second.vote(1, 2, 1)
	b.expect(requests, line+",group:net2")

	b.Network.Cleanup()
	second.Network.Cleanup()
	b.vote(1, 2, 2)
	b.expect(all)
	b.beside(MakeNetwork(), "").vote(1, 2, 1)
	b.expect(requests, line)
}

func TestAMissingEditIsNamed(t *testing.T) {
	b := newBench(t, false, "")
	b.answer = voteReply{}
	req := reqMsg{b.peers[0][1].name, "Raft.RequestVote", encode(voteArgs{Term: 1}), make(chan replyMsg, 1)}
	b.processReq(req)
	b.expect(all, "note: nothing is recorded, because labrpc.go lacks the first edit…")

	b.whileRecording(func(n *recNetwork) { n.send(&req, recDecode(req.args)).deliver() })
	b.expect("answer", "note: the rest of this run is not recorded: labrpc.go lacks the second edit…")
}

func TestAPanicEndsOnlyTheRecording(t *testing.T) {
	b := newBench(t, false, "")
	recorder.layouts = nil
	if !b.vote(0, 1, 1) || !b.vote(0, 2, 1) {
		t.Error("a call failed")
	}
	b.expect("vote", "note: recording ends after an internal error…")
}
