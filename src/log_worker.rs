//! The web worker that imports the logs of real clusters, and reads the assignment results that students have sent by
//! email. `www/log-worker.js` runs it. It is a separate program, so that the page starts without loading these readers.

#[cfg(target_arch = "wasm32")]
mod worker {
    use raftwerk::internal::page::logs::Imported;
    use std::io::{self, BufReader, Read};
    use wasm_bindgen::prelude::*;

    /// 4 MiB, because each read is a round trip to the browser's file service.
    const BUFFER_BYTES: usize = 4 << 20;

    #[wasm_bindgen]
    extern "C" {
        // A file that the user has chosen. `fill` copies its next bytes into the buffer, and returns their number.
        pub type Source;

        #[wasm_bindgen(method, getter)]
        fn name(this: &Source) -> String;

        #[wasm_bindgen(method, catch)]
        fn fill(this: &Source, buffer: &mut [u8]) -> Result<usize, JsValue>;
    }

    impl Read for Source {
        fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
            let error_name = |error: JsValue| String::from(error.unchecked_into::<js_sys::Error>().name());
            self.fill(buffer).map_err(|error| io::Error::other(error_name(error)))
        }
    }

    // Returns the serialised import. `patterns` are the user's descriptions of free-text log lines.
    #[wasm_bindgen(js_name = importLogs)]
    pub fn import_logs(sources: Vec<Source>, patterns: &str) -> Vec<u8> {
        let files = sources.into_iter().map(|source| (source.name(), BufReader::with_capacity(BUFFER_BYTES, source)));
        Imported::read(files, patterns).to_bytes()
    }

    /// The results in a mail or a mailbox, as JSON.
    #[wasm_bindgen(js_name = readMail)]
    pub fn read_mail(bytes: &[u8]) -> String {
        serde_json::to_string(&raftwerk::internal::entry::read_mail(bytes)).unwrap_or_default()
    }
}

fn main() {}
