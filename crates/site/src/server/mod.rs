//! An HTTP server for a site in memory, sized for a class. It never reads the file system.

mod address;
mod connections;
mod responses;

pub use responses::Files;

use crate::files::Site;
use anyhow::{Result, anyhow};
use socket2::SockRef;
use std::io::ErrorKind;
use std::net::{SocketAddr, TcpListener};

/// The connections that may wait to be accepted. The default is 128; a client beyond that waits a second or more to
/// retry.
const BACKLOG: i32 = 4_096;

/// A listening socket.
pub struct Server {
    listener: TcpListener,
    /// Never empty, and ordered as [`address::reachable_ips`] describes.
    addresses: Vec<SocketAddr>,
}

fn url(address: &SocketAddr) -> String {
    format!("http://{address}/")
}

impl Server {
    /// Starts listening. Port 0 selects a free port.
    pub fn bind(host: &str, port: u16) -> Result<Self> {
        let listener = TcpListener::bind((host, port)).map_err(|error| match error.kind() {
            ErrorKind::AddrInUse => anyhow!("port {port} is already in use; choose another with --port"),
            _ => anyhow!("cannot listen on {host}, port {port}: {error}"),
        })?;
        let (socket, bound_address) = (SockRef::from(&listener), listener.local_addr()?);
        socket.listen(BACKLOG)?;
        let accepts_ipv4 = bound_address.is_ipv4() || socket.only_v6().is_ok_and(|is_v6_only| !is_v6_only);
        let ips = address::reachable_ips(bound_address.ip(), accepts_ipv4, address::interfaces);
        Ok(Self { listener, addresses: ips.into_iter().map(|ip| SocketAddr::new(ip, bound_address.port())).collect() })
    }

    /// The URL of the page. It has a network address if the server listens on one.
    pub fn url(&self) -> String {
        url(&self.addresses[0])
    }

    /// The page's URLs on the other addresses that the server listens on.
    pub fn other_urls(&self) -> Vec<String> {
        self.addresses[1..].iter().map(url).collect()
    }

    /// Whether only this machine can open [`Self::url`].
    pub fn is_local(&self) -> bool {
        self.addresses[0].ip().to_canonical().is_loopback()
    }

    /// Opens the page in the default browser, if there is one.
    pub fn open_browser(&self) {
        let _ = open::that_detached(self.url());
    }

    /// Compresses a site once, then serves it until the process ends.
    pub fn serve(self, mut site: Site) -> Result<()> {
        site.compress()?;
        let files = Files::from(site);
        self.run(move |_| Ok(files.clone()))
    }

    /// Serves until the process ends. `files_for_path` is called for each request; its errors become responses with
    /// status 500.
    pub fn run(self, files_for_path: impl Fn(&str) -> Result<Files> + Send + Sync + 'static) -> Result<()> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        runtime.block_on(connections::accept(self.listener, std::sync::Arc::new(files_for_path)))
    }
}
