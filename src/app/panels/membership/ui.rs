//! The *Membership* panel, in which the user adds and removes voters and learners: one node at a time, or, in Raft,
//! several at once by joint consensus.

use crate::app::common::ui::button::{Button, ButtonSize};
use crate::app::common::ui::form::use_form;
use crate::app::common::view::wording;
use crate::app::stage::cluster::model::actions::ClusterAction;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::Overlay;
use crate::app::stage::run::model::membership::Membership;
use crate::app::stage::run::model::tools::ToolbarMsg;
use crate::app::stage::run::ui::{PanelContext, back};
use crate::label;
use crate::raft::{Family, MemberChange, ReplicaId, ReplicaSet};
use crate::session::{Condition, Session};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
struct JointChangeProps {
    nodes: Vec<(ReplicaId, String)>,
    voters: ReplicaSet,
    on_change: Callback<ReplicaSet>,
}

#[component]
fn JointChange(JointChangeProps { nodes, voters, on_change }: &JointChangeProps) -> Html {
    let form = use_form();
    let field = |id: ReplicaId| form.field(&format!("voter {id}"), voters.contains(id));
    let chosen: ReplicaSet = nodes.iter().map(|&(id, _)| id).filter(|&id| field(id).0).collect();
    let checkbox = |(id, name): &(ReplicaId, String)| {
        let (checked, set) = field(*id);
        let onchange = set.reform(move |_| !checked);
        html! { <label><input type="checkbox" {checked} {onchange} />{ name.clone() }</label> }
    };
    html! {
        <>
            <h2>{ label!("members-joint") }</h2>
            <fieldset><legend>{ label!("members-new-voters") }</legend>{ for nodes.iter().map(checkbox) }</fieldset>
            <p class="buttons">
                <Button disabled={chosen.is_empty() || chosen == *voters} onclick={on_change.reform(move |_| chosen)}>
                    { label!("members-start-joint") }
                </Button>
            </p>
        </>
    }
}

fn controls(session: &Session, members: &Membership, on: &Callback<Effect>) -> Html {
    let is_paper = session.base().protocol.family() == Family::PAPER;
    let nodes: Vec<_> = session.sim().ids().map(|id| (id, wording::node(session, id))).collect();
    // The panel closes, so that the narration reports whether the leader accepts the change.
    let (current, send) = (members.clone(), on.clone());
    let change = Callback::from(move |(how, who)| {
        send.emit(Effect::Show(Overlay::None));
        send.emit(Effect::perform([current.change(how, who)]));
    });
    let row = |&(id, ref name): &(ReplicaId, String)| {
        let (is_voter, is_learner) = (members.voters.contains(id), members.learners.contains(id));
        let status = match (is_voter, is_learner) {
            (true, _) => label!("members-voter"),
            (_, true) => label!("members-learner"),
            _ => label!("editor-spare"),
        };
        let actions = [
            (!is_voter, MemberChange::Add, label!("members-make-voter")),
            (is_paper && !is_learner, MemberChange::Learn, label!("members-make-learner")),
            (is_voter || is_learner, MemberChange::Remove, label!("members-remove")),
        ];
        let button = |(_, how, text): (bool, MemberChange, String)| {
            let onclick = change.reform(move |_| (how, ReplicaSet::only(id)));
            html! { <Button size={ButtonSize::Small} label={format!("{text}: {name}")} {onclick}>{ text.clone() }</Button> }
        };
        html! { <li class="buttons small"><span>{ format!("{name} · {status}") }</span>{ for actions.into_iter().filter(|&(is_offered, ..)| is_offered).map(button) }</li> }
    };
    let commit = |offset| {
        let (on, leader) = (on.clone(), members.leader);
        move |_| {
            on.emit(Effect::Act(ClusterAction::WriteHere(leader)));
            on.emit(Effect::Time(TimeMsg::Until(Condition::Committed { node: leader.0 + 1, offset })));
        }
    };
    html! {
        <>
            if let Some(offset) = members.awaited_offset {
                <p class="note">{ label!("members-needs-commit") }</p>
                <p class="buttons"><Button onclick={commit(offset)}>{ label!("members-commit") }</Button></p>
            }
            if is_paper {
                <JointChange nodes={nodes.clone()} voters={members.voters.all()} on_change={change.reform(|who| (MemberChange::Replace, who))} />
            }
            <h2>{ label!("members-single") }</h2>
            <ul class="queue">{ for nodes.iter().map(row) }</ul>
            <p class="do">
                <Button onclick={on.reform(|_| Effect::Toolbar(ToolbarMsg::AddNode))}>{ label!("toolbar-add-node") }</Button>
            </p>
        </>
    }
}

pub fn panel(&PanelContext { session, send: on, .. }: &PanelContext<'_>) -> Html {
    let elect = on.reform(|_| Effect::Time(TimeMsg::Until(Condition::Leaders(1))));
    html! {
        <section class="membership" aria-label={label!("members")}>
            { back(on) }
            <h1 class="headline" tabindex="-1">{ label!("members") }</h1>
            if !session.base().protocol.changes_voters() {
                <p class="note">{ label!("members-static") }</p>
            } else if let Some(members) = Membership::of(session) {
                { controls(session, &members, on) }
            } else {
                <p class="note">{ label!("members-no-leader") }</p>
                <p class="buttons"><Button onclick={elect}>{ label!("members-elect") }</Button></p>
            }
        </section>
    }
}
