// This file is part of Raftwerk (MIT or Apache-2.0). It prints the Raft RPCs of
// the MIT 6.5840 (6.824) lab as JSON lines, which Raftwerk checks.
//
// Put it beside labrpc.go, and make two edits in labrpc.go:
//
//	replace  go rn.processReq(xreq)
//	with     go rn.recordCall(xreq)
//
//	replace  server.dispatch(
//	with     rn.record(server).dispatch(
//
// Then run the tests with -v, and check their output:
//
//	go test -v > run.log
//	raftwerk trace run.log
//
// The recorder leaves out what it cannot establish, and says so in a line that
// starts with "raftwerk recorder:". If it does not recognize one of your names,
// give its meaning in the environment:
//
//	RAFTWERK_NAMES=Sync=append,Sync.Before=index,Epoch=term
//
// A method can be vote, pre_vote, append, snapshot or ignore. A field can be
// term, from, index, log_term, entries, commit, ok, pre_vote or ignore.
// RAFTWERK_RECORD=0 turns the recorder off.

package labrpc

import (
	"fmt"
	"io"
	"os"
	"reflect"
	"regexp"
	"sort"
	"strconv"
	"strings"
	"sync"
	"time"
)

// The parts of this file are, in order: the two hooks, nodes and senders, log
// positions, names, and a reader for gob data.

// recorder.mu orders all lines and guards all state of the recorder. It is
// taken before the network's locks, and is never held while a handler runs.
var recorder = struct {
	mu       sync.Mutex
	out      io.Writer
	off      bool
	names    string
	networks map[*Network]*recNetwork
	count    int // of all networks so far
	layouts  map[string]recLayout
	noted    map[string]bool
}{
	out:      os.Stdout,
	off:      os.Getenv("RAFTWERK_RECORD") == "0",
	names:    os.Getenv("RAFTWERK_NAMES"),
	networks: map[*Network]*recNetwork{},
	layouts:  map[string]recLayout{},
	noted:    map[string]bool{},
}

// recCall is one RPC. It has up to four lines, which share its id: the number
// of the first one within its group. Missing lines therefore show in the ids.
type recCall struct {
	group    *recGroup
	id       int
	method   string
	sender   *recInstance
	to       int
	request  recMessage
	answer   *recMessage // set once the handler's reply is printed
	received bool
}

// recNowhere names an endpoint that does not exist, and so is never enabled.
const recNowhere = "raftwerk: nowhere"

// recordCall is the first hook. It prints the caller's two lines.
func (rn *Network) recordCall(req reqMsg) {
	caller := req.replyCh
	var call *recCall
	if strings.HasPrefix(req.svcMeth, "Raft.") {
		args := recDecode(req.args)
		rn.whileRecording(func(network *recNetwork) { call = network.send(&req, args) })
	}
	rn.processReq(req)
	if call == nil {
		return
	}
	reply := <-req.replyCh
	if reply.ok {
		rn.whileRecording(func(*recNetwork) { reply.ok = call.deliver() })
	}
	caller <- reply
}

// recHandler stands in for a server in the second hook.
type recHandler struct {
	rn     *Network
	server *Server
}

// record is the second hook. Its dispatch prints the receiver's two lines.
func (rn *Network) record(server *Server) recHandler {
	return recHandler{rn, server}
}

// dispatch passes on any arguments, because those of Server.dispatch differ
// between versions of the lab.
func (h recHandler) dispatch(args ...interface{}) replyMsg {
	var req reqMsg
	values := make([]reflect.Value, len(args))
	for i, arg := range args {
		values[i] = reflect.ValueOf(arg)
		if found, ok := arg.(reqMsg); ok {
			req = found
		}
	}
	var call *recCall
	lost := false
	if strings.HasPrefix(req.svcMeth, "Raft.") {
		h.rn.whileRecording(func(network *recNetwork) { call, lost = network.receive(req, h.server) })
	}
	if lost {
		return replyMsg{}
	}
	reply := reflect.ValueOf(h.server.dispatch).Call(values)[0].Interface().(replyMsg)
	if call != nil && reply.ok {
		value := recDecode(reply.reply)
		h.rn.whileRecording(func(*recNetwork) { call.reply(h.server, value) })
	}
	return reply
}

// whileRecording runs step under the recorder's lock, unless the test is over.
// A panic ends the recording, not the test.
func (rn *Network) whileRecording(step func(*recNetwork)) {
	recorder.mu.Lock()
	defer recorder.mu.Unlock()
	defer func() {
		if cause := recover(); cause != nil {
			recorder.off = true
			recNote("recording ends after an internal error: %v", cause)
		}
	}()
	if !recorder.off && !rn.hasEnded() {
		step(rn.recording())
	}
}

