//! A harness for one KRaft client on a mock executor, in which the test plays all of its peers.
//!
//! The local node is 0, and its peers are 1, 2 and so on. Its messages are collected, and the test chooses the
//! responses.

use raftwerk::executor::{EventExecutor, MICROS_PER_MILLI, MockEventExecutor, MockTime, NEVER, TaskId};
use raftwerk::raft::kraft::{
    Address, Body, Bootstrap, Change, Disk, ErrorCode, FetchOutcome, KRaftMessage, KRaftReplica, KRaftSettings,
    QuorumDescription, QuorumRecord, ResponseHeader, Rules, Successors,
};
use raftwerk::raft::{
    ClientSettings, CompletedTask, Effects, Either, Environment, ExecutorMode, Failure, LocalClock, Log, Payload,
    ProtocolSettings, Purpose, RaftClient, RaftClientDriver, Random, Records, Replica, ReplicaId, ReplicaSet, RoleKind,
    Status, Task, TaskError, TaskKind, Timer, TimerKind, UserRequest,
};

/// Election timeout of the tables, in milliseconds.
pub const ET: u64 = 10_000;
/// The two executor modes. Each test runs in both.
pub const FORMS: [ExecutorMode; 2] = [ExecutorMode::SeparateEvents, ExecutorMode::OnePoll];

/// The settings of the tables.
pub fn settings() -> KRaftSettings {
    KRaftSettings {
        election_timeout_ms: 10_000,
        fetch_timeout_ms: 50_000,
        election_backoff_max_ms: 100,
        request_timeout_ms: 5_000,
        retry_backoff_ms: 50,
        fetch_max_wait_ms: 0,
        linger_ms: 0,
        observers: ReplicaSet::default(),
        observers_flush: false,
        bootstrap: Bootstrap::Nobody,
        rules: Rules::default(),
        ..KRaftSettings::default()
    }
}

/// The same random part for every election timeout.
struct Part(u32);

impl Random for Part {
    fn below(&mut self, purpose: Purpose, bound: u32) -> u32 {
        match purpose {
            Purpose::Election => self.0.min(bound.saturating_sub(1)),
            Purpose::Bootstrap => 0,
        }
    }
}

/// What it runs on.
pub type Executor = MockEventExecutor<Task>;

/// A client, its clock and what it has sent.
pub struct SingleNode {
    time: MockTime,
    driver: RaftClientDriver<Executor>,
    settings: ProtocolSettings,
    random: Part,
    effects: Effects,
    failure: Option<Failure>,
    sent: Vec<(ReplicaId, KRaftMessage)>,
    correlation: u32,
}

/// A disk that says so much.
pub fn disk(epoch: u32, leader: Option<u8>, voted: Option<u8>) -> Disk {
    let quorum = QuorumRecord { epoch, leader: leader.map(ReplicaId), voted: voted.map(ReplicaId), voted_directory: 0 };
    Disk { quorum, directory: 1, ..Disk::default() }
}

/// What a client starts from.
#[derive(Clone)]
pub struct Given {
    id: u8,
    replicas: u8,
    mode: ExecutorMode,
    part: u32,
    disk: Disk,
    settings: KRaftSettings,
    executor: Executor,
}

impl Given {
    /// Node 0 of `voters`, with nothing on disk.
    pub fn voter(voters: u8, mode: ExecutorMode) -> Self {
        let executor = MockEventExecutor::for_simulation(0);
        Self { id: 0, replicas: voters, mode, part: 0, disk: disk(0, None, None), settings: settings(), executor }
    }

    /// An observer beside `voters`; its id is the first after theirs.
    pub fn observer(voters: u8, mode: ExecutorMode) -> Self {
        let mut given = Self::voter(voters + 1, mode);
        given.id = voters;
        given.settings.observers.insert(ReplicaId(voters));
        given
    }

    /// With one observer more, which is not the local node.
    pub fn beside_an_observer(mut self) -> Self {
        self.settings.observers.insert(ReplicaId(self.replicas));
        self.replicas += 1;
        self
    }

