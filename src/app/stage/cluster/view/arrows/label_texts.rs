//! The possible texts of an arrow's label, from the longest to the shortest. Details are dropped for lack of space, but
//! the name of an RPC is never cut.
//!
//! They are derived from [`Flight::says`], which has the RPC and its term, such as `RequestVote t2`. A response has a
//! second line with a check mark or a cross, and its outcome. [`Flight::is_no`] marks a rejection.
//!
//! A vote and its request name their candidate, so that rivals can be told apart without colour.

use crate::app::stage::cluster::view::messages::{Flight, MessageStyle};
use crate::app::stage::cluster::view::scene::Scene;
use crate::label;
use std::rc::Rc;

const APPEND_ENTRIES: &str = "AppendEntries";
const PRE_VOTE: &str = "PreVote";
const VOTE_REQUESTS: [&str; 3] = ["RequestVote", "Vote", PRE_VOTE];

pub struct LabelTexts {
    /// The possible texts, longest first. An empty one stands for a label with only the mark.
    pub texts: Vec<String>,
    /// The check mark or cross of a response.
    pub mark: String,
    /// Whether the message is a vote or a request for one, whose longer texts say for which node.
    pub names_candidate: bool,
}

/// Whether two requests are copies of one broadcast, and are alike in whether they were lost, held or manipulated.
pub fn is_same_broadcast(flight: &Flight, other: &Flight) -> bool {
    let broadcast_key = |flight: &Flight| {
        (flight.from, flight.flight_us.0, flight.lost.is_some(), flight.held.is_some(), flight.is_touched)
    };
    matches!(flight.manner, MessageStyle::REQUEST | MessageStyle::HEARTBEAT)
        && broadcast_key(flight) == broadcast_key(other)
        && flight.says == other.says
}

/// Adds the number of arrows that share a label, as in "RequestVote ×4".
pub fn with_count(title: &str, copies: usize) -> String {
    if copies > 1 { format!("{title} ×{copies}") } else { title.to_owned() }
}

pub fn without_count(title: &str) -> &str {
    title.split_once(" ×").map_or(title, |(name, _)| name)
}

/// The texts for a request, such as "RequestVote for 3?" and then "RequestVote". The longest includes the term if some
/// node is already in a later one.
fn request_texts(flight: &Flight, scene: &Scene) -> Vec<String> {
    // An empty AppendEntries is called a heartbeat, unless another one on screen is labelled with the name of the RPC.
    let is_append_request =
        |other: &Rc<Flight>| other.manner == MessageStyle::REQUEST && other.says.starts_with(APPEND_ENTRIES);
    if flight.manner == MessageStyle::HEARTBEAT && !scene.flights.iter().any(is_append_request) {
        return vec![label!("arrow-heartbeat")];
    }
    // Cut off the entries in brackets, because they are drawn on the arrow.
    let title = flight.says.split(" [").next().unwrap_or_default();
    // A term is written `t2`, or `e2` for an epoch in KRaft.
    let is_term = |word: &str| word.strip_prefix(['t', 'e']).is_some_and(|text| text.parse::<u32>().is_ok());
    let rpc_name =
        title.rsplit_once(' ').filter(|(_, last_word)| is_term(last_word)).map_or(title, |(rpc_name, _)| rpc_name);
    let is_stale = scene.nodes.iter().any(|node| node.term > flight.term);
    let names = is_stale.then_some(title).into_iter().chain([rpc_name]).map(str::to_owned);
    let Some(candidate_name) = candidate_label(flight, scene) else { return names.collect() };
    // Where the name and the candidate do not both fit, the candidate matters more only if it has a rival.
    let has_rival = scene.nodes.iter().any(|other| other.id != flight.from && other.votes.is_some());
    let shorter_texts = if has_rival {
        vec![
            label!("arrow-vote-request", vote = vote_name(flight), node = candidate_name),
            label!("arrow-short-request", node = candidate_name),
        ]
    } else {
        vec![rpc_name.to_owned()]
    };
    names
        .map(|rpc_name| label!("arrow-request-for", request = rpc_name, node = candidate_name))
        .chain(shorter_texts)
        .collect()
}

fn vote_name(flight: &Flight) -> String {
    if flight.says.starts_with(PRE_VOTE) { label!("callout-pre-vote") } else { label!("callout-vote") }
}

/// The label of the node that a vote or a pre-vote is for.
fn candidate_label<'a>(flight: &Flight, scene: &'a Scene) -> Option<&'a str> {
    let rpc_name = flight.says.split([' ', '\n']).next()?;
    let candidate_id = if flight.manner == MessageStyle::REQUEST { flight.from } else { flight.to };
    let node = scene.nodes.iter().find(|node| node.id == candidate_id).filter(|_| VOTE_REQUESTS.contains(&rpc_name))?;
    Some(&node.label)
}

/// The texts for a response to a candidate, such as "vote for 3", then "for 3", and then only the mark.
fn vote_outcomes(flight: &Flight, candidate_name: &str) -> Vec<String> {
    let vote_word = vote_name(flight);
    let message_ids =
        if flight.is_no { ["arrow-no-vote-for", "arrow-not-for"] } else { ["arrow-vote-for", "arrow-for"] };
    let [long_text, short_text] =
        message_ids.map(|message_id| label!(message_id, vote = vote_word.as_str(), node = candidate_name));
    vec![long_text, short_text, String::new()]
}

impl LabelTexts {
    /// The texts for one message.
    pub fn new(flight: &Flight, scene: &Scene, labelled_flights: &[Rc<Flight>]) -> Self {
        let (mut texts, mut mark) = if let Some((_, outcome)) = flight.says.split_once('\n') {
            let (mark, text) = outcome.split_once(' ').unwrap_or((outcome, ""));
            // An outcome in brackets is the range of offsets that a response carries.
            let range = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
            let text = range.map_or_else(|| text.to_owned(), |range| label!("arrow-offsets", range = range));
            // Of several identical routine responses, only the first gets a text. The others show just their mark.
            let is_routine = flight.says.starts_with(APPEND_ENTRIES) && !flight.is_no || flight.is_quiet;
            let is_repeated = is_routine && labelled_flights.iter().any(|other| other.says == flight.says);
            let short_rejection = flight.is_no.then(|| label!("arrow-rejected"));
            let non_vote_texts =
                || (!is_repeated).then_some(text).into_iter().chain(short_rejection).chain([String::new()]).collect();
            (
                candidate_label(flight, scene)
                    .map_or_else(non_vote_texts, |candidate_name| vote_outcomes(flight, candidate_name)),
                mark,
            )
        } else {
            (request_texts(flight, scene), "")
        };
        // A held or lost message says so instead of showing a mark, as in "AppendEntries · lost".
        if let Some(status) = flight.held.map(|_| label!("arrow-held")).or(flight.lost.map(|_| label!("arrow-lost"))) {
            texts = texts.iter().filter(|text| !text.is_empty()).map(|text| format!("{text} · {status}")).collect();
            texts.push(status);
            mark = "";
        }
        texts.dedup();
        Self { texts, mark: mark.to_owned(), names_candidate: candidate_label(flight, scene).is_some() }
    }
}
