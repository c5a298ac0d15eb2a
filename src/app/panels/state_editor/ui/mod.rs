//! The form of the [state editor](super), in which the user enters the state that a run starts from: one row for each
//! node, a matrix of link delays, and the settings. Each *finding*, a malformed or impossible value, appears below its
//! row.

mod paste;
mod preview;
mod tokens;

use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::clipboard::{CopyButton, pasted_text};
use crate::app::common::ui::more_options::more_options_button;
use crate::app::common::ui::number_field::input_value;
use crate::app::common::ui::select::Select;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::documents::ui::{draft_list, undo_redo_buttons};
use crate::app::panels::new_cluster::ui::form::heading;
use crate::app::panels::new_cluster::ui::settings::settings_fields;
use crate::app::panels::state_editor::model::cells::is_cell_block;
use crate::app::panels::state_editor::model::form::{Editor, EditorMsg};
use crate::app::panels::state_editor::model::paste_status::PasteStatus;
use crate::app::panels::state_editor::model::state::{HistorySearch, StateEditor};
use crate::app::panels::state_editor::model::update::StateEditorMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::ui::close_panel_button;
use crate::label;
use crate::raft::{Family, REPLICAS_MAX, ReplicaId, RoleKind};
use crate::report::state_table::problems::{finding, summary};
use crate::report::wording::language;
use crate::scenario::plain_names;
use crate::setup::history::ATTEMPTS_MAX;
use crate::setup::{Cell, Column, Role, Row, Table};
use paste::PasteField;
use preview::Preview;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
struct TableFormProps {
    pub editor: Rc<Editor>,
    pub paste_status: PasteStatus,
    pub on_edit: Callback<EditorMsg>,
    pub send: Callback<StateEditorMsg>,
    pub on_effect: Callback<Effect>,
    pub draft_status: Html,
    pub history_buttons: Html,
    pub drafts: Html,
    /// The search for a history: a run that leads from empty nodes to the state in the table.
    pub history_search: HistorySearch,
}

/// Draws the table of nodes and the matrix of delays.
struct Grid<'a> {
    editor: &'a Rc<Editor>,
    on_edit: &'a Callback<EditorMsg>,
    send: &'a Callback<StateEditorMsg>,
    family: Family,
    node_names: Vec<String>,
}

