//! A link and a reload open the screen that the sender saw.

use super::tab::{BrowserTab, Random};
use crate::app::common::view::options::RunOption;
use crate::app::panels::protocol_view::model::contents::Widths;
use crate::app::panels::share::model::run_files::RunFile;
use crate::app::panels::why::model::WhyMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::Place;
use crate::app::shell::model::slide::Slide;
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::comparison::ComparisonTarget;
use crate::app::stage::run::model::effect::{Effect, NoteEdit};
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::toolbar::{NodeTool, ToolbarMsg};
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::app::stage::saved_runs::model::current::{CurrentRun, RunsMsg};
use crate::app::stage::saved_runs::model::store;
use crate::raft::{Family, ReplicaId};
use crate::scenario::link::LinkError;
use crate::seeds::seeds;
use crate::sim::Command;

const DELIVER_ALL: Effect = Effect::Toolbar(ToolbarMsg::DeliverAll);
const STEP: Effect = Effect::Playback(PlaybackMsg::Step { is_event: false });

fn elect(tab: &mut BrowserTab, node: ReplicaId) {
    tab.play(Effect::Act(ClusterAction::TimeOut(node)));
    tab.play(DELIVER_ALL);
}

fn press_at_random(tab: &mut BrowserTab, random: &mut Random) {
    let node = ReplicaId(random.pick(&[0, 1, 2, 3, 4]));
    let effects = [
        Effect::Toolbar(ToolbarMsg::Use(NodeTool::Write)),
        Effect::Toolbar(ToolbarMsg::Use(NodeTool::Read)),
        Effect::Toolbar(ToolbarMsg::DropAll),
        Effect::Toolbar(ToolbarMsg::Heal),
        Effect::Act(ClusterAction::Crash(node)),
        Effect::Act(ClusterAction::TimeOut(node)),
        Effect::Act(ClusterAction::Partition { nodes: [node].into_iter().collect(), with_client: false }),
        Effect::Playback(PlaybackMsg::Back { is_event: false }),
        DELIVER_ALL,
        DELIVER_ALL,
        STEP,
        STEP,
    ];
    tab.play(random.pick(&effects));
    tab.send(Effect::Toolbar(ToolbarMsg::Dismiss));
}

fn open_at_random(tab: &mut BrowserTab, random: &mut Random) {
    let node = ReplicaId(random.pick(&[0, 1, 2, 3, 4]));
    let session = tab.page().session().unwrap();
    let other_branch = session.branches().into_iter().find(|branch| !branch.is_current).map(|branch| branch.id);
    let compare = |target| Effect::Branches(BranchMsg::Compare(target)).into();
    let messages: [PageMsg; 13] = [
        PageMsg::Why(WhyMsg::Open),
        PageMsg::Why(WhyMsg::Open),
        Effect::Playback(PlaybackMsg::GoToStep(session.position() / 2)).into(),
        Effect::View(ViewMsg::Select(Some(Selected::Node(node)))).into(),
        Effect::View(ViewMsg::ToggleProtocolView).into(),
        Effect::Show(Overlay::Details(Selected::Node(node))).into(),
        Effect::Show(Overlay::Network).into(),
        Effect::Show(Overlay::Membership).into(),
        Effect::Show(Overlay::Branches).into(),
        Effect::ShowDisk(random.pick(&[None, Some(node)])).into(),
        compare(Some(ComparisonTarget::Protocol)),
        compare(other_branch.map(ComparisonTarget::Branch)),
        compare(other_branch.map(ComparisonTarget::Branch)),
    ];
    tab.play(random.pick(&messages));
}

/// Each part of the screen, with its name.
fn screen(tab: &BrowserTab) -> Vec<(&'static str, String)> {
    let (page, source) = (tab.page(), tab.page().source());
    let session = page.session().unwrap();
    let question = page.explanation().map(|open| (open.investigation.chain.topic, open.inquiry.session().position()));
    let disk_node = page.view_state.disk_node.filter(|_| page.view_state.overlay() == Overlay::Disks);
    vec![
        ("moment", format!("{:?}", (session.position(), session.playhead_us(), session.digests()))),
        (
            "panel",
            format!(
                "{:?}",
                (
                    page.view_state.overlay(),
                    page.view_state.subject(),
                    page.view_state.is_protocol_view,
                    disk_node,
                    question
                )
            ),
        ),
        ("picture", format!("{:?}", page.scene)),
        ("receipt", format!("{:?}", source.request_receipt())),
        ("callout", format!("{:?}", page.callout)),
        ("headline", page.source().narration().unwrap().headline.plain(&[])),
        ("comparison", format!("{:?}", (page.compared_scene(), source.side_headlines(), source.differences()))),
    ]
}

