//! The form of the [state editor](super), in which the user enters the state that a run starts from: one row for each
//! node, a matrix of link delays, and the settings. Each *finding*, a malformed or impossible value, appears below its
//! row.

mod marks;
mod paste;

use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::clipboard::{CopyButton, pasted_text};
use crate::app::common::ui::number_field::input_value;
use crate::app::common::ui::select::Select;
use crate::app::common::view::wording::language;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::documents::ui::{drafts, history};
use crate::app::panels::new_cluster::ui::form::heading;
use crate::app::panels::new_cluster::ui::settings::settings;
use crate::app::panels::state_editor::model::cells::is_cells;
use crate::app::panels::state_editor::model::draft::{Editor, EditorMsg};
use crate::app::panels::state_editor::model::pasted::Pasted;
use crate::app::panels::state_editor::model::state::{HistorySearch, StateEditor};
use crate::app::panels::state_editor::model::update::StateEditorMsg;
use crate::app::panels::state_editor::view::{finding, summary};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::ui::back;
use crate::label;
use crate::raft::{Family, REPLICAS_MAX, ReplicaId, RoleKind};
use crate::scenario::plain_names;
use crate::setup::history::ATTEMPTS_MAX;
use crate::setup::{Cell, Column, Role, Row, Table};
use paste::PasteField;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
struct TableFormProps {
    pub editor: Rc<Editor>,
    pub pasted: Pasted,
    pub on_edit: Callback<EditorMsg>,
    pub on: Callback<StateEditorMsg>,
    pub send: Callback<Effect>,
    /// The status of the draft, its undo and redo buttons, and the list of drafts.
    pub status: Html,
    pub history: Html,
    pub drafts: Html,
    pub search: HistorySearch,
}

/// Draws the table of nodes and the matrix of delays.
struct Grid<'a> {
    editor: &'a Rc<Editor>,
    on_edit: &'a Callback<EditorMsg>,
    on: &'a Callback<StateEditorMsg>,
    family: Family,
    names: Vec<String>,
}

