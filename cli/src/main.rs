//! The `raftwerk` command. `docs/reference/cli.md` is its manual.

mod document;
mod experiment;
mod explain;
mod hunt;
mod input;
mod output;
mod page;
mod recorder;
mod scenario;
mod trace;

use clap::{Parser, Subcommand};
use output::{Output, Verdict};
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  raftwerk serve                        Open the simulator in a browser
  raftwerk run scenario.json            Replay a scenario
  raftwerk trace node1.log node2.log    Check a cluster's logs
  raftwerk recorder src/labrpc          Record the RPCs of the MIT 6.5840 lab
  raftwerk hunt --seconds 60            Search for a safety violation
  raftwerk experiment --trials 1000     Measure 1,000 leader crashes

Exit status:
  0  Success
  1  A violation was found
  2  Invalid usage or input, or an I/O error";

/// Simulates Raft and KRaft, and checks the logs of real clusters
#[derive(Parser)]
#[command(name = "raftwerk", version, after_help = EXAMPLES)]
struct Cli {
    #[command(subcommand)]
    command: Command,
    /// Print the result as JSON
    #[arg(long, global = true, display_order = 100)]
    json: bool,
}

#[derive(Subcommand)]
enum Command {
    /// Serve the simulator page
    Serve(page::ServeArgs),
    /// Write the simulator page as a static site
    Site(page::SiteArgs),
    /// Replay a scenario and print its events and outcome
    Run(scenario::RunArgs),
    /// Print the link to a scenario
    Link(scenario::LinkArgs),
    /// Print the chain of events that led to a moment of a run
    Why(explain::WhyArgs),
    /// Print how the election at a moment of a run can end
    Outcomes(explain::OutcomesArgs),
    /// Find a history of Raft that leads to the given logs
    History(explain::HistoryArgs),
    /// Check the logs of a Raft implementation
    Trace(trace::Args),
    /// Write the Go file that records the RPCs of the MIT 6.5840 Raft lab
    Recorder(recorder::Args),
    /// Search for a run that violates a safety property
    Hunt(hunt::Args),
    /// Run a preset over many seeds and compare settings
    Experiment(experiment::Args),
}

fn main() -> ExitCode {
    let cli = Cli::parse();
    let mut output = Output::new(cli.json);
    let result = match &cli.command {
        Command::Serve(args) => page::serve(args, &mut output),
        Command::Site(args) => page::write_site(args, &mut output),
        Command::Run(args) => scenario::run(args, &mut output),
        Command::Link(args) => scenario::link(args, &mut output),
        Command::Why(args) => explain::why(args, &mut output),
        Command::Outcomes(args) => explain::outcomes(args, &mut output),
        Command::History(args) => explain::history(args, &mut output),
        Command::Trace(args) => trace::run(args, &mut output),
        Command::Recorder(args) => recorder::run(args, &mut output),
        Command::Hunt(args) => hunt::run(args, &mut output),
        Command::Experiment(args) => experiment::run(args, &mut output),
    };
    match result {
        Ok(Verdict::Pass) => ExitCode::SUCCESS,
        Ok(Verdict::Violation) => ExitCode::from(1),
        Ok(Verdict::Incomplete) => ExitCode::from(2),
        Err(error) => {
            output.print_error(&error);
            ExitCode::from(2)
        }
    }
}
