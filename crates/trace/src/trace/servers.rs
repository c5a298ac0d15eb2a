//! Finds the addresses that belong to one hashicorp/raft server.
//!
//! Such a server calls itself by its address. A pod gets a new one with each restart, possibly one that another pod had
//! before, and Vault uses its node ID instead while it initializes.

use super::disjoint_sets::DisjointSets;
use super::import::Format;
use super::line::EventKind;
use super::parsed_line::Identity;
use super::sources::Sources;
use super::split::SectionPart;
use super::timestamp::{MINUTE_US, SECOND_US, Stamp};
use crate::raft::RoleKind;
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
pub(super) struct Servers {
    /// For each address, its servers and the times from which they had it.
    owners: BTreeMap<String, Vec<(i64, String)>>,
    /// The address of each of Consul's node names.
    addresses_by_name: BTreeMap<String, String>,
    /// Whether any line gives the address of a leader.
    has_leader_addresses: bool,
}

fn utc_us(time: Option<Stamp>) -> i64 {
    time.map_or(0, |time| time.local_us - i64::from(time.offset_min.unwrap_or(0)) * MINUTE_US)
}

impl Servers {
    /// Collects the addresses that each [source](super::sources), such as a pod or a file, claims over time. A source
    /// is one server only if all its changes of address are plausible.
    pub(super) fn new(parts: &[SectionPart], sources: &Sources) -> Self {
        let (mut claims_by_source, mut ids_by_address) =
            (BTreeMap::<_, Vec<AddressClaim>>::new(), BTreeMap::<String, BTreeSet<String>>::new());
        let (mut addresses_by_name, mut has_leader_addresses) = (BTreeMap::new(), false);
        for part in parts.iter().filter(|part| part.format == Format::Hashicorp) {
            let mut voters_by_origin = BTreeMap::new();
            for record in part.serialized_records() {
                let (parsed_line, origin) = (record.parsed_line, record.origin);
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
        Self { addresses_by_name, has_leader_addresses, ..Self::from_claims(&claims_by_source, &ids_by_address) }
    }

    /// Groups the addresses into servers, and names each server. `claims_by_source` has the successive addresses of
    /// each source that is one server, keyed by its name and whether that is a line prefix.
    fn from_claims(
        claims_by_source: &BTreeMap<(&str, bool), Vec<AddressClaim>>,
        ids_by_address: &BTreeMap<String, BTreeSet<String>>,
    ) -> Self {
        // For each address: when it was claimed, by which source, and whether that source has had other addresses.
        let mut claimants = BTreeMap::<&str, Vec<(i64, &str, bool)>>::new();
        for (&(source, _), claims) in claims_by_source {
            let addresses_with_port = claims.iter().map(|claim| &claim.address).filter(|address| address.contains(':'));
            let has_moved = addresses_with_port.collect::<BTreeSet<_>>().len() > 1;
            for claim in claims {
                claimants.entry(&claim.address).or_default().push((claim.at_us, source, has_moved));
            }
        }
        // An address has passed between servers if several sources claim it, and one of them has had another address.
        let is_reused = |address: &str| {
            let Some(address_claimants @ [(_, first_source, _), ..]) = claimants.get(address).map(Vec::as_slice) else {
                return false;
            };
            address_claimants.iter().any(|(_, source, _)| source != first_source)
                && address_claimants.iter().any(|&(.., has_moved)| has_moved)
        };
        // Each set collects the addresses, IDs and sources of one server. The key of a source starts with a space, so
        // that it cannot equal an address or an ID.
        let (mut server_sets, key) = (DisjointSets::default(), |source: &str| format!(" {source}"));
        for (address, address_claimants) in claimants.iter().filter(|(address, _)| !is_reused(address)) {
            address_claimants.iter().for_each(|&(_, source, _)| server_sets.join(address, &key(source)));
        }
        // An address has several IDs if its server lost its data, or if it was reused.
        let mut addresses_by_id = BTreeMap::<&str, Vec<&str>>::new();
        for (address, ids) in ids_by_address.iter().filter(|(address, ids)| ids.len() == 1 && !is_reused(address)) {
            ids.iter().for_each(|id| addresses_by_id.entry(id).or_default().push(address));
        }
        // IDs other than UUIDs are not unique across clusters, which shows if several sources have the same one.
        let has_several_sources = |addresses: &Vec<&str>| {
            let first_claimants = addresses.iter().filter_map(|address| Some(claimants.get(address)?[0]));
            first_claimants.map(|(_, source, _)| source).collect::<BTreeSet<_>>().len() > 1
        };
        let has_unique_ids = !addresses_by_id.values().any(has_several_sources);
        for (id, addresses) in addresses_by_id.into_iter().filter(|(id, _)| has_unique_ids || id.len() == UUID_LENGTH) {
            addresses.into_iter().for_each(|address| server_sets.join(address, id));
        }

        let all_addresses: BTreeSet<&str> =
            claimants.keys().copied().chain(ids_by_address.keys().map(String::as_str)).collect();
        let mut addresses_by_server = BTreeMap::<usize, Vec<&str>>::new();
        for &address in all_addresses.iter().filter(|address| address.contains(':')) {
            addresses_by_server.entry(server_sets.add(address)).or_default().push(address);
        }
        // A server with one address is named by it. Any other is named by its source or, without a log, by its ID.
        let mut server_names = BTreeMap::new();
        for (&(source, _), claims) in claims_by_source {
            let server_index = server_sets.add(&key(source));
            if addresses_by_server.get(&server_index).is_none_or(|server_addresses| server_addresses.len() > 1)
                || claims.iter().any(|claim| is_reused(&claim.address))
            {
                // A source that has only ever claimed a node ID is named by that ID.
                let is_only_claim = |address: &str| claims.len() == 1 && !is_reused(address);
                let name = claims
                    .last()
                    .map(|claim| &*claim.address)
                    .filter(|address| is_only_claim(address) && !address.contains(':'));
                server_names.entry(server_index).or_insert(name.unwrap_or(source));
            }
        }
        for (server_index, server_addresses) in addresses_by_server {
            let id = ids_by_address
                .get(server_addresses[0])
                .and_then(BTreeSet::first)
                .filter(|_| server_addresses.len() > 1);
            server_names.entry(server_index).or_insert(id.map_or(server_addresses[0], String::as_str));
        }

        let name = |key: &str| Some((*server_names.get(&server_sets.find(key)?)?).to_owned());
        let owners = |address: &str| {
            if !is_reused(address) {
                return Some(vec![(0, name(address)?)]);
            }
            let owners = claimants[address].iter().map(|&(at_us, source, _)| Some((at_us, name(&key(source))?)));
            Some(owners.collect::<Option<BTreeSet<_>>>()?.into_iter().collect())
        };
        let owners_by_address =
            all_addresses.into_iter().filter_map(|address| Some((address.to_owned(), owners(address)?)));
        Self { owners: owners_by_address.collect(), ..Self::default() }
    }

    /// Whether a node name may be that of a leader which other lines give by its address.
    pub(super) fn is_ambiguous(&self, name: &str) -> bool {
        self.has_leader_addresses && !self.addresses_by_name.contains_key(name)
    }

    /// Consul's node name for each server that is otherwise known by its address.
    pub(super) fn node_names(&self) -> impl Iterator<Item = (String, String)> {
        let known_by_address =
            self.addresses_by_name.iter().filter(|(_, address)| self.server_name(address, None) == *address);
        known_by_address.map(|(name, address)| (address.clone(), name.clone()))
    }

    /// The server that had an address or a node name at a time. Any other name is returned as it is.
    pub(super) fn server_name<'a>(&'a self, address: &'a str, time: Option<Stamp>) -> &'a str {
        let address = self.addresses_by_name.get(address).map_or(address, String::as_str);
        let Some(owners) = self.owners.get(address) else { return address };
        let (_, server) = &owners[owners.partition_point(|&(since_us, _)| since_us <= utc_us(time)).saturating_sub(1)];
        server
    }
}
