//! Renders the given facts of a practice problem as static figures, for worksheets and the lecturer's review.

use crate::app::places::practice::model::statement::{Exhibit, LogRow, exhibits};
use crate::app::stage::node_table::ui::table::Table;
use crate::app::stage::node_table::view::table::NodeTable;
use crate::practice::Problem;
use crate::raft::Family;
use crate::report::wording::language;
use std::rc::Rc;
use yew::prelude::*;

fn log_table(rows: &[LogRow]) -> Html {
    let logs: Vec<_> = rows.iter().map(|row| (row.label.clone(), row.offset, row.terms.as_slice())).collect();
    html! { <Table table={Rc::new(NodeTable::of_terms(language().terminology_of(Family::Classic), &logs))} /> }
}

fn exhibit_figure(exhibit: Exhibit) -> Html {
    let variable_item = |(name, value): (String, String)| {
        html! {
            <dd>
                { name }
                { " = " }
                <b>{ value }</b>
            </dd>
        }
    };
    let variable_group = |(heading, variables): (String, Vec<_>)| {
        html! {
            <div>
                <dt>{ heading }</dt>
                { for variables.into_iter().map(variable_item) }
            </div>
        }
    };
    html! {
        <figure class="card exhibit">
            if let Some(title) = exhibit.title {
                <figcaption>{ title }</figcaption>
            }
            if !exhibit.variable_groups.is_empty() {
                <dl>{ for exhibit.variable_groups.into_iter().map(variable_group) }</dl>
            }
            { log_table(&exhibit.logs) }
        </figure>
    }
}

pub fn problem_figures(problem: &Problem) -> Html {
    exhibits(problem).into_iter().map(exhibit_figure).collect()
}
