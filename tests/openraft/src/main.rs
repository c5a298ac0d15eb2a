//! Runs a cluster of openraft nodes with lost messages, partitions, restarts and writes, and prints a trace in the
//! format of `docs/reference/traces.md`. From the project's root:
//!
//! ```text
//! cargo run --manifest-path tests/openraft/Cargo.toml -- SEED STEPS > trace.ndjson
//! cargo xtask trace trace.ndjson
//! ```
//!
//! openraft counts terms and indices from 0; a trace counts from 1.

use futures_util::{Stream, TryStreamExt};
use openraft::alias::{EntryOf, LogIdOf, SnapshotMetaOf, SnapshotOf, StoredMembershipOf, VoteOf};
use openraft::errors::{NetworkError, RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::RPCOption;
use openraft::raft::{AppendEntriesRequest, AppendError, AppendResult, SnapshotResponse, VoteRequest, VoteResponse};
use openraft::storage::{EntryResponder, IOFlushed, RaftLogStorage, RaftStateMachine};
use openraft::vote::leader_id_std::LeaderId;
use openraft::{
    Config, LogState, RaftLogReader, RaftNetworkFactory, RaftNetworkV2, RaftSnapshotBuilder, Snapshot, SnapshotMeta,
    StoredMembership,
};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fmt::Debug;
use std::io;
use std::ops::RangeBounds;
use std::sync::{Arc, Mutex};
use std::time::Duration;

// With this leader id, a term has at most one leader, as in the paper.
openraft::declare_raft_types!(pub Types: D = u64, R = (), NodeId = u64, Node = (), LeaderId = LeaderId<u64, u64>);

type Raft = openraft::Raft<Types, Machine>;
const NODES: u64 = 3;

/// What stays of a server while it is down.
#[derive(Default)]
struct Disk {
    vote: Option<VoteOf<Types>>,
    log: Vec<EntryOf<Types>>,
}

#[derive(Default)]
struct World {
    disks: Vec<Mutex<Disk>>,
    running: Vec<Mutex<Option<Raft>>>,
    /// The server that nobody reaches; 0 is nobody.
    alone: Mutex<u64>,
    random: Mutex<u64>,
}

impl World {
    fn draw(&self, bound: u64) -> u64 {
        let mut state = self.random.lock().unwrap();
        *state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (*state >> 33) % bound
    }
}

fn print(node: u64, mut line: Value) {
    line["node"] = json!(node);
    println!("{line}");
}

fn term_of(id: &LogIdOf<Types>) -> u64 {
    id.leader_id.term + 1
}

/// The index and the term of an entry, or of the place before all entries.
fn place(id: Option<LogIdOf<Types>>) -> (u64, u64) {
    id.map_or((0, 0), |id| (id.index + 1, term_of(&id)))
}

/// What a server is, by the vote that it has stored.
fn state(node: u64, vote: &VoteOf<Types>) -> Value {
    let whose = vote.leader_id.voted_for;
    let role = match (whose == node, vote.committed) {
        (true, true) => "leader",
        (true, false) => "candidate",
        (false, _) => "follower",
    };
    let mut line = json!({"term": vote.leader_id.term + 1, "role": role});
    // A server stores the name of a leader as if it had voted for it.
    if vote.committed {
        line["leader"] = json!(whose)
    } else {
        line["vote"] = json!(whose)
    }
    line
}

#[derive(Clone)]
struct Store {
    node: u64,
    world: Arc<World>,
}

impl Store {
    fn disk<T>(&self, act: impl FnOnce(&mut Disk) -> T) -> T {
        act(&mut self.world.disks[self.node as usize - 1].lock().unwrap())
    }

    fn print_log(&self) {
        let log: Vec<u64> = self.disk(|disk| disk.log.iter().map(|entry| term_of(&entry.log_id)).collect());
        print(self.node, json!({"log": log}));
    }
}

impl RaftLogReader<Types> for Store {
    async fn try_get_log_entries<R: RangeBounds<u64> + Clone + Debug + Send>(
        &mut self,
        range: R,
    ) -> io::Result<Vec<EntryOf<Types>>> {
        Ok(self.disk(|disk| disk.log.iter().filter(|entry| range.contains(&entry.log_id.index)).cloned().collect()))
    }

    async fn read_vote(&mut self) -> io::Result<Option<VoteOf<Types>>> {
        Ok(self.disk(|disk| disk.vote))
    }
}

impl RaftLogStorage<Types> for Store {
    type LogReader = Self;

    async fn get_log_state(&mut self) -> io::Result<LogState<Types>> {
        Ok(LogState {
            last_purged_log_id: None,
            last_log_id: self.disk(|disk| disk.log.last().map(|entry| entry.log_id)),
        })
    }

    async fn get_log_reader(&mut self) -> Self {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &VoteOf<Types>) -> io::Result<()> {
        self.disk(|disk| disk.vote = Some(*vote));
        print(self.node, state(self.node, vote));
        Ok(())
    }

    async fn append<I: IntoIterator<Item = EntryOf<Types>> + Send>(
        &mut self,
        entries: I,
        flushed: IOFlushed<Types>,
    ) -> io::Result<()>
    where
        I::IntoIter: Send,
    {
        self.disk(|disk| disk.log.extend(entries));
        self.print_log();
        flushed.io_completed(Ok(()));
        Ok(())
    }

    async fn truncate_after(&mut self, last: Option<LogIdOf<Types>>) -> io::Result<()> {
        self.disk(|disk| disk.log.retain(|entry| last.is_some_and(|last| entry.log_id.index <= last.index)));
        self.print_log();
        Ok(())
    }

    async fn purge(&mut self, _: LogIdOf<Types>) -> io::Result<()> {
        Ok(())
    }
}

/// A state machine that only remembers how far it has come. Nobody needs a snapshot: the whole log is kept.
struct Machine {
    node: u64,
    last: Option<LogIdOf<Types>>,
    members: StoredMembershipOf<Types>,
}

impl RaftSnapshotBuilder<Types> for Machine {
    type SnapshotData = ();

    async fn build_snapshot(&mut self) -> io::Result<SnapshotOf<Types, ()>> {
        let meta = SnapshotMeta { last_log_id: self.last, last_membership: self.members.clone() };
        Ok(Snapshot { meta, snapshot: () })
    }
}

impl RaftStateMachine<Types> for Machine {
    type SnapshotData = ();
    type SnapshotBuilder = Self;

    async fn applied_state(&mut self) -> io::Result<(Option<LogIdOf<Types>>, StoredMembershipOf<Types>)> {
        Ok((self.last, self.members.clone()))
    }

    async fn apply<S>(&mut self, mut entries: S) -> io::Result<()>
    where
        S: Stream<Item = io::Result<EntryResponder<Types>>> + Unpin + Send,
    {
        while let Some((entry, responder)) = entries.try_next().await? {
            self.last = Some(entry.log_id);
            if let openraft::EntryPayload::Membership(members) = entry.payload {
                self.members = StoredMembership::new(Some(entry.log_id), members);
            }
            print(
                self.node,
                json!({"event": "apply", "index": entry.log_id.index + 1, "commit": entry.log_id.index + 1}),
            );
            if let Some(responder) = responder {
                responder.send(());
            }
        }
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> Self {
        Self { node: self.node, last: self.last, members: self.members.clone() }
    }

    async fn install_snapshot(&mut self, _: &SnapshotMetaOf<Types>, (): ()) -> io::Result<()> {
        unreachable!("the whole log is kept")
    }

    async fn get_current_snapshot(&mut self) -> io::Result<Option<SnapshotOf<Types, ()>>> {
        Ok(None)
    }
}

struct Net {
    from: u64,
    to: u64,
    world: Arc<World>,
}

type Refused = RPCError<Types>;

impl Net {
    /// The way from one server to another: it takes some time, and now and then a message is lost on it.
    async fn way(&self) -> Result<Raft, Refused> {
        tokio::time::sleep(Duration::from_millis(5 + self.world.draw(30))).await;
        let alone = *self.world.alone.lock().unwrap();
        let is_lost = alone == self.from || alone == self.to || self.world.draw(12) == 0;
        let there = self.world.running[self.to as usize - 1].lock().unwrap().clone();
        there
            .filter(|_| !is_lost)
            .ok_or_else(|| RPCError::Network(NetworkError::new(&io::Error::from(io::ErrorKind::TimedOut))))
    }

    fn send(&self, mut message: Value) -> Value {
        message["to"] = json!(self.to);
        print(self.from, json!({"event": "send", "message": message}));
        message.as_object_mut().unwrap().remove("to");
        message["from"] = json!(self.from);
        message
    }

    /// The answer goes back, and may be lost too.
    async fn back(&self, mut message: Value) -> Result<(), Refused> {
        message["to"] = json!(self.from);
        print(self.to, json!({"event": "send", "message": message}));
        self.way().await?;
        message.as_object_mut().unwrap().remove("to");
        message["from"] = json!(self.to);
        print(self.from, json!({"event": "receive", "message": message}));
        Ok(())
    }
}

fn stopped<E: std::error::Error + 'static>(error: E) -> Refused {
    RPCError::Unreachable(Unreachable::new(&error))
}

impl RaftNetworkV2<Types> for Net {
    type SnapshotData = ();

    async fn append_entries(
        &mut self,
        rpc: AppendEntriesRequest<Types>,
        _: RPCOption,
    ) -> Result<AppendResult<Types>, Refused> {
        let (index, log_term) = place(rpc.prev_log_id);
        let terms: Vec<u64> = rpc.entries.iter().map(|entry| term_of(&entry.log_id)).collect();
        let term = rpc.vote.leader_id.term + 1;
        let last = index + terms.len() as u64;
        let message = self.send(json!({"type": "append", "term": term, "index": index, "log_term": log_term, "entries": terms, "commit": place(rpc.leader_commit).0}));
        let there = self.way().await?;
        print(self.to, json!({"event": "receive", "message": message}));
        let answer = there.append_entries(rpc).await.map_err(stopped)?;
        let (term, ok) = match &answer {
            Err(AppendError::HigherVote(vote)) => (vote.leader_id.term + 1, false),
            _ => (term, answer.is_ok()),
        };
        let mut says = json!({"type": "append_answer", "term": term, "ok": ok});
        if ok {
            says["index"] = json!(last)
        }
        self.back(says).await?;
        Ok(answer)
    }

    async fn full_snapshot(
        &mut self,
        _: VoteOf<Types>,
        _: SnapshotOf<Types, ()>,
        _: impl Future<Output = ReplicationClosed> + Send + 'static,
        _: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        unreachable!("the whole log is kept")
    }

    async fn vote(&mut self, rpc: VoteRequest<Types>, _: RPCOption) -> Result<VoteResponse<Types>, Refused> {
        let (index, log_term) = place(rpc.last_log_id);
        let message = self
            .send(json!({"type": "vote", "term": rpc.vote.leader_id.term + 1, "index": index, "log_term": log_term}));
        let there = self.way().await?;
        print(self.to, json!({"event": "receive", "message": message}));
        let answer = there.vote(rpc).await.map_err(stopped)?;
        self.back(json!({"type": "vote_answer", "term": answer.vote.leader_id.term + 1, "ok": answer.vote_granted}))
            .await?;
        Ok(answer)
    }
}

#[derive(Clone)]
struct Nets(u64, Arc<World>);

impl RaftNetworkFactory<Types> for Nets {
    type Network = Net;

    async fn new_client(&mut self, to: u64, (): &()) -> Net {
        Net { from: self.0, to, world: self.1.clone() }
    }
}

async fn start(node: u64, world: &Arc<World>) -> Raft {
    let store = Store { node, world: world.clone() };
    let mut line = json!({"event": "start"});
    if let Some(vote) = store.disk(|disk| disk.vote) {
        line["term"] = json!(vote.leader_id.term + 1);
    }
    print(node, line);
    store.print_log();
    let config =
        Config { heartbeat_interval: 100, election_timeout_min: 300, election_timeout_max: 600, ..Config::default() };
    let machine = Machine { node, last: None, members: StoredMembership::default() };
    let raft =
        Raft::new(node, Arc::new(config.validate().unwrap()), Nets(node, world.clone()), store, machine).await.unwrap();
    *world.running[node as usize - 1].lock().unwrap() = Some(raft.clone());
    raft
}

/// Time is that of the runtime: it jumps to whatever comes next.
#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn main() {
    let given = |place| std::env::args().nth(place).and_then(|number| number.parse::<u64>().ok());
    let (seed, steps) = (given(1).unwrap_or(1), given(2).unwrap_or(120));
    let world = Arc::new(World {
        disks: (0..NODES).map(|_| Mutex::default()).collect(),
        running: (0..NODES).map(|_| Mutex::default()).collect(),
        random: Mutex::new(seed),
        ..World::default()
    });
    let mut all = Vec::new();
    for node in 1..=NODES {
        all.push(start(node, &world).await);
    }
    all[0].initialize((1..=NODES).collect::<BTreeSet<u64>>()).await.unwrap();
    for _ in 0..steps {
        tokio::time::sleep(Duration::from_millis(100 + world.draw(400))).await;
        let node = 1 + world.draw(NODES);
        match world.draw(8) {
            0 => *world.alone.lock().unwrap() = node,
            1 | 2 => *world.alone.lock().unwrap() = 0,
            3 => {
                *world.running[node as usize - 1].lock().unwrap() = None;
                let _ = all[node as usize - 1].shutdown().await;
                print(node, json!({"event": "stop"}));
                tokio::time::sleep(Duration::from_millis(world.draw(800))).await;
                all[node as usize - 1] = start(node, &world).await;
            }
            _ => {
                for raft in &all {
                    let raft = raft.clone();
                    tokio::spawn(async move { raft.client_write(7).await.is_ok() });
                }
            }
        }
    }
}