    /// The random part of every election timeout, in milliseconds.
    pub fn part(self, part: u32) -> Self {
        Self { part, ..self }
    }

    /// What is on disk.
    pub fn disk(self, disk: Disk) -> Self {
        Self { disk, ..self }
    }

    /// Quorum state on disk, beside the log that is there.
    pub fn stored(mut self, epoch: u32, leader: Option<u8>, voted: Option<u8>) -> Self {
        self.disk.quorum = disk(epoch, leader, voted).quorum;
        self
    }

    /// A log on disk: (epoch, how many records), each record a batch.
    pub fn log(mut self, runs: &[(u32, u8)]) -> Self {
        for &(epoch, count) in runs {
            for value in 0..count {
                self.disk.log.append_batch(epoch, &[Payload::Set { key: 1, value: value.into() }]);
            }
        }
        self
    }

    /// The disk as it is given so far.
    pub fn taken_disk(self) -> Disk {
        self.disk
    }

    /// Batches of `epoch` on disk, of so many records each.
    pub fn batches(mut self, epoch: u32, sizes: &[u8]) -> Self {
        for &size in sizes {
            let payloads: Vec<_> = (0..size).map(|value| Payload::Set { key: 1, value: value.into() }).collect();
            self.disk.log.append_batch(epoch, &payloads);
        }
        self
    }

    /// Other settings.
    pub fn set(mut self, change: impl FnOnce(&mut KRaftSettings)) -> Self {
        change(&mut self.settings);
        self
    }

    /// Another executor.
    pub fn on(self, executor: Executor) -> Self {
        Self { executor, ..self }
    }

    /// Starts it, without its first poll.
    pub fn start(self) -> SingleNode {
        let Self { id, replicas, mode, part, disk, settings, executor } = self;
        let settings = ProtocolSettings::KRaft(settings);
        let (mut random, mut effects) = (Part(part), Effects::default());
        let mut env = Environment { settings: &settings, random: &mut random, effects: &mut effects };
        let client = ClientSettings { mode, poll_state_max_age_ms: 0 };
        let clock = LocalClock::default();
        let client = RaftClient::new(ReplicaId(id), replicas, Either::KRaft(disk), executor, client, clock, &mut env);
        let mut driver = RaftClientDriver::new(client);
        driver.start(&mut env);
        SingleNode {
            time: MockTime::at(0),
            driver,
            settings,
            random,
            effects,
            failure: None,
            sent: Vec::new(),
            correlation: 1_000,
        }
    }

    /// Starts it and makes it the leader of the epoch after the one on disk; BeginQuorumEpoch is answered by all.
    pub fn lead(self) -> SingleNode {
        let voters = self.settings.voters(self.replicas).all();
        let mut node = self.start();
        node.run();
        if voters.len() > 1 {
            node.win();
            let told = node.take_sent();
            assert_eq!(told.len(), voters.len() as usize - 1, "{told:?}");
            for (to, message) in told {
                node.reply(to.0, message, |header| Body::BeginQuorumEpochResponse { header });
            }
        }
        assert_eq!(node.role(), RoleKind::Leader);
        node.take_sent();
        node
    }
}

impl SingleNode {
    /// Starts node 0 of `voters` from `disk`, without its first poll.
    pub fn new(voters: u8, mode: ExecutorMode, part: u32, disk: Disk) -> Self {
        Given::voter(voters, mode).part(part).disk(disk).start()
    }

    /// Waits for its election timeout and gets as many votes as it needs.
    pub fn win(&mut self) {
        self.sleep(ET);
        for _ in 0..2 {
            let asked = self.take_sent();
            for voter in 1..=self.replica().voters().all().len() / 2 {
                self.grant(u8::try_from(voter).expect("small"), &asked);
            }
        }
    }

    /// Node 0 as the leader of `epoch` of `voters`, BeginQuorumEpoch answered by all.
    pub fn leader(voters: u8, mode: ExecutorMode, epoch: u32) -> Self {
        Given::voter(voters, mode).stored(epoch - 1, None, None).lead()
    }

    /// From now on, another random part of election timeouts.
    pub fn set_part(&mut self, part: u32) {
        self.random = Part(part);
    }