impl Grid<'_> {
    /// A callback that applies `change` to a copy of the table, and sends that copy to the model.
    fn edit_callback<E: 'static>(&self, change: impl Fn(&mut Table, E) + 'static) -> Callback<E> {
        let editor = self.editor.clone();
        self.on_edit.reform(move |event| {
            let mut table = editor.table.clone();
            change(&mut table, event);
            EditorMsg::Set(table)
        })
    }

    fn node_name(&self, row: usize) -> String {
        language().who(ReplicaId(u8::try_from(row).unwrap_or(0))).capital().plain(&self.node_names)
    }

    /// The columns after the name, the log and the role, with their headings. `Family::Classic` is Raft; KRaft has no
    /// nextIndex or matchIndex. *Side* is the node's side of a network partition.
    fn columns(&self) -> Vec<(Column, String)> {
        let variable_names: &[&str] = if self.family == Family::Classic {
            &["currentTerm", "votedFor", "commitIndex", "nextIndex", "matchIndex"]
        } else {
            &["leaderEpoch", "votedId", "highWatermark"]
        };
        let variable_columns = [Column::Term, Column::Vote, Column::Commit, Column::Next, Column::Match];
        let other_columns = [(Column::Timeout, label!("editor-timeout")), (Column::Side, label!("editor-side"))];
        variable_columns
            .into_iter()
            .zip(variable_names.iter().map(|&name| name.to_owned()))
            .chain(other_columns)
            .collect()
    }

    /// The id of the element that describes a cell's finding.
    fn finding_id(&self, cell: Cell) -> Option<String> {
        let index = self.editor.outcome.findings.iter().position(|finding| finding.cell == cell)?;
        Some(format!("finding-{index}"))
    }

    fn finding_messages(&self, includes_cell: impl Fn(Cell) -> bool) -> Vec<Html> {
        let matching_findings =
            self.editor.outcome.findings.iter().enumerate().filter(|(_, finding)| includes_cell(finding.cell));
        matching_findings
            .map(|(index, cell_finding)| {
                let text = finding(&cell_finding.problem, self.family).plain(&self.node_names);
                html! { <p id={format!("finding-{index}")} class="wrong" role="alert">{ text }</p> }
            })
            .collect()
    }

    /// Handles a paste of spreadsheet cells, which fill the table from this cell onwards. Any other paste is left to
    /// the input or to the table's own handler.
    fn paste_cells(&self, row_index: usize, column: Column, heading: &str) -> Callback<Event> {
        let (send, mut columns) = (self.send.clone(), vec![(column, heading.to_owned())]);
        columns.extend(self.columns().into_iter().skip_while(|(other_column, _)| *other_column != column).skip(1));
        Callback::from(move |event: Event| {
            let (_, heading) = &columns[0];
            if let Some(text) = pasted_text(&event).filter(|text| is_cell_block(text, column, heading)) {
                event.prevent_default();
                event.stop_propagation();
                send.emit(StateEditorMsg::Document(DocumentMsg::PasteCells(row_index, columns.clone(), text)));
            }
        })
    }

    fn text_cell(&self, row_index: usize, column: Column, heading: &str) -> Html {
        let (row, finding_id) = (&self.editor.table.rows[row_index], self.finding_id(Cell::Text(row_index, column)));
        let default_text = self.editor.outcome.defaults.get(row_index).map(|row| row.get(column));
        let is_unused = match column {
            // Only a leader has these variables, and so a default for them.
            Column::Next | Column::Match => default_text == Some(""),
            Column::Timeout => !matches!(row.role, Role::Follower | Role::Candidate),
            _ => false,
        };
        let placeholder =
            if column == Column::Name { (row_index + 1).to_string() } else { default_text.unwrap_or("").to_owned() };
        let inputmode = if matches!(column, Column::Name | Column::Log | Column::Vote) { "text" } else { "decimal" };
        let oninput = self.edit_callback(move |table, event| table.rows[row_index].set(column, input_value(&event)));
        html! {
            <td class={(column == Column::Log).then_some("log")} data-label={heading.to_owned()}>
                <input
                    type="text"
                    {inputmode}
                    autocomplete="off"
                    spellcheck="false"
                    {placeholder}
                    disabled={is_unused}
                    value={row.get(column).to_owned()}
                    aria-label={format!("{}: {heading}", self.node_name(row_index))}
                    aria-invalid={finding_id.is_some().to_string()}
                    aria-describedby={finding_id}
                    onpaste={self.paste_cells(row_index, column, heading)}
                    {oninput}
                />
            </td>
        }
    }

    fn role_cell(&self, row_index: usize) -> Html {
        let terminology = language().terminology_of(self.family);
        let mut roles = vec![
            (None, label!("editor-any-role")),
            (Some(Role::Follower), terminology.role(RoleKind::Follower).to_owned()),
            (Some(Role::Candidate), terminology.role(RoleKind::Candidate).to_owned()),
            (Some(Role::Leader), terminology.role(RoleKind::Leader).to_owned()),
            (Some(Role::Crashed), label!("editor-crashed")),
            (Some(Role::Spare), label!("raft-spare")),
        ];
        roles.retain(|(role, _)| *role != Some(Role::Candidate) || self.family == Family::Classic);
        let (current_role, finding_id) =
            (self.editor.table.rows[row_index].chosen_role(), self.finding_id(Cell::Role(row_index)));
        let options: Rc<[String]> = roles.iter().map(|(_, text)| text.clone()).collect();
        let selected = roles.iter().position(|(role, _)| *role == current_role).unwrap_or(0);
        let on_change =
            self.edit_callback(move |table, choice: usize| table.rows[row_index].choose_role(roles[choice].0));
        html! {
            <td data-label={label!("state-role")}>
                <Select
                    label={format!("{}: {}", self.node_name(row_index), label!("state-role"))}
                    {options}
                    {selected}
                    error_id={finding_id}
                    {on_change}
                />
            </td>
        }
    }

    fn node_table(&self, has_all_columns: bool) -> Html {
        let columns = if has_all_columns { self.columns() } else { Vec::new() };
        let name_heading = label!("editor-node");
        let log_heading = label!("editor-log");
        let row = |row_index: usize| {
            let findings =
                self.finding_messages(|cell| matches!(cell, Cell::Text(row, _) | Cell::Role(row) if row == row_index));
            html! {
                <tbody key={row_index}>
                    <tr>
                        { self.text_cell(row_index, Column::Name, &name_heading) }
                        { self.text_cell(row_index, Column::Log, &log_heading) }
                        { self.role_cell(row_index) }
                        { for columns.iter().map(|(column, heading)| self.text_cell(row_index, *column, heading)) }
                    </tr>
                    if !findings.is_empty() {
                        <tr>
                            <td colspan={(columns.len() + 3).to_string()}>{ for findings }</td>
                        </tr>
                    }
                </tbody>
            }
        };
        let headings = [name_heading.clone(), log_heading.clone(), label!("state-role")]
            .into_iter()
            .chain(columns.iter().map(|(_, heading)| heading.clone()));
        // A paste of several lines goes to *Paste logs*, because a single-line input would join them.
        let on_edit = self.on_edit.clone();
        let onpaste = move |event: Event| {
            if let Some(text) = pasted_text(&event).filter(|text| text.trim().contains('\n')) {
                event.prevent_default();
                on_edit.emit(EditorMsg::Paste(text));
            }
        };
        html! {
            <table class="node-grid" aria-label={label!("state")} {onpaste}>
                <thead>
                    <tr>{ for headings.map(|text| html! { <th scope="col">{ text }</th> }) }</tr>
                </thead>
                { for (0..self.node_names.len()).map(row) }
            </table>
        }
    }

    fn delay_matrix(&self) -> Html {
        let (table, row_indexes) = (&self.editor.table, || 0..self.node_names.len());
        let typed_delay = |from: usize, to: usize| table.rows[from].delays.get(&to).cloned().unwrap_or_default();
        let cell = |from: usize, to: usize| {
            let value = typed_delay(from, to);
            let finding_id = self.finding_id(Cell::Delay(from, to)).filter(|_| !value.is_empty());
            let set_delay = move |table: &mut Table, event| _ = table.rows[from].delays.insert(to, input_value(&event));
            html! {
                <td>
                    if from != to {
                        <input
                            type="text"
                            autocomplete="off"
                            {value}
                            placeholder={table.delay(from, to).map(str::to_owned)}
                            aria-label={format!("{} → {}", self.node_name(from), self.node_name(to))}
                            aria-invalid={finding_id.is_some().to_string()}
                            aria-describedby={finding_id}
                            oninput={self.edit_callback(set_delay)}
                        />
                    }
                </td>
            }
        };
        let render_row = |from| {
            html! {
                <tr>
                    <th scope="row">{ self.node_name(from) }</th>
                    { for row_indexes().map(|to| cell(from, to)) }
                </tr>
            }
        };
        let column_heading = |to| html! { <th scope="col">{ "→ " }{ self.node_name(to) }</th> };
        let delay_messages =
            self.finding_messages(|cell| matches!(cell, Cell::Delay(from, to) if !typed_delay(from, to).is_empty()));
        html! {
            <>
                <details>
                    <summary>{ label!("editor-delays") }</summary>
                    <p class="note">{ label!("editor-delays-help") }</p>
                    <div class="delay-grid">
                        <table>
                            <tr>
                                <td />
                                { for row_indexes().map(column_heading) }
                            </tr>
                            { for row_indexes().map(render_row) }
                        </table>
                    </div>
                </details>
                { for delay_messages }
            </>
        }
    }
}

