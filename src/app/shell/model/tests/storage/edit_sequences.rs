//! Random sequences of edits, undos, reloads and switches in two tabs, compared with a model that keeps whole copies.

use crate::app::common::model::test_storage::Origin;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::state_editor::model::form::EditorMsg;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::shell::model::tests::Visit;
use crate::app::shell::model::tests::visit::begin_run;
use crate::app::stage::run::model::view_state::Overlay;
use crate::lesson::walkthrough::{Step, Walkthrough};
use crate::seeds::cases;
use crate::setup::{Column, Row, Table};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use std::collections::BTreeMap;

/// The one text of each step or row.
type Texts = Vec<String>;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Kind {
    Walkthrough,
    Table,
}

#[derive(Clone, Copy, Debug)]
enum Gesture {
    Type(usize, char),
    Backspace(usize),
    Paste(usize),
    Add,
    Remove(usize),
    Undo,
    Redo,
    DeleteDraft,
    NewDraft,
    OpenDraft(usize),
    Receive,
    Pause,
    Escape,
    Reload,
    /// The storage starts or stops rejecting this tab's writes.
    ToggleFull,
}

fn gesture() -> impl Strategy<Value = Gesture> {
    use Gesture::{Add, DeleteDraft, Escape, NewDraft, Pause, Receive, Redo, Reload, ToggleFull, Undo};
    let any = prop::sample::select(
        &[Add, Add, DeleteDraft, NewDraft, Receive, Pause, Escape, Reload, Reload, ToggleFull][..],
    );
    prop_oneof![
        6 => (0..2usize, prop::sample::select(&['1', '"', '字', '😀'][..])).prop_map(|(at, key)| Gesture::Type(at, key)),
        2 => (0..2usize).prop_map(Gesture::Backspace),
        1 => (0..9usize).prop_map(Gesture::Paste),
        1 => (0..9usize).prop_map(Gesture::Remove),
        2 => (0..9usize).prop_map(Gesture::OpenDraft),
        4 => Just(Undo),
        2 => Just(Redo),
        9 => any,
    ]
}

/// A document in the model: all its versions, and the stored draft that it continues.
#[derive(Clone, Debug)]
struct Model {
    versions: Vec<Texts>,
    at: usize,
    /// The field and the direction of the keystrokes that may be continued.
    typing: Option<(usize, bool)>,
    id: Option<u64>,
    seen: Option<Texts>,
    is_unsaved: bool,
}

impl Model {
    fn new(texts: Texts) -> Self {
        Self { versions: vec![texts], at: 0, typing: None, id: None, seen: None, is_unsaved: false }
    }

    fn texts(&self) -> &Texts {
        &self.versions[self.at]
    }

    fn edit(&mut self, texts: Texts, typing: Option<(usize, bool)>) {
        if texts == *self.texts() {
            return;
        }
        if typing.is_none() || typing != self.typing {
            self.at += 1;
        }
        self.versions.truncate(self.at);
        self.versions.push(texts);
        self.typing = typing;
    }

    /// Takes over what another tab has stored.
    fn catch_up(&mut self, stored: &BTreeMap<u64, Texts>) {
        let newer = self.id.and_then(|id| stored.get(&id)).filter(|_| self.seen.is_some() && !self.is_unsaved);
        if let Some(newer) = newer.filter(|&it| Some(it) != self.seen.as_ref()) {
            self.edit(newer.clone(), None);
            self.seen = Some(newer.clone());
        }
    }
}

/// A real tab beside its model.
struct Pair {
    kind: Kind,
    tab: Visit,
    model: Model,
    earlier: BTreeMap<u64, Model>,
}

/// The model compares only texts, so all tables and rows must be equal in their other fields.
fn empty_table() -> Table {
    let mut tab = Visit::with(&Origin::default());
    tab.show(Overlay::STATE_EDITOR);
    tab.editor().table.clone()
}

fn blank_row() -> Row {
    empty_table().rows[0].clone()
}

/// The same holds for steps.
fn blank_step() -> Step {
    let mut tab = Visit::with(&Origin::default());
    tab.author(AuthorMsg::Open);
    tab.author(AuthorMsg::Add);
    tab.page.author.draft.steps[0].clone()
}

fn table_texts(table: &Table) -> Texts {
    table.rows.iter().map(|row| row.get(Column::Name).to_owned()).collect()
}

fn notes(walkthrough: &Walkthrough) -> Texts {
    walkthrough.steps.iter().map(|step| step.note.clone()).collect()
}

impl Pair {
    fn new(kind: Kind, origin: &Origin) -> Self {
        let mut pair = Self { kind, tab: Visit::with(origin), model: Model::new(vec![]), earlier: BTreeMap::new() };
        if kind == Kind::Table {
            // A blank table has the settings of the run behind it, and a received table puts one with seed 0 there.
            pair.tab.send(begin_run(empty_table().settings().at_start(0)));
        }
        pair.model = Model::new(pair.blank());
        pair.open_editor();
        pair
    }