    /// The replica.
    pub fn replica(&self) -> &KRaftReplica {
        self.driver.client().replica().kraft().expect("it speaks KRaft")
    }

    /// Its status.
    pub fn status(&self) -> Status {
        self.replica().status()
    }

    /// Its role.
    pub fn role(&self) -> RoleKind {
        self.status().role
    }

    /// Its driver.
    pub fn driver(&self) -> &RaftClientDriver<Executor> {
        &self.driver
    }

    /// What the fault handler was told.
    pub fn failure(&self) -> Option<Failure> {
        self.failure
    }

    fn poll_executor(&mut self) -> Option<CompletedTask> {
        let mut env = Environment { settings: &self.settings, random: &mut self.random, effects: &mut self.effects };
        let ran = self.driver.poll(&self.time, &mut env, &mut self.failure);
        self.effects.notes.clear();
        self.effects.persisted = false;
        self.sent.extend(self.effects.sends.drain(..).map(|(to, message)| match message {
            Either::KRaft(message) => (to, message),
            Either::Classic(_) => panic!("it speaks KRaft"),
        }));
        ran
    }

    /// Runs tasks until one look at the state has been made; whether there was one.
    pub fn poll(&mut self) -> bool {
        while let Some(ran) = self.poll_executor() {
            if matches!(ran.kind, TaskKind::Poll | TaskKind::PollState | TaskKind::Timer(_)) {
                return true;
            }
        }
        false
    }

    /// Runs all that is due.
    pub fn run(&mut self) {
        while self.poll_executor().is_some() {}
    }

    /// Lets time pass, and runs all that becomes due on the way.
    pub fn sleep(&mut self, ms: u64) {
        let until_us = self.time.now_us() + ms * MICROS_PER_MILLI;
        while self.driver.client().next_due_us() <= until_us {
            self.time.set_us(self.driver.client().next_due_us().max(self.time.now_us()));
            self.run();
        }
        self.time.set_us(until_us);
        self.run();
    }

    /// Lets time pass up to the moment when something is due, and runs nothing then.
    pub fn sleep_only(&mut self, ms: u64) {
        self.time.sleep_us(ms * MICROS_PER_MILLI);
    }

    /// What was sent since the last look.
    pub fn take_sent(&mut self) -> Vec<(ReplicaId, KRaftMessage)> {
        std::mem::take(&mut self.sent)
    }

    /// Whom it sent requests of that kind since the last look.
    pub fn asked(&mut self, is_it: impl Fn(&Body) -> bool) -> Vec<u8> {
        let sent = self.take_sent().into_iter();
        sent.filter(|(_, message)| is_it(&message.body)).map(|(to, _)| to.0).collect()
    }

    fn receive(&mut self, from: u8, message: KRaftMessage) {
        let mut env = Environment { settings: &self.settings, random: &mut self.random, effects: &mut self.effects };
        let client = self.driver.client_mut();
        client.executor_mut().see(&self.time);
        client.receive(ReplicaId(from), message.into(), &mut env);
    }

    /// A request arrives; gives the answer, which must come at once.
    pub fn request(&mut self, from: u8, body: Body) -> Body {
        self.request_for(Address::default(), from, body)
    }

    /// The same, meant for somebody.
    pub fn request_for(&mut self, address: Address, from: u8, body: Body) -> Body {
        let correlation = self.request_later_for(address, from, body);
        self.run();
        self.answer_to(from, correlation).expect("it is answered at once")
    }

    /// A request arrives and nothing runs yet; gives its correlation id.
    pub fn request_later(&mut self, from: u8, body: Body) -> u32 {
        self.request_later_for(Address::default(), from, body)
    }

    /// The same, meant for somebody.
    pub fn request_later_for(&mut self, address: Address, from: u8, body: Body) -> u32 {
        self.correlation += 1;
        self.receive(from, KRaftMessage { address, correlation: self.correlation, body });
        self.correlation
    }

    /// Takes the answer to a request out of what was sent.
    pub fn answer_to(&mut self, to: u8, correlation: u32) -> Option<Body> {
        let place = self.sent.iter().position(|(peer, message)| peer.0 == to && message.correlation == correlation)?;
        Some(self.sent.remove(place).1.body)
    }

