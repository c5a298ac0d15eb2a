//! Answers requests through `tower_http`, which negotiates the encoding and handles validators, ranges and media types.

#![allow(clippy::disallowed_types, reason = "validators are derived from a real time")]

use crate::files::{Site, is_hashed};
use anyhow::Result;
use http_body_util::combinators::UnsyncBoxBody;
use http_body_util::{BodyExt, Full};
use hyper::body::{Bytes, Incoming};
use hyper::header::{CACHE_CONTROL, CONTENT_TYPE, HeaderValue, REFERRER_POLICY, VARY, X_CONTENT_TYPE_OPTIONS};
use hyper::{Request, Response, StatusCode};
use std::collections::BTreeMap;
use std::future::{Ready, ready};
use std::io::{self, Cursor, ErrorKind, SeekFrom};
use std::path::PathBuf;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::SystemTime;
use tokio::io::{AsyncRead, AsyncSeek, ReadBuf};
use tower_http::services::ServeDir;
use tower_http::services::fs::{Backend, File, Metadata};

type Body = UnsyncBoxBody<Bytes, io::Error>;

pub(super) async fn respond(files: Result<Files>, request: Request<Incoming>) -> Response<Body> {
    let is_hashed = is_hashed(request.uri().path());
    let mut response = match files {
        Ok(files) => {
            match ServeDir::with_backend("", MemoryBackend(files)).precompressed_gzip().try_call(request).await {
                Ok(response) => response.map(BodyExt::boxed_unsync),
                Err(_) => error_response(StatusCode::NOT_FOUND, "Not found\n".into()),
            }
        }
        Err(error) => error_response(StatusCode::INTERNAL_SERVER_ERROR, format!("{error:#}\n")),
    };
    let is_found = response.status().is_success() || response.status() == StatusCode::NOT_MODIFIED;
    // A file with a content hash in its name never changes, so it may be cached for a year.
    let cache_control = if is_hashed && is_found { "public, max-age=31536000, immutable" } else { "no-cache" };
    let headers = [
        (CACHE_CONTROL, cache_control),
        (X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (REFERRER_POLICY, "no-referrer"),
        // `ServeDir` omits it from 304 responses (RFC 9110 §15.4.5).
        (VARY, "accept-encoding"),
    ];
    for (name, value) in headers {
        response.headers_mut().insert(name, HeaderValue::from_static(value));
    }
    response
}

fn error_response(status: StatusCode, text: String) -> Response<Body> {
    let mut response = Response::new(Full::from(text).map_err(|never| match never {}).boxed_unsync());
    *response.status_mut() = status;
    response.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static("text/plain; charset=utf-8"));
    response
}

/// A site that is ready to be served. Clones and responses share its contents.
#[derive(Clone)]
pub struct Files {
    contents: Arc<BTreeMap<PathBuf, Bytes>>,
    /// When the site was loaded. The ETags derive from it, so those of another build never match.
    modified: SystemTime,
}

impl From<Site> for Files {
    fn from(site: Site) -> Self {
        let contents = site.files.into_iter().map(|(name, content)| (name.into(), content.into())).collect();
        Self { contents: Arc::new(contents), modified: SystemTime::now() }
    }
}

/// The file system that [`ServeDir`] sees.
#[derive(Clone)]
struct MemoryBackend(Files);

#[derive(Clone)]
struct Entry {
    content: Cursor<Bytes>,
    modified: SystemTime,
    is_directory: bool,
}

impl Backend for MemoryBackend {
    type File = Entry;
    type Metadata = Entry;
    type OpenFuture = Ready<io::Result<Entry>>;
    type MetadataFuture = Self::OpenFuture;

    fn open(&self, path: PathBuf) -> Self::OpenFuture {
        let Files { contents, modified } = &self.0;
        let path = path.strip_prefix(".").unwrap_or(&path);
        // Only files are stored. A path counts as a directory if it is the root or has an index page.
        let is_directory = path.as_os_str().is_empty() || contents.contains_key(&path.join("index.html"));
        let content = contents.get(path).cloned().or(is_directory.then(Bytes::new)).ok_or(ErrorKind::NotFound.into());
        ready(content.map(|content| Entry { content: Cursor::new(content), modified: *modified, is_directory }))
    }

    fn metadata(&self, path: PathBuf) -> Self::MetadataFuture {
        self.open(path)
    }
}

impl Metadata for Entry {
    fn is_dir(&self) -> bool {
        self.is_directory
    }

    fn modified(&self) -> io::Result<SystemTime> {
        Ok(self.modified)
    }

    fn len(&self) -> u64 {
        self.content.get_ref().len() as u64
    }
}

impl File for Entry {
    type Metadata = Self;
    type MetadataFuture<'a> = Ready<io::Result<Self>>;

    fn metadata(&self) -> Self::MetadataFuture<'_> {
        ready(Ok(self.clone()))
    }
}

impl AsyncRead for Entry {
    fn poll_read(mut self: Pin<&mut Self>, context: &mut Context, buffer: &mut ReadBuf) -> Poll<io::Result<()>> {
        Pin::new(&mut self.content).poll_read(context, buffer)
    }
}

impl AsyncSeek for Entry {
    fn start_seek(mut self: Pin<&mut Self>, position: SeekFrom) -> io::Result<()> {
        Pin::new(&mut self.content).start_seek(position)
    }

    fn poll_complete(mut self: Pin<&mut Self>, context: &mut Context) -> Poll<io::Result<u64>> {
        Pin::new(&mut self.content).poll_complete(context)
    }
}
