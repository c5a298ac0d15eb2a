//! Prints the solution of each challenge for every seed, and one run without actions, as `lesson/case link`.
//! `tests/capture/challenges.mjs` records the grades of these runs.

use raftwerk::internal::lesson::Lesson;
use raftwerk_course::files;

fn main() {
    let lessons = Lesson::read_all(&files::read("lessons/all.json"), &files::read("lessons/en.json"));
    for lesson in lessons.expect("valid lessons") {
        let (name, Some(challenge)) = (lesson.name, lesson.challenge) else { continue };
        for (challenge, seed) in challenge.cases_and_seeds(false) {
            println!("{name}/seed-{seed} {}", challenge.solve(seed).expect(&name).0.run().to_link());
        }
        let (first, seed) = challenge.cases_and_seeds(false)[0];
        println!("{name}/untouched {}", first.start(0, seed).expect(&name).run().to_link());
    }
}
