//! Accepts connections without letting idle ones use up the process's file descriptors.
//!
//! A browser keeps six connections open, so 200 users exceed a common limit of 1,024 descriptors. The server raises
//! its limit if it may, and keeps connections alive only while they use at most half of it. Beyond that, each response
//! says `Connection: close`. Closing an idle connection instead could race with the client's next request.

use super::responses::{Files, respond};
use anyhow::Result;
use hyper::header::{CONNECTION, HeaderValue};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use std::convert::Infallible;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering::Relaxed};
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio::time::{sleep, timeout};

const DESCRIPTORS_WANTED: u64 = 10_000;
/// Assumed if the limit cannot be read; it is the default of macOS.
const DESCRIPTORS_MIN: u64 = 256;
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(10);
/// How long a new connection may stay silent while others cannot be accepted.
const SILENCE_TIMEOUT: Duration = Duration::from_secs(3);
/// Unless the server is busy, a new connection may stay silent for this many periods of [`SILENCE_TIMEOUT`].
const SILENCE_TIMEOUTS_MAX: usize = 10;

type FileProvider = Arc<dyn Fn(&str) -> Result<Files> + Send + Sync>;

struct Load {
    open_connections: AtomicU64,
    /// With more open connections than this, each is closed after its response.
    keep_alive_max: u64,
    /// Whether the last attempt to accept a connection failed, usually for lack of a descriptor.
    is_full: AtomicBool,
}

pub(super) async fn accept(listener: std::net::TcpListener, file_provider: FileProvider) -> Result<()> {
    let descriptor_limit = rlimit::increase_nofile_limit(DESCRIPTORS_WANTED).unwrap_or(DESCRIPTORS_MIN);
    let load =
        Arc::new(Load { open_connections: 0.into(), keep_alive_max: descriptor_limit / 2, is_full: false.into() });
    listener.set_nonblocking(true)?;
    let listener = TcpListener::from_std(listener)?;
    loop {
        let accept_result = listener.accept().await;
        load.is_full.store(accept_result.is_err(), Relaxed);
        let Ok((stream, _)) = accept_result else {
            sleep(ACCEPT_RETRY_DELAY).await;
            continue;
        };
        let (load, file_provider) = (Arc::clone(&load), Arc::clone(&file_provider));
        load.open_connections.fetch_add(1, Relaxed);
        tokio::spawn(async move {
            if await_first_request(&stream, &load).await {
                serve(stream, &load, &file_provider).await;
            }
            load.open_connections.fetch_sub(1, Relaxed);
        });
    }
}

/// Waits for the first request, and returns `false` if none comes in time. Browsers open connections in advance, and
/// may never use them.
async fn await_first_request(stream: &TcpStream, load: &Load) -> bool {
    for _ in 0..SILENCE_TIMEOUTS_MAX {
        if timeout(SILENCE_TIMEOUT, stream.peek(&mut [0])).await.is_ok() {
            return true;
        }
        if load.is_full.load(Relaxed) {
            break;
        }
    }
    false
}

async fn serve(stream: TcpStream, load: &Load, file_provider: &FileProvider) {
    // The headers and the body are separate writes, and the body must not wait for an acknowledgement.
    let _ = stream.set_nodelay(true);
    let service = service_fn(|request: hyper::Request<_>| async move {
        let mut response = respond(file_provider(request.uri().path()), request).await;
        if load.open_connections.load(Relaxed) > load.keep_alive_max {
            response.headers_mut().insert(CONNECTION, HeaderValue::from_static("close"));
        }
        Ok::<_, Infallible>(response)
    });
    // An error means that the client has gone or timed out.
    let _ = http1::Builder::new().timer(TokioTimer::new()).serve_connection(TokioIo::new(stream), service).await;
}
