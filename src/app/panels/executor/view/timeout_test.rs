//! The lines of a test that a lesson shows beside the queue. They come from the manual, whose examples are doctests.

use crate::lesson::beat::TestStep;

/// Each step of the test, in order, with its lines.
pub const STEPS: [(TestStep, &str); 5] = [
    (TestStep::CreateClock, "let mut time = MockTime::at(0);"),
    (TestStep::ScheduleTimeout, "executor.schedule(Timeout, delay).unwrap();"),
    (TestStep::FindNothingDue, "assert!(!executor.poll(&time, &mut run));"),
    (TestStep::ExpireTimeout, "time.sleep_us(delay);\nassert!(executor.poll(&time, &mut run));"),
    (TestStep::HandleResponse, "executor.submit(Vote).unwrap();\nassert!(executor.poll(&time, &mut run));"),
];

#[cfg(test)]
mod tests {
    use super::STEPS;

    #[test]
    fn the_lines_are_those_of_the_manuals_test() {
        let manual = std::fs::read_to_string("docs/reference/executors.md").unwrap();
        let lines: Vec<&str> = manual.lines().map(str::trim).collect();
        assert!(lines.join("\n").contains(&STEPS.map(|(_, lines)| lines).join("\n")));
    }
}