impl Grid<'_> {
    /// A callback that applies `change` to a copy of the table, and sends that copy to the model.
    fn edit<E: 'static>(&self, change: impl Fn(&mut Table, E) + 'static) -> Callback<E> {
        let editor = self.editor.clone();
        self.on_edit.reform(move |event| {
            let mut table = editor.table.clone();
            change(&mut table, event);
            EditorMsg::Set(table)
        })
    }

    fn node(&self, row: usize) -> String {
        language().who(ReplicaId(u8::try_from(row).unwrap_or(0))).capital().plain(&self.names)
    }

    /// The columns after the role, with their headings.
    fn columns(&self) -> Vec<(Column, String)> {
        let names: &[&str] = if self.family == Family::PAPER {
            &["currentTerm", "votedFor", "commitIndex", "nextIndex", "matchIndex"]
        } else {
            &["leaderEpoch", "votedId", "highWatermark"]
        };
        let variables = [Column::Term, Column::Vote, Column::Commit, Column::Next, Column::Match];
        let rest = [(Column::Timeout, label!("editor-timeout")), (Column::Side, label!("editor-side"))];
        variables.into_iter().zip(names.iter().map(|&name| name.to_owned())).chain(rest).collect()
    }

    /// The id of the element that describes a cell's finding.
    fn finding_id(&self, cell: Cell) -> Option<String> {
        self.editor.outcome.findings.iter().position(|it| it.cell == cell).map(|index| format!("finding-{index}"))
    }

    fn findings(&self, is_here: impl Fn(Cell) -> bool) -> Vec<Html> {
        let all = self.editor.outcome.findings.iter().enumerate().filter(|(_, it)| is_here(it.cell));
        all.map(|(index, it)| {
            let text = finding(&it.problem, self.family).plain(&self.names);
            html! { <p id={format!("finding-{index}")} class="wrong" role="alert">{ text }</p> }
        })
        .collect()
    }

    /// Takes the paste of a spreadsheet's cells. Any other paste is left to the field or to the table.
    fn paste_cells(&self, index: usize, column: Column, heading: &str) -> Callback<Event> {
        let (on, mut columns) = (self.on.clone(), vec![(column, heading.to_owned())]);
        columns.extend(self.columns().into_iter().skip_while(|(other, _)| *other != column).skip(1));
        Callback::from(move |event: Event| {
            if let Some(text) = pasted_text(&event).filter(|text| is_cells(text, column, &columns[0].1)) {
                event.prevent_default();
                event.stop_propagation();
                on.emit(StateEditorMsg::Document(DocumentMsg::PasteCells(index, columns.clone(), text)));
            }
        })
    }

    fn input(&self, index: usize, column: Column, heading: &str) -> Html {
        let (row, finding) = (&self.editor.table.rows[index], self.finding_id(Cell::Text(index, column)));
        let default = self.editor.outcome.defaults.get(index).map(|row| row.get(column));
        let is_unused = match column {
            Column::Next | Column::Match => default == Some(""),
            Column::Timeout => !matches!(row.role, Role::Follower | Role::Candidate),
            _ => false,
        };
        let placeholder =
            if column == Column::Name { (index + 1).to_string() } else { default.unwrap_or("").to_owned() };
        let inputmode = if matches!(column, Column::Name | Column::Log | Column::Vote) { "text" } else { "decimal" };
        html! {
            <td class={(column == Column::Log).then_some("log")} data-label={heading.to_owned()}>
                <input type="text" {inputmode} autocomplete="off" spellcheck="false" {placeholder} disabled={is_unused}
                    value={row.get(column).to_owned()} aria-label={format!("{}: {heading}", self.node(index))}
                    aria-invalid={finding.is_some().to_string()} aria-describedby={finding}
                    onpaste={self.paste_cells(index, column, heading)}
                    oninput={self.edit(move |table, event| table.rows[index].set(column, input_value(&event)))} />
            </td>
        }
    }

    fn role(&self, index: usize) -> Html {
        let words = language().words(self.family);
        let mut roles = vec![
            (None, label!("editor-any-role")),
            (Some(Role::Follower), words.role(RoleKind::Follower).to_owned()),
            (Some(Role::Candidate), words.role(RoleKind::Candidate).to_owned()),
            (Some(Role::Leader), words.role(RoleKind::Leader).to_owned()),
            (Some(Role::Crashed), label!("editor-crashed")),
            (Some(Role::Spare), label!("editor-spare")),
        ];
        roles.retain(|(role, _)| *role != Some(Role::Candidate) || self.family == Family::PAPER);
        let (current, finding) = (self.editor.table.rows[index].chosen_role(), self.finding_id(Cell::Role(index)));
        let options: Rc<[String]> = roles.iter().map(|(_, text)| text.clone()).collect();
        let selected = roles.iter().position(|(role, _)| *role == current).unwrap_or(0);
        html! {
            <td data-label={label!("state-role")}>
                <Select label={format!("{}: {}", self.node(index), label!("state-role"))} {options} {selected} error_id={finding}
                    on_change={self.edit(move |table, choice: usize| table.rows[index].choose_role(roles[choice].0))} />
            </td>
        }
    }

    fn nodes(&self) -> Html {
        let (columns, name, log) = (self.columns(), label!("editor-node"), label!("editor-log"));
        let row = |index: usize| {
            let findings = self.findings(|cell| matches!(cell, Cell::Text(row, _) | Cell::Role(row) if row == index));
            html! {
                <tbody key={index}>
                    <tr>
                        { self.input(index, Column::Name, &name) }
                        { self.input(index, Column::Log, &log) }
                        { self.role(index) }
                        { for columns.iter().map(|(column, heading)| self.input(index, *column, heading)) }
                    </tr>
                    if !findings.is_empty() {
                        <tr><td colspan={(columns.len() + 3).to_string()}>{ for findings }</td></tr>
                    }
                </tbody>
            }
        };
        let headings =
            [name.clone(), log.clone(), label!("state-role")].into_iter().chain(columns.iter().map(|(_, heading)| heading.clone()));
        // A single-line field would join the lines of several logs.
        let on_edit = self.on_edit.clone();
        let onpaste = move |event: Event| {
            if let Some(text) =
                pasted_text(&event).filter(|it| it.trim().contains('\n'))
            {
                event.prevent_default();
                on_edit.emit(EditorMsg::Paste(text));
            }
        };
        html! {
            <table class="node-grid" aria-label={label!("state")} {onpaste}>
                <thead><tr>{ for headings.map(|text| html! { <th scope="col">{ text }</th> }) }</tr></thead>
                { for (0..self.names.len()).map(row) }
            </table>
        }
    }

    fn delays(&self) -> Html {
        let (table, rows) = (&self.editor.table, || 0..self.names.len());
        let typed_at = |from: usize, to: usize| table.rows[from].delays.get(&to).cloned().unwrap_or_default();
        let cell = |from: usize, to: usize| {
            let value = typed_at(from, to);
            let finding = self.finding_id(Cell::Delay(from, to)).filter(|_| !value.is_empty());
            html! {
                <td>
                    if from != to {
                        <input type="text" autocomplete="off" {value} placeholder={table.delay(from, to).map(str::to_owned)}
                            aria-label={format!("{} → {}", self.node(from), self.node(to))}
                            aria-invalid={finding.is_some().to_string()} aria-describedby={finding}
                            oninput={self.edit(move |table, event| drop(table.rows[from].delays.insert(to, input_value(&event))))} />
                    }
                </td>
            }
        };
        let row =
            |from| html! { <tr><th scope="row">{ self.node(from) }</th>{ for rows().map(|to| cell(from, to)) }</tr> };
        html! {
            <>
                <details>
                    <summary>{ label!("editor-delays") }</summary>
                    <p class="note">{ label!("editor-delays-help") }</p>
                    <div class="delay-grid">
                        <table>
                            <tr><td />{ for rows().map(|to| html! { <th scope="col">{ "→ " }{ self.node(to) }</th> }) }</tr>
                            { for rows().map(row) }
                        </table>
                    </div>
                </details>
                { for self.findings(|cell| matches!(cell, Cell::Delay(from, to) if !typed_at(from, to).is_empty())) }
            </>
        }
    }
}

