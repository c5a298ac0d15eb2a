//! Renders one practice problem: the question with the incoming message, the cluster, the logs, and either the form for
//! the answer or the feedback on it.

use super::controls::answer_form;
use super::feedback::feedback;
use super::motion::prefers_reduced_motion;
use super::steps::replay_controls;
use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::panels::inspector::ui::event::comparison_table;
use crate::app::places::practice::model::board::Board;
use crate::app::places::practice::model::draft::Edit;
use crate::app::places::practice::model::logs::LogTable;
use crate::app::places::practice::model::prompt::{field_question, headline, situation};
use crate::app::places::practice::model::{AnswerMsg, Attempt};
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::ui::standalone::StandaloneCluster;
use crate::app::stage::cluster::ui::term_colours::set_visible_terms;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::node_table::ui::legend::legend;
use crate::app::stage::node_table::ui::table::Table;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::app::stage::viewpoint::ui::reveal_switch;
use crate::label;
use crate::practice::{Field, Kind, Question};
use crate::raft::{ReplicaId, ReplicaSet};
use crate::report::wording::{self, language, selected_language};
use yew::prelude::*;

/// The accessible name of a picture whose nodes cannot be selected.
fn describe(scene: &Scene) -> String {
    let names = scene.nodes.iter().map(|node| node.name.clone());
    let tallies = scene.nodes.iter().map(|node| node.badges.tally_text.clone()).filter(|tally| !tally.is_empty());
    wording::join_list(names.chain(tallies))
}

/// Renders the table of logs, and turns a click on an entry into an edit of the answer.
fn log_table(LogTable { table, actions }: LogTable, caption: Option<String>, send: &Callback<AnswerMsg>) -> Html {
    // The table identifies its rows by node ids. A row is selectable if it has an action.
    let selectable_rows: ReplicaSet =
        (0..).map(ReplicaId).zip(&actions).filter_map(|(row_id, action)| action.and(Some(row_id))).collect();
    let send = send.clone();
    let on_effect = Callback::from(move |effect| {
        if let Effect::View(ViewMsg::Select(Some(Selected::EntryOn(row_id, offset)))) = effect
            && let Some(Some(action)) = actions.get(row_id.index())
        {
            send.emit(AnswerMsg::Edit(action(offset)));
        }
    });
    html! {
        <div class="logs">
            <div class="panel">
                <Table
                    table={table.clone()}
                    {selectable_rows}
                    send={(!selectable_rows.is_empty()).then_some(on_effect)}
                />
                { legend(&table) }
            </div>
            if let Some(caption) = caption {
                <p class="note">{ caption }</p>
            }
            <p
                class="note keys"
            >
                { label!("practice-keys") }
            </p>
        </div>
    }
}

/// Renders the question and the incoming message. After the last decision of *Play a node*, it shows the score.
fn statement(attempt: &Attempt, board: &Board, caption: String) -> Html {
    let (problem, verdicts) = (&attempt.problem, attempt.verdicts());
    let (decision_count, is_over) = (problem.decisions().len(), problem.kind == Kind::Node && attempt.replay.is_some());
    let decision_number = attempt.decision_index + 1;
    let (title, subtitle) = if is_over {
        let correct_count = verdicts.iter().filter(|&&is_correct| is_correct).count();
        (
            label!("practice-run-score", correct = correct_count, total = decision_count),
            Some(label!("practice-run-over")),
        )
    } else if let Some(field) = attempt.current_field() {
        (field_question(attempt.decision(), field), situation(problem, attempt.decision_index))
    } else {
        (headline(attempt.decision()), None)
    };
    html! {
        <div class="statement">
            <p class="note">
                <span>{ caption }</span>
                if let Question::Run { node, .. } = problem.question {
                    { " · " }
                    { label!(
                        "practice-run-position", node = node.0 + 1, number = decision_number, count = decision_count
                    ) }
                }
            </p>
            <h1 tabindex="-1">{ title }</h1>
            if let Some(subtitle) = subtitle {
                <p>{ subtitle }</p>
            }
            if let Some(event) = &board.message_card {
                <section
                    class="inspector"
                    aria-label={event.title.clone()}
                    data-announce={(problem.kind == Kind::Bug).then_some("true")}
                >
                    if problem.kind == Kind::Bug {
                        <b>{ event.title.clone() }</b>
                    }
                    { comparison_table(event) }
                    if !board.caption.is_empty() {
                        <p class="effect">
                            <b>{ board.caption.clone() }</b>
                        </p>
                    }
                </section>
            }
        </div>
    }
}

