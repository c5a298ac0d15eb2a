//! Transcripts of the Raft paper's scenarios and of KRaft, with one subject in each `.txt` file of this folder.
//!
//! A line that begins with `>` is a command, and one that begins with `#` is a comment. All other lines are output:
//! the page's narration of each step, or the answer to a query. `cargo xtask fix` regenerates the output, so review its
//! diff. To add a transcript, create a file with commands and comments only.
//!
//! The election and heartbeat timers are so long that they fire only on command. No step may violate a safety property.
//!
//! | Command | Effect |
//! | --- | --- |
//! | `raft 1,1 \| 1 \| -`, `kraft ..` | Starts one node per log. Each number is the term of an entry; `-` is empty. |
//! | `timeout n`, `heartbeat n` | Fires the timer that makes node `n` seek election, or its heartbeat timer |
//! | `elect n` | Fires that timer and delivers all messages, printing only that node `n` has won |
//! | `append n` | Submits one client command to node `n` |
//! | `set-voters n a,b,c` | Asks the leader `n` for a membership change |
//! | `snapshot n` | Makes node `n` take a snapshot |
//! | `deliver a>b`, `drop a>b` | Delivers or drops the first message from `a` to `b` |
//! | `deliver` | Runs until no message is in flight |
//! | `step` | Runs the next event, which may be a timer |
//! | `crash n`, `restart n` | Crashes a node, or restarts it from its disk |
//! | `block a>b`, `partition a,b \| c`, `heal` | Blocks a link in one direction, splits the network, or ends both |
//! | `state`, `messages` | Prints the state of each node, or the messages in flight |
//! | `why i` | Explains whether the entry at index or offset `i` is committed |
//! | `save`, `restore` | Saves the run, or returns to the saved run to try another ending |
//! | `quietly ..` | Runs a command without printing its narration |
//!
//! Options follow the logs, each after a semicolon. Both protocols accept `term t`, which is every node's initial term,
//! and `names a b c`. Raft also accepts `no-op`, `pre-vote`, `check-quorum`, `step-down-when-rejected`, `pipelining`,
//! `term-hint`, `two-sided-hint` and `non-voters a,b`.

use raftwerk::internal::explain::Question;
use raftwerk::internal::report::wording::{answer_code, describe, language, phrases, plain, short_node_name, words};
use raftwerk::raft::classic::{Backtracking, ClassicSettings, WhenRefused};
use raftwerk::raft::kraft::KRaftSettings;
use raftwerk::raft::{Family, Log, MemberChange, ProtocolSettings, Replica, ReplicaId, ReplicaSet, Timer, TimerKind};
use raftwerk::scenario::{Run, Start};
use raftwerk::session::Session;
use raftwerk::sim::{Command, EventName, Groups};
use raftwerk_course::files;
use std::path::Path;

/// A timeout that no transcript lasts long enough to reach.
const LONG_MS: u32 = 1_000_000;

fn parse_node(names: &[String], text: &str) -> ReplicaId {
    let named = (0..).zip(names).find(|(_, name)| *name == text).map(|(index, _)| index);
    ReplicaId(named.unwrap_or_else(|| text.parse::<u8>().expect("a node's number or name") - 1))
}

fn parse_nodes(names: &[String], text: &str) -> ReplicaSet {
    text.split(',').map(|node| parse_node(names, node.trim())).collect()
}

fn parse_log(text: &str) -> Start {
    let terms = text.trim().split(',').filter(|term| *term != "-");
    let log: Vec<u32> = terms.map(|term| term.parse().expect("a term")).collect();
    Start { epoch: log.last().copied().unwrap_or(0), log, ..Start::default() }
}

fn apply_option(run: &mut Run, option: &str) {
    let (name, value) = option.split_once(' ').unwrap_or((option, ""));
    match (name, &mut run.protocol) {
        ("term", _) => run.starts.iter_mut().for_each(|start| start.epoch = value.parse().expect("a term")),
        ("names", _) => run.names = value.split(' ').map(str::to_owned).collect(),
        ("no-op", ProtocolSettings::Classic(raft)) => raft.rules.no_op = true,
        ("pre-vote", ProtocolSettings::Classic(raft)) => raft.rules.pre_vote = true,
        ("check-quorum", ProtocolSettings::Classic(raft)) => raft.rules.check_quorum = true,
        ("step-down-when-rejected", ProtocolSettings::Classic(raft)) => raft.refused = WhenRefused::StepsDown,
        ("pipelining", ProtocolSettings::Classic(raft)) => raft.options.set_pipelining(true),
        ("term-hint", ProtocolSettings::Classic(raft)) => raft.backtracking = Backtracking::TermHint,
        ("two-sided-hint", ProtocolSettings::Classic(raft)) => raft.backtracking = Backtracking::TwoSidedHint,
        ("non-voters", ProtocolSettings::Classic(raft)) => raft.newcomers = parse_nodes(&run.names, value),
        _ => panic!("this protocol has no option `{option}`"),
    }
}

