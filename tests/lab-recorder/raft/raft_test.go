// These tests only produce runs. cli/tests/cli/recorder.rs checks what was recorded.
package raft

import (
	"fmt"
	"math/rand"
	"sync"
	"testing"
	"time"

	"standin/labrpc"
)

type cluster struct {
	network  *labrpc.Network
	bug      Bug
	isRemote bool
	ends     int
	nodes    []*Raft
	killed   []*Raft // they keep running, as in the lab
	calls    sync.WaitGroup
}

func newCluster(t *testing.T, size int, bug Bug, isRemote bool) *cluster {
	c := &cluster{network: labrpc.MakeNetwork(), bug: bug, isRemote: isRemote, nodes: make([]*Raft, size)}
	for node := range c.nodes {
		c.start(node, Disk{})
	}
	c.isolate(-1)
	t.Cleanup(func() {
		c.calls.Wait()
		c.network.Cleanup()
	})
	return c
}

func (c *cluster) name(node int) interface{} {
	if c.isRemote {
		return fmt.Sprint("server-0-", node)
	}
	return node
}

func (c *cluster) start(node int, disk Disk) {
	var peers []*labrpc.ClientEnd
	for peer := range c.nodes {
		c.ends++
		peers = append(peers, c.network.MakeEnd(c.ends, c.name(peer)))
	}
	c.nodes[node] = Make(peers, node, disk, c.bug)
	c.network.SetServer(c.name(node), labrpc.MakeServer(c.nodes[node], c.isRemote))
}

// isolate cuts the links of one node, and opens all others.
func (c *cluster) isolate(node int) {
	for from, rf := range c.nodes {
		for to, end := range rf.peers {
			end.Enable(from != node && to != node)
		}
	}
}

func (c *cluster) restart(node int) {
	c.isolate(node)
	c.network.SetServer(c.name(node), nil)
	disk, _ := c.nodes[node].State()
	c.killed = append(c.killed, c.nodes[node])
	c.start(node, disk)
	c.isolate(-1)
	// As in the tester of 2025, a restart reconnects all killed instances.
	for _, rf := range c.killed {
		for _, end := range rf.peers {
			end.Enable(true)
		}
	}
}

// step lets one node campaign or replicate, and waits for its calls.
func (c *cluster) step(node int) {
	c.nodes[node].Tick(&c.calls, true)
	c.calls.Wait()
}

// churn runs until much is committed, with lost messages, partitions and restarts.
func churn(t *testing.T, size int, isRemote bool) {
	c := newCluster(t, size, None, isRemote)
	c.network.Transit = labrpc.Unreliable
	faults := rand.New(rand.NewSource(1))
	for tick, commit := 1, 0; tick < 200 || commit < 50; tick++ {
		if tick > 5000 {
			t.Fatal("the cluster makes no progress")
		}
		for _, rf := range append(c.killed[:len(c.killed):len(c.killed)], c.nodes...) {
			rf.Tick(&c.calls, false)
		}
		if tick%40 == 20 {
			c.isolate(faults.Intn(size))
		} else if tick%40 == 0 {
			c.restart(faults.Intn(size))
		}
		time.Sleep(10 * time.Millisecond)
		// On a busy machine, calls would otherwise start faster than they finish.
		if tick%3 == 0 {
			c.calls.Wait()
		}
		_, commit = c.nodes[0].State()
	}
}

func TestCorrectLocal(t *testing.T)  { churn(t, 5, false) }
func TestCorrectRemote(t *testing.T) { churn(t, 3, true) }

// story has two candidates in one term, a follower that falls behind a
// snapshot, and a follower that restarts.
func story(t *testing.T, bug Bug) {
	c := newCluster(t, 3, bug, true)
	c.isolate(0)
	c.step(2)
	if bug == VotesTwice || bug == None {
		c.isolate(2)
		c.step(0)
		c.isolate(0)
	}
	for i := 0; i < 10; i++ {
		c.step(2)
	}
	c.isolate(-1)
	c.step(2)
	c.step(2)
	c.restart(1)
	c.step(1)
}

func TestCorrectStory(t *testing.T)   { story(t, None) }
func TestVotesTwice(t *testing.T)     { story(t, VotesTwice) }
func TestForgetsEntries(t *testing.T) { story(t, ForgetsEntries) }
func TestCommitsAlone(t *testing.T)   { story(t, CommitsAlone) }