// send prints a request. If the request can arrive, it redirects the reply and
// returns the call.
func (n *recNetwork) send(req *reqMsg, args *recStruct) *recCall {
	n.hooked = true
	method := strings.TrimPrefix(req.svcMeth, "Raft.")
	group, to, enabled := n.route(req.endname)
	if group == nil || group.halted {
		return nil
	}
	request, problem := recRequest(method, args)
	if request.kind == "" {
		return nil
	}
	if problem != "" {
		group.halt(problem)
		return nil
	}
	end := req.endname
	arrives := enabled && group.running[to] != nil
	if !arrives {
		// The network would look at the link again, and could contradict the line.
		req.endname = recNowhere
	}
	sender := group.sender(end, to, request, arrives)
	if sender == nil && arrives && group.mayOwn(end, to, request) {
		group.halt("the sender of a call to " + method + " is unknown" +
			"; if a field holds it, set RAFTWERK_NAMES=" + method + ".FIELD=from")
		return nil
	}
	if sender == nil || group.running[sender.node] != sender {
		// The tester of 2025 reconnects killed instances. Their calls are lost.
		req.endname = recNowhere
		return nil
	}
	if sender.node == to {
		return nil
	}
	call := &recCall{group: group, id: group.lines + 1, method: method, sender: sender, to: to}
	call.request = group.positions.convert(request)
	line := call.request.json(call.id, "to", to)
	if !enabled {
		line += `,"cut":true`
	}
	group.print(sender.node, "send", line)
	if !arrives {
		return nil
	}
	req.replyCh = make(chan replyMsg, 1)
	n.inFlight[req.replyCh] = call
	return call
}

// receive prints a request's arrival. A request to a server that was shut down
// is lost: its call would fail anyway, but its handler could still persist a
// change that no line shows.
func (n *recNetwork) receive(req reqMsg, server *Server) (call *recCall, lost bool) {
	if !n.hooked {
		recNote("nothing is recorded, because labrpc.go lacks the first edit (recordCall)")
	}
	call = n.inFlight[req.replyCh]
	delete(n.inFlight, req.replyCh)
	if call == nil || call.group.halted {
		return nil, false
	}
	if !call.group.serves(call.to, server) {
		return nil, true
	}
	call.received = true
	call.group.print(call.to, "receive", call.request.json(call.id, "from", call.sender.node))
	return call, false
}

// reply prints a handler's reply.
func (c *recCall) reply(server *Server, value *recStruct) {
	if c.group.serves(c.to, server) {
		answer := recAnswer(c.method, c.request, value)
		c.answer = &answer
		c.group.print(c.to, "send", answer.json(c.id, "to", c.sender.node))
	}
}

// deliver prints a reply's arrival, and reports whether the caller gets it. One
// that was shut down does not, for the same reason as in receive.
func (c *recCall) deliver() bool {
	if !c.received {
		c.group.halt("labrpc.go lacks the second edit (record)")
	}
	if c.group.halted || c.answer == nil {
		return true
	}
	if !c.group.serves(c.sender.node, c.sender.server) {
		return false
	}
	c.group.print(c.sender.node, "receive", c.answer.json(c.id, "from", c.to))
	return true
}

// recNote prints a remark, once.
func recNote(format string, args ...interface{}) {
	text := fmt.Sprintf(format, args...)
	if !recorder.noted[text] {
		recorder.noted[text] = true
		fmt.Fprintln(recorder.out, "raftwerk recorder: "+text)
	}
}

// Nodes and senders.

// recNetwork is the recording of one network, which usually serves one test.
type recNetwork struct {
	rn       *Network
	label    string // tells it from other networks that are in use
	began    time.Time
	hooked   bool
	groups   map[string]*recGroup
	places   map[interface{}]recPlace // by server name
	inFlight map[chan replyMsg]*recCall
	starts   int                 // the number of instances so far
	seenAt   map[interface{}]int // for each endpoint, starts when it was first seen
}

// recPlace is what a server's name says. The node is -1 if it has no number.
type recPlace struct {
	group string
	node  int
}

// recGroup is one Raft cluster.
type recGroup struct {
	network   *recNetwork
	name      string
	halted    bool
	lines     int // printed so far
	running   map[int]*recInstance
	stopped   map[int]int                  // for each node, the serial of its last stopped instance
	owners    map[interface{}]*recInstance // by endpoint
	positions recPositions
}

// recInstance is a node from a start to the next crash. The tester gives each
// instance new endpoints.
type recInstance struct {
	node      int
	serial    int
	server    *Server
	hasPeers  bool         // all of its endpoints are known
	reaches   map[int]bool // the nodes to which its endpoint is known
	campaigns map[int64]bool
}

func (rn *Network) hasEnded() bool {
	select {
	case <-rn.done:
		return true
	default:
		return false
	}
}

func (rn *Network) recording() *recNetwork {
	if n := recorder.networks[rn]; n != nil {
		return n
	}
	n := &recNetwork{
		rn:       rn,
		began:    time.Now(),
		groups:   map[string]*recGroup{},
		places:   map[interface{}]recPlace{},
		inFlight: map[chan replyMsg]*recCall{},
		seenAt:   map[interface{}]int{},
	}
	recorder.count++
	for other := range recorder.networks {
		if other.hasEnded() {
			delete(recorder.networks, other)
		} else {
			n.label = "net" + strconv.Itoa(recorder.count)
		}
	}
	recorder.networks[rn] = n
	return n
}

// The testers name servers 2, "server-0-2", "server-100-2", "ctrler2" or "master2".
var recServerName = regexp.MustCompile(`^(?:server-0-|(?:server-)?([\w-]*?)-?)(\d{1,9})$`)

func (n *recNetwork) place(name interface{}) recPlace {
	place, ok := n.places[name]
	if !ok {
		place.node = -1
		if match := recServerName.FindStringSubmatch(fmt.Sprint(name)); match != nil {
			place.group = match[1]
			place.node, _ = strconv.Atoi(match[2])
		}
		n.places[name] = place
	}
	return place
}

