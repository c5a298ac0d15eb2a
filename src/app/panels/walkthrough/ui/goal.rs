//! The drop-down list in which the author of a [walkthrough](crate::app::panels::walkthrough) gives a step a goal for
//! students to reach. It offers the goals that the step's run has not met yet.

use crate::app::common::ui::select::Select;
use crate::app::stage::run::model::goal::goal_text;
use crate::label;
use crate::lesson::goal;
use crate::lesson::walkthrough::Step;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct GoalProps {
    pub step: Step,
    pub on_edit: Callback<Step>,
}

#[component]
pub fn GoalField(GoalProps { step, on_edit }: &GoalProps) -> Html {
    let goals = use_memo(step.link.clone(), |_| {
        let mut names_and_labels = vec![(String::new(), label!("goal-none"))];
        if let Ok(session) = step.open() {
            names_and_labels
                .extend(goal::unmet(&session).into_iter().map(|(name, goal)| (name, goal_text(goal, &session))));
        }
        names_and_labels
    });
    let options: Rc<[String]> = goals.iter().map(|(_, text)| text.clone()).collect();
    let selected_index = goals.iter().position(|(name, _)| *name == step.goal).unwrap_or(0);
    let step = step.clone();
    let on_change = on_edit.reform(move |index: usize| Step { goal: goals[index].0.clone(), ..step.clone() });
    html! {
        <label class="field goal">
            { label!("goal") }
            <Select {options} selected={selected_index} {on_change} />
        </label>
    }
}