#[component]
fn TableForm(
    TableFormProps { editor, pasted, on_edit, on, send: on_effect, status, history, drafts, search }: &TableFormProps,
) -> Html {
    let copied = use_state_eq(String::new);
    let names: Vec<String> = editor.table.rows.iter().map(|row| row.get(Column::Name).to_owned()).collect();
    let grid = Grid { editor, on_edit, on, family: editor.settings.family, names: plain_names(&names) };
    let outcome = &editor.outcome;
    let onsubmit = on_edit.reform(|event: SubmitEvent| {
        event.prevent_default();
        EditorMsg::Start
    });
    let (is_pending, on_msg) = (pasted.is_pending(), on.reform(StateEditorMsg::Document));
    let can_start = outcome.run.is_some() && editor.settings.error.is_none();
    let start = if can_start && !outcome.findings.is_empty() {
        label!("editor-start-anyway")
    } else {
        label!("panel-start-from-here")
    };
    let verdict = if is_pending {
        label!("paste-pending")
    } else if let HistorySearch::Running(attempts) = *search {
        label!("history-progress", attempts = attempts, limit = ATTEMPTS_MAX)
    } else if let HistorySearch::Failed(reason) = search {
        reason.clone()
    } else {
        label!("editor-status", count = outcome.findings.len() + usize::from(editor.settings.error.is_some()))
    };
    html! {
        <form class="state-editor" aria-label={label!("panel-custom-initial-state")} {onsubmit}>
            { back(on_effect) }
            { heading(true, on_effect) }
            <p class="note">{ label!("panel-initial-state-help") }</p>
            { status.clone() }
            <PasteField editor={editor.clone()} pasted={pasted.clone()} columns={grid.columns()}
                on_text={on_edit.reform(EditorMsg::Paste)} on_msg={on_msg.clone()} />
            { grid.nodes() }
            <div>{ for grid.findings(|cell| cell == Cell::All) }</div>
            if grid.family != Family::PAPER {
                <p class="note">{ label!("editor-kraft") }</p>
            }
            <p class="buttons small">
                <Button size={ButtonSize::Small} disabled={names.len() >= REPLICAS_MAX.into()}
                    onclick={grid.edit(|table, _| table.rows.push(Row::default()))}>{ label!("editor-add") }</Button>
                <Button size={ButtonSize::Small} disabled={names.len() == 1}
                    onclick={grid.edit(|table, _| drop(table.rows.pop()))}>{ label!("editor-remove") }</Button>
                <Button size={ButtonSize::Small} onclick={on_edit.reform(|_| EditorMsg::LoadMoment)}>{ label!("editor-load-moment") }</Button>
                <Button size={ButtonSize::Small} onclick={on_edit.reform(|_| EditorMsg::LoadStart)}>{ label!("editor-load-start") }</Button>
                <Button size={ButtonSize::Small} onclick={on_edit.reform(|_| EditorMsg::Clear)}>{ label!("editor-clear") }</Button>
                { history.clone() }
            </p>
            { grid.delays() }
            <details class="editor-settings">
                <summary>{ label!("editor-settings") }</summary>
                { settings(&editor.settings, false, &on_edit.reform(EditorMsg::Settings)) }
            </details>
            <details>
                <summary>{ label!("draft-list") }</summary>
                { drafts.clone() }
            </details>
            <p class="do">
                if pasted.needs_confirmation {
                    <label class="button paste-confirm">
                        <input type="checkbox" checked={!is_pending}
                            onchange={on_msg.reform(move |_| DocumentMsg::Confirm(is_pending))} />
                        { label!("paste-confirm") }
                    </label>
                }
                <Button kind={ButtonKind::Primary} submit=true disabled={!can_start}>{ start }</Button>
                if grid.family == Family::PAPER {
                    <Button disabled={is_pending}
                        onclick={on.reform(|_| StateEditorMsg::FindHistory)}>
                        { if matches!(search, HistorySearch::Running(_)) { label!("search-stop") } else { label!("history-find") } }
                    </Button>
                }
                if let Some(fragment) = editor.table.link().ok().filter(|_| !is_pending) {
                    <CopyButton label={label!("editor-copy")} text={format!("{}#{fragment}", browser::shared_address())} {copied} />
                }
                <span class="note" role="status">{ verdict }</span>
                if !editor.table.has_fixed_voters() {
                    <span class="note">{ label!("editor-status-changed-voters") }</span>
                }
            </p>
        </form>
    }
}

pub fn panel(state: &StateEditor, editor: &Editor, send: &Callback<Effect>, on: &Callback<StateEditorMsg>) -> Html {
    let Some(draft) = &state.sheet else { return Html::default() };
    let on_document = &on.reform(StateEditorMsg::Document);
    let status = html! {
        <>
            if state.is_table_resumed && !draft.content().follows_run {
                <p class="note">{ label!("editor-resumed") }</p>
            }
            if draft.is_unsaved() {
                <p class="wrong" role="alert">
                    { label!(if state.pasted.is_pending() { "editor-unsaved-paste" } else { "editor-unsaved" }) }
                </p>
            }
        </>
    };
    html! {
        <TableForm editor={Rc::new(editor.clone())} on_edit={on.reform(StateEditorMsg::Edit)} send={send.clone()} on={on.clone()} {status}
            pasted={state.pasted.clone()} search={state.history.clone()}
            history={history(draft, ButtonSize::Small, on_document)} drafts={drafts(draft, |sheet| summary(&sheet.table), Html::default(), on_document)} />
    }
}