/// Starts a cluster with the rules of a new run on the page. `text` holds the logs and the options.
fn start_cluster(family: Family, text: &str) -> Session {
    let protocol = match family {
        Family::Classic => ProtocolSettings::Classic(ClassicSettings {
            election_min_ms: LONG_MS,
            election_max_ms: 2 * LONG_MS,
            heartbeat_ms: LONG_MS / 2,
            ..ClassicSettings::figure_2()
        }),
        Family::KRaft => ProtocolSettings::KRaft(KRaftSettings {
            election_timeout_ms: LONG_MS,
            fetch_timeout_ms: 2 * LONG_MS,
            ..KRaftSettings::default()
        }),
    };
    let mut parts = text.split("; ");
    let starts: Vec<Start> = parts.next().expect("the logs").split('|').map(parse_log).collect();
    let mut run = Run::new(protocol, u8::try_from(starts.len()).expect("a few nodes"), 1);
    run.starts = starts;
    parts.for_each(|option| apply_option(&mut run, option));
    Session::from_run(run).expect("a valid cluster")
}

/// The term of each entry, and the number of entries that a snapshot has replaced.
fn format_log(log: &Log) -> String {
    let terms: Vec<String> =
        (0..log.end_offset()).filter_map(|offset| log.get(offset)).map(|entry| entry.epoch.to_string()).collect();
    match log.end_offset() - terms.len() as u64 {
        0 => format!("log [{}]", terms.join(" ")),
        compacted => format!("snapshot of {compacted} entries, log [{}]", terms.join(" ")),
    }
}

/// Executes the commands of one transcript. The methods that return strings return lines of output.
struct Runner {
    session: Session,
    saved: Option<Session>,
}

impl Runner {
    fn execute(&mut self, line: &str) -> Vec<String> {
        let (verb, rest) = line.split_once(' ').unwrap_or((line, ""));
        match verb {
            "raft" => self.session = start_cluster(Family::Classic, rest),
            "kraft" => self.session = start_cluster(Family::KRaft, rest),
            "save" => self.saved = Some(self.session.clone()),
            "restore" => self.session = self.saved.clone().expect("an earlier `save`"),
            "quietly" => drop(self.execute(rest)),
            "state" => return self.session.sim().ids().flat_map(|id| self.state(id)).collect(),
            "messages" => return self.messages(),
            "why" => return vec![self.why(rest.parse().expect("an index or offset"))],
            "elect" => return vec![self.elect(rest)],
            "step" => return vec![self.step()],
            "deliver" if rest.is_empty() => return self.deliver_all(),
            _ => {
                self.session.act(self.parse_command(verb, rest)).expect("the command is possible");
                return vec![self.narration()];
            }
        }
        Vec::new()
    }

    fn parse_command(&self, verb: &str, rest: &str) -> Command {
        let names = self.session.names();
        let node = || parse_node(names, rest);
        match verb {
            "timeout" => {
                let replica = self.session.sim().replica(node()).expect("the node is running");
                self.fire(node(), replica.campaigns_on().expect("the node can seek election"))
            }
            "heartbeat" => self.fire(node(), Timer::new(TimerKind::Heartbeat)),
            "append" => Command::Append { replica: node(), key: 1, value: self.session.position(), count: 1 },
            "set-voters" => {
                let (leader, voters) = rest.split_once(' ').expect("a leader and the new voters");
                let (replica, who) = (parse_node(names, leader), parse_nodes(names, voters));
                Command::ChangeMembers { replica, change: MemberChange::Replace, nodes: who }
            }
            "snapshot" => Command::TakeSnapshot { replica: node() },
            "deliver" => {
                let (from, to, number, is_copy) = self.first_message(rest);
                Command::RunNow { event: EventName::Delivery { from, to, number, is_copy } }
            }
            "drop" => {
                let (from, to, number, is_copy) = self.first_message(rest);
                Command::Drop { from, to, number, is_copy }
            }
            "crash" => Command::Crash { replica: node(), keep_unflushed: false },
            "restart" => Command::Restart { replica: node(), is_wiped: false },
            "block" => {
                let (from, to) = self.parse_link(rest);
                Command::SetCut { from, to, is_cut: true }
            }
            "partition" => {
                let mut groups = Groups::default();
                for (group, side) in (0..).zip(rest.split('|')) {
                    parse_nodes(names, side).iter().for_each(|id| groups.put(id, group));
                }
                Command::Partition { groups }
            }
            "heal" => Command::Heal,
            _ => panic!("unknown command `{verb}`"),
        }
    }

    fn parse_link(&self, text: &str) -> (ReplicaId, ReplicaId) {
        let (from, to) = text.split_once('>').expect("two nodes, such as 1>2");
        (parse_node(self.session.names(), from), parse_node(self.session.names(), to))
    }

