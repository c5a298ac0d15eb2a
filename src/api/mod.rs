//! The JavaScript package, which runs simulations without the page. `docs/reference/api.md` documents it.
//!
//! Arguments and results are plain data, and all input passes the shared validator. A 64-bit number is a decimal string
//! within an object, and a `bigint` on its own. Every call either succeeds completely, or throws and changes nothing.
//!
//! Each `…Value` type is a JavaScript value with a TypeScript annotation. The matching Rust types are in `shapes`.

mod causes;
mod cluster;
mod errors;
mod experimenting;
mod hunting;
mod log_shapes;
mod reasons;
mod shapes;
mod tracing;

use crate::executor::NEVER;
use crate::explain::{Question, explain};
use crate::raft::ReplicaId;
use crate::report::{code_and_args, costs, export, pending, wording};
use crate::scenario::{Code, Run, command_from_wire, command_to_wire, link, read_json, run_to_wire, v1};
use crate::session::{Condition, Difference, Search, Session};
use crate::sim::{Command, EventName, inputs_of};
use crate::text::STABLE;
use errors::{act_error, error, input_error, link_error};
use js_sys::{BigInt, JSON};
use reasons::{notes, rejection_code};
use serde::Serialize;
use serde::de::DeserializeOwned;
use shapes::{Asked, Costs, Differs, Digest, Done, Led, Line, Options, Pending, Reason, Said, Stopped, Violated};
use wasm_bindgen::prelude::*;

/// The default for the maximum number of events in one call of `run`.
const DEFAULT_RUN_EVENTS_MAX: u64 = 1_000_000;
/// The maximum number of pending events, steps or log entries that one call returns.
const LIST_MAX: usize = 10_000;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = include_str!("types.d.ts");

#[wasm_bindgen]
extern "C" {
    /// `Scenario`
    #[wasm_bindgen(typescript_type = "Scenario")]
    pub type ScenarioValue;
    /// `Command`
    #[wasm_bindgen(typescript_type = "Command")]
    pub type CommandValue;
    /// `bigint | number | string`
    #[wasm_bindgen(typescript_type = "Whole")]
    pub type Whole;
    /// `Options`
    #[wasm_bindgen(typescript_type = "Options")]
    pub type OptionsValue;
    /// `Asked`
    #[wasm_bindgen(typescript_type = "Asked")]
    pub type QuestionValue;
    /// `State`
    #[wasm_bindgen(typescript_type = "State")]
    pub type StateValue;
    /// `Pending[]`
    #[wasm_bindgen(typescript_type = "Pending[]")]
    pub type PendingValue;
    /// `Line[]`
    #[wasm_bindgen(typescript_type = "Line[]")]
    pub type LinesValue;
    /// `Said`
    #[wasm_bindgen(typescript_type = "Said")]
    pub type SaidValue;
    /// `Reason`
    #[wasm_bindgen(typescript_type = "Reason")]
    pub type ReasonValue;
    /// `Costs`
    #[wasm_bindgen(typescript_type = "Costs")]
    pub type CostsValue;
    /// `Done`
    #[wasm_bindgen(typescript_type = "Done")]
    pub type DoneValue;
    /// `Violated[]`
    #[wasm_bindgen(typescript_type = "Violated[]")]
    pub type ViolatedValue;
    /// `Digest`
    #[wasm_bindgen(typescript_type = "Digest")]
    pub type DigestValue;
    /// `Stopped`
    #[wasm_bindgen(typescript_type = "Stopped")]
    pub type StoppedValue;
    /// `Differs | null`
    #[wasm_bindgen(typescript_type = "Differs | null")]
    pub type DiffersValue;
}

/// Deserializes plain data through JSON text, in which a `bigint` becomes a decimal string. The shared JSON reader and
/// its limits then reject input that is too deep, too long or misspelt. A cyclic value fails the conversion to JSON.
fn from_js<T: DeserializeOwned>(path: &str, value: &JsValue) -> Result<T, JsValue> {
    read_json(path, &json_text(path, value)?).map_err(|error| input_error(&error))
}

fn json_text(path: &str, value: &JsValue) -> Result<String, JsValue> {
    let mut replacer = |_, value: JsValue| {
        // JSON would turn NaN and the infinities into `null`.
        if value.as_f64().is_some_and(|number| !number.is_finite()) {
            return Err(JsError::new("expected a number"));
        }
        let text = value.dyn_ref::<BigInt>().and_then(|bigint| bigint.to_string(10).ok());
        Ok(Some(text.map_or(value, Into::into)))
    };
    let text = JSON::stringify_with_replacer_func(value, &mut replacer, None).ok().and_then(|text| text.as_string());
    text.ok_or_else(|| error(Code::Shape.name(), path, "expected JSON-compatible data"))
}

