//! Carries the user's writes over to a replay under other rules. *Write* names the node that was the leader, but the
//! replay may have another leader at that time, or none yet.

use crate::lesson::story::leaders;
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Action, ClientOptions, Command, Plan};

/// How far the replay is simulated to find its leaders, so that the page stays responsive.
const EVENTS_MAX: u64 = 200_000;

/// Gives each scheduled write that would miss the leader to a client, which looks for it.
pub fn with_redirected_writes(mut run: Run) -> Run {
    let Ok(mut replay) = Session::from_run(run.clone()) else { return run };
    let mut has_client = false;
    for mut plan in std::mem::take(&mut run.plans) {
        has_client |= matches!(plan.command, Action::Command(Command::AddClient { .. }));
        if let Action::Command(Command::Append { replica, key, value, count: 1 }) = plan.command {
            while replay.next_due_us() < plan.at_us && replay.position() < EVENTS_MAX && replay.step_unseen() {}
            if leaders(replay.sim()).all(|(leader, _)| leader != replica) {
                if !has_client {
                    has_client = true;
                    run.plans.push(Plan {
                        command: Command::AddClient { options: ClientOptions::default() }.into(),
                        ..plan
                    });
                }
                plan.command = Command::ClientRequest { client: 0, key, value }.into();
            }
        }
        run.plans.push(plan);
    }
    run
}
