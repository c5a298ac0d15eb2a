package labrpc

import (
	"bytes"
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"testing"
)

// The messages of the paper.
type (
	voteArgs  struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }
	voteReply struct {
		Term        int
		VoteGranted bool
	}
	entry struct {
		Command interface{}
		Term    int
	}
	appendArgs struct {
		Term, LeaderId, PrevLogIndex, PrevLogTerm int
		Entries                                   []entry
		LeaderCommit                              int
	}
	appendReply struct {
		Term    int
		Success bool
	}
	snapshotArgs struct {
		Term, LeaderId, LastIncludedIndex, LastIncludedTerm int
		Data                                                []byte
	}
)

// bench is a cluster of three nodes whose calls and replies the test chooses.
type bench struct {
	*testing.T
	*Network
	out      *bytes.Buffer
	prefix   string // of server names; they are numbers if it is empty
	isRemote bool
	peers    [3][]*ClientEnd
	answer   interface{}
	handler  func() // runs in each handler
}

// newBench resets the recorder. Its first call prints three start lines.
func newBench(t *testing.T, isRemote bool, names string) *bench {
	b := &bench{T: t, Network: MakeNetwork(), out: &bytes.Buffer{}, isRemote: isRemote}
	recorder.out, recorder.off, recorder.names, recorder.count = b.out, false, names, 0
	recorder.networks, recorder.layouts, recorder.noted = map[*Network]*recNetwork{}, map[string]recLayout{}, map[string]bool{}
	return b.startAll()
}

// beside returns a second cluster with the same output.
func (b *bench) beside(network *Network, prefix string) *bench {
	return (&bench{T: b.T, Network: network, out: b.out, prefix: prefix}).startAll()
}

func (b *bench) name(node int) interface{} {
	if b.prefix == "" {
		return node
	}
	return fmt.Sprint(b.prefix, node)
}

func (b *bench) startAll() *bench {
	for node := range b.peers {
		b.start(node)
	}
	return b
}

func (b *bench) start(node int) {
	b.peers[node] = nil
	for to := range b.peers {
		end := b.MakeEnd(len(b.ends), b.name(to))
		end.Enable(true)
		b.peers[node] = append(b.peers[node], end)
	}
	server := MakeServer(&struct{ peers []*ClientEnd }{b.peers[node]}, b.isRemote)
	server.handle = func(reqMsg) replyMsg {
		if b.handler != nil {
			b.handler()
		}
		return replyMsg{true, encode(b.answer)}
	}
	b.SetServer(b.name(node), server)
}

func (b *bench) crash(node int) {
	for _, end := range b.peers[node] {
		end.Enable(false)
	}
	b.SetServer(b.name(node), nil)
}

func (b *bench) callOn(end *ClientEnd, method string, args, answer interface{}) bool {
	b.answer = answer
	reply := reflect.New(reflect.TypeOf(answer))
	ok := end.Call(method, args, reply.Interface())
	if ok && !reflect.DeepEqual(reply.Elem().Interface(), answer) {
		b.Errorf("the caller got %v instead of %v", reply.Elem(), answer)
	}
	return ok
}

func (b *bench) call(from, to int, method string, args, answer interface{}) bool {
	return b.callOn(b.peers[from][to], "Raft."+method, args, answer)
}

func (b *bench) vote(from, to, term int) bool {
	return b.call(from, to, "RequestVote", voteArgs{Term: term, CandidateId: from}, voteReply{term, true})
}

var punctuation = regexp.MustCompile(`\{"time":[\d.]+,"node":|"event":|"message":\{"type":|["}]`)

// expect compares the new lines that match filter, without their time and
// punctuation. Notes are always compared, and a final … matches any text.
func (b *bench) expect(filter string, want ...string) {
	b.Helper()
	var got []string
	for _, line := range strings.Split(punctuation.ReplaceAllString(b.out.String(), ""), "\n") {
		line = strings.Replace(line, "raftwerk recorder:", "note:", 1)
		if line != "" && regexp.MustCompile("^note:|"+filter).MatchString(line) {
			if i := len(got); i < len(want) && strings.HasSuffix(want[i], "…") && strings.HasPrefix(line, strings.TrimSuffix(want[i], "…")) {
				line = want[i]
			}
			got = append(got, line)
		}
	}
	b.out.Reset()
	if !reflect.DeepEqual(got, want) {
		b.Errorf("got:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// Filters for expect.
const (
	all      = ""
	requests = `,send,(vote|pre_vote|append|snapshot),`
	sends    = `,send,`
)

func inBothModes(t *testing.T, test func(*bench)) {
	t.Run("local", func(t *testing.T) { test(newBench(t, false, "")) })
	t.Run("remote", func(t *testing.T) { test(newBench(t, true, "")) })
}