    fn blank(&self) -> Texts {
        if self.kind == Kind::Table { vec![String::new(); 5] } else { vec![] }
    }

    fn is_blank(&self) -> bool {
        self.model.texts().iter().all(|text| self.kind == Kind::Table && text.is_empty())
    }

    fn open_editor(&mut self) {
        match self.kind {
            Kind::Walkthrough => self.tab.author(AuthorMsg::Open),
            Kind::Table => self.tab.show(Overlay::STATE_EDITOR),
        }
    }

    fn shown(&self) -> Texts {
        match self.kind {
            Kind::Walkthrough => notes(&self.tab.page.author.draft),
            Kind::Table => table_texts(&self.tab.editor().table),
        }
    }

    fn stored(&self) -> BTreeMap<u64, Texts> {
        let read = |(id, text): (u64, String)| {
            let mut json: serde_json::Value = serde_json::from_str(&text).unwrap();
            match self.kind {
                Kind::Walkthrough => (id, notes(&serde_json::from_value(json).unwrap())),
                Kind::Table => (id, table_texts(&serde_json::from_value(json["table"].take()).unwrap())),
            }
        };
        self.tab.drafts(&format!("{:?}", self.kind).to_lowercase()).into_iter().map(read).collect()
    }

    fn write(&mut self, at: usize, change: impl Fn(&mut String), is_insertion: Option<bool>) {
        let mut texts = self.model.texts().clone();
        let Some(at) = at.checked_rem(texts.len()) else { return };
        change(&mut texts[at]);
        if texts == *self.model.texts() {
            return;
        }
        if self.kind == Kind::Table {
            self.tab.write_cell(at, Column::Name, &texts[at]);
        } else {
            let step = Step { note: texts[at].clone(), ..self.tab.page.author.draft.steps[at].clone() };
            self.tab.author(AuthorMsg::Edit(at, step));
        }
        self.model.edit(texts, is_insertion.map(|it| (at, it)));
    }

    /// Removes an item, or else adds one.
    fn resize(&mut self, removed: Option<usize>) {
        let mut texts = self.model.texts().clone();
        let removed =
            removed.filter(|_| texts.len() > usize::from(self.kind == Kind::Table)).map(|at| at % texts.len());
        // A row is appended, and a step follows the selected one.
        let added = match self.kind {
            Kind::Table => texts.len(),
            Kind::Walkthrough => texts.len().min(self.tab.page.author.selected + 1),
        };
        if self.kind == Kind::Table {
            let mut table = self.tab.editor().table.clone();
            match removed {
                Some(at) => drop(table.rows.remove(at)),
                None => table.rows.push(blank_row()),
            }
            self.tab.edit_table(EditorMsg::Set(table));
        } else {
            self.tab.author(removed.map_or(AuthorMsg::Add, AuthorMsg::Delete));
        }
        match removed {
            Some(at) => drop(texts.remove(at)),
            None => texts.insert(added, String::new()),
        }
        self.model.edit(texts, None);
    }

    /// Sends a link with a text that no other document has, and edits it.
    fn receive(&mut self, text: &str) {
        let link = if self.kind == Kind::Table {
            let mut table = empty_table();
            table.rows = vec![blank_row()];
            table.rows[0].set(Column::Name, text);
            table.link()
        } else {
            Walkthrough::new(String::new(), vec![Step { note: text.into(), ..blank_step() }]).link()
        };
        self.tab.navigate(&link.unwrap());
        if self.kind == Kind::Walkthrough {
            self.open_editor();
        }
    }

    /// The rule for storing: only an entry that this tab has seen is replaced.
    fn save(&mut self, stored: &mut BTreeMap<u64, Texts>, new_id: u64) {
        let texts = (!self.is_blank()).then(|| self.model.texts().clone());
        let model = &mut self.model;
        model.is_unsaved = texts != model.seen && self.tab.browser.failures != 0;
        if texts != model.seen && !model.is_unsaved {
            let id = model.id.filter(|id| stored.get(id) == model.seen.as_ref()).unwrap_or(new_id);
            stored.remove(&id);
            stored.extend(texts.clone().map(|texts| (id, texts)));
            (model.id, model.seen) = (Some(id), texts);
        }
    }

    fn has_unsaved_work(&self) -> bool {
        self.model.is_unsaved && self.model.versions.len() > 1 && !self.is_blank()
    }

    /// The user declines to leave unsaved work.
    fn switch(&mut self, next: impl FnOnce(&Self) -> Model) {
        self.model.typing = None;
        self.earlier.extend(self.model.id.map(|id| (id, self.model.clone())));
        if !self.has_unsaved_work() {
            self.model = next(self);
        }
    }