// route finds where an endpoint leads, and brings that group up to date.
func (n *recNetwork) route(end interface{}) (group *recGroup, node int, enabled bool) {
	n.rn.mu.Lock()
	defer n.rn.mu.Unlock()
	name := n.rn.connections[end]
	place := n.place(name)
	if place.node < 0 {
		if name != nil {
			recNote("calls to server %v are not recorded, because its name does not end in a number", name)
		}
		return nil, 0, false
	}
	if n.groups[place.group] == nil {
		n.groups[place.group] = &recGroup{
			network: n,
			name:    place.group,
			running: map[int]*recInstance{},
			stopped: map[int]int{},
			owners:  map[interface{}]*recInstance{},
		}
	}
	group = n.groups[place.group]
	group.update()
	return group, place.node, n.rn.enabled[end]
}

// serves brings the group up to date, and reports whether node runs on server.
func (g *recGroup) serves(node int, server *Server) bool {
	g.network.rn.mu.Lock()
	defer g.network.rn.mu.Unlock()
	g.update()
	return g.running[node] != nil && g.running[node].server == server
}

// update prints the stops and starts that the network's server table shows.
// The caller holds the network's lock.
func (g *recGroup) update() {
	var changed []int
	servers := map[int]*Server{}
	for name, server := range g.network.rn.servers {
		if place := g.network.place(name); place.group == g.name && place.node >= 0 {
			old := g.running[place.node]
			if old == nil && server != nil || old != nil && old.server != server {
				changed, servers[place.node] = append(changed, place.node), server
			}
		}
	}
	sort.Ints(changed)
	for _, node := range changed {
		if old := g.running[node]; old != nil {
			g.stopped[node] = old.serial
			delete(g.running, node)
			g.print(node, "stop", "")
		}
		if servers[node] != nil {
			g.start(node, servers[node])
		}
	}
}

func (g *recGroup) start(node int, server *Server) {
	n := g.network
	n.starts++
	instance := &recInstance{node: node, serial: n.starts, server: server}
	instance.reaches, instance.campaigns = map[int]bool{}, map[int64]bool{}
	peers := recPeers(server)
	for name, end := range n.rn.ends {
		if n.seenAt[name] == 0 {
			n.seenAt[name] = n.starts
		}
		if peers[reflect.ValueOf(end).Pointer()] {
			g.owners[name], instance.hasPeers = instance, true
		}
	}
	g.running[node] = instance
	g.print(node, "start", "")
}

// recPeers returns the addresses of the endpoints in a Raft's field peers,
// which is set before the server is added. It finds none if the Raft runs in
// another process, as it does from 2026 on.
func recPeers(server *Server) map[uintptr]bool {
	server.mu.Lock()
	defer server.mu.Unlock()
	service := server.services["Raft"]
	if service == nil || reflect.Indirect(service.rcvr).Kind() != reflect.Struct {
		return nil
	}
	raft := reflect.Indirect(service.rcvr)
	field, ok := raft.Type().FieldByName("peers")
	if !ok || len(field.Index) != 1 || field.Type != reflect.TypeOf([]*ClientEnd{}) {
		return nil
	}
	peers, list := map[uintptr]bool{}, raft.Field(field.Index[0])
	for i := 0; i < list.Len(); i++ {
		peers[list.Index(i).Pointer()] = true
	}
	return peers
}

// sender returns the owner of an endpoint, or nil if it is unknown.
func (g *recGroup) sender(end interface{}, to int, request recMessage, arrives bool) *recInstance {
	owner := g.owners[end]
	if owner == nil {
		if owner = g.inferOwner(end, to, request); owner == nil {
			return nil
		}
		g.owners[end] = owner
	}
	// A link that never works may belong to an earlier instance that no line shows.
	if arrives {
		owner.reaches[to] = true
	}
	if request.kind == "vote" {
		owner.campaigns[request.term.value] = true
	}
	return owner
}

// inferOwner believes the sender in a vote request, which Raft cannot do
// without. The leader's id is often left at 0, so any other request belongs to
// a candidate of its term that has no other endpoint to the receiver.
func (g *recGroup) inferOwner(end interface{}, to int, request recMessage) *recInstance {
	var possible []*recInstance
	for node, instance := range g.running {
		if !g.lacksEnd(instance, end, to) {
			continue
		}
		named := request.from == recKnown(int64(node))
		if request.isVote() {
			if named {
				return instance
			}
		} else if instance.campaigns[request.term.value] {
			if named && node != 0 {
				return instance
			}
			possible = append(possible, instance)
		}
	}
	if len(possible) == 1 {
		return possible[0]
	}
	return nil
}

// lacksEnd reports whether an unknown endpoint can be one of a running instance.
func (g *recGroup) lacksEnd(instance *recInstance, end interface{}, to int) bool {
	return !instance.hasPeers && !instance.reaches[to] && g.network.seenAt[end] > g.stopped[instance.node]
}

// mayOwn reports whether a call without a known sender can be from a running
// instance. Otherwise it is from one that was killed before it used the endpoint.
func (g *recGroup) mayOwn(end interface{}, to int, request recMessage) bool {
	if request.isVote() && request.from.known && g.stopped[int(request.from.value)] > 0 {
		return false
	}
	for _, instance := range g.running {
		if g.lacksEnd(instance, end, to) {
			return true
		}
	}
	return false
}

