//! Finds the addresses that belong to one hashicorp/raft server.
//!
//! Such a server calls itself by its address. A pod gets a new one with each restart, possibly one that another pod had
//! before, and Vault uses its node ID instead while it initializes.

use crate::disjoint_sets::DisjointSets;
use crate::format::Format;
use crate::line::EventKind;
use crate::parsed_line::Identity;
use crate::sources::Sources;
use crate::split::SectionPart;
use crate::timestamp::{SECOND_US, Stamp};
use raftwerk_engine::raft::RoleKind;
use std::collections::{BTreeMap, BTreeSet};

const UUID_LENGTH: usize = 36;

/// A line in which a server names itself.
struct AddressClaim {
    at_us: i64,
    /// `host:port`, or Vault's node ID, which has no colon.
    address: String,
    is_follower: bool,
    /// The voters that the server listed at its start, if this is its first claim since then.
    voters: Option<Vec<String>>,
}

impl AddressClaim {
    /// Whether this is the server of the previous claim from the same source, at another address: it has restarted, or
    /// one of the two claims is its node ID. `has_prefix` says that the source is a pod or host named in each line,
    /// rather than just a file.
    fn is_address_change(&self, previous: &Self, has_prefix: bool) -> bool {
        let port = |claim: &Self| claim.address.rsplit_once(':').map(|(_, port)| port.to_owned());
        let is_voter = |claim: &Self| self.voters.as_ref().is_some_and(|voters| voters.contains(&claim.address));
        // A host may run several servers, so the port must stay the same. A file may be the concatenated logs of
        // several, so there the stored voters must also list the old address and not the new one.
        let is_restart = self.is_follower
            && port(self) == port(previous)
            && self.at_us - previous.at_us >= SECOND_US
            && (has_prefix || is_voter(previous) && !is_voter(self));
        let is_id_of =
            |id: &Self, other: &Self| port(id).is_none() && port(other).is_some() && (has_prefix || is_voter(other));
        is_restart || is_id_of(previous, self) || is_id_of(self, previous)
    }
}

/// The name of each address's server.
#[derive(Default)]
pub(crate) struct Servers {
    /// For each address, its servers and the times from which they had it.
    owners: BTreeMap<String, Vec<(i64, String)>>,
    /// The address of each of Consul's node names.
    addresses_by_name: BTreeMap<String, String>,
    /// Whether any line gives the address of a leader.
    has_leader_addresses: bool,
}

fn utc_us(time: Option<Stamp>) -> i64 {
    time.map_or(0, |time| time.local_us_in_zone(Some(0)))
}

impl Servers {
    /// Collects the addresses that each [source](crate::sources), such as a pod or a file, claims over time. A source
    /// is one server only if all its changes of address are plausible.
    pub(crate) fn new(parts: &[SectionPart], sources: &Sources) -> Self {
        let (mut claims_by_source, mut ids_by_address) =
            (BTreeMap::<_, Vec<AddressClaim>>::new(), BTreeMap::<String, BTreeSet<String>>::new());
        let (mut addresses_by_name, mut has_leader_addresses) = (BTreeMap::new(), false);
        for part in parts.iter().filter(|part| part.format == Format::Hashicorp) {
            // A line's origin is the process that its prefix names, and is empty without a prefix. Its source is that
            // process or, failing that, its file.
            let mut voters_by_origin = BTreeMap::new();
            for record in part.serialized_records() {
                let (parsed_line, origin) = (record.parsed_line, record.origin);
                // Consul announces a leader by its node name. Any other line that names a leader gives its address.
                has_leader_addresses |= parsed_line.role == Some(RoleKind::Leader)
                    || parsed_line.leader.is_some() && parsed_line.announced_leader().is_none();
                match parsed_line.identity {
                    Some(Identity::Addresses(pairs)) => {
                        for (id, address) in pairs {
                            ids_by_address.entry(address).or_default().insert(id);
                        }
                    }
                    Some(Identity::Name { name, address }) => drop(addresses_by_name.insert(name, address)),
                    _ => {}
                }
                if parsed_line.event_kind == EventKind::Start {
                    voters_by_origin.extend(parsed_line.voters.map(|listed_voters| (origin, listed_voters)));
                } else if !parsed_line.node.is_empty() {
                    claims_by_source
                        .entry((sources.name(origin, &part.file_name), !origin.is_empty()))
                        .or_default()
                        .push(AddressClaim {
                            at_us: utc_us(parsed_line.time),
                            address: parsed_line.node,
                            is_follower: parsed_line.role == Some(RoleKind::Follower),
                            voters: voters_by_origin.remove(origin),
                        });
                }
            }
        }
        for claims in claims_by_source.values_mut() {
            claims.sort_by_key(|claim| claim.at_us);
            claims.dedup_by(|next, previous| next.address == previous.address);
        }
        claims_by_source.retain(|&(_, has_prefix), claims| {
            claims.windows(2).all(|pair| pair[1].is_address_change(&pair[0], has_prefix))
        });
        Self {
            addresses_by_name,
            has_leader_addresses,
            owners: Evidence::new(&claims_by_source, &ids_by_address).owners(),
        }
    }

