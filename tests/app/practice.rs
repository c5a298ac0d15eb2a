//! A seed keeps its problem, natively and in wasm (`tests/web.rs`). The golden file is never regenerated.

use raftwerk::internal::practice::{Kind, Problem};
use raftwerk::session::Session;

fn fingerprint(problem: &Problem) -> String {
    let answer: Vec<_> = problem.answer().into_iter().map(|(_, values)| values).collect();
    let events = problem.demonstrations().into_iter().map(|(run, positions)| {
        let mut run = run.clone();
        run.position = positions.end;
        let session = Session::from_run(run).unwrap();
        format!("{}:{:08x}", positions.start, session.digests().protocol >> 32)
    });
    format!("{} {answer:?} {}", problem.case.rule().id, events.collect::<Vec<_>>().join(" "))
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn seeds_keep_their_problems() {
    let mut covered = Vec::new();
    for line in include_str!("../golden/practice.txt").lines().filter(|line| !line.starts_with('#')) {
        let [name, seed, expected] = line.splitn(3, ' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let kind = Kind::SINGLE_QUESTION.into_iter().find(|kind| kind.name() == name).unwrap();
        let problem = Problem::generate(kind, seed.parse().unwrap()).unwrap();
        assert_eq!(fingerprint(&problem), expected, "?practice={name}&seed={seed}");
        covered.push((kind, problem.case));
    }
    assert!(Kind::SINGLE_QUESTION.iter().all(|&kind| kind.cases().iter().all(|&case| covered.contains(&(kind, case)))));
}
