//! The *Membership* panel, in which the user adds and removes voters and learners: one node at a time, or, in Raft,
//! several at once by joint consensus.

use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::form::use_form;
use crate::app::stage::cluster::model::actions::ClusterAction;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::membership::Membership;
use crate::app::stage::run::model::toolbar::ToolbarMsg;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::run::ui::{PanelContext, close_panel_button};
use crate::app::stage::toolbar::ui::action::action_button;
use crate::label;
use crate::raft::{Family, MemberChange, ReplicaId, ReplicaSet};
use crate::report::wording;
use crate::session::Condition;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
struct JointChangeProps {
    named_nodes: Vec<(ReplicaId, String)>,
    voters: ReplicaSet,
    on_change: Callback<ReplicaSet>,
    /// It stands beside the button that starts the change.
    children: Html,
}

#[component]
fn JointChange(JointChangeProps { named_nodes, voters, on_change, children }: &JointChangeProps) -> Html {
    let form = use_form();
    // Returns whether a node's box is checked, and the callback that changes that.
    let voter_field = |id: ReplicaId| form.field(&format!("voter {id}"), voters.contains(id));
    let new_voters: ReplicaSet = named_nodes.iter().map(|&(id, _)| id).filter(|&id| voter_field(id).0).collect();
    let checkbox = |(id, name): &(ReplicaId, String)| {
        let (checked, set_checked) = voter_field(*id);
        let onchange = set_checked.reform(move |_| !checked);
        html! {
            <label>
                <input type="checkbox" {checked} {onchange} />
                { name.clone() }
            </label>
        }
    };
    html! {
        <>
            <h2>{ label!("members-joint") }</h2>
            <fieldset>
                <legend>{ label!("members-new-voters") }</legend>
                { for named_nodes.iter().map(checkbox) }
            </fieldset>
            <p class="buttons">
                <Button
                    disabled={new_voters.is_empty() || new_voters == *voters}
                    onclick={on_change.reform(move |_| new_voters)}
                >
                    { label!("members-start-joint") }
                </Button>
                { children.clone() }
            </p>
        </>
    }
}

fn controls(&PanelContext { run, session, on_effect, .. }: &PanelContext<'_>, membership: &Membership) -> Html {
    let is_raft = session.base().protocol.family() == Family::Classic;
    let named_nodes: Vec<_> = session.sim().ids().map(|id| (id, wording::node(session, id))).collect();
    // The panel closes, so that the narration reports whether the leader accepts the change.
    let request_change = Callback::from({
        let (membership, on_effect) = (membership.clone(), on_effect.clone());
        move |(change, changed_nodes)| {
            on_effect.emit(Effect::Show(Overlay::None));
            on_effect.emit(Effect::perform([membership.change_command(change, changed_nodes)]));
        }
    });
    let node_row = |&(id, ref name): &(ReplicaId, String)| {
        let (is_voter, is_learner) = (membership.voters.contains(id), membership.learners.contains(id));
        let status_text = match (is_voter, is_learner) {
            (true, _) => label!("members-voter"),
            (false, true) => label!("table-learner"),
            (false, false) => wording::words(session).observer.to_owned(),
        };
        let actions = [
            (!is_voter, MemberChange::Add, label!("members-make-voter")),
            (is_raft && !is_learner, MemberChange::Learn, label!("members-make-learner")),
            (is_voter || is_learner, MemberChange::Remove, label!("members-remove")),
        ];
        let button = |(_, change, button_label): (bool, MemberChange, String)| {
            let onclick = request_change.reform(move |_| (change, ReplicaSet::only(id)));
            html! {
                <Button size={ButtonSize::Small} label={format!("{button_label}: {name}")} {onclick}>
                    { button_label.clone() }
                </Button>
            }
        };
        html! {
            <li class="buttons small">
                <span>{ format!("{name} · {status_text}") }</span>
                { for actions.into_iter().filter(|&(is_offered, ..)| is_offered).map(button) }
            </li>
        }
    };
    // A new leader accepts no change until it has committed an entry of its own term. This writes one, and plays until
    // it is committed. A `Condition` numbers the nodes from 1.
    let write_and_commit = |offset| {
        let (on_effect, leader) = (on_effect.clone(), membership.leader);
        move |_| {
            on_effect.emit(Effect::Act(ClusterAction::WriteHere(leader)));
            on_effect.emit(Effect::Playback(PlaybackMsg::Until(Condition::Committed { node: leader.0 + 1, offset })));
        }
    };
    html! {
        <>
            if let Some(offset) = membership.awaited_offset {
                <p class="note">{ label!("members-needs-commit") }</p>
                <p class="buttons">
                    <Button onclick={write_and_commit(offset)}>{ label!("members-commit") }</Button>
                </p>
            }
            if is_raft {
                <JointChange
                    named_nodes={named_nodes.clone()}
                    voters={membership.voters.all()}
                    on_change={request_change.reform(|changed_nodes| (MemberChange::Replace, changed_nodes))}
                >
                    { action_button(
                        run, ButtonKind::Secondary, label!("members-add-spare"), ToolbarMsg::AddSpareNode, on_effect,
                    ) }
                </JointChange>
            }
            <h2>{ label!("members-single") }</h2>
            <ul class="queue">{ for named_nodes.iter().map(node_row) }</ul>
            <p class="do">
                <Button onclick={on_effect.reform(|_| Effect::Toolbar(ToolbarMsg::AddNode))}>
                    { label!("toolbar-add-node") }
                </Button>
            </p>
        </>
    }
}

pub fn panel(context @ &PanelContext { session, on_effect, .. }: &PanelContext<'_>) -> Html {
    let run_until_leader = on_effect.reform(|_| Effect::Playback(PlaybackMsg::Until(Condition::Leaders(1))));
    html! {
        <section class="membership" aria-label={label!("members")}>
            { close_panel_button(on_effect) }
            <h1 class="headline" tabindex="-1">{ label!("members") }</h1>
            if !session.base().protocol.changes_voters() {
                <p class="note">{ label!("members-static") }</p>
            } else if let Some(membership) = Membership::of(session) {
                { controls(context, &membership) }
            } else {
                <p class="note">{ label!("members-no-leader") }</p>
                <p class="buttons">
                    <Button onclick={run_until_leader}>{ label!("members-elect") }</Button>
                </p>
            }
        </section>
    }
}