    /// The message that is due first on a link: its sender, receiver and number, and whether it is a duplicate.
    fn first_message(&self, link: &str) -> (ReplicaId, ReplicaId, u32, bool) {
        let (from, to) = self.parse_link(link);
        let keys = self.session.sim().flights().map(|(key, _)| key).filter(|key| (key.from, key.to) == (from, to));
        let first = keys.min_by_key(|key| (key.at_us, key.number)).expect("a message is in flight on this link");
        (from, to, first.number, first.is_copy)
    }

    fn fire(&self, replica: ReplicaId, timer: Timer) -> Command {
        let (timers, _) = self.session.sim().timers(replica).expect("the node is running");
        Command::RunNow { event: EventName::Timer { replica, timer, number: timers.get(timer).number } }
    }

    fn step(&mut self) -> String {
        assert!(self.session.step(), "no event is pending");
        self.narration()
    }

    fn deliver_all(&mut self) -> Vec<String> {
        let mut lines = Vec::new();
        while self.session.sim().flights().next().is_some() {
            assert!(lines.len() < 1_000, "the nodes keep sending messages");
            lines.push(self.step());
        }
        lines
    }

    fn elect(&mut self, node: &str) -> String {
        self.execute(&format!("timeout {node}"));
        self.deliver_all();
        let (leader, epoch) = self.session.leader().expect("a leader was elected");
        assert_eq!(leader, parse_node(self.session.names(), node), "another node is the leader");
        format!("Node {node} is elected in {} {epoch}.", words(&self.session).epoch)
    }

    fn narration(&self) -> String {
        plain(&self.session, &describe(&self.session, self.session.last_step(), false))
    }

    fn why(&self, position: u64) -> String {
        let session = &self.session;
        let question = Question::WhyNotCommitted { offset: position - words(session).first };
        let answer = phrases(session).because(question, &answer_code(session, question));
        format!("{} ({})", plain(session, &answer), answer.reference)
    }

    fn messages(&self) -> Vec<String> {
        let mut flights: Vec<_> = self.session.sim().flights().collect();
        flights.sort_by_key(|(key, _)| (key.from, key.to, key.number));
        let lines = flights.into_iter().map(|(key, flight)| {
            let name = EventName::Delivery { from: key.from, to: key.to, number: key.number, is_copy: key.is_copy };
            plain(&self.session, &language().pending(&name, Some(&flight.message.summary())))
        });
        lines.collect()
    }

    /// One line for the node and, if it is a leader, one for its view of each other node.
    fn state(&self, id: ReplicaId) -> Vec<String> {
        let (sim, terminology) = (self.session.sim(), words(&self.session));
        let name = |id| short_node_name(&self.session, id);
        let Some(replica) = sim.replica(id) else {
            return vec![format!("{}: down, {}", name(id), format_log(sim.disk_log(id).expect("a disk")))];
        };
        let status = replica.status();
        let committed = match (terminology.pulls, status.committed) {
            (false, index) => format!("commitIndex {}", index.unwrap_or(0)),
            (true, Some(offset)) => format!("high watermark {offset}"),
            (true, None) => "high watermark unknown".to_owned(),
        };
        let mut lines = vec![format!(
            "{}: {}, {} {}, voted for {}, {}, {committed}",
            name(id),
            terminology.role(status.role),
            terminology.epoch,
            status.epoch,
            status.voted.map_or_else(|| "nobody".to_owned(), name),
            format_log(replica.log()),
        )];
        for peer in replica.peers().into_iter().flatten().filter(|peer| peer.id != id) {
            let progress = match (peer.matched, peer.next) {
                (matched, Some(next)) => format!("matchIndex {}, nextIndex {}", matched.unwrap_or(0), next + 1),
                (Some(offset), None) => format!("end offset {offset}"),
                (None, None) => "end offset unknown".to_owned(),
            };
            lines.push(format!("   {}: {progress}", name(peer.id)));
        }
        lines
    }
}

fn check_transcript(path: &Path) {
    let mut runner = Runner { session: start_cluster(Family::Classic, "-"), saved: None };
    let mut expected = Vec::new();
    for (number, line) in (1..).zip(files::read(path).lines()) {
        if line.is_empty() || line.starts_with(['#', '>']) {
            expected.push(line.to_owned());
        }
        if let Some(command) = line.strip_prefix("> ") {
            // If a command panics, the last line of the test's captured output locates it.
            println!("{}:{number}: {command}", path.display());
            expected.extend(runner.execute(command));
            assert_eq!(runner.session.sim().violations(), []);
        }
    }
    files::check(path, &(expected.join("\n") + "\n"));
}

#[test]
fn each_transcript_matches_the_simulation() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/engine/transcripts");
    let entries = folder.read_dir().expect("the folder exists").map(|entry| entry.expect("a readable entry").path());
    let mut paths: Vec<_> = entries.filter(|path| path.extension().is_some_and(|it| it == "txt")).collect();
    paths.sort();
    assert!(!paths.is_empty(), "{} has no transcripts", folder.display());
    for path in paths {
        check_transcript(&path);
    }
}