    fn perform(&mut self, gesture: Gesture, stored: &mut BTreeMap<u64, Texts>, now_ms: u64) {
        match gesture {
            Gesture::Type(at, key) => self.write(at, |text| text.push(key), Some(true)),
            Gesture::Backspace(at) => self.write(at, |text| _ = text.pop(), Some(false)),
            Gesture::Paste(at) => self.write(at, |text| text.insert_str(0, "pasted"), None),
            Gesture::Add => self.resize(None),
            Gesture::Remove(at) => self.resize(Some(at)),
            Gesture::Undo => {
                self.tab.undo();
                (self.model.at, self.model.typing) = (self.model.at.saturating_sub(1), None);
            }
            Gesture::Redo => {
                self.tab.redo();
                self.model.at = (self.model.at + 1).min(self.model.versions.len() - 1);
                self.model.typing = None;
            }
            // The buttons are disabled.
            Gesture::DeleteDraft | Gesture::NewDraft if self.is_blank() => {}
            Gesture::DeleteDraft => {
                self.tab.document(DocumentMsg::Delete);
                self.model.edit(self.blank(), None);
            }
            Gesture::NewDraft => {
                self.tab.document(DocumentMsg::New);
                self.switch(|pair| Model::new(pair.blank()));
            }
            Gesture::OpenDraft(index) => {
                let Some((&id, texts)) = stored.iter().nth(index % stored.len().max(1)) else { return };
                self.tab.document(DocumentMsg::Open(id));
                self.switch(|pair| {
                    let earlier = pair.earlier.get(&id).filter(|it| it.seen.is_some() && !it.is_unsaved).cloned();
                    let fresh = Model { id: Some(id), seen: Some(texts.clone()), ..Model::new(texts.clone()) };
                    let mut model = earlier.unwrap_or(fresh);
                    model.catch_up(stored);
                    model
                });
            }
            Gesture::Receive => {
                self.receive(&format!("received at {now_ms}"));
                self.switch(|_| Model::new(vec![format!("received at {now_ms}")]));
            }
            Gesture::Escape => {
                self.tab.escape();
                self.open_editor();
                self.model.typing = None;
            }
            Gesture::Reload => {
                self.tab.reload();
                self.model.typing = None;
                self.model.catch_up(stored);
            }
            Gesture::ToggleFull => {
                self.tab.browser.failures = !self.tab.browser.failures;
                self.tab.escape();
                self.open_editor();
                self.model.typing = None;
            }
            Gesture::Pause => {}
        }
        self.save(stored, now_ms);
    }
}

fn check(kind: Kind, gestures: &[(bool, Gesture)]) -> Result<(), TestCaseError> {
    let (origin, mut stored, mut now_ms) = (Origin::default(), BTreeMap::new(), 0u32);
    let mut pairs = [Pair::new(kind, &origin), Pair::new(kind, &origin)];
    for &(is_second, gesture) in gestures {
        now_ms += 10;
        if matches!(gesture, Gesture::Pause) {
            now_ms += 5_000;
            pairs.iter_mut().for_each(|pair| pair.model.typing = None);
        }
        let pair = &mut pairs[usize::from(is_second)];
        pair.tab.browser.date_ms = Some(now_ms.into());
        pair.perform(gesture, &mut stored, now_ms.into());
        prop_assert_eq!(&pair.shown(), pair.model.texts(), "on screen after {:?}", gesture);
        prop_assert_eq!(&pair.stored(), &stored, "in storage after {:?}", gesture);
        prop_assert_eq!(pair.tab.page.has_unsaved_draft(), pair.has_unsaved_work());
    }
    Ok(())
}

#[test]
fn each_reload_adopts_the_change_of_another_tab_as_one_undo_step() {
    use Gesture::{OpenDraft, Receive, Reload, Type, Undo};
    for (kind, is_reader) in
        [(Kind::Table, true), (Kind::Table, false), (Kind::Walkthrough, true), (Kind::Walkthrough, false)]
    {
        let change = [(!is_reader, Type(0, '1')), (is_reader, Reload)];
        check(kind, &[[(true, Receive), (false, OpenDraft(0))], change, change, [(is_reader, Undo); 2]].concat())
            .unwrap();
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: cases(128), rng_seed: RngSeed::Fixed(46), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn walkthroughs_follow_the_model(gestures in prop::collection::vec((prop::bool::weighted(0.3), gesture()), 0..80)) {
        check(Kind::Walkthrough, &gestures)?;
    }

    #[test]
    fn tables_follow_the_model(gestures in prop::collection::vec((prop::bool::weighted(0.3), gesture()), 0..80)) {
        check(Kind::Table, &gestures)?;
    }
}