// halt ends a group's recording. Checks hold for the beginning of a run, but
// not for a run with calls missing.
func (g *recGroup) halt(reason string) {
	if !g.halted {
		g.halted = true
		fmt.Fprintln(recorder.out, "raftwerk recorder: the rest of this run is not recorded: "+reason)
	}
}

// print writes a line with one call, so that other output cannot split it.
func (g *recGroup) print(node int, event, rest string) {
	if g.halted {
		return
	}
	if label := strings.Trim(g.network.label+"-"+g.name, "-"); label != "" {
		rest += `,"group":"` + label + `"`
	}
	g.lines++
	seconds := time.Since(g.network.began).Seconds()
	fmt.Fprintf(recorder.out, "{\"time\":%.4f,\"node\":%d,\"event\":%q%s}\n", seconds, node, event, rest)
}

// Messages and log positions.

// recNumber is a number that may be unknown. Booleans are 0 and 1.
type recNumber struct {
	value int64
	known bool
}

func recKnown(value int64) recNumber { return recNumber{value, true} }

// recMessage is a request or a reply.
type recMessage struct {
	kind                                   string
	term, from, index, logTerm, commit, ok recNumber
	count                                  recNumber // of the entries
	terms                                  []int64   // of the entries; nil if unknown
	firstIndex                             recNumber // as stored in the first entry
	mayBePreVote                           bool      // if so, none of the values is printed
}

func (m recMessage) isVote() bool { return m.kind == "vote" || m.kind == "pre_vote" }

func (m recMessage) json(id int, direction string, peer int) string {
	var text strings.Builder
	fmt.Fprintf(&text, `,"message":{"type":%q,"id":%d,%q:%d`, m.kind, id, direction, peer)
	number := func(key string, n recNumber) {
		if n.known && n.value >= 0 {
			fmt.Fprintf(&text, `,%q:%d`, key, n.value)
		}
	}
	number("term", m.term)
	number("index", m.index)
	number("log_term", m.logTerm)
	if m.count.known && m.count.value == int64(len(m.terms)) {
		terms := make([]string, len(m.terms))
		for i, term := range m.terms {
			terms[i] = strconv.FormatInt(term, 10)
		}
		text.WriteString(`,"entries":[` + strings.Join(terms, ",") + "]")
	} else {
		number("entries", m.count)
	}
	number("commit", m.commit)
	if m.ok.known {
		fmt.Fprintf(&text, `,"ok":%t`, m.ok.value != 0)
	}
	return text.String() + "}"
}

// recPositions converts a solution's indexes to those of the paper, where the
// first entry is 1. Solutions write the empty log as 0, -1 or 1, and not always
// the same way in every field. All logs are empty when a run begins, so its
// first requests show the convention.
type recPositions struct {
	voteBase, appendBase, commitBase recNumber
	contradicted                     bool
}

func (p *recPositions) convert(m recMessage) recMessage {
	switch {
	case m.mayBePreVote:
		return recMessage{kind: m.kind, mayBePreVote: true}
	case m.isVote():
		m = p.convertVote(m)
	case m.kind == "append":
		m = p.convertAppend(m)
	case p.appendBase != recKnown(0) && m.index.known:
		// It may be the solution's index or the tester's.
		recNote("the index of snapshots is left out, because the log does not count from 1")
		m.index = recNumber{}
	}
	if m.index == recKnown(0) && m.logTerm.value > 0 {
		p.contradict("the empty log has a term")
	}
	if p.contradicted {
		return recMessage{kind: m.kind, term: m.term}
	}
	if m.index == recKnown(0) {
		m.logTerm = recKnown(0)
	} else if m.logTerm.known && m.logTerm.value <= 0 {
		if m.index.known {
			recNote("a request of the kind %s gives an entry's index without its term, which is left out", m.kind)
		}
		m.logTerm = recNumber{}
	}
	return m
}

func (p *recPositions) contradict(reason string) {
	if !p.contradicted {
		recNote("indexes and entries are left out from here on, because %s", reason)
	}
	p.contradicted = true
}

// recSubtract returns an index counted from base, if there is one.
func recSubtract(index, base recNumber) recNumber {
	if index.known && base.known && index.value >= base.value {
		return recKnown(index.value - base.value)
	}
	return recNumber{}
}

func (p *recPositions) convertVote(m recMessage) recMessage {
	if !p.voteBase.known && m.index.known {
		p.voteBase = m.index
		if m.logTerm.value > 0 || p.appendBase.known {
			p.contradict("the first candidate's log is not empty")
		}
	}
	if p.voteBase == recKnown(0) && p.appendBase.value < 0 && m.index.known {
		recNote("the index of vote requests is left out, because it may be the last index or the length of the log")
		m.index = recNumber{}
	}
	m.index = recSubtract(m.index, p.voteBase)
	return m
}

