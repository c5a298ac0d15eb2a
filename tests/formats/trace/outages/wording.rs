//! The model's statements as etcd, Nomad and Kafka log them.

use super::model::{Line, Statement};

#[derive(Clone, Copy, Debug)]
pub enum System {
    Etcd,
    Nomad,
    Kafka,
}

fn time(ms: u64) -> String {
    let seconds = ms / 1000;
    format!(
        "2025-06-{:02}T{:02}:{:02}:{:02}.{:03}",
        1 + seconds / 86_400,
        seconds / 3600 % 24,
        seconds / 60 % 60,
        seconds % 60,
        ms % 1000
    )
}

/// A line of another program that shares the file.
pub fn foreign(ms: u64) -> String {
    format!("{}Z systemd: unit changed its state\n", time(ms))
}

impl System {
    pub fn lines(self, line: Line, size: usize) -> Vec<String> {
        let time = time(line.at_ms);
        let dress = |text: String| match self {
            Self::Etcd => format!("{{\"level\":\"info\",\"ts\":\"{time}Z\",\"msg\":\"{text}\"}}\n"),
            Self::Nomad if text.starts_with("==>") => text + "\n",
            Self::Nomad => format!("    {time}Z [INFO]  {text}\n"),
            Self::Kafka => format!("[{}] INFO {text}\n", time.replace('T', " ").replace('.', ",")),
        };
        let texts = match self {
            Self::Etcd => etcd(line, size),
            Self::Nomad => nomad(line, size),
            Self::Kafka => kafka(line, size),
        };
        texts.lines().map(|text| dress(text.to_owned())).collect()
    }
}

fn etcd(Line { node, term, statement, .. }: Line, size: usize) -> String {
    let id = |node: usize| format!("{:x}", 0xa1c0_ffee_0000_0001 + node as u64);
    let own = id(node);
    let follower = format!("{own} became follower at term {term}");
    let higher = |old, peer, new| {
        format!(
            "{own} [term: {old}] received a MsgVote message with higher term from {} [term: {new}]\n{own} became follower at term {new}",
            id(peer)
        )
    };
    match statement {
        Statement::Banner => "Running: \nrestarting local member".into(),
        Statement::Start { .. } => {
            let voters: Vec<_> = (0..size as u64).map(|node| (0xa1c0_ffee_0000_0001 + node).to_string()).collect();
            format!(
                "{follower}\nnewRaft {own} [peers: [], term: {term}, commit: 0, applied: 0, lastindex: 0, lastterm: 0]\n{own} switched to configuration voters=({})",
                voters.join(" ")
            )
        }
        Statement::Unrelated => "finished scheduled compaction".into(),
        Statement::TimedOut { .. } => format!("{own} is starting a new election at term {term}"),
        Statement::PreCandidate => format!("{own} became pre-candidate at term {term}"),
        Statement::Candidate { .. } => format!("{own} became candidate at term {term}"),
        Statement::Won { votes } => {
            format!(
                "{own} has received {votes} MsgVoteResp votes and 0 vote rejections\n{own} became leader at term {term}"
            )
        }
        Statement::Votes { candidate, old_term, .. } => higher(old_term, candidate, term),
        Statement::Follows { leader, .. } => format!("raft.node: {own} elected leader {} at term {term}", id(leader)),
        Statement::SawNewerTerm { peer, term: newer } => higher(term, peer, newer),
        Statement::QuorumLost => format!("{own} stepped down to follower since quorum is not active\n{follower}"),
        Statement::PeerDown { peer, .. } => format!("peer {} became inactive", id(peer)),
        Statement::PeerUp(peer) => format!("peer {} became active", id(peer)),
        Statement::RequestFailed(_) => String::new(),
        Statement::Signal => "received signal; shutting down".into(),
        Statement::Stopped => "closed etcd server".into(),
        Statement::Transfers(to) => format!("{own} [term {term}] starts to transfer leadership to {}", id(to)),
        Statement::TimeoutNow(from) => format!("{own} [term {term}] received MsgTimeoutNow from {}", id(from)),
    }
}