/// Serializes a value as plain data: objects, arrays, strings, and numbers that JavaScript represents exactly.
fn to_js<T: Serialize, V: JsCast>(value: &T) -> Result<V, JsValue> {
    let serializer = serde_wasm_bindgen::Serializer::json_compatible();
    Ok(value
        .serialize(&serializer)
        .map_err(|problem| error(Code::Range.name(), "", &problem.to_string()))?
        .unchecked_into())
}

/// The error for index 0 in a protocol whose indexes start at 1.
fn zero_index_error() -> JsValue {
    error(Code::Range.name(), "offset", "log indexes start at 1")
}

/// Converts a node number, counted from 1, to its id. `path` names the argument in the error.
fn replica_id(path: &str, number: u32, node_count: u8) -> Result<ReplicaId, JsValue> {
    let id = number.checked_sub(1).and_then(|id| u8::try_from(id).ok()).filter(|&id| id < node_count);
    id.map(ReplicaId).ok_or_else(|| error(Code::NoSuch.name(), path, &format!("there is no node {number}")))
}

/// A simulated cluster, with its network and its virtual clock.
#[wasm_bindgen]
pub struct Simulation {
    session: Session,
}

#[wasm_bindgen]
impl Simulation {
    /// Opens a scenario at its saved position. Without a scenario, creates five Raft nodes before their first election.
    /// They are the cluster of the page's sandbox.
    ///
    /// Throws a `RaftwerkError` if the scenario is invalid. The error's `path` names the field.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: Option<ScenarioValue>) -> Result<Self, JsValue> {
        let scenario_value = scenario.map(JsValue::from).filter(|value| !value.is_undefined() && !value.is_null());
        let run = match scenario_value {
            Some(value) => {
                Run::read("scenario", &json_text("scenario", &value)?).map_err(|error| input_error(&error))?
            }
            None => Run::newcomer(),
        };
        Self::from_run(run)
    }

    /// Opens the run in a shared link, given as a full URL or as the fragment after its `#`.
    ///
    /// Throws a `RaftwerkError` if the link is invalid or contains no run.
    #[wasm_bindgen(js_name = fromLink)]
    pub fn from_link(address: &str) -> Result<Simulation, JsValue> {
        let run = Run::from_link(link::fragment_of(address)).map_err(|problem| link_error(&problem))?;
        let run = run.ok_or_else(|| error("empty", "", "the URL has no fragment, so it contains no run"))?;
        Self::from_run(run)
    }

    /// Checks whether opening a link or a scenario reproduced the run that was shared. Returns `null` if it did, and
    /// otherwise where the replay was first found to differ.
    pub fn difference(&self) -> Result<DiffersValue, JsValue> {
        to_js(&self.session.difference().map(|difference| match difference {
            Difference::Command(index) => Differs { command: u32::try_from(index).ok() },
            Difference::Moment => Differs { command: None },
        }))
    }

    /// Lists the pending events in the order in which they will run, up to 10,000.
    pub fn pending(&self) -> Result<PendingValue, JsValue> {
        let (pending_events, _) = pending(&self.session, LIST_MAX);
        let events = pending_events.into_iter().map(|item| Pending {
            name: item.name.to_string(),
            at_us: v1::Big(item.at_us),
            text: item.text,
            node: v1::display_number(item.name.place()),
            from: if let EventName::Delivery { from, .. } = item.name { Some(v1::display_number(from)) } else { None },
            number: item.name.number(),
            run_now: command_to_wire(Command::RunNow { event: item.name }),
        });
        to_js(&events.collect::<Vec<_>>())
    }

    /// Runs the next event or, given a name from `pending()`, runs that event now. Returns false if no event is
    /// pending, or if the run has reached its limit on events.
    ///
    /// Throws a `RaftwerkError` if no event with that name is pending, or if that event cannot run now.
    pub fn step(&mut self, name: Option<String>) -> Result<bool, JsValue> {
        let Some(name) = name else { return Ok(self.session.step()) };
        let events = self.session.sim().pending();
        let event = events.into_iter().map(|event| event.name).find(|event| event.to_string() == name);
        let event =
            event.ok_or_else(|| error(Code::NoSuch.name(), "name", &format!("no event “{name}” is pending")))?;
        self.act(Command::RunNow { event })?;
        Ok(true)
    }

    /// Goes back by one event.
    #[wasm_bindgen(js_name = stepBack)]
    pub fn step_back(&mut self) {
        self.session.step_back();
    }

    /// Runs until it reaches a time, a number of events or a condition. It also stops if a safety property is violated
    /// or no event is left. Returns the reason for stopping and the number of events that ran.
    ///
    /// Throws a `RaftwerkError` if an option is invalid.
    pub fn run(&mut self, options: Option<OptionsValue>) -> Result<StoppedValue, JsValue> {
        let options_value = options.map(JsValue::from).filter(|value| !value.is_undefined() && !value.is_null());
        let options: Options =
            options_value.map_or_else(|| Ok(Options::default()), |given| from_js("options", &given))?;
        let until_us = options.until.map_or(NEVER, |until| until.0);
        let events_max = options.max_events.map_or(DEFAULT_RUN_EVENTS_MAX, u64::from);
        let condition = options.condition.map(|condition| self.validated_condition(condition)).transpose()?;
        let start_position = self.session.position();
        let violations_before = self.session.sim().violations().len();
        let reason = loop {
            if condition.is_some_and(|condition| self.session.holds(condition, start_position)) {
                break "condition";
            }
            if self.session.position() - start_position >= events_max {
                break "events";
            }
            if until_us != NEVER && self.session.next_due_us() > until_us {
                self.session.set_playhead(until_us.max(self.session.playhead_us()));
                break "time";
            }
            // Run one event. For speed, `step_unseen` does not retain its trace.
            let search_status = match condition {
                Some(condition) => self.session.search(condition, start_position, 1),
                None if self.session.step_unseen() => Search::Going,
                None => Search::Ended,
            };
            if self.session.sim().violations().len() > violations_before {
                break "violation";
            }
            match search_status {
                Search::Found => break "condition",
                Search::Ended => break "end",
                Search::Going => {}
            }
        };
        // Rebuild the traces of the latest steps, which the loop did not retain.
        self.session.look_back();
        to_js(&Stopped { reason, events: v1::Big(self.session.position() - start_position) })
    }

    /// Applies a command, such as a crash or a client's write, and discards any events after the current position. If a
    /// node rejects the request, the result's `refused` gives the reason.
    ///
    /// Throws a `RaftwerkError` if the command is invalid or cannot be applied in this state. The simulation is then
    /// unchanged.
    pub fn apply(&mut self, command: CommandValue) -> Result<DoneValue, JsValue> {
        let action = command_from_wire(&from_js("command", &command)?).map_err(|error| input_error(&error))?;
        self.act(action)?;
        let (trace, is_unfinished) = (self.session.last_step(), self.session.is_open());
        // The node may also have handled, and rejected, a request that was already queued.
        let own_input = inputs_of(trace).into_iter().find(|input| input.is_trigger).unwrap_or_default();
        let explanation = explain(&own_input.events, is_unfinished);
        to_js(&Done {
            text: wording::plain(&self.session, &wording::describe(&self.session, trace, is_unfinished)),
            refused: explanation.rejection.map(|(_, why)| rejection_code(&why)),
            notes: notes(&self.session, trace),
        })
    }

    /// Makes node `of` start an election, and runs until it is the leader. Virtual time advances meanwhile.
    ///
    /// Throws a `RaftwerkError` with the reason if the node is not elected. The simulation is then unchanged.
    pub fn elect(&mut self, of: u32) -> Result<(), JsValue> {
        let id = replica_id("node", of, self.session.sim().replicas())?;
        self.session.try_moves(|session| {
            let timeout = session.sim().campaign(id).map(|event| Command::RunNow { event });
            if timeout.is_none_or(|command| session.act_in_place(command).is_ok()) && session.finish_election(id) {
                return Ok(());
            }
            let reason = wording::plain(session, &wording::answer(session, Question::WhyNotElected { replica: id }));
            Err(error(Code::CannotBeDone.name(), "node", &format!("it did not win this election. {reason}")))
        })
    }

    /// Goes backward or forward to a position. A position beyond `length()` is treated as `length()`.
    ///
    /// Throws a `RaftwerkError` if the position is not a non-negative integer.
    pub fn seek(&mut self, position: Whole) -> Result<(), JsValue> {
        let shapes::Whole(step) = from_js("position", &position)?;
        self.session.seek(step.min(self.session.length()));
        Ok(())
    }

    /// The current position, which is the number of events that have run.
    #[must_use]
    pub fn position(&self) -> u64 {
        self.session.position()
    }

    /// The furthest position that the run has reached. It exceeds `position()` after you go back.
    #[must_use]
    pub fn length(&self) -> u64 {
        self.session.length()
    }

    /// The current virtual time, in microseconds.
    #[must_use]
    pub fn now(&self) -> u64 {
        self.session.playhead_us()
    }

    /// Lists the events numbered `from` to `to`, inclusive. Events count from 1, so an event's number is the position
    /// after it. A negative `from` counts back: `trace(-3, to)` returns the three events that end with `to`.
    ///
    /// Throws a `RaftwerkError` if a position is not an integer, or if the range exceeds 10,000 events.
    pub fn trace(&self, from: Whole, to: Whole) -> Result<LinesValue, JsValue> {
        let (first_step, last_step) = self.read_step_range(&from, &to)?;
        to_js(&self.trace_lines(first_step, last_step))
    }

    /// Describes the event that led to a position, with the protocol rule that it followed.
    ///
    /// Throws a `RaftwerkError` unless the position is between 1 and `length()`.
    pub fn explain(&self, position: Whole) -> Result<SaidValue, JsValue> {
        let shapes::Whole(step) = from_js("position", &position)?;
        let mut explanation = None;
        if (1..=self.session.length()).contains(&step) {
            self.session.visit_traces(step, step, &mut |_, trace| {
                let sentence = wording::describe(&self.session, trace, false);
                explanation = Some(Said {
                    text: wording::plain(&self.session, &sentence),
                    reference: sentence.reference,
                    rule: wording::rule(&self.session, trace),
                    notes: notes(&self.session, trace),
                });
            });
        }
        let explanation =
            explanation.ok_or_else(|| error(Code::Range.name(), "position", "no step ends at that position"))?;
        to_js(&explanation)
    }

    /// Answers a question about the current state: why an entry is not committed, why a node is not elected, or why no
    /// node is.
    ///
    /// Throws a `RaftwerkError` if the question is invalid, for example if it names a node that does not exist.
    pub fn ask(&self, question: QuestionValue) -> Result<ReasonValue, JsValue> {
        let (node_count, first_index) = (self.session.sim().replicas(), wording::words(&self.session).first);
        let question = match from_js::<Asked>("question", &question)? {
            Asked::WhyNotCommitted { offset } => {
                Question::WhyNotCommitted { offset: offset.0.checked_sub(first_index).ok_or_else(zero_index_error)? }
            }
            Asked::WhyNotElected { node: number } => {
                Question::WhyNotElected { replica: replica_id("node", number, node_count)? }
            }
            Asked::WhyNobodyElected => Question::WhyNobodyElected,
        };
        let sentence = wording::answer(&self.session, question);
        let (code, mut args) = code_and_args(&wording::answer_code(&self.session, question));
        // This argument is an offset from 0, and callers expect the protocol's own numbering.
        if let Some(epoch_start) = args.get_mut("epoch_start") {
            *epoch_start = (epoch_start.as_u64().unwrap_or(0) + first_index).into();
        }
        to_js(&Reason { code, args, text: wording::plain(&self.session, &sentence), reference: sentence.reference })
    }

    /// Returns the number of messages sent, each node's time as leader, and the time without a leader. It counts from
    /// the virtual time `since`, in microseconds, or from the start.
    ///
    /// Throws a `RaftwerkError` if `since` is not a non-negative integer.
    pub fn costs(&self, since: Option<Whole>) -> Result<CostsValue, JsValue> {
        let since = since.map_or(Ok(0), |since| from_js::<shapes::Whole>("since", &since).map(|since| since.0))?;
        let costs = costs(&self.session, since);
        // A category of messages that the protocol lacks has an empty name, and is left out.
        let category_names = STABLE.for_run(self.session.sim()).terminology().traffic;
        let sent_counts = category_names
            .into_iter()
            .zip(costs.sent.map(|(_, count)| count))
            .filter(|(name, _)| !name.is_empty())
            .collect();
        let leadership_times = costs.led.into_iter().map(|(id, us)| Led { node: id.0 + 1, us: v1::Big(us) }).collect();
        to_js(&Costs { sent: sent_counts, led: leadership_times, nobody_us: v1::Big(costs.leaderless_us) })
    }

    /// Lists the violations of safety properties so far.
    pub fn violations(&self) -> Result<ViolatedValue, JsValue> {
        let stable_phrases = STABLE.for_run(self.session.sim());
        let violations = self.session.sim().violations().iter().map(|violation| {
            let (property, _meaning) = stable_phrases.property(violation.property);
            let text = wording::plain(&self.session, &wording::violation(&self.session, violation));
            Violated { property, step: v1::Big(violation.step), node: violation.replica.0 + 1, text }
        });
        to_js(&violations.collect::<Vec<_>>())
    }

    /// Returns three hashes for comparing runs: of the current state, of the protocol's behaviour, and of the whole
    /// run.
    pub fn digest(&self) -> Result<DigestValue, JsValue> {
        let digests = self.session.digests();
        let to_hex = |digest: u64| format!("{digest:016x}");
        to_js(&Digest { state: to_hex(digests.state), protocol: to_hex(digests.protocol), run: to_hex(digests.run) })
    }

    /// Returns the run as a scenario that opens at the current position.
    pub fn scenario(&self) -> Result<ScenarioValue, JsValue> {
        to_js(&run_to_wire(&self.session.run()))
    }

    /// Returns a URL that opens the run at the current position. `base` is the address of the page, by default
    /// `https://raftwerk.example/`.
    #[must_use]
    pub fn link(&self, base: Option<String>) -> String {
        let base = base.unwrap_or_else(|| "https://raftwerk.example/".into());
        let base = base.split('#').next().unwrap_or_default();
        let run: Run = self.session.run();
        format!("{base}#{}", run.to_link())
    }

    /// Returns the events numbered `from` to `to` as the text of a Mermaid sequence diagram. A negative `from` counts
    /// back from `to`. Mermaid renders the text only if it is within its setting `maxTextSize`, by default 50,000.
    ///
    /// Throws a `RaftwerkError` if a position is not an integer, or if the range exceeds 10,000 events.
    pub fn mermaid(&self, from: Whole, to: Whole) -> Result<String, JsValue> {
        let (first_step, last_step) = self.read_step_range(&from, &to)?;
        Ok(export::mermaid(&self.session, first_step, last_step))
    }
}