    /// Answers a request without error, with the epoch it carries.
    pub fn reply(&mut self, from: u8, request: KRaftMessage, body: impl FnOnce(ResponseHeader) -> Body) {
        let epoch = match request.body {
            Body::VoteRequest { epoch, .. }
            | Body::BeginQuorumEpochRequest { epoch, .. }
            | Body::EndQuorumEpochRequest { epoch, .. }
            | Body::FetchRequest { epoch, .. }
            | Body::FetchSnapshotRequest { epoch, .. }
            | Body::ChangeRequest(Change::Update { epoch, .. }) => epoch,
            ref other => panic!("not a request: {other:?}"),
        };
        let header = ResponseHeader { error: ErrorCode::None, leader: None, epoch };
        self.receive(
            from,
            KRaftMessage { address: Address::default(), correlation: request.correlation, body: body(header) },
        );
        self.run();
    }

    /// An answer to a request arrives, as it stands.
    pub fn answer(&mut self, from: u8, request: &KRaftMessage, body: Body) {
        self.receive(from, KRaftMessage { address: Address::default(), correlation: request.correlation, body });
        self.run();
    }

    /// An answer to a request arrives; nothing runs yet.
    pub fn answer_later(&mut self, from: u8, request: &KRaftMessage, body: Body) {
        self.receive(from, KRaftMessage { address: Address::default(), correlation: request.correlation, body });
    }

    /// An answer to a request arrives and is handled; nothing runs after it.
    pub fn answer_only(&mut self, from: u8, request: &KRaftMessage, body: Body) {
        self.answer_later(from, request, body);
        while let Some(ran) = self.poll_executor() {
            if matches!(ran.kind, TaskKind::Message(_) | TaskKind::Poll) {
                return;
            }
        }
    }

    /// It crashes; what it had not flushed is lost.
    pub fn crash(self) -> Disk {
        match self.driver.stop(false) {
            Either::KRaft(disk) => disk,
            Either::Classic(_) => panic!("it speaks KRaft"),
        }
    }

    /// Runs all that is due; gives how some requests ended.
    pub fn results(&mut self, asked: &[TaskId]) -> Vec<Result<(), TaskError>> {
        let mut ended = vec![Ok(()); asked.len()];
        while let Some(ran) = self.poll_executor() {
            if let Some(place) = asked.iter().position(|id| id.number == ran.number) {
                ended[place] = ran.result.map(|_| ());
            }
        }
        ended
    }

    /// Answers every vote request among `asked`.
    pub fn answer_votes(&mut self, asked: &[(ReplicaId, KRaftMessage)], is_granted: bool) {
        for (to, message) in asked {
            if matches!(message.body, Body::VoteRequest { .. }) {
                self.reply(to.0, message.clone(), |header| Body::VoteResponse { header, granted: is_granted });
            }
        }
    }

    /// How long until a timer goes off, in milliseconds; `None` while it is not armed.
    pub fn left_ms(&self, kind: TimerKind) -> Option<u64> {
        let at_us = self.replica().timers().deadline_us(Timer::new(kind));
        (at_us != NEVER).then(|| at_us.saturating_sub(self.time.now_us()) / MICROS_PER_MILLI)
    }

    /// The replica, for what is asked of it directly.
    pub fn describe_quorum(&mut self) -> Result<QuorumDescription, ErrorCode> {
        let client = self.driver.client_mut();
        client.executor_mut().see(&self.time);
        let (replica, now_us) = client.replica_mut();
        match replica {
            Either::KRaft(replica) => replica.describe_quorum(now_us),
            Either::Classic(_) => panic!("it speaks KRaft"),
        }
    }

    /// Grants the vote requests among `asked` that went to `from`.
    pub fn grant(&mut self, from: u8, asked: &[(ReplicaId, KRaftMessage)]) {
        for (to, message) in asked {
            if to.0 == from && matches!(message.body, Body::VoteRequest { .. }) {
                self.reply(from, message.clone(), |header| Body::VoteResponse { header, granted: true });
            }
        }
    }