fn assert_screen(tab: &mut BrowserTab, expected: &[(&str, String)], case: &str) {
    tab.play(PageMsg::Tick(0.0));
    for ((part, actual), (_, expected)) in screen(tab).iter().zip(expected) {
        assert_eq!(actual, expected, "{part}, {case}");
    }
}

fn share(tab: &mut BrowserTab, note: &str) -> String {
    tab.send(Effect::Show(Overlay::Share));
    tab.send(Effect::EditNote(NoteEdit::Text(note.to_owned())));
    tab.shared()
}

#[test]
fn a_link_and_a_reload_give_the_same_moment_panel_and_picture() {
    for seed in seeds(200) {
        let random = &mut Random::new(seed);
        let mut sender = BrowserTab::sandbox();
        sender.send(PageMsg::SwitchProtocol(random.pick(&Family::ALL)));
        elect(&mut sender, ReplicaId(0));
        (0..random.pick(&[2, 6, 12])).for_each(|_| press_at_random(&mut sender, random));
        (0..random.pick(&[0, 1, 2, 3])).for_each(|_| open_at_random(&mut sender, random));
        let expected = screen(&sender);
        let address = sender.address().to_owned();
        assert_screen(&mut BrowserTab::open(&address), &expected, &format!("seed {seed}: the address {address}"));
        if random.pick(&[false, true]) {
            sender.reload();
            assert_screen(&mut sender, &expected, &format!("seed {seed}: the sender's reload"));
        }
        // *Why?* would hide the second run of a comparison, so *Share* leaves it out.
        let expected = match sender.page().why_parameter().filter(|_| sender.page().compared_run.is_some()) {
            Some(question) => {
                let mut without_why = BrowserTab::open(&address.replace(&format!("why={question}"), ""));
                without_why.play(PageMsg::Tick(0.0));
                screen(&without_why)
            }
            None => expected,
        };
        for note in ["", "Look at this."] {
            let link = share(&mut sender, note);
            let mut recipient = BrowserTab::open(&link);
            assert_screen(&mut recipient, &expected, &format!("seed {seed}: {link}"));
            recipient.reload();
            assert_screen(&mut recipient, &expected, &format!("seed {seed}: a reload of {link}"));
            let shown_note = recipient.page().context().shown_note().map(|chapter| chapter.text.as_str());
            assert_eq!(shown_note.unwrap_or_default(), note, "seed {seed}");
        }
    }
}

fn failover_with(text: &str) -> BrowserTab {
    let mut sender = BrowserTab::sandbox();
    elect(&mut sender, ReplicaId(0));
    sender.crash(1);
    let moment = sender.page().session().unwrap().position();
    elect(&mut sender, ReplicaId(3));
    sender.send(Effect::Playback(PlaybackMsg::GoToStep(moment)));
    BrowserTab::open(&share(&mut sender, text))
}

#[test]
fn a_reload_while_watching_keeps_the_shared_moment() {
    for (text, pauses) in
        ["", "Predict the winner.", "Who wins?"].into_iter().flat_map(|text| [(text, false), (text, true)])
    {
        let mut recipient = failover_with(text);
        let (expected, was_hidden) = (screen(&recipient), recipient.page().context().withholds_controls());
        recipient.send(Effect::WatchFromStart);
        while recipient.page().session().unwrap().position() < 3 {
            recipient.send(PageMsg::Tick(250.0));
        }
        if pauses {
            recipient.send(Effect::Playback(PlaybackMsg::PlayPause));
        }
        recipient.reload();
        assert_screen(&mut recipient, &expected, text);
        assert_eq!(recipient.page().context().withholds_controls(), was_hidden);
        assert!(recipient.page().context().can_watch());
    }
}

#[test]
fn watching_stops_at_the_question_even_after_a_reload_at_its_answer() {
    let mut recipient = failover_with("Who wins?");
    let expected = screen(&recipient);
    recipient.play(Effect::Lesson(LessonMsg::Answer(None)));
    recipient.reload();
    recipient.send(Effect::BackToQuestion);
    assert!(recipient.page().context().can_watch());
    recipient.play(Effect::WatchFromStart);
    assert_screen(&mut recipient, &expected, "after watching");
}