/// Renders the whole problem.
///
/// `caption` names the problem, `next_control` is the control that leaves it, and `footer` follows the controls or the
/// feedback.
pub fn exercise(
    attempt: &Attempt,
    caption: String,
    next_control: Html,
    footer: Html,
    send: &Callback<AnswerMsg>,
) -> Html {
    let (board, is_unanswered) = (Board::of(attempt), attempt.answer().is_none());
    let form_or_feedback = html! {
        <>
            <>{ if is_unanswered { answer_form(attempt, send) } else { feedback(attempt, next_control, send) } }</>
            if let Some(link) = &board.link {
                <p class="do note">
                    <Button kind={ButtonKind::Text} href={address::of_run(link, false)} target="_blank">
                        { label!("practice-open") }
                    </Button>
                </p>
            }
            { footer }
        </>
    };
    let statement = statement(attempt, &board, caption);
    exercise_layout(attempt, board, statement, form_or_feedback, send)
}

/// Arranges the statement, the cluster, the logs and the answer form or the feedback.
pub(super) fn exercise_layout(
    attempt: &Attempt,
    board: Board,
    statement: Html,
    form_or_feedback: Html,
    send: &Callback<AnswerMsg>,
) -> Html {
    let (problem, is_unanswered) = (&attempt.problem, attempt.answer().is_none());
    let crashed_nodes = match &problem.question {
        Question::Election(election) => election.crashed_nodes,
        _ => ReplicaSet::default(),
    };
    let on_select = match &problem.question {
        Question::Election(_) if is_unanswered => {
            let send = send.clone();
            Some(Callback::from(move |id: ReplicaId| {
                if !crashed_nodes.contains(id) {
                    send.emit(AnswerMsg::Edit(Edit::Choose(Field::Winners, u64::from(id.0) + 1)));
                }
            }))
        }
        _ => None,
    };
    // Assign colours to the terms on screen.
    set_visible_terms(board.logs.table.terms().chain(board.scene.nodes.iter().map(|node_name| node_name.term)));
    let replay_caption = attempt.replay.as_ref().map(|_| board.caption.clone());
    let has_reduced_motion = prefers_reduced_motion();
    let description = on_select.is_none().then(|| describe(&board.scene));
    // Once the student has answered, they can switch between the receiver's view and the whole cluster.
    let receiver_name = board
        .message_card
        .as_ref()
        .filter(|_| !is_unanswered)
        .map(|event_view| language().who(event_view.name.place()).plain(&[]));
    let class =
        classes!("exercise", attempt.replay.is_some().then_some("replaying"), has_reduced_motion.then_some("still"),);
    html! {
        <main key={format!("{} {} {}", problem.kind.name(), problem.seed, selected_language().code)} {class}>
            { statement }
            <div class="picture" role={on_select.is_none().then_some("img")} aria-label={description}>
                <StandaloneCluster
                    scene={board.scene}
                    at_us={board.at_us}
                    is_still={has_reduced_motion}
                    selected_nodes={board.selected_winners}
                    disabled_nodes={crashed_nodes}
                    is_asking={on_select.is_some()}
                    on_select={on_select.clone()}
                />
            </div>
            { log_table(board.logs, replay_caption, send) }
            <div class="response">{ form_or_feedback }</div>
            <div class="reveal">
                if let Some(node_name) = receiver_name {
                    { reveal_switch(node_name, attempt.is_revealed, &send.reform(AnswerMsg::Reveal)) }
                }
            </div>
            { replay_controls(attempt, send) }
        </main>
    }
}
