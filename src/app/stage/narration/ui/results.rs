//! Draws the table with the results of two runs.

use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::stage::narration::view::results::{ResultRow, ResultTable};
use crate::label;
use yew::prelude::*;

fn row_view(row: &ResultRow) -> Html {
    html! {
        <tr class={classes!(row.differs.then_some("differs"))}>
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

#[derive(PartialEq, Eq, Properties)]
pub struct ResultTableProps {
    pub table: ResultTable,
}

#[component]
pub fn ResultTableView(ResultTableProps { table }: &ResultTableProps) -> Html {
    let is_unfolded = use_state_eq(|| false);
    let folded_count = table.rows.iter().filter(|row| row.is_folded).count();
    let on_toggle = {
        let is_unfolded = is_unfolded.clone();
        Callback::from(move |_: MouseEvent| is_unfolded.set(!*is_unfolded))
    };
    html! {
        <table class="run-results" aria-label={label!("result-table")}>
            <thead>
                <tr>
                    <td />
                    { for table.names.iter().map(|name| html! { <th scope="col">{ name.clone() }</th> }) }
                </tr>
            </thead>
            <tbody>{ for table.rows.iter().filter(|row| *is_unfolded || !row.is_folded).map(row_view) }</tbody>
            if folded_count > 0 {
                <tfoot>
                    <tr>
                        <td colspan="3">
                            <Button
                                kind={ButtonKind::Text}
                                size={ButtonSize::Small}
                                expanded={*is_unfolded}
                                onclick={on_toggle}
                            >
                                if *is_unfolded {
                                    { label!("result-fold") }
                                } else {
                                    { label!("result-folded", count = folded_count) }
                                }
                            </Button>
                        </td>
                    </tr>
                </tfoot>
            }
        </table>
    }
}