    /// Asks for something, as its user; nothing runs yet.
    pub fn ask(&mut self, request: UserRequest) -> TaskId {
        let client = self.driver.client_mut();
        client.executor_mut().see(&self.time);
        client.submit(request).expect("it is open")
    }

    /// Asks for something and runs it; gives the request's own outcome.
    pub fn ask_now(&mut self, request: UserRequest) -> Result<(), TaskError> {
        let id = self.ask(request);
        loop {
            let ran = self.poll_executor().expect("the request is due");
            if ran.number == id.number {
                self.run();
                return ran.result.map(|_| ());
            }
        }
    }

    /// Shuts its executor down, as somebody from outside.
    pub fn shut_executor_down(&mut self) {
        let executor = self.driver.client_mut().executor_mut();
        executor.see(&self.time);
        executor.shutdown();
    }
}

/// The answer part of a response.
pub fn answer(body: &Body) -> (ErrorCode, i32, Option<u8>) {
    let (Body::VoteResponse { header, .. }
    | Body::BeginQuorumEpochResponse { header }
    | Body::EndQuorumEpochResponse { header }
    | Body::FetchResponse { header, .. }
    | Body::FetchSnapshotResponse { header, .. }
    | Body::ChangeResponse { header, .. }) = body
    else {
        panic!("not an answer: {body:?}");
    };
    (header.error, header.epoch, header.leader.map(|id| id.0))
}

/// `Fetch(epoch, offset, last epoch)` as the tables deliver it: high watermark MAX, no wait.
pub fn fetch(epoch: i32, offset: i64, last_epoch: i32) -> Body {
    Body::FetchRequest { epoch, offset, last_epoch, high_watermark: i64::MAX, max_wait_ms: 0 }
}

/// `Vote(epoch, candidate, last = (end offset, last epoch))`.
pub fn vote(epoch: i32, last: (i64, i32)) -> Body {
    Body::VoteRequest { epoch, last_epoch: last.1, last_offset: last.0, pre_vote: false }
}

/// `PreVote` alike.
pub fn pre_vote(epoch: i32, last: (i64, i32)) -> Body {
    Body::VoteRequest { epoch, last_epoch: last.1, last_offset: last.0, pre_vote: true }
}

/// The answer part without an error.
pub fn fine(epoch: i32, leader: Option<u8>) -> ResponseHeader {
    ResponseHeader { error: ErrorCode::None, leader: leader.map(ReplicaId), epoch }
}

/// An answer to a fetch: the records of a log from an offset on, and the leader's high watermark.
pub fn fetched(header: ResponseHeader, high_watermark: i64, records: Option<Records>) -> Body {
    Body::FetchResponse { header, high_watermark, outcome: FetchOutcome::Records(records) }
}

/// Records as a leader's log gives them: `base` records of `before`, then runs of (epoch, how many) that are read.
pub fn records(base: (u32, u8), runs: &[(u32, u8)]) -> Option<Records> {
    let mut log = Log::default();
    let payloads = |count: u8| (0..count).map(|value| Payload::Set { key: 2, value: value.into() }).collect::<Vec<_>>();
    for _ in 0..base.1 {
        log.append_batch(base.0, &payloads(1));
    }
    for &(epoch, count) in runs {
        log.append_batch(epoch, &payloads(count));
    }
    log.read(base.1.into())
}

/// Whether a vote was granted.
pub fn granted(body: &Body) -> bool {
    matches!(body, Body::VoteResponse { granted: true, .. })
}

/// `EndQuorumEpoch(epoch, leader, successors)`.
pub fn end_quorum(epoch: i32, leader: u8, successors: &[u8]) -> Body {
    let successors = Successors::new(successors.iter().map(|&id| ReplicaId(id)));
    Body::EndQuorumEpochRequest { leader: ReplicaId(leader), epoch, successors }
}

/// `BeginQuorumEpoch(epoch, leader)`.
pub fn begin_quorum(epoch: i32, leader: u8) -> Body {
    Body::BeginQuorumEpochRequest { leader: ReplicaId(leader), epoch }
}