#[test]
fn a_question_beside_a_comparison_hides_both_headlines_and_leaves_out_why() {
    let mut sender = BrowserTab::sandbox();
    elect(&mut sender, ReplicaId(0));
    sender.send(Effect::Branches(BranchMsg::Compare(Some(ComparisonTarget::Protocol))));
    sender.send(PageMsg::Why(WhyMsg::Open));
    let recipient = BrowserTab::open(&share(&mut sender, "Who leads in KRaft?"));
    assert!(recipient.page().compared_run.is_some() && recipient.page().explanation().is_none());
    assert!(recipient.page().context().has_open_question() && recipient.page().source().side_headlines().is_none());
}

#[test]
fn a_hosts_own_panel_and_compare_parameters_stay_and_a_damaged_branch_is_reported() {
    let link = super::tab::run_link(1);
    let mut tab = BrowserTab::open(&format!("?panel=left&compare=prices#{link}"));
    tab.send(STEP);
    assert!(tab.address().starts_with("?panel=left&compare=prices#") && tab.page().notice.is_none());

    let tab = BrowserTab::open(&format!("?compare={}#{link}", &link[..link.len() - 4]));
    assert!(tab.page().compared_run.is_none() && tab.page().notice_text().unwrap().0.contains("incomplete or damaged"));
}

/// A branch in which node 2 has crashed, compared with the original.
fn compared_branches() -> BrowserTab {
    let mut sender = BrowserTab::sandbox();
    elect(&mut sender, ReplicaId(0));
    sender.send(Effect::Playback(PlaybackMsg::GoToStep(2)));
    sender.crash(2);
    sender.send(Effect::Branches(BranchMsg::Compare(Some(ComparisonTarget::Branch(0)))));
    sender
}

#[test]
fn compared_branches_keep_their_names_and_no_name_is_in_the_query() {
    let mut sender = compared_branches();
    for (name, caption) in [("", "Branch 2 and Original"), ("Crash & burn #2", "Crash & burn #2 and Original")] {
        sender.send(Effect::Branches(BranchMsg::Name(1, name.to_owned())));
        let link = share(&mut sender, "");
        assert!(!link.split('#').next().unwrap().contains("Crash"), "{link}");
        let mut recipient = BrowserTab::open(&link);
        for _ in 0..2 {
            recipient.play(PageMsg::Tick(0.0));
            assert_eq!(recipient.page().source().caption().unwrap().text, caption, "{link}");
            recipient.reload();
        }
        let run = crate::scenario::Run::from_link(link.split_once('#').unwrap().1).unwrap().unwrap();
        assert_eq!(run.commands, sender.page().session().unwrap().commands());
    }
}

#[test]
fn a_picture_has_both_runs_and_their_results() {
    let mut sender = compared_branches();
    share(&mut sender, "");
    let slide = Slide::of(sender.page()).unwrap();
    assert_eq!(slide.text.headline, "Branch 2 and Original");
    assert_eq!(*slide.compared.unwrap().scene, *sender.page().compared_scene().unwrap());
    assert!(slide.differences.table.is_some());
}

#[test]
fn the_sentence_on_an_option_survives_a_link_and_a_reload() {
    let mut sender = BrowserTab::sandbox();
    elect(&mut sender, ReplicaId(0));
    elect(&mut sender, ReplicaId(3));
    sender.play(Effect::ToggleOption(RunOption::PreVote));
    let expected = screen(&sender);
    assert!(sender.page().source().differences().sentence.unwrap().starts_with("With PreVote"));
    sender.reload();
    assert_screen(&mut sender, &expected, "the sender's reload");
    assert_screen(&mut BrowserTab::open(&share(&mut sender, "")), &expected, "the link");
}

#[test]
fn share_says_what_the_link_leaves_out() {
    let mut sender = compared_branches();
    let omission = |tab: &BrowserTab| tab.page().sharing().unwrap().omission.unwrap_or_default();
    assert_eq!(omission(&sender), "");
    sender.send(Effect::Branches(BranchMsg::Compare(None)));
    assert!(omission(&sender).starts_with("The link and the HTML file leave out your other branch."));

    // These values do not compress.
    let write = |index: u64| Command::Append { replica: ReplicaId(0), key: 0, value: index.pow(5) % 999_983, count: 1 };
    (0..600).map(write).for_each(|command| sender.send(Effect::perform([command])));
    sender.send(Effect::Branches(BranchMsg::Switch(0)));
    sender.send(Effect::Branches(BranchMsg::Compare(Some(ComparisonTarget::Branch(1)))));
    assert_eq!(omission(&sender), "", "no server limits the length of a fragment");

    let mut long_branch = BrowserTab::open(&format!("#{}", super::tab::run_link(1))).page().session().unwrap().clone();
    long_branch.seek(200_001);
    long_branch.act(Command::Crash { replica: ReplicaId(0), keep_unflushed: false }).unwrap();
    long_branch.seek(40);
    long_branch.act(Command::Crash { replica: ReplicaId(1), keep_unflushed: false }).unwrap();
    sender.play(Effect::Runs(RunsMsg::OpenText(RunFile::AllBranches.texts(&long_branch).concat())));
    while sender.page().runs.is_replaying() {
        sender.send(PageMsg::Tick(10.0));
    }
    sender.send(Effect::Branches(BranchMsg::Compare(Some(ComparisonTarget::Branch(0)))));
    assert!(omission(&sender).ends_with("leaves out the comparison."));
}

