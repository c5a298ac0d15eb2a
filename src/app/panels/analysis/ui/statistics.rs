//! The *Statistics* part of *Analysis*: the messages sent in each category, and each node's time as leader. It has a
//! second column while two runs are compared.

use crate::app::common::ui::button::Button;
use crate::app::panels::branches::ui::comparison::run_names;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::label;
use crate::report::costs::{Costs, costs};
use crate::report::wording::{self, language};
use crate::session::Session;
use yew::prelude::*;

/// The statistics of one run.
struct Column {
    pub name: String,
    pub costs: Costs,
    /// The name of each leader, and its time as leader in microseconds.
    pub leader_times: Vec<(String, u64)>,
}

pub fn tables(run: RunContext<'_>, session: &Session, on_effect: &Callback<Effect>) -> Html {
    let column = |session: &Session, name: String| {
        let costs = costs(session, run.view_state.counts_from_us);
        Column {
            name,
            leader_times: costs.led.iter().map(|&(id, time_us)| (wording::node(session, id), time_us)).collect(),
            costs,
        }
    };
    let [name, other_name] = run_names(run).unwrap_or_default();
    let mut columns = vec![column(session, name)];
    columns.extend(run.compared_run.map(|compared_run| column(compared_run.session(), other_name)));
    let first_column = &columns[0];
    let (from_us, to_us) = first_column.costs.span_us;
    let table_head = html! {
        if columns.len() > 1 {
            <thead>
                <tr>
                    <td />
                    { for columns.iter().map(|column| html! { <th scope="col">{ column.name.clone() }</th> }) }
                </tr>
            </thead>
        }
    };
    let row = |name: String, cell_text: &dyn Fn(&Column) -> String| {
        html! {
            <tr>
                <th scope="row">{ name }</th>
                { for columns.iter().map(|column| html! { <td>{ cell_text(column) }</td> }) }
            </tr>
        }
    };
    // `sent` has a name and a count for each category. Two protocols name a category differently, so the row shows both
    // names. The name is empty if a protocol lacks the category.
    let messages_row = |category: usize| {
        let mut category_names: Vec<&str> =
            columns.iter().map(|column| column.costs.sent[category].0).filter(|text| !text.is_empty()).collect();
        category_names.dedup();
        let count = move |column: &Column| column.costs.sent[category].1.to_string();
        if category_names.is_empty() {
            html! {}
        } else {
            row(category_names.join(" / "), &count)
        }
    };
    let mut leader_names: Vec<&String> = Vec::new();
    for (name, _) in columns.iter().flat_map(|column| &column.leader_times) {
        if !leader_names.contains(&name) {
            leader_names.push(name);
        }
    }
    let leader_row = |name: &String| {
        row(name.clone(), &|column| {
            let leader = column.leader_times.iter().find(|(leader, _)| leader == name);
            leader.map_or_else(String::new, |&(_, time_us)| language().time(time_us))
        })
    };
    let total_messages =
        |column: &Column| column.costs.sent.iter().map(|(_, count)| u64::from(*count)).sum::<u64>().to_string();
    let count_from = |time_us: u64| on_effect.reform(move |_| Effect::View(ViewMsg::CountFrom(time_us)));
    html! {
        <section class="analysis scrolls" tabindex="0" aria-label={label!("statistics-title")}>
            <p class="note">{ format!("{} – {}", language().time(from_us), language().time(to_us)) }</p>
            <table class="data-table statistics">
                <caption>{ label!("statistics-messages-sent") }</caption>
                { table_head.clone() }
                <tbody>
                    { for (0..first_column.costs.sent.len()).map(messages_row) }
                    { row(label!("statistics-total"), &total_messages) }
                </tbody>
            </table>
            <table class="data-table statistics">
                <caption>{ label!("statistics-time-as-leader") }</caption>
                { table_head }
                <tbody>
                    { for leader_names.into_iter().map(leader_row) }
                    { row(label!("statistics-no-leader"), &|column| language().time(column.costs.leaderless_us)) }
                </tbody>
            </table>
            <p class="do">
                <Button onclick={count_from(to_us)}>{ label!("statistics-count-from-here") }</Button>
                if from_us > 0 {
                    <Button onclick={count_from(0)}>{ label!("statistics-count-from-the-start") }</Button>
                }
            </p>
        </section>
    }
}