impl Simulation {
    fn from_run(run: Run) -> Result<Self, JsValue> {
        Ok(Self { session: Session::from_run(run).map_err(|error| input_error(&error))? })
    }

    /// Performs an action. The package has no branches or undo, so it first discards those of the session.
    fn act(&mut self, command: Command) -> Result<(), JsValue> {
        self.session.act_in_place(command).map_err(|error| act_error(&self.session, &error))
    }

    /// Validates a condition, and converts its indexes from the protocol's numbering to offsets.
    fn validated_condition(&self, condition: Condition) -> Result<Condition, JsValue> {
        if !condition.suits(self.session.sim().replicas()) {
            return Err(error(Code::NoSuch.name(), "condition", "there is no such node"));
        }
        condition.counted_from(wording::words(&self.session).first).ok_or_else(zero_index_error)
    }

    /// Reads the first and last step of a range. A negative start counts back from the last step.
    fn read_step_range(&self, from: &JsValue, to: &JsValue) -> Result<(u64, u64), JsValue> {
        let shapes::Whole(last_step) = from_js("to", to)?;
        let first_step = match from.as_f64().filter(|number| *number < 0.0 && number.fract() == 0.0) {
            #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a whole number above 0")]
            Some(negative_count) => last_step.saturating_add(1).saturating_sub(-negative_count as u64),
            None => from_js::<shapes::Whole>("from", from)?.0,
        };
        if last_step.saturating_sub(first_step) >= LIST_MAX as u64 {
            let message = format!("at most {LIST_MAX} steps can be returned per call");
            return Err(error(Code::TooMuch.name(), "to", &message));
        }
        Ok((first_step, last_step))
    }

    fn trace_lines(&self, first_step: u64, last_step: u64) -> Vec<Line> {
        let mut kinds_and_notes = Vec::new();
        self.session.visit_traces(first_step, last_step, &mut |_, trace| {
            kinds_and_notes.push((export::step_kind(trace), notes(&self.session, trace)));
        });
        let lines = export::lines(&self.session, first_step, last_step);
        // A run with changed rules starts with a notice, which is not a step.
        lines
            .into_iter()
            .filter(|line| line.step > 0)
            .zip(kinds_and_notes)
            .map(|(line, (kind, notes))| Line {
                step: v1::Big(line.step),
                at_us: v1::Big(line.at_us),
                kind,
                text: line.text,
                reference: line.reference,
                notes,
            })
            .collect()
    }
}