func (p *recPositions) convertAppend(m recMessage) recMessage {
	if m.index.value < 0 && len(m.terms) > 0 && m.terms[0] <= 0 && m.term.value > 0 {
		// The first entry is the placeholder at index 0.
		m.index.value++
		m.count.value--
		m.terms, m.firstIndex = m.terms[1:], recNumber{}
	}
	for _, term := range m.terms {
		if term < 0 || term == 0 && m.term.value > 0 && !p.appendBase.known {
			p.contradict("an entry has no term")
		}
	}
	atStart := m.logTerm.value <= 0 && (m.logTerm.known || m.index.value <= 0)
	if !p.appendBase.known && m.index.known && m.count.value > 0 && atStart {
		p.appendBase = m.index
		if m.index.value == 0 || m.commit == m.index {
			p.commitBase = m.index
		} else if m.commit.known {
			recNote("the commit index is left out, because it does not count as the log does")
		}
	}
	raw := m.index.value
	if p.appendBase.known {
		if m.index.known && m.count.value > 0 && raw < p.appendBase.value {
			p.contradict("entries are sent from before the start of the log")
		}
		m.index, m.commit = recSubtract(m.index, p.appendBase), recSubtract(m.commit, p.commitBase)
	} else {
		// No follower has an entry yet. Only "none" is certain, in any convention.
		if m.index.known && (raw > 0 || !atStart) {
			recNote("the index of appends is left out until one is sent from the start of the log")
			m.index.known = false
		}
		m.index.value = 0
		m.commit = recNumber{0, m.commit.known && m.commit.value <= 0}
	}
	if m.index.value > 0 && m.logTerm.known && m.logTerm.value <= 0 && m.count.value == 0 {
		recNote("the indexes of heartbeats without the previous entry's term are left out, because they may be unset")
		m.index, m.commit = recNumber{}, recNumber{}
	}
	if first := m.firstIndex.value; m.index.known && first > 0 && first != raw+1 && first != m.index.value+1 {
		p.contradict("the index in an entry does not follow the request's previous index")
	}
	return m
}

// Names.

// recName says how a meaning is recognized. Its patterns apply to names in
// lower case without underscores; an earlier pattern takes precedence.
type recName struct {
	meaning  string
	shape    recShape
	patterns []string
}

const (
	recWho   = `(current|curr?|my|leaders?|candidates?|sender|request|req|args?|reply|resp|response|follower|peer|updated)?`
	recIndex = `(index|idx|ind)$`
	recLast  = `^(candidates?)?(last|latest)(log)?(entry)?`
	recPrev  = `^(leader)?(pre|prev|previous|perv)(log)?(entry)?`
	recSnap  = `^((last)?includ[a-z]*|(last)?snap(shot)?(last)?(includ[a-z]*)?|last)(log)?`
)

var (
	recTerm = recName{"term", recInteger, []string{`^term$`, `^` + recWho + `term(id|num|number)?$`}}
	recFrom = recName{"from", recInteger, []string{
		`^(cand[a-z]*|leader)(id|idx)$`, `^(candidate|leader|from|sender|me|server|peer|node)(id)?$`, `^id$`,
	}}
	recVoteNames = []recName{
		{"index", recInteger, []string{recLast + recIndex, `^log` + recIndex}},
		{"log_term", recInteger, []string{recLast + `i?term$`, `^logterm$`}},
		{"pre_vote", recBoolean, []string{`^(is)?pre(vote|election)?$`}},
		recTerm, recFrom,
	}
	recRequestNames = map[string][]recName{
		"vote":     recVoteNames,
		"pre_vote": recVoteNames,
		"append": {
			{"index", recInteger, []string{recPrev + recIndex}},
			{"log_term", recInteger, []string{recPrev + `i?term$`}},
			{"entries", recList, []string{`entr`, `logs?$`}},
			{"commit", recInteger, []string{`^(leaders?)?(last)?commit(t?ed)?(index|idx|id)?$`}},
			{"snapshot", recBytes, []string{`snap`}},
			recTerm, recFrom,
		},
		"snapshot": {
			{"index", recInteger, []string{recSnap + recIndex}},
			{"log_term", recInteger, []string{recSnap + `term$`}},
			recTerm, recFrom,
		},
	}
	recGrantNames = []recName{
		{"ok", recBoolean, []string{`^(is)?(vote)?(is)?grant(ed)?(vote)?$`, `^(vote|voted|voteornot|agreed?|success|ok)$`}},
		recTerm,
	}
	recReplyNames = map[string][]recName{
		"vote":     recGrantNames,
		"pre_vote": recGrantNames,
		"append":   {{"ok", recBoolean, []string{`^(is|append)?suc+e?s*(ful|ed|eded)?$`, `^(ok|accept(ed)?)$`}}, recTerm},
		"snapshot": {recTerm},
	}
	recEntryNames = []recName{
		{"term", recInteger, []string{`^term$`, `^(log|entry|command|cmd|current|leader)?term(id|num|number|received)?$`}},
		{"entry_index", recInteger, []string{`^(log|entry)?` + recIndex}},
	}
	// A missing field is worth a note unless it has one of these meanings.
	recOptional = map[string]bool{"from": true, "pre_vote": true, "snapshot": true, "entry_index": true}

	// Replies that travel as calls of their own are none of the kinds.
	recReplyMethod = regexp.MustCompile(`(reply|response|resp|result)(handler|rpc)?$`)
	recMethods     = []struct {
		kind    string
		pattern *regexp.Regexp
	}{
		{"pre_vote", regexp.MustCompile(`pre(request)?vote`)},
		{"vote", regexp.MustCompile(`vote`)},
		{"snapshot", regexp.MustCompile(`snap`)},
		{"append", regexp.MustCompile(`append|beat|entries|replicat`)},
	}
	recOverrideSyntax = regexp.MustCompile(
		`^[\pL\pN_.]+=(vote|pre_vote|append|snapshot|term|from|index|log_term|entries|commit|ok|ignore)$`)
)

