// Package labrpc stands in for the network of the MIT 6.5840 lab. It has the
// names that the recorder uses and the two lines that it edits, and otherwise
// only what the tests need. cli/tests/cli/recorder.rs adds the recorder to a copy.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"reflect"
	"strings"
	"sync"
	"time"
)

type reqMsg struct {
	endname interface{}
	svcMeth string
	args    []byte
	replyCh chan replyMsg
}

type replyMsg struct {
	ok    bool
	reply []byte
}

// Network carries calls from endpoints to servers.
type Network struct {
	mu          sync.Mutex
	ends        map[interface{}]*ClientEnd
	enabled     map[interface{}]bool
	connections map[interface{}]interface{}
	servers     map[interface{}]*Server
	done        chan struct{}
	// Transit, if set, runs before each request and reply. False loses the message.
	Transit func() bool
}

// ClientEnd leads to one server.
type ClientEnd struct {
	name interface{}
	rn   *Network
}

// Server answers calls.
type Server struct {
	mu       sync.Mutex
	services map[string]*Service
	handle   func(reqMsg) replyMsg
}

// Service is an object whose methods are handlers.
type Service struct {
	rcvr reflect.Value
}

// MakeNetwork returns an empty network.
func MakeNetwork() *Network {
	return &Network{
		ends:        map[interface{}]*ClientEnd{},
		enabled:     map[interface{}]bool{},
		connections: map[interface{}]interface{}{},
		servers:     map[interface{}]*Server{},
		done:        make(chan struct{}),
	}
}

// Unreliable is a Transit that delays all messages and loses some.
func Unreliable() bool {
	time.Sleep(time.Duration(rand.Intn(4000)) * time.Microsecond)
	return rand.Intn(10) > 0
}

// Cleanup ends the test.
func (rn *Network) Cleanup() { close(rn.done) }

func (rn *Network) locked(step func()) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	step()
}

// MakeEnd returns a disabled endpoint to a server.
func (rn *Network) MakeEnd(name, server interface{}) *ClientEnd {
	end := &ClientEnd{name, rn}
	rn.locked(func() { rn.ends[name], rn.connections[name] = end, server })
	return end
}

// Enable opens or cuts an endpoint's link.
func (end *ClientEnd) Enable(enabled bool) {
	end.rn.locked(func() { end.rn.enabled[end.name] = enabled })
}

// SetServer starts a server, or with nil shuts it down.
func (rn *Network) SetServer(name interface{}, server *Server) {
	rn.locked(func() { rn.servers[name] = server })
}

// MakeServer serves the methods of raft. If isRemote, the server does not
// reveal the object, as when it runs in another process.
func MakeServer(raft interface{}, isRemote bool) *Server {
	object := reflect.ValueOf(raft)
	server := &Server{handle: func(req reqMsg) replyMsg {
		method := object.MethodByName(req.svcMeth[strings.Index(req.svcMeth, ".")+1:])
		args, reply := reflect.New(method.Type().In(0).Elem()), reflect.New(method.Type().In(1).Elem())
		decode(req.args, args.Interface())
		method.Call([]reflect.Value{args, reply})
		return replyMsg{true, encode(reply.Interface())}
	}}
	if !isRemote {
		server.services = map[string]*Service{"Raft": {object}}
	}
	return server
}

func (server *Server) dispatch(req reqMsg) replyMsg { return server.handle(req) }

// Call reports whether a reply arrived.
func (end *ClientEnd) Call(method string, args, reply interface{}) bool {
	rn, xreq := end.rn, reqMsg{end.name, method, encode(args), make(chan replyMsg)}
	go rn.processReq(xreq)
	result := <-xreq.replyCh
	if result.ok {
		decode(result.reply, reply)
	}
	return result.ok
}

func (rn *Network) target(end interface{}) (name interface{}, server *Server) {
	rn.locked(func() {
		if name = rn.connections[end]; rn.enabled[end] {
			server = rn.servers[name]
		}
	})
	return name, server
}

func (rn *Network) processReq(req reqMsg) {
	var result replyMsg
	travels := func() bool { return rn.Transit == nil || rn.Transit() }
	if servername, server := rn.target(req.endname); servername != nil && server != nil && travels() {
		r := server.dispatch(req)
		if _, now := rn.target(req.endname); now == server && travels() {
			result = r
		}
	}
	// As in the lab, the reply can arrive after this function has returned.
	time.AfterFunc(0, func() { req.replyCh <- result })
}

func encode(value interface{}) []byte {
	var data bytes.Buffer
	if err := gob.NewEncoder(&data).Encode(value); err != nil {
		panic(err)
	}
	return data.Bytes()
}

func decode(data []byte, value interface{}) {
	if err := gob.NewDecoder(bytes.NewReader(data)).Decode(value); err != nil {
		panic(err)
	}
}
