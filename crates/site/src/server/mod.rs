//! An HTTP server for a site in memory, sized for a class. It never reads the file system.

mod address;
mod connections;
mod responses;

pub use responses::Files;

use crate::files::Site;
use anyhow::{Result, anyhow};
use socket2::{Domain, SockRef, Socket, Type};
use std::io::{self, ErrorKind};
use std::net::{SocketAddr, TcpListener, ToSocketAddrs};

/// The connections that may wait to be accepted. The default is 128; a client beyond that waits a second or more to
/// retry. Windows allows more than about 200 only if the number is negated, which is what its `SOMAXCONN_HINT` does.
const BACKLOG: i32 = if cfg!(windows) { -4_096 } else { 4_096 };

/// A listening socket.
pub struct Server {
    listener: TcpListener,
    /// Never empty, and ordered as [`address::reachable_ips`] describes.
    addresses: Vec<SocketAddr>,
}

fn url(address: &SocketAddr) -> String {
    format!("http://{address}/")
}

/// Like [`TcpListener::bind`], but with [`BACKLOG`], which Windows cannot change once a socket listens.
fn listen(host: &str, port: u16) -> io::Result<TcpListener> {
    let mut result = Err(ErrorKind::AddrNotAvailable.into());
    for address in (host, port).to_socket_addrs()? {
        result = result.or_else(|_| {
            let socket = Socket::new(Domain::for_address(address), Type::STREAM, None)?;
            // This allows an immediate restart. On Windows, it would also let two servers share a port.
            socket.set_reuse_address(!cfg!(windows))?;
            socket.bind(&address.into())?;
            socket.listen(BACKLOG)?;
            Ok(socket.into())
        });
    }
    result
}

impl Server {
    /// Starts listening. Port 0 selects a free port.
    pub fn bind(host: &str, port: u16) -> Result<Self> {
        let listener = listen(host, port).map_err(|error| match error.kind() {
            ErrorKind::AddrInUse => anyhow!("port {port} is already in use; choose another with --port"),
            _ => anyhow!("cannot listen on {host}, port {port}: {error}"),
        })?;
        let (socket, bound_address) = (SockRef::from(&listener), listener.local_addr()?);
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