    /// Whether a node name may be that of a leader which other lines give by its address.
    pub(crate) fn is_ambiguous(&self, name: &str) -> bool {
        self.has_leader_addresses && !self.addresses_by_name.contains_key(name)
    }

    /// Consul's node name for each server that is otherwise known by its address.
    pub(crate) fn node_names(&self) -> impl Iterator<Item = (String, String)> {
        let known_by_address =
            self.addresses_by_name.iter().filter(|(_, address)| self.server_name(address, None) == *address);
        known_by_address.map(|(name, address)| (address.clone(), name.clone()))
    }

    /// The server that had an address or a node name at a time. Any other name is returned as it is.
    pub(crate) fn server_name<'a>(&'a self, address: &'a str, time: Option<Stamp>) -> &'a str {
        let address = self.addresses_by_name.get(address).map_or(address, String::as_str);
        let Some(owners) = self.owners.get(address) else { return address };
        let (_, server) = &owners[owners.partition_point(|&(since_us, _)| since_us <= utc_us(time)).saturating_sub(1)];
        server
    }
}

/// A source that has called itself by some address.
#[derive(Clone, Copy)]
struct Claimant<'a> {
    since_us: i64,
    source: &'a str,
    /// Whether the source has had several addresses.
    has_moved: bool,
}

/// The successive addresses of each source that is one server, keyed by its name and whether that is a line prefix.
type ClaimsBySource<'a> = BTreeMap<(&'a str, bool), Vec<AddressClaim>>;

/// What the logs say about who had which address.
struct Evidence<'a> {
    claims_by_source: &'a ClaimsBySource<'a>,
    ids_by_address: &'a BTreeMap<String, BTreeSet<String>>,
    /// The same claims, by address.
    claimants: BTreeMap<&'a str, Vec<Claimant<'a>>>,
}

/// Stands for a source in a server's set. It starts with a space, so that it cannot equal an address or an ID.
fn source_key(source: &str) -> String {
    format!(" {source}")
}

impl<'a> Evidence<'a> {
    fn new(claims_by_source: &'a ClaimsBySource<'a>, ids_by_address: &'a BTreeMap<String, BTreeSet<String>>) -> Self {
        let mut claimants = BTreeMap::<&str, Vec<_>>::new();
        for (&(source, _), claims) in claims_by_source {
            let addresses_with_port = claims.iter().map(|claim| &claim.address).filter(|address| address.contains(':'));
            let has_moved = addresses_with_port.collect::<BTreeSet<_>>().len() > 1;
            for claim in claims {
                claimants.entry(&claim.address).or_default().push(Claimant {
                    since_us: claim.at_us,
                    source,
                    has_moved,
                });
            }
        }
        Self { claims_by_source, ids_by_address, claimants }
    }

