//! Chooses the IP addresses that the server prints, so that students on the same network can open the page. It reads
//! the list of interfaces and contacts no host.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

/// Name prefixes of the interfaces of containers, virtual machines and VPNs, which a class usually cannot reach.
const VIRTUAL_PREFIXES: [&str; 17] = [
    "br-",
    "bridge",
    "cni",
    "docker",
    "lxc",
    "lxd",
    "podman",
    "tailscale",
    "tap",
    "tun",
    "utun",
    "vboxnet",
    "veth",
    "virbr",
    "virtualbox",
    "vm",
    "wg",
];

/// The name and the address of each interface that is up.
pub(super) fn interfaces() -> Vec<(String, IpAddr)> {
    let all_interfaces = if_addrs::get_if_addrs().unwrap_or_default();
    all_interfaces
        .iter()
        .filter(|interface| interface.is_oper_up())
        .map(|interface| (interface.name.clone(), interface.ip()))
        .collect()
}

/// The addresses under which a socket bound to `bound_ip` answers. For a wildcard, physical interfaces precede
/// virtual ones, IPv4 precedes IPv6, and the loopback address comes last.
pub(super) fn reachable_ips(
    bound_ip: IpAddr,
    accepts_ipv4: bool,
    interfaces: impl FnOnce() -> Vec<(String, IpAddr)>,
) -> Vec<IpAddr> {
    if !bound_ip.is_unspecified() {
        return vec![bound_ip];
    }
    let mut interfaces = interfaces();
    interfaces.retain(|(_, ip)| match ip {
        IpAddr::V4(ip) => accepts_ipv4 && !ip.is_loopback() && !ip.is_link_local(),
        IpAddr::V6(ip) => bound_ip.is_ipv6() && !ip.is_loopback() && !ip.is_unicast_link_local(),
    });
    interfaces.sort_by_key(|(name, ip)| {
        (VIRTUAL_PREFIXES.iter().any(|prefix| name.to_lowercase().starts_with(prefix)), ip.is_ipv6())
    });
    let loopback = if bound_ip.is_ipv4() { Ipv4Addr::LOCALHOST.into() } else { Ipv6Addr::LOCALHOST.into() };
    interfaces.into_iter().map(|(_, ip)| ip).chain([loopback]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const LAPTOP_INTERFACES: [(&str, &str); 8] = [
        ("lo", "127.0.0.1"),
        ("lo", "::1"),
        ("docker0", "172.17.0.1"),
        ("vEthernet (WSL)", "172.20.0.1"),
        ("eth0", "169.254.3.4"),
        ("wlan0", "fe80::7"),
        ("wlan0", "2001:db8::7"),
        ("wlan0", "192.0.2.7"),
    ];

    fn announced_ips(bound_ip: &str, accepts_ipv4: bool, interfaces: &[(&str, &str)]) -> String {
        let interfaces = || interfaces.iter().map(|&(name, ip)| (name.to_owned(), ip.parse().unwrap())).collect();
        let addresses = reachable_ips(bound_ip.parse().unwrap(), accepts_ipv4, interfaces);
        addresses.iter().map(IpAddr::to_string).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn a_wildcard_announces_the_network_address_first() {
        assert_eq!(announced_ips("0.0.0.0", true, &LAPTOP_INTERFACES), "192.0.2.7 172.17.0.1 172.20.0.1 127.0.0.1");
        assert_eq!(announced_ips("::", true, &LAPTOP_INTERFACES), "192.0.2.7 2001:db8::7 172.17.0.1 172.20.0.1 ::1");
        assert_eq!(announced_ips("::", false, &LAPTOP_INTERFACES), "2001:db8::7 ::1");
    }

    #[test]
    fn a_specific_address_is_announced_alone() {
        for bound_ip in ["127.0.0.1", "172.17.0.1", "2001:db8::7"] {
            assert_eq!(announced_ips(bound_ip, true, &LAPTOP_INTERFACES), bound_ip);
        }
    }

    #[test]
    fn without_a_network_the_loopback_address_remains() {
        assert_eq!(announced_ips("0.0.0.0", true, &LAPTOP_INTERFACES[..2]), "127.0.0.1");
        assert_eq!(announced_ips("::", true, &[]), "::1");
    }
}