func recNormalize(name string) string {
	return strings.ToLower(strings.NewReplacer("_", "", ".", "").Replace(name))
}

// recOverride returns the meaning that RAFTWERK_NAMES gives to the first of
// the names that it mentions, or "".
func recOverride(names ...string) string {
	for _, name := range names {
		for _, item := range strings.Fields(strings.Replace(recorder.names, ",", " ", -1)) {
			if !recOverrideSyntax.MatchString(item) {
				recNote("RAFTWERK_NAMES: %s is not NAME=MEANING; the top of recorder.go lists the meanings", item)
			} else if strings.HasPrefix(item, name+"=") {
				return item[len(name)+1:]
			}
		}
	}
	return ""
}

// recKind returns the kind of a method's requests, or "" if it is none of them.
func recKind(method string) string {
	kind := recOverride(method)
	if recRequestNames[kind] != nil {
		return kind
	}
	if kind == "ignore" {
		return ""
	}
	name := strings.ToLower(strings.Replace(method, "_", "", -1))
	for _, known := range recMethods {
		if known.pattern.MatchString(name) && !recReplyMethod.MatchString(name) {
			return known.kind
		}
	}
	return "unknown"
}

// recLayout gives the field that has each meaning, and the paths of the other
// fields, unless they are to be ignored.
type recLayout struct {
	fields  map[string]recLeaf
	unknown []string
}

// recMatch finds the fields of a request, a reply or an entry. A field of a
// nested struct is matched by its whole path, such as Prev.Term, or failing
// that by its own name. If two fields match equally well, neither is used.
func recMatch(method, part string, value *recStruct, names []recName) recLayout {
	key := method + " " + part
	if layout, ok := recorder.layouts[key]; ok {
		return layout
	}
	layout, taken, leaves := recLayout{fields: map[string]recLeaf{}}, map[string]bool{}, value.leaves()
	override := func(leaf recLeaf) string {
		return recOverride(method+"."+leaf.path, method+"."+leaf.name, leaf.path, leaf.name)
	}
	try := func(name recName, matches func(recLeaf) bool) {
		var found []recLeaf
		for _, leaf := range leaves {
			if leaf.shape == name.shape && !taken[leaf.path] && matches(leaf) {
				found = append(found, leaf)
			}
		}
		if _, done := layout.fields[name.meaning]; !done && len(found) == 1 {
			layout.fields[name.meaning], taken[found[0].path] = found[0], true
		}
	}
	for _, name := range names {
		meaning := name.meaning
		isNamed := func(leaf recLeaf) bool { return override(leaf) == meaning }
		try(name, isNamed)
		if meaning == "pre_vote" {
			try(recName{meaning: meaning, shape: recInteger}, isNamed)
		}
	}
	for _, byPath := range []bool{true, false} {
		for _, name := range names {
			for _, pattern := range name.patterns {
				expression := regexp.MustCompile(pattern)
				try(name, func(leaf recLeaf) bool {
					text := leaf.name
					if byPath {
						text = leaf.path
					}
					return override(leaf) == "" && expression.MatchString(recNormalize(text))
				})
			}
		}
	}
	var missing, unused []string
	hasBoolean := false
	for _, name := range names {
		if _, ok := layout.fields[name.meaning]; !ok && !recOptional[name.meaning] {
			missing = append(missing, name.meaning)
		}
	}
	for _, leaf := range leaves {
		if taken[leaf.path] || override(leaf) == "ignore" {
			continue
		}
		layout.unknown = append(layout.unknown, leaf.path)
		if leaf.shape != recOther {
			unused, hasBoolean = append(unused, leaf.path), hasBoolean || leaf.shape == recBoolean
		}
	}
	if len(missing) > 0 && len(unused) > 0 && missing[0] == "ok" && !hasBoolean {
		recNote("the %s of %s has no boolean for ok, so its result is unknown", part, method)
	} else if len(missing) > 0 && len(unused) > 0 {
		recNote("the %s of %s has no field for %s; its unmatched fields are %s; to name one, set RAFTWERK_NAMES=%s.FIELD=%s",
			part, method, strings.Join(missing, ", "), strings.Join(unused, ", "), method, missing[0])
	} else if len(missing) > 0 {
		recNote("the %s of %s has no field for %s", part, method, strings.Join(missing, ", "))
	}
	recorder.layouts[key] = layout
	return layout
}

func (l recLayout) get(meaning string, value *recStruct) interface{} {
	leaf, ok := l.fields[meaning]
	if !ok {
		return nil
	}
	return value.at(leaf)
}

func (l recLayout) number(meaning string, value *recStruct) recNumber {
	number, ok := l.get(meaning, value).(int64)
	return recNumber{number, ok}
}

