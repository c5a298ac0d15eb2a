//! Draws the table with the results of two runs.

use crate::app::stage::narration::view::results::{ResultRow, ResultTable};
use crate::label;
use yew::prelude::*;

fn row_view(row: &ResultRow) -> Html {
    html! {
        <tr class={classes!(row.differs.then_some("differs"), row.is_key.then_some("key"))}>
            <th scope="row">
                { row.subject.replace(" = ", "\u{a0}=\u{a0}") }
                if row.differs {
                    <span class="spoken">{ label!("result-differs") }</span>
                }
            </th>
            { for row.cells.iter().map(|text| html! { <td>{ text.clone() }</td> }) }
        </tr>
    }
}

pub fn result_table_view(table: &ResultTable) -> Html {
    html! {
        <table class="run-results" aria-label={label!("result-table")}>
            <thead>
                <tr>
                    <td />
                    { for table.names.iter().map(|name| html! { <th scope="col">{ name.clone() }</th> }) }
                </tr>
            </thead>
            <tbody>{ for table.rows.iter().map(row_view) }</tbody>
        </table>
    }
}