fn nomad(Line { node, term, statement, .. }: Line, size: usize) -> String {
    let address = |node: usize| format!("192.0.2.{}:4647", node + 1);
    let server = |node: usize| format!("\"{{Voter s{node} {}}}\"", address(node));
    let state = |role: &str| {
        format!("nomad.raft: entering {} state: node=\"Node at {} [{role}]\"", role.to_lowercase(), address(node))
    };
    let follower = |leader: Option<usize>| {
        format!("{} leader-address={}", state("Follower"), leader.map(address).unwrap_or_default())
    };
    match statement {
        Statement::Banner => "==> Starting Nomad agent...\nnomad: setting up raft bolt store".into(),
        Statement::Start { .. } => {
            let servers: Vec<_> =
                (0..size).map(|node| format!("{{Suffrage:Voter ID:s{node} Address:{}}}", address(node))).collect();
            format!(
                "nomad.raft: initial configuration: index=1 servers=\"[{}]\"\n{}",
                servers.join(" "),
                follower(None)
            )
        }
        Statement::Unrelated => "nomad: memberlist: Suspect has failed".into(),
        Statement::TimedOut { leader, was_follower: true } => {
            format!(
                "nomad.raft: heartbeat timeout reached, starting election: last-leader-addr={}",
                leader.map(address).unwrap_or_default()
            )
        }
        Statement::TimedOut { .. } => "nomad.raft: Election timeout reached, restarting election".into(),
        Statement::PreCandidate => format!("{} term={}", state("Candidate"), term + 1),
        Statement::Candidate { after_pre_vote: false } => format!("{} term={term}", state("Candidate")),
        Statement::Won { votes } => format!("nomad.raft: election won: term={term} tally={votes}\n{}", state("Leader")),
        Statement::Votes { was_follower: false, .. } => follower(None),
        Statement::Follows { leader, was_follower: false } => follower(Some(leader)),
        Statement::SawNewerTerm { peer, .. } => {
            format!("nomad.raft: peer has newer term, stopping replication: peer={}\n{}", server(peer), follower(None))
        }
        Statement::QuorumLost => {
            format!("nomad.raft: failed to contact quorum of nodes, stepping down\n{}", follower(None))
        }
        Statement::PeerDown { peer, is_leader: true } => {
            format!("nomad.raft: failed to heartbeat to: peer={}", address(peer))
        }
        Statement::RequestFailed(peer) => {
            format!("nomad.raft: failed to make requestVote RPC: target={}", server(peer))
        }
        Statement::Signal => "==> Caught signal: terminated".into(),
        Statement::Stopped => "agent: shutdown complete".into(),
        Statement::Transfers(_) => "nomad: successfully transferred leadership".into(),
        _ => String::new(),
    }
}

fn kafka(Line { node, term, statement, .. }: Line, size: usize) -> String {
    let voters: Vec<_> = (0..size).collect();
    let raft = |text: &str| format!("[RaftManager id={node}] {text}");
    let enter = |state: &str, term: u32, leader: Option<usize>, from: &str| {
        let leader = leader.map(|leader| format!("leader={leader}, ")).unwrap_or_default();
        raft(&format!("Completed transition to {state}(epoch={term}, {leader}voters={voters:?}) from {from}"))
    };
    match statement {
        Statement::Banner => "Registered kafka:type=kafka.Log4jController MBean".into(),
        Statement::Start { leader: None } => enter("Unattached", term, None, "null"),
        Statement::Start { leader } if leader == Some(node) => enter("ResignedState", term, None, "null"),
        Statement::Start { leader } => enter("FollowerState", term, leader, "null"),
        Statement::Unrelated => "[SnapshotGenerator] Creating new KRaft snapshot file".into(),
        Statement::TimedOut { was_follower: true, .. } => raft("Become candidate due to fetch timeout"),
        Statement::TimedOut { .. } => raft("Election timed out before receiving sufficient vote responses"),
        Statement::PreCandidate => enter("ProspectiveState", term, None, "Other()"),
        Statement::Candidate { .. } => enter("CandidateState", term, None, "Other()"),
        Statement::Won { .. } => enter("Leader", term, None, "Other()"),
        Statement::Votes { .. } => enter("Unattached", term, None, "Other()"),
        Statement::SawNewerTerm { term, .. } => enter("Unattached", term, None, "Other()"),
        Statement::Follows { leader, .. } => enter("FollowerState", term, Some(leader), "Other()"),
        Statement::QuorumLost => {
            format!(
                "{}\n{}",
                raft("Did not receive fetch request from the majority of the voters"),
                enter("ResignedState", term, None, "Other()")
            )
        }
        Statement::RequestFailed(peer) => {
            raft(&format!("Connection to node {peer} (/192.0.2.1:9093) could not be established."))
        }
        Statement::Signal => raft("Beginning graceful shutdown"),
        Statement::Stopped => raft("Graceful shutdown completed"),
        _ => String::new(),
    }
}
