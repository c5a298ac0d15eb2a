//! KRaft scenarios, modelled on the behaviour that Kafka's `KafkaRaftClientTest`, `QuorumStateTest` and
//! `LeaderStateTest` check.
//!
//! Each test runs one client on its executor, in both executor modes, and plays the part of its peers.
//!
//! Not modelled: nodes without an id, multiple or empty endpoints, a separate call to schedule an append, and a
//! leader's end offset that decreases.

mod arbitrary_messages;
mod behaviour_4;
mod edge_cases;
mod elections;
mod failover;
mod kafka_bugs;
mod kafka_parity;
mod leader_state;
mod pre_vote;
mod quorum_state;
mod reconfig;
mod recorded;
mod replication;
mod resignation;
mod single_node;
mod snapshots;
mod switches;