// recRequest reads a request. Its kind is "" if it is to be ignored, and
// problem says why the run cannot be recorded with it.
func recRequest(method string, args *recStruct) (m recMessage, problem string) {
	if m.kind = recKind(method); m.kind == "" {
		return m, ""
	}
	if m.kind == "unknown" {
		hint := "set RAFTWERK_NAMES=" + method + "=KIND, where KIND is vote, pre_vote, append, snapshot or ignore"
		if args.mayChangeLog() {
			return m, method + " is an unknown method that may carry entries or a snapshot; " + hint
		}
		recNote("calls to %s are left out; if it is part of Raft, %s", method, hint)
		return recMessage{}, ""
	}
	if args == nil {
		return m, "the request of " + method + " is not a struct"
	}
	layout := recMatch(method, "request", args, recRequestNames[m.kind])
	m.term, m.from = layout.number("term", args), layout.number("from", args)
	if !m.term.known {
		return m, "the request of " + method + " has no term"
	}
	if layout.number("pre_vote", args).value != 0 {
		m.kind = "pre_vote"
	}
	// Taken for a vote, a pre-vote would make correct code look wrong.
	if _, hasFlag := layout.fields["pre_vote"]; m.kind == "vote" && !hasFlag && len(layout.unknown) > 0 {
		recNote("the contents of calls to %s are left out, because the unknown fields %s may mark a pre-vote; "+
			"set RAFTWERK_NAMES=%s.FIELD=ignore, or =pre_vote for a field that is true or not 0 in a pre-vote",
			method, strings.Join(layout.unknown, ", "), method)
		m.mayBePreVote = true
	}
	if size, _ := layout.get("snapshot", args).(recSize); size > 0 {
		recNote("a call to %s that carries a snapshot is recorded with its term only", method)
		return m, ""
	}
	m.index, m.logTerm = layout.number("index", args), layout.number("log_term", args)
	m.commit = layout.number("commit", args)
	if entries, ok := layout.get("entries", args).([]interface{}); ok {
		m.readEntries(method, entries)
	} else if m.kind == "append" && !args.mayChangeLog() && strings.Contains(strings.ToLower(method), "beat") {
		m.count = recKnown(0)
	}
	return m, ""
}

func (m *recMessage) readEntries(method string, entries []interface{}) {
	m.count = recKnown(int64(len(entries)))
	var layout recLayout
	terms := make([]int64, len(entries))
	for i, item := range entries {
		entry, ok := item.(*recStruct)
		if !ok {
			recNote("the entries of %s are only counted, because they are not structs", method)
			return
		}
		if i == 0 {
			layout = recMatch(method, "entry", entry, recEntryNames)
			m.firstIndex = layout.number("entry_index", entry)
		}
		term := layout.number("term", entry)
		if !term.known {
			return
		}
		terms[i] = term.value
	}
	m.terms = terms
}

// recAnswer reads the reply to a request.
func recAnswer(method string, request recMessage, reply *recStruct) recMessage {
	m := recMessage{kind: request.kind + "_answer"}
	if request.mayBePreVote {
		return m
	}
	if reply == nil {
		recNote("the reply of %s is not a struct", method)
		return m
	}
	layout := recMatch(method, "reply", reply, recReplyNames[request.kind])
	m.ok = layout.number("ok", reply)
	// Many handlers leave the term unset when they accept.
	if term := layout.number("term", reply); term.value > 0 {
		m.term = term
	}
	if m.ok.value != 0 && request.index.known && request.count.known {
		m.index = recKnown(request.index.value + request.count.value)
	}
	return m
}

// Gob data. The network sees only bytes, and the tester's process may not have
// the types, so values are read by the type definitions in the data itself.
// The documentation of encoding/gob describes the format.

// recShape is what a field can be used for.
type recShape int

const (
	recOther   recShape = iota
	recInteger          // read as int64
	recBoolean          // read as int64
	recBytes            // read as recSize
	recList             // read as []interface{}
)

// recSize is the length of a byte slice.
type recSize int

// recType is a type definition. Pointers and the names of types leave no trace.
type recType struct {
	form      int
	key, elem int64
	names     []string
	ids       []int64
}

// The predefined type ids. The ids from recGobDefinition on describe type definitions.
const (
	recGobBool = iota + 1
	recGobInt
	recGobUint
	recGobFloat
	recGobBytes
	recGobString
	recGobComplex
	recGobInterface

	recGobDefinition = 16
)

// The forms of a type, numbered as the fields of a definition. Later ones encode themselves.
const (
	recArrayForm = iota
	recSliceForm
	recStructForm
	recMapForm
)

var recGobTypes = map[int64]*recType{
	recGobDefinition: {form: recStructForm, ids: []int64{17, 19, 20, 23, 24, 24, 24}},

	17: {form: recStructForm, ids: []int64{18, recGobInt, recGobInt}}, // an array: header, element, length
	18: {form: recStructForm, ids: []int64{recGobString, recGobInt}},  // a header or a field: name, id
	19: {form: recStructForm, ids: []int64{18, recGobInt}},            // a slice: header, element
	20: {form: recStructForm, ids: []int64{18, 22}},                   // a struct: header, fields
	22: {form: recSliceForm, elem: 18},
	23: {form: recStructForm, ids: []int64{18, recGobInt, recGobInt}}, // a map: header, key, element
	24: {form: recStructForm, ids: []int64{18}},
}

// recStruct is a decoded struct. Fields with a zero value are nil.
type recStruct struct {
	types  map[int64]*recType
	typ    *recType
	fields []interface{}
}

// recLeaf is a field of a struct, or of a struct within it.
type recLeaf struct {
	name, path string
	steps      []int
	shape      recShape
}

