//! An HTTP server for files that the caller looks up by name. It never reads the file system.

use anyhow::{Result, anyhow};
use http_body_util::Full;
use hyper::body::{Bytes, Incoming};
use hyper::header::{ALLOW, CACHE_CONTROL, CONTENT_TYPE, REFERRER_POLICY, X_CONTENT_TYPE_OPTIONS};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Method, Request, Response, StatusCode};
use hyper_util::rt::{TokioIo, TokioTimer};
use std::io::ErrorKind;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, TcpListener};
use std::sync::Arc;
use std::time::Duration;

/// A listening socket.
pub struct Server {
    listener: TcpListener,
    url: String,
}

impl Server {
    /// Starts listening. Port 0 selects a free port.
    pub fn bind(host: &str, port: u16) -> Result<Self> {
        let listener = TcpListener::bind((host, port)).map_err(|error| match error.kind() {
            ErrorKind::AddrInUse => anyhow!("port {port} is already in use; choose another with --port"),
            _ => anyhow!("cannot listen on {host}, port {port}: {error}"),
        })?;
        let mut address = listener.local_addr()?;
        // Browsers do not open the wildcard address.
        match address.ip() {
            IpAddr::V4(Ipv4Addr::UNSPECIFIED) => address.set_ip(Ipv4Addr::LOCALHOST.into()),
            IpAddr::V6(Ipv6Addr::UNSPECIFIED) => address.set_ip(Ipv6Addr::LOCALHOST.into()),
            _ => {}
        }
        Ok(Self { listener, url: format!("http://{address}/") })
    }

    /// The URL of the page on this machine.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Opens the page in the default browser, if there is one.
    pub fn open_browser(&self) {
        let _ = open::that_detached(&self.url);
    }

    /// Serves until the process ends. `find` returns a file's content; its errors become responses with status 500.
    pub fn run(self, find: impl Fn(&str) -> Result<Option<Vec<u8>>> + Send + Sync + 'static) -> Result<()> {
        let find = Arc::new(find);
        self.listener.set_nonblocking(true)?;
        tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(async {
            let listener = tokio::net::TcpListener::from_std(self.listener)?;
            loop {
                let Ok((stream, _)) = listener.accept().await else {
                    // Usually the process is out of file descriptors until a connection closes.
                    tokio::time::sleep(Duration::from_millis(100)).await;
                    continue;
                };
                let find = Arc::clone(&find);
                let service = service_fn(move |request| std::future::ready(respond(&request, &*find)));
                tokio::spawn(
                    http1::Builder::new().timer(TokioTimer::new()).serve_connection(TokioIo::new(stream), service),
                );
            }
        })
    }
}

fn respond(
    request: &Request<Incoming>,
    find: &dyn Fn(&str) -> Result<Option<Vec<u8>>>,
) -> hyper::http::Result<Response<Full<Bytes>>> {
    let response = |status: StatusCode, media_type: &str| {
        Response::builder()
            .status(status)
            .header(CONTENT_TYPE, media_type)
            .header(CACHE_CONTROL, "no-cache")
            .header(X_CONTENT_TYPE_OPTIONS, "nosniff")
            .header(REFERRER_POLICY, "no-referrer")
    };
    let failure = |status| response(status, "text/plain; charset=utf-8");
    if !matches!(*request.method(), Method::GET | Method::HEAD) {
        return failure(StatusCode::METHOD_NOT_ALLOWED).header(ALLOW, "GET, HEAD").body(Full::default());
    }
    let name = match request.uri().path().trim_start_matches('/') {
        "" => "index.html",
        name => name,
    };
    match find(name) {
        Ok(Some(content)) => {
            response(StatusCode::OK, mime_guess::from_path(name).first_or_octet_stream().as_ref()).body(content.into())
        }
        Ok(None) => failure(StatusCode::NOT_FOUND).body("Not found\n".into()),
        Err(error) => failure(StatusCode::INTERNAL_SERVER_ERROR).body(format!("{error:#}\n").into()),
    }
}