    fn addresses(&self) -> BTreeSet<&'a str> {
        self.claimants.keys().copied().chain(self.ids_by_address.keys().map(String::as_str)).collect()
    }

    /// An address has passed between servers if several sources claim it, and one of them has had another address.
    fn is_reused(&self, address: &str) -> bool {
        self.claimants.get(address).is_some_and(|claimants| {
            claimants.iter().any(|claimant| claimant.source != claimants[0].source)
                && claimants.iter().any(|claimant| claimant.has_moved)
        })
    }

    /// Collects the addresses, IDs and sources of each server in one set.
    fn group_by_server(&self) -> DisjointSets {
        let mut server_sets = DisjointSets::default();
        for (address, address_claimants) in self.claimants.iter().filter(|(address, _)| !self.is_reused(address)) {
            address_claimants.iter().for_each(|claimant| server_sets.join(address, &source_key(claimant.source)));
        }
        // An address has several IDs if its server lost its data, or if it was reused.
        let mut addresses_by_id = BTreeMap::<&str, Vec<&str>>::new();
        for (address, ids) in
            self.ids_by_address.iter().filter(|(address, ids)| ids.len() == 1 && !self.is_reused(address))
        {
            ids.iter().for_each(|id| addresses_by_id.entry(id).or_default().push(address));
        }
        // IDs other than UUIDs are not unique across clusters, which shows if several sources have the same one.
        let has_several_sources = |addresses: &Vec<&str>| {
            let first_claimants = addresses.iter().filter_map(|address| Some(self.claimants.get(address)?[0]));
            first_claimants.map(|claimant| claimant.source).collect::<BTreeSet<_>>().len() > 1
        };
        let has_unique_ids = !addresses_by_id.values().any(has_several_sources);
        for (id, addresses) in addresses_by_id.into_iter().filter(|(id, _)| has_unique_ids || id.len() == UUID_LENGTH) {
            addresses.into_iter().for_each(|address| server_sets.join(address, id));
        }
        server_sets
    }

    /// The name of each server, by the index of its set. An address or a source that is in no set gets its own.
    fn name_servers(&self, server_sets: &mut DisjointSets) -> BTreeMap<usize, &'a str> {
        let mut addresses_by_server = BTreeMap::<usize, Vec<&str>>::new();
        for address in self.addresses().into_iter().filter(|address| address.contains(':')) {
            addresses_by_server.entry(server_sets.find_or_add(address)).or_default().push(address);
        }
        // A server with one address is named by it. Any other is named by its source or, without a log, by its ID.
        let mut server_names = BTreeMap::new();
        for (&(source, _), claims) in self.claims_by_source {
            let server_index = server_sets.find_or_add(&source_key(source));
            if addresses_by_server.get(&server_index).is_none_or(|server_addresses| server_addresses.len() > 1)
                || claims.iter().any(|claim| self.is_reused(&claim.address))
            {
                // A source that has only ever claimed a node ID is named by that ID.
                let is_only_claim = |address: &str| claims.len() == 1 && !self.is_reused(address);
                let node_id = claims
                    .last()
                    .map(|claim| &*claim.address)
                    .filter(|address| is_only_claim(address) && !address.contains(':'));
                server_names.entry(server_index).or_insert(node_id.unwrap_or(source));
            }
        }
        for (server_index, server_addresses) in addresses_by_server {
            let id = self
                .ids_by_address
                .get(server_addresses[0])
                .and_then(BTreeSet::first)
                .filter(|_| server_addresses.len() > 1);
            server_names.entry(server_index).or_insert(id.map_or(server_addresses[0], String::as_str));
        }
        server_names
    }

    /// For each address, its servers and the times from which they had it.
    fn owners(&self) -> BTreeMap<String, Vec<(i64, String)>> {
        let mut server_sets = self.group_by_server();
        let server_names = self.name_servers(&mut server_sets);
        let name_of = |key: &str| Some((*server_names.get(&server_sets.find(key)?)?).to_owned());
        let owners_of = |address: &str| {
            if !self.is_reused(address) {
                return Some(vec![(0, name_of(address)?)]);
            }
            let owners = self.claimants[address]
                .iter()
                .map(|claimant| Some((claimant.since_us, name_of(&source_key(claimant.source))?)));
            Some(owners.collect::<Option<BTreeSet<_>>>()?.into_iter().collect())
        };
        // In joined logs, no source shows whose node ID a server calls itself by, but a list of the voters does.
        let ids = self.ids_by_address.values().flatten().map(String::as_str);
        let names = self.addresses().into_iter().chain(ids);
        names.filter_map(|name| Some((name.to_owned(), owners_of(name)?))).collect()
    }
}