#[component]
fn TableForm(props: &TableFormProps) -> Html {
    let TableFormProps {
        editor,
        paste_status,
        on_edit,
        send,
        on_effect,
        draft_status,
        history_buttons,
        drafts,
        history_search,
    } = props;
    let copied = use_state_eq(String::new);
    let typed_names: Vec<String> = editor.table.rows.iter().map(|row| row.get(Column::Name).to_owned()).collect();
    let grid = Grid { editor, on_edit, send, family: editor.settings.family, node_names: plain_names(&typed_names) };
    let outcome = &editor.outcome;
    let shows_all = use_state_eq(|| false);
    let set_shows_all = Callback::from(shows_all.setter());
    // A field with an error comes into view, and stays while the user corrects it.
    let is_essential = |cell| matches!(cell, Cell::Text(_, Column::Name | Column::Log) | Cell::Role(_) | Cell::All);
    let has_hidden_error =
        editor.settings.error.is_some() || outcome.findings.iter().any(|finding| !is_essential(finding.cell));
    use_effect_with(has_hidden_error, {
        let shows_all = shows_all.setter();
        move |&has_hidden_error| {
            if has_hidden_error {
                shows_all.set(true);
            }
        }
    });
    let onsubmit = on_edit.reform(|event: SubmitEvent| {
        event.prevent_default();
        EditorMsg::Start
    });
    let (awaits_confirmation, on_document) =
        (paste_status.awaits_confirmation(), send.reform(StateEditorMsg::Document));
    let can_start = outcome.run.is_some() && editor.settings.error.is_none();
    let start_label = if can_start && !outcome.findings.is_empty() {
        label!("editor-start-anyway")
    } else {
        label!("panel-start-from-here")
    };
    let search_label =
        label!(if matches!(history_search, HistorySearch::Running(_)) { "search-stop" } else { "history-find" });
    let status_text = if awaits_confirmation {
        label!("paste-pending")
    } else if let HistorySearch::Running(attempts) = *history_search {
        label!("history-progress", attempts = attempts, limit = ATTEMPTS_MAX)
    } else if let HistorySearch::Failed(reason) = history_search {
        reason.clone()
    } else {
        label!("editor-status", count = outcome.findings.len() + usize::from(editor.settings.error.is_some()))
    };
    html! {
        <form
            class={classes!("state-editor", shows_all.then_some("all-options"))}
            aria-label={label!("panel-custom-initial-state")}
            {onsubmit}
        >
            { close_panel_button(on_effect) }
            { heading(true, on_effect) }
            <p class="note">{ label!(if *shows_all { "panel-initial-state-help" } else { "editor-help" }) }</p>
            { draft_status.clone() }
            <PasteField
                editor={editor.clone()}
                paste_status={paste_status.clone()}
                columns={grid.columns()}
                on_text={on_edit.reform(EditorMsg::Paste)}
                on_msg={on_document.clone()}
            />
            <div class="typed-state">
                { grid.node_table(*shows_all) }
                <Preview editor={editor.clone()} />
            </div>
            <div>{ for grid.finding_messages(|cell| cell == Cell::All) }</div>
            if grid.family != Family::Classic {
                <p class="note">{ label!("editor-kraft") }</p>
            }
            <p
                class="buttons small"
            >
                <Button
                    size={ButtonSize::Small}
                    disabled={typed_names.len() >= REPLICAS_MAX.into()}
                    onclick={grid.edit_callback(|table, _| table.rows.push(Row::default()))}
                >
                    { label!("editor-add") }
                </Button>
                <Button
                    size={ButtonSize::Small}
                    disabled={typed_names.len() == 1}
                    onclick={grid.edit_callback(|table, _| drop(table.rows.pop()))}
                >
                    { label!("editor-remove") }
                </Button>
                { history_buttons.clone() }
                { more_options_button(*shows_all, ButtonSize::Small, &set_shows_all) }
            </p>
            <div hidden={!*shows_all}>
                <p class="buttons small">
                    <Button size={ButtonSize::Small} onclick={on_edit.reform(|_| EditorMsg::LoadMoment)}>
                        { label!("editor-load-moment") }
                    </Button>
                    <Button size={ButtonSize::Small} onclick={on_edit.reform(|_| EditorMsg::LoadStart)}>
                        { label!("editor-load-start") }
                    </Button>
                    <Button size={ButtonSize::Small} onclick={on_edit.reform(|_| EditorMsg::Clear)}>
                        { label!("editor-clear") }
                    </Button>
                </p>
                { grid.delay_matrix() }
                <details class="editor-settings">
                    <summary>{ label!("editor-settings") }</summary>
                    { settings_fields(&editor.settings, false, &on_edit.reform(EditorMsg::Settings)) }
                </details>
                <details>
                    <summary>{ label!("draft-list") }</summary>
                    { drafts.clone() }
                </details>
            </div>
            <p class="do">
                if paste_status.needs_confirmation {
                    <label class="button paste-confirm">
                        <input
                            type="checkbox"
                            checked={!awaits_confirmation}
                            onchange={on_document.reform(move |_| DocumentMsg::Confirm(awaits_confirmation))}
                        />
                        { label!("paste-confirm") }
                    </label>
                }
                <Button
                    kind={ButtonKind::Primary}
                    submit=true
                    disabled={!can_start}
                >
                    { start_label }
                </Button>
                if grid.family == Family::Classic {
                    <Button disabled={awaits_confirmation} onclick={send.reform(|_| StateEditorMsg::FindHistory)}>
                        { search_label }
                    </Button>
                }
                if let Some(fragment) = editor.table.link().ok().filter(|_| !awaits_confirmation) {
                    <CopyButton
                        label={label!("editor-copy")}
                        text={format!("{}#{fragment}", browser::shared_address())}
                        last_copied_text={copied}
                    />
                }
                <span class="note" data-announce="true">{ status_text }</span>
                if !editor.table.has_fixed_voters() {
                    <span class="note">{ label!("editor-status-changed-voters") }</span>
                }
            </p>
        </form>
    }
}

pub fn panel(
    state: &StateEditor,
    editor: &Editor,
    on_effect: &Callback<Effect>,
    send: &Callback<StateEditorMsg>,
) -> Html {
    let Some(draft) = &state.draft else { return Html::default() };
    let on_document = &send.reform(StateEditorMsg::Document);
    let unsaved_label_id =
        if state.paste_status.awaits_confirmation() { "editor-unsaved-paste" } else { "editor-unsaved" };
    let draft_status = html! {
        <>
            if state.is_table_resumed && !draft.content().follows_run {
                <p class="note">{ label!("editor-resumed") }</p>
            }
            if draft.is_unsaved() {
                <p class="wrong" role="alert">{ label!(unsaved_label_id) }</p>
            }
        </>
    };
    html! {
        <TableForm
            editor={Rc::new(editor.clone())}
            on_edit={send.reform(StateEditorMsg::Edit)}
            on_effect={on_effect.clone()}
            send={send.clone()}
            {draft_status}
            paste_status={state.paste_status.clone()}
            history_search={state.history_search.clone()}
            history_buttons={undo_redo_buttons(draft, ButtonSize::Small, on_document)}
            drafts={draft_list(draft, |document| summary(&document.table), Html::default(), on_document)}
        />
    }
}