func (s *recStruct) leaves() []recLeaf {
	const maxDepth = 4 // types can be recursive
	var leaves []recLeaf
	var visit func(typ *recType, prefix string, steps []int)
	visit = func(typ *recType, prefix string, steps []int) {
		for i, name := range typ.names {
			leaf := recLeaf{name: name, path: prefix + name, steps: append(steps[:len(steps):len(steps)], i)}
			switch id, inner := typ.ids[i], s.types[typ.ids[i]]; {
			case id == recGobInt || id == recGobUint:
				leaf.shape = recInteger
			case id == recGobBool:
				leaf.shape = recBoolean
			case id == recGobBytes:
				leaf.shape = recBytes
			case inner != nil && inner.form == recSliceForm:
				leaf.shape = recList
			case inner != nil && inner.form == recStructForm && len(leaf.steps) < maxDepth:
				visit(inner, leaf.path+".", leaf.steps)
				continue
			}
			leaves = append(leaves, leaf)
		}
	}
	visit(s.typ, "", nil)
	return leaves
}

// at returns a field's value, or nil if it lies behind a nil pointer.
func (s *recStruct) at(leaf recLeaf) interface{} {
	var value interface{} = s
	for _, step := range leaf.steps {
		inner, ok := value.(*recStruct)
		if !ok || step >= len(inner.fields) {
			return nil
		}
		value = inner.fields[step]
	}
	if value == nil && leaf.shape == recList {
		return []interface{}{}
	}
	if value == nil && (leaf.shape == recInteger || leaf.shape == recBoolean) {
		return int64(0)
	}
	return value
}

// mayChangeLog reports whether a request has a field that could hold entries or a snapshot.
func (s *recStruct) mayChangeLog() bool {
	if s == nil {
		return false
	}
	for _, leaf := range s.leaves() {
		if leaf.shape == recList || leaf.shape == recBytes {
			return true
		}
	}
	return false
}

// recDecode returns the struct in a gob stream, or nil if it holds anything else.
func recDecode(data []byte) (value *recStruct) {
	defer func() { _ = recover() }() // the reader panics at invalid data
	r := recReader{data: data, types: map[int64]*recType{}}
	r.uint()
	value, _ = r.topValue(r.typeID()).(*recStruct)
	return value
}

// recReader ignores the byte counts of messages: a type that is defined within
// an interface value splits the enclosing messages, so they delimit nothing.
type recReader struct {
	data  []byte
	types map[int64]*recType
}

func (r *recReader) take(count uint64) []byte {
	taken, rest := r.data[:count], r.data[count:]
	r.data = rest
	return taken
}

func (r *recReader) uint() uint64 {
	first := r.take(1)[0]
	if first < 0x80 {
		return uint64(first)
	}
	var value uint64
	for _, b := range r.take(uint64(-first)) {
		value = value<<8 | uint64(b)
	}
	return value
}

func (r *recReader) int() int64 {
	value := r.uint()
	return int64(value>>1) ^ -int64(value&1)
}

// typeID reads any type definitions, and the id of the value that follows them.
func (r *recReader) typeID() int64 {
	for {
		id := r.int()
		if id >= 0 {
			return id
		}
		for form, field := range r.value(recGobDefinition).(*recStruct).fields {
			if definition, ok := field.(*recStruct); ok {
				r.types[-id] = recDefine(form, definition.fields)
			}
		}
		r.uint()
	}
}

func recDefine(form int, parts []interface{}) *recType {
	typ := &recType{form: form}
	switch form {
	case recArrayForm, recSliceForm:
		typ.elem = parts[1].(int64)
	case recMapForm:
		typ.key, typ.elem = parts[1].(int64), parts[2].(int64)
	case recStructForm:
		fields, _ := parts[1].([]interface{})
		for _, field := range fields {
			pair := field.(*recStruct).fields
			typ.names, typ.ids = append(typ.names, pair[0].(string)), append(typ.ids, pair[1].(int64))
		}
	}
	return typ
}

// topValue reads a value that is not part of another. Unless it is a struct, a zero precedes it.
func (r *recReader) topValue(id int64) interface{} {
	if typ := r.types[id]; typ == nil || typ.form != recStructForm {
		r.uint()
	}
	return r.value(id)
}

func (r *recReader) value(id int64) interface{} {
	switch id {
	case recGobBool, recGobUint:
		return int64(r.uint())
	case recGobInt:
		return r.int()
	case recGobFloat:
		r.uint()
	case recGobComplex:
		r.uint()
		r.uint()
	case recGobBytes:
		return recSize(len(r.take(r.uint())))
	case recGobString:
		return string(r.take(r.uint()))
	case recGobInterface:
		if name := r.take(r.uint()); len(name) > 0 {
			concrete := r.typeID()
			r.uint()
			return r.topValue(concrete)
		}
	default:
		if typ := r.types[id]; typ != nil {
			return r.composite(typ)
		}
		return r.composite(recGobTypes[id])
	}
	return nil
}

func (r *recReader) composite(typ *recType) interface{} {
	switch typ.form {
	case recStructForm:
		value := &recStruct{types: r.types, typ: typ, fields: make([]interface{}, len(typ.ids))}
		field := -1
		for delta := r.uint(); delta != 0; delta = r.uint() {
			field += int(delta)
			value.fields[field] = r.value(typ.ids[field])
		}
		return value
	case recArrayForm, recSliceForm:
		var items []interface{}
		for count := r.uint(); count > 0; count-- {
			items = append(items, r.value(typ.elem))
		}
		return items
	case recMapForm:
		for count := r.uint(); count > 0; count-- {
			r.value(typ.key)
			r.value(typ.elem)
		}
	default:
		r.take(r.uint())
	}
	return nil
}