fn query_of(url: &str) -> &str {
    url.split('#').next().unwrap()
}

#[test]
fn a_compared_run_never_reaches_the_host() {
    let mut sender = compared_branches();
    assert_eq!([query_of(&share(&mut sender, "")), query_of(sender.address())], ["?compare=fragment"; 2]);
    sender.go(Place::Help);
    assert_eq!(sender.address(), "?screen=help");
    sender.reload();
    sender.go(Place::Sandbox);
    assert!(sender.page().compared_run.is_some());
}

#[test]
fn a_link_with_the_compared_run_in_its_query_still_opens() {
    let link = share(&mut compared_branches(), "");
    let (fragment, compared_run) = link.split_once('#').unwrap().1.split_once("&compare=").unwrap();
    let old_link = format!("?compare={compared_run}#{fragment}");
    assert_eq!(screen(&BrowserTab::open(&old_link)), screen(&BrowserTab::open(&link)));

    let recipient = BrowserTab::open(query_of(&old_link));
    assert!(matches!(recipient.page().runs.current(), CurrentRun::InvalidLink(LinkError::Damaged)));
}

#[test]
fn a_comparison_that_is_cut_anywhere_is_reported_and_changes_no_saved_run() {
    let mut with_option = BrowserTab::sandbox();
    elect(&mut with_option, ReplicaId(0));
    with_option.play(Effect::ToggleOption(RunOption::PreVote));
    let mut owner = BrowserTab::sandbox();
    elect(&mut owner, ReplicaId(2));
    let saved_runs = |tab: &BrowserTab| {
        let load = |run: store::SavedRun| store::load(&run.id, &tab.storage).unwrap().0;
        store::list(&tab.storage).into_iter().map(load).collect::<Vec<_>>()
    };
    for link in [compared_branches(), with_option].map(|mut sender| share(&mut sender, "")) {
        for length in query_of(&link).len()..link.len() {
            let recipient = BrowserTab::with(owner.storage.copy().for_new_tab(), &link[..length]);
            let is_reported = match recipient.page().runs.current() {
                CurrentRun::InvalidLink(error) => *error == LinkError::Damaged,
                _ => recipient.page().notice_text().is_some_and(|(text, _)| text.contains("incomplete or damaged")),
            };
            assert!(is_reported && !recipient.page().context().has_comparison(), "{}", &link[..length]);
            assert_eq!(saved_runs(&recipient), saved_runs(&owner), "{}", &link[..length]);
        }
    }
}

#[test]
fn a_note_keeps_the_rules_of_the_last_event() {
    let mut sender = BrowserTab::sandbox();
    sender.send(Effect::View(ViewMsg::ToggleProtocolView));
    sender.play(STEP);
    let has_rules = |note| {
        let mut recipient = BrowserTab::open(&share(&mut sender, note));
        recipient.play(PageMsg::Tick(0.0));
        recipient.page().source().panel_contents(&|pane| pane == Pane::State, Widths::default()).inspection.is_some()
    };
    assert_eq!(["", "Look at this."].map(has_rules), [true, true]);
}

/// What a line of `screen-links.txt` records.
fn recorded_screen(tab: &BrowserTab) -> String {
    let page = tab.page();
    let position = page.session().unwrap().position();
    let panel = tab.app.route().view.get("panel").unwrap_or_default();
    let explained = page.explanation().map(|open| open.inquiry.session().position().to_string()).unwrap_or_default();
    let compared =
        page.compared_run.as_ref().map(|other| other.session().run().digest.unwrap().to_string()).unwrap_or_default();
    format!("position={position} panel={panel} explained={explained} compared={compared}")
}

#[test]
fn released_links_keep_their_panels_and_comparisons() {
    let golden = std::fs::read_to_string("tests/golden/screen-links.txt").unwrap();
    for (link, expected) in golden.lines().map(|line| line.split_once(' ').unwrap()) {
        assert_eq!(recorded_screen(&BrowserTab::open(link)), expected, "{link}");
    }
}
