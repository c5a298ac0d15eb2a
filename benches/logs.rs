//! CPU time and peak heap of importing and checking a log, at two sizes. Fails unless both grow linearly.
//!
//! It does the work of `raftwerk trace`, reading from a file.

#[cfg(not(target_arch = "wasm32"))]
mod size;

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use crate::size::{is_tiny, sized};
    use cpu_time::ProcessTime;
    use peak_alloc::PeakAlloc;
    use raftwerk::internal::report::log_report as report;
    use raftwerk::trace::Importer;
    use std::fs::{self, File};
    use std::io::{BufWriter, Write};

    #[global_allocator]
    static HEAP: PeakAlloc = PeakAlloc;

    /// Generates the line with this number.
    type Line = fn(u32) -> String;

    fn etcd(number: u32, message: &str) -> String {
        let (day, hour, minute, second) = (1 + number / 86_400, number / 3600 % 24, number / 60 % 60, number % 60);
        format!(
            r#"{{"level":"info","ts":"2025-03-{day:02}T{hour:02}:{minute:02}:{second:02}.250Z","msg":"{message}"}}"#
        )
    }

    fn sparse(number: u32) -> String {
        const SLOW: &str = concat!(
            r#"apply request took too long","caller":"etcdserver/util.go:170","took":"112.4ms","#,
            r#""expected-duration":"100ms","request":"key:/registry/leases/kube-node-lease/worker-0017"#
        );
        match number % 1000 {
            0 => etcd(number, &format!("a1c0ffee0000000{} became leader at term {}", number % 3, number / 1000 + 1)),
            _ => etcd(number, SLOW),
        }
    }

    fn campaigns(number: u32) -> String {
        etcd(number, &format!("a1c0ffee00000001 became candidate at term {}", number + 1))
    }

    fn json(number: u32) -> String {
        let node = number % 3;
        format!(r#"{{"node":{node},"time":{number},"role":"follower","term":1,"commit":{number},"last":{number}}}"#)
    }

    /// The recorder's output for three nodes. Each of the 20 calls in a term has four lines: two elect a leader, and the
    /// others replicate nine entries.
    fn recorded(number: u32) -> String {
        let time = f64::from(number) / 1e4;
        let Some(number) = number.checked_sub(3) else {
            return format!(r#"{{"time":{time:.4},"node":{number},"event":"start"}}"#);
        };
        let (id, stage) = (number / 4, number % 4);
        let (term, call) = (id / 20 + 1, id % 20);
        let (leader, follower) = (term % 3, (term + 1 + call % 2) % 3);
        let index = 9 * (term - 1) + (call / 2).saturating_sub(1);
        // A new leader knows only the commit index that its predecessor sent.
        let commit = if call < 4 { index.saturating_sub(1) } else { index };
        let fields = format!(r#""index":{index},"log_term":{}"#, index.div_ceil(9));
        let fields = match (call < 2, stage < 2) {
            (true, true) => format!(r#""type":"vote",{fields}"#),
            (true, false) => r#""type":"vote_answer","ok":true"#.to_owned(),
            (false, true) => {
                format!(r#""type":"append",{fields},"entries":[{term}],"commit":{commit}"#)
            }
            (false, false) => format!(r#""type":"append_answer","ok":true,"index":{}"#, index + 1),
        };
        let (node, peer) = if matches!(stage, 0 | 3) { (leader, follower) } else { (follower, leader) };
        let (event, end) = if stage % 2 == 0 { ("send", "to") } else { ("receive", "from") };
        let message = format!(r#"{{"id":{id},"{end}":{peer},"term":{term},{fields}}}"#);
        format!(r#"{{"time":{time:.4},"node":{node},"event":"{event}","message":{message}}}"#)
    }

    fn measure(name: &str, line: Line, lines: u32) -> Result<(f64, f64), Box<dyn std::error::Error>> {
        let path = concat!(env!("CARGO_TARGET_TMPDIR"), "/bench.log");
        let mut file = BufWriter::new(File::create(path)?);
        (0..lines).try_for_each(|number| writeln!(file, "{}", line(number)))?;
        let size_mb = file.into_inner()?.metadata()?.len() / 1_000_000;

        HEAP.reset_peak_usage();
        let start = ProcessTime::now();
        let mut importer = Importer::new("")?;
        importer.add(name, &mut File::open(path)?)?;
        let import = importer.finish()?;
        assert!(report(&import)[0].faults.is_empty());
        let (seconds, heap_mb) = (start.elapsed().as_secs_f64(), f64::from(HEAP.peak_usage_as_mb()));

        fs::remove_file(path)?;
        let events = import.understood;
        println!("{name}: {lines} lines, {size_mb} MB, {events} events: {seconds:.2} s, {heap_mb:.0} MiB");
        Ok((seconds, heap_mb))
    }

    pub fn run() {
        let inputs: [(&str, Line); 4] =
            [("recorded RPCs", recorded), ("etcd", sparse), ("etcd campaigns", campaigns), ("JSON lines", json)];
        for (name, line) in inputs {
            let [small, large] =
                sized([100_000, 1_000_000], [200, 2_000]).map(|lines| measure(name, line, lines).expect("an import"));
            let (time, heap) = (large.0 / small.0, large.1 / small.1);
            println!("{name}: 10 times the lines take {time:.1} times the time and {heap:.1} times the heap");
            assert!(is_tiny() || (time < 20.0 && heap < 20.0), "growth is not linear");
        }
    }
}

fn main() {
    #[cfg(not(target_arch = "wasm32"))]
    native::run();
}
