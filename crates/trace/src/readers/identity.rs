//! Extracts the IDs that identify a server across restarts: hashicorp/raft's pairs of ID and address, and the IDs of
//! Kafka's data directory and cluster.

use crate::format::Format;
use crate::lazy_regex::LazyRegex;
use crate::parsed_line::Identity;

/// The IDs that appear anywhere in a log line.
pub(super) fn read(format: Format, line: &str) -> Option<Identity> {
    match format {
        Format::Hashicorp => read_addresses(line),
        Format::Kafka => read_directory_id(line).or_else(|| read_cluster_id(line)),
        _ => None,
    }
}

fn read_addresses(line: &str) -> Option<Identity> {
    // `{Suffrage:Voter ID:n1 Address:10.0.0.1:8300}` or `{Voter n1 10.0.0.1:8300}`
    static ID_FIRST: LazyRegex = LazyRegex::new(r"(?:ID:|\{(?:Voter|Nonvoter) )(\S+) (?:Address:)?([^\s}]+)\}");
    // `leader-address=10.0.0.1:8300 leader-id=n1`
    static ADDRESS_FIRST: LazyRegex = LazyRegex::new(r"leader-addr(?:ess)?=(\S+) (?:last-)?leader-id=(\S+)");
    let id_address_pairs =
        ID_FIRST.captures_iter(line).map(|captures| (captures[1].to_owned(), captures[2].to_owned()));
    let id_address_pairs = id_address_pairs
        .chain(ADDRESS_FIRST.captures(line).map(|captures| (captures[2].to_owned(), captures[1].to_owned())));
    Some(id_address_pairs.collect::<Vec<_>>())
        .filter(|id_address_pairs| !id_address_pairs.is_empty())
        .map(Identity::Addresses)
}

fn read_directory_id(line: &str) -> Option<Identity> {
    // `localDirectoryId=Ab-3,` or `localReplicaKey=ReplicaKey(id=1, directoryId=Optional[Ab-3])`
    static DIRECTORY: LazyRegex = LazyRegex::new(
        r"local(?:DirectoryId=|ReplicaKey=ReplicaKey\(id=\d+, directoryId=)(?:Optional\[)?([\w-]+)[,)\]]",
    );
    DIRECTORY.first_group(line).map(|id| Identity::Directory(id.to_owned()))
}

fn read_cluster_id(line: &str) -> Option<Identity> {
    static CLUSTER: LazyRegex = LazyRegex::new(r"Vote request VoteRequestData\(clusterId='([\w-]+)'");
    CLUSTER.first_group(line).map(|id| Identity::ClusterOfVote(id.to_owned()))
}
