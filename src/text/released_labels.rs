//! Structs of localised interface labels, which [`PageTexts::page`](super::PageTexts::page) returns.
//!
//! They exist only to keep the library's public API compatible; the page looks up its labels directly. Each field is
//! declared together with its value, in which `label` translates a Fluent id.

/// The label of an action in a menu, and the key that triggers it while the menu is open.
pub type ActLabel = (&'static str, char);

/// Declares each struct, and a constructor that gives every field the value after its `=`.
macro_rules! label_tables {
    ($label:ident; $(
        $(#[$table_doc:meta])*
        pub struct $table:ident { $($(#[$field_doc:meta])* pub $field:ident: $type:ty = $value:expr,)* }
    )*) => {$(
        $(#[$table_doc])*
        #[derive(Debug)]
        pub struct $table {
            $($(#[$field_doc])* pub $field: $type,)*
        }

        impl $table {
            pub(super) fn translated($label: &dyn Fn(&str) -> &'static str) -> Self {
                Self { $($field: $value,)* }
            }
        }
    )*};
}

label_tables! {
    label;

    /// The labels of the page's buttons and sections.
    pub struct PageLabels {
        pub name: &'static str = "Raftwerk",
        /// The accessible name of the cluster view.
        pub stage: &'static str = label("page-cluster-view"),
        /// The label of the client in the cluster view.
        pub client: &'static str = label("page-client"),
        pub play: &'static str = label("page-play"),
        pub pause: &'static str = label("page-pause"),
        /// The button that advances to the next change.
        pub step: &'static str = label("page-step"),
        /// The button that returns to the previous change.
        pub step_back: &'static str = label("page-step-back"),
        /// The button that opens the panel with a link to the moment.
        pub share: &'static str = label("page-share"),
        pub menu: &'static str = label("page-menu"),
        /// The button that opens the sequence diagram, the logs and the event lists.
        pub messages_and_logs: &'static str = label("page-messages-and-logs"),
        /// The button that heals a partition: a long label, and a short one for narrow layouts.
        pub mend: [&'static str; 2] = [label("page-heal-partition"), label("page-heal")],
        /// The button that shows the last change in full, with the rule behind it.
        pub more: &'static str = label("page-why"),
        /// The button that goes to the event that violated a safety property.
        pub go_there: &'static str = label("page-go-there"),
        /// The button that starts playback at the beginning of a run.
        pub first: &'static str = label("page-run-the-election"),
        /// The accessible name of the timeline.
        pub time: &'static str = label("page-timeline"),
        /// The accessible name of the clock, which opens a menu.
        pub clock: &'static str = label("page-clock"),
        /// The playback speeds: real time, guided, fast-forward.
        pub paces: [&'static str; 3] = [label("page-real-time"), label("page-guided"), label("page-fast-forward")],
        /// The menu item that goes to the next event, even if it changes nothing.
        pub one_event: &'static str = label("page-next-event"),
        pub to_start: &'static str = label("page-go-to-start"),
        /// Says that a run is being replayed.
        pub replaying: &'static str = label("page-replaying"),
        /// Reports that a replay is taking long. The user can then continue or cancel.
        pub long_replay: &'static str = label("page-long-replay"),
        /// The button that continues a long replay.
        pub go_on: &'static str = label("page-continue"),
        /// The button that stops a replay.
        pub cancel: &'static str = label("page-cancel"),
        /// The button that returns to the user's own run when a link cannot be opened.
        pub own_run_back: &'static str = label("page-back-to-your-run"),
        /// The button that starts the default run when a link cannot be opened.
        pub first_election: &'static str = label("page-start-a-new-run"),
        /// The button that undoes the last edit, if no better text names that edit.
        pub undo: &'static str = label("page-undo"),
        /// The button that closes a panel.
        pub back_to_run: &'static str = label("page-back-to-the-run"),
        pub new_cluster: &'static str = label("page-new-cluster"),
        /// The button that shows the run under the other protocol. The name of that protocol follows the text.
        pub same_run_in: &'static str = label("page-replay-in"),
        pub all_settings: &'static str = label("page-all-settings"),
        pub theme: &'static str = label("page-theme"),
        /// The values of `theme`: system, dark, light.
        pub themes: [&'static str; 3] = [label("page-system"), label("page-dark"), label("page-light")],
        pub motion: &'static str = label("page-motion"),
        /// The values of `motion`: system, off, on.
        pub motions: [&'static str; 3] = [label("page-system"), label("page-off"), label("page-on")],
        /// The heading above the link to the moment.
        pub share_heading: &'static str = label("page-share-this-moment"),
        /// The label of the field with the link.
        pub link: &'static str = label("page-link-to-this-moment"),
        pub copy_link: &'static str = label("page-copy-link"),
        /// Replaces the text of a copy button after it was pressed.
        pub copied: &'static str = label("page-copied"),
        /// The button that closes the sequence diagram, the logs and the event lists.
        pub close: &'static str = label("page-close-messages-and-logs"),
        /// The menu actions, each with the key that triggers it while its menu is open.
        pub acts: ActLabels = ActLabels::translated(label),
        /// The labels of the inspector.
        pub details: DetailLabels = DetailLabels::translated(label),
        /// The labels of the side panels.
        pub panels: PanelLabels = PanelLabels::translated(label),
        /// The labels of *Find a violation*.
        pub hunt: HuntLabels = HuntLabels::translated(label),
        /// The labels of a run's statistics.
        pub costs: CostLabels = CostLabels::translated(label),
        /// The labels of the log checker.
        pub trace: TraceLabels = TraceLabels::translated(label),
        /// The labels that all lessons share.
        pub school: SchoolLabels = SchoolLabels::translated(label),
    }

    /// The labels of a run's statistics.
    pub struct CostLabels {
        /// The button that shows the statistics, which is also their heading.
        pub numbers: &'static str = label("statistics-title"),
        /// The heading of the message counts, and the label of their total.
        pub sent: (&'static str, &'static str) = (label("statistics-messages-sent"), label("statistics-total")),
        /// The heading of each node's time as leader, and the label of the time without a leader.
        pub led: (&'static str, &'static str) = (label("statistics-time-as-leader"), label("statistics-no-leader")),
        /// The button that counts from the current time, and the one that counts from the start again.
        pub count_from: [&'static str; 2] =
            [label("statistics-count-from-here"), label("statistics-count-from-the-start")],
    }

    /// The labels of the log checker.
    pub struct TraceLabels {
        /// The menu item that opens a log.
        pub open: &'static str = label("trace-open"),
        /// Describes what the log checker does.
        pub about: &'static str = label("trace-about"),
        /// The supported kinds of logs.
        pub kinds: [&'static str; 3] = ["trace-kind-systems", "trace-kind-own", "trace-kind-files"].map(label),
        /// The button that chooses files.
        pub choose: &'static str = label("trace-choose"),
        /// The button that opens an example.
        pub example: &'static str = label("trace-example"),
        pub title: &'static str = label("trace-title"),
        /// The heading above the violations.
        pub wrong: &'static str = label("trace-violations"),
        /// Reports that no violation was found.
        pub nothing: &'static str = label("trace-no-violation"),
        /// The button that starts a simulation from the current state of the log.
        pub take_over: &'static str = label("trace-simulate"),
        /// The field for patterns that describe free-text lines, and its help text.
        pub patterns: (&'static str, &'static str) = (label("trace-patterns"), label("trace-patterns-help")),
        /// The heading for a file whose format is not recognised.
        pub unknown: &'static str = label("trace-unknown-format"),
    }

    /// The labels of *Find a violation*.
    pub struct HuntLabels {
        /// The button that opens the panel.
        pub hunt: &'static str = label("search-find-a-violation"),
        pub heading: &'static str = label("search-find-a-violation"),
        /// Says what the panel does.
        pub note: &'static str = label("search-help"),
        /// The label of the search goal, and its options in the order of `page::hunting::SEARCH_CONDITIONS`.
        pub aim: (&'static str, [&'static str; 5]) = (
            label("search-until"),
            [
                label("search-safety-is-violated"),
                label("search-there-are-two-leaders"),
                label("search-leaderless"),
                label("search-a-write-is-lost"),
                label("search-no-node-can-be-elected"),
            ],
        ),
        /// The label of the disabled rule, and the option that disables none.
        pub off: (&'static str, &'static str) = (label("search-disabled-rule"), label("search-none")),
        /// The label of the clusters to search, and its options: random clusters, or the current one.
        pub place: (&'static str, [&'static str; 2]) = (
            label("search-scope"),
            [label("search-random-clusters"), label("search-this-cluster")],
        ),
        pub go: &'static str = label("search-start"),
        pub stop: &'static str = label("search-stop"),
        /// The button that shrinks the current run.
        pub small: &'static str = label("search-shrink"),
        /// The button that opens the run that was found.
        pub show: &'static str = label("search-show-me"),
        /// Reports that the search failed.
        pub broke: &'static str = label("search-failed"),
    }

    /// The labels that all lessons share.
    pub struct SchoolLabels {
        /// The button that opens the list of lessons.
        pub lessons: &'static str = label("lessons-title"),
        /// The search field above that list. Its text is also the heading of the list.
        pub question: &'static str = label("lessons-search"),
        /// The learning paths, each with its audience.
        pub paths: [(&'static str, &'static str); 6] = [
            (label("lessons-course"), label("lessons-course-about")),
            (label("lessons-handling-faults"), label("lessons-faults-about")),
            (label("lessons-why-each-rule-matters"), label("lessons-rules-about")),
            (label("lessons-kraft"), label("lessons-kraft-about")),
            (label("lessons-clients"), label("lessons-clients-about")),
            (label("lessons-scenarios"), label("lessons-scenarios-about")),
        ],
        /// Marks a lesson that the user has completed.
        pub finished: &'static str = label("lessons-completed"),
        /// Says that no lesson matches the search.
        pub none_found: &'static str = label("lessons-no-match"),
        /// Asks the learner to answer by selecting a node.
        pub press_node: &'static str = label("lessons-select-that-node"),
        /// The button that skips a prediction.
        pub show_me: &'static str = label("lessons-just-show-me"),
        /// The button that goes to the next chapter.
        pub next: &'static str = label("navigation-next-chapter"),
        /// The button that goes to the previous chapter.
        pub back: &'static str = label("navigation-back"),
        /// Tells a screen reader which choice turned out to be true.
        pub it_was: &'static str = label("lessons-correct-answer"),
        /// Introduces a question that came with a link.
        pub sent: &'static str = label("lessons-shared"),
        /// The button that resumes playback after such a question, if it has no answer choices.
        pub see: &'static str = label("lessons-see-what-happens"),
        /// The row that opens the tools for a class, and the word beside it.
        pub class: (&'static str, &'static str) = (label("lessons-for-a-class"), label("lessons-lesson")),
        /// The buttons for a class. The first three copy a link to the chapter, a link that lets the class vote before
        /// the answer is shown, and the learner's result. The last one prints the questions and answers.
        pub class_acts: [&'static str; 4] = [
            label("lessons-copy-chapter-link"),
            label("lessons-copy-link-answers-hidden"),
            label("lessons-copy-my-result"),
            label("lessons-print-questions-and-answers"),
        ],
        pub next_lesson: &'static str = label("lessons-next-lesson"),
        /// The button that shows the answer after a class has voted.
        pub show_answer: &'static str = label("lessons-show-the-answer"),
        /// Reports that the learner has solved a task.
        pub did_it: &'static str = label("lessons-you-did-it"),
        /// Precedes the headline while a task is unsolved.
        pub not_yet: &'static str = label("lessons-not-solved-yet"),
        /// The marker on the node that the learner predicted.
        pub you: &'static str = label("lessons-you"),
        /// The button that goes back to an interrupted lesson.
        pub resume: &'static str = label("lessons-back-to-the-lesson"),
        /// The link to the lesson that explains the headline.
        pub why: &'static str = label("lessons-related-lesson"),
        /// The button that ends a lesson and keeps its run on the page.
        pub leave: &'static str = label("lessons-sandbox"),
    }

    /// The labels of the side panels.
    pub struct PanelLabels {
        /// The heading of the panel for a new cluster.
        pub cluster: &'static str = label("page-new-cluster"),
        pub protocol: &'static str = label("panel-protocol"),
        pub nodes: &'static str = label("setting-nodes"),
        /// The label of the field for any other number of nodes.
        pub other_nodes: &'static str = label("setting-node-range"),
        pub network: &'static str = label("panel-network"),
        /// The values of `network`: good, slow, loses messages.
        pub networks: [&'static str; 3] = [label("panel-good"), label("panel-slow"), label("panel-lossy")],
        /// The button that starts the new cluster.
        pub start: &'static str = label("panel-start"),
        pub all_settings: &'static str = label("page-all-settings"),
        /// The heading above the rules that can be disabled, and its help text.
        pub rules: (&'static str, &'static str) = (label("panel-disable-a-rule"), label("panel-rules-help")),
        /// The button that shows what breaks without a rule.
        pub show_broken: &'static str = label("panel-show-me-what-breaks"),
        /// Marks a rule that is needed for liveness, but not for safety.
        pub keeps_going: &'static str = label("panel-liveness"),
        /// The heading of the panel that sets each node's initial state.
        pub situation: &'static str = label("panel-custom-initial-state"),
        /// Says what to type in that panel.
        pub situation_note: &'static str = label("panel-initial-state-help"),
        /// The fields for each node: its log, its term, its vote, and its status.
        pub situation_fields: [&'static str; 4] = [
            label("panel-log"),
            label("panel-term"),
            label("panel-voted-for"),
            label("panel-status"),
        ],
        /// The options for a node's status: running, leader, down or isolated.
        pub parts: [&'static str; 4] = [
            label("panel-running"),
            label("panel-leader"),
            label("panel-down"),
            label("panel-isolated"),
        ],
        /// The button that starts a run from that state.
        pub start_here: &'static str = label("panel-start-from-here"),
        /// The heading of the panel for links, clients, timeouts and scheduled actions.
        pub connections: &'static str = label("panel-network-and-clients"),
        /// Explains how to partition the network.
        pub how_to_cut: &'static str = label("panel-partition-help"),
        /// The heading above the settings of all links.
        pub all_links: &'static str = label("panel-all-links"),
        pub clients: &'static str = label("panel-clients"),
        /// The settings of a new client, each with its unit: the request timeout, the retry backoff, and the number of
        /// attempts.
        pub client_options: [(&'static str, &'static str); 3] = [
            (label("panel-request-timeout"), "ms"),
            (label("panel-retry-backoff"), "ms"),
            (label("panel-max-attempts"), ""),
        ],
        pub add_client: [&'static str; 3] = [
            label("panel-add-a-client"),
            label("panel-add-counter-client"),
            label("panel-add-counter-client-with-session"),
        ],
        /// The heading above the election timeouts.
        pub timeouts: &'static str = label("panel-election-timers"),
        /// The button that makes all election timeouts expire at the same time.
        pub align: &'static str = label("panel-align-timeouts"),
        /// The button that asks why no leader can be elected.
        pub why_nobody: &'static str = label("panel-why-is-there-no-leader"),
        /// The heading above the scheduled actions.
        pub plans: &'static str = label("panel-scheduled"),
        /// The field for the time at which the next action is scheduled, and its unit.
        pub later: (&'static str, &'static str) = (label("panel-schedule-next-action-at"), "s"),
        /// The button that cancels a scheduled action.
        pub take_back: &'static str = label("page-cancel"),
        /// The heading of the panel for the branches of a run.
        pub futures: &'static str = label("panel-branches"),
        /// Explains how a branch begins.
        pub futures_note: &'static str = label("panel-branches-help"),
        /// Marks the current branch.
        pub here: &'static str = label("panel-you-are-here"),
        /// The buttons of a branch. They switch to it, compare it with the present one, end the comparison, and remove
        /// it.
        pub future_acts: [&'static str; 4] = [
            label("page-go-there"),
            label("panel-compare"),
            label("panel-close"),
            label("panel-remove"),
        ],
        pub future_name: &'static str = label("panel-name"),
        /// The button that goes to the first event in which the two compared runs differ.
        pub first_difference: &'static str = label("panel-go-to-first-difference"),
        /// The button that compares the run with the same run under the other protocol.
        pub other_protocol: &'static str = label("panel-compare-with-the-other-protocol"),
        /// Says that the other run has not reached the present time yet.
        pub catching_up: &'static str = label("panel-catching-up"),
        /// The heading above the user's earlier runs.
        pub earlier: &'static str = label("panel-your-earlier-runs"),
        pub redo: &'static str = label("panel-redo"),
        /// The heading above the safety properties.
        pub safety: &'static str = label("panel-safety"),
        /// The states of a safety property: holds, violated.
        pub promises: [&'static str; 2] = [label("panel-holds"), label("panel-violated")],
        /// The button that goes to the event before the one that violated a safety property.
        pub event_before: &'static str = label("panel-go-to-preceding-event"),
        /// The label of the field for the title of a run.
        pub title: &'static str = label("share-title"),
        /// The label of the field for a question to the link's recipients, and the default question if only answers are
        /// given.
        pub question: (&'static str, &'static str) =
            (label("share-note-or-question"), label("share-what-happens-next")),
        /// The line that opens the fields for answer choices, and the note that they make the link a quiz.
        pub answers: (&'static str, &'static str) = (label("share-answer-choices"), label("share-quiz")),
        /// The labels of these fields: the right answer, and the others.
        pub answer_fields: [&'static str; 2] = [label("share-correct-answer"), label("share-other-answers")],
        /// The label of the choice of the moment at which the link opens, and the choices: this moment, the start.
        pub opens_at: (&'static str, [&'static str; 2]) =
            (label("share-open-at"), [label("share-this-moment"), label("share-the-start")]),
        /// The other ways to share a run: for a slide, for a web page, or as a file. Each has a label and a short hint.
        pub takes: [(&'static str, &'static str); 3] = [
            (label("share-image-or-video"), label("share-for-slides")),
            (label("share-embed"), label("share-for-web-pages")),
            (label("share-download"), label("share-file")),
        ],
        /// The buttons that save a file: scenario, text, JSON lines, sequence diagram.
        pub files: [&'static str; 4] = [
            label("share-scenario"),
            label("share-events-as-text"),
            label("share-events-as-json-lines"),
            label("share-events-as-a-sequence-diagram"),
        ],
        /// The buttons that export the cluster view: SVG, PNG, and a short video.
        pub pictures: [&'static str; 3] = [label("share-image-svg"), label("share-image-png"), label("share-video")],
        /// The button that copies the code for a figure in another web page.
        pub copy_code: &'static str = label("share-copy-embed-code"),
        pub open_file: &'static str = label("share-open-a-file"),
        /// The fields for the first and the last second of a video or a file.
        pub span: [&'static str; 2] = [label("share-start-time"), label("share-end-time")],
        /// The tabs of the event list: upcoming events and past events.
        pub tabs: [&'static str; 2] = [label("list-upcoming"), label("list-events")],
        /// The buttons of a pending event: run now, hold, release, drop, delay.
        pub next_acts: [&'static str; 5] = [
            label("list-now"),
            label("action-hold"),
            label("action-release"),
            label("action-drop"),
            label("details-delay"),
        ],
        /// Reports that there are more events than the list shows. Their number precedes it.
        pub more: &'static str = label("list-more"),
        /// The field that searches the text of the events.
        pub search: &'static str = label("list-find-events"),
        /// Reports that no event matches the search.
        pub none_found: &'static str = label("list-no-match"),
        /// Any node, in a choice of nodes.
        pub any_node: &'static str = label("list-any-node"),
        /// The label of the choice between kinds of events.
        pub kinds: &'static str = label("list-event-type"),
        pub logs: &'static str = label("list-logs"),
        /// The buttons that zoom the sequence diagram in and out.
        pub zoom: [&'static str; 2] = [label("list-zoom-in"), label("list-zoom-out")],
        /// The buttons that go to the next chapter of a scenario, and to the one before.
        pub chapters: [&'static str; 2] = [label("navigation-next-chapter"), label("navigation-back")],
        /// The button that opens the legend.
        pub marks: &'static str = label("navigation-help"),
        /// The option for presentation mode, which suits a projector.
        pub projector: &'static str = label("navigation-presentation"),
        pub on_off: [&'static str; 2] = [label("page-on"), label("page-off")],
        /// The link from a figure in another web page to the whole page.
        pub open_full: &'static str = label("navigation-open-in-raftwerk"),
        /// The menu items that go to the last or the next event of a kind: election, role change, commit, fault,
        /// message, timer.
        pub jumps: ([&'static str; 2], [&'static str; 6]) = (
            [label("navigation-previous"), label("navigation-next")],
            [
                label("navigation-election"),
                label("navigation-role-change"),
                label("navigation-commit"),
                label("navigation-fault"),
                label("navigation-message"),
                label("navigation-timer"),
            ],
        ),
        /// The menu items that continue the run until two nodes lead, or until only heartbeats remain.
        pub untils: [&'static str; 2] = [
            label("navigation-until-there-are-two-leaders"),
            label("navigation-until-only-heartbeats-remain"),
        ],
    }

    /// The labels of the inspector.
    pub struct DetailLabels {
        /// The heading of a column with nodes.
        pub node: &'static str = label("details-node"),
        /// The heading above a leader's replication state for the other nodes.
        pub others: &'static str = label("details-replication-state"),
        /// The button that flushes a node's disk and then crashes the node.
        pub crash_complete: &'static str = label("details-flush-and-crash"),
        pub pause: &'static str = label("details-pause"),
        /// The button that shuts a node down gracefully.
        pub shut_down: &'static str = label("details-shut-down"),
        /// The button that makes a leader resign.
        pub resign: &'static str = label("details-resign"),
        /// The button that makes a node take a snapshot.
        pub snapshot: &'static str = label("details-take-a-snapshot"),
        /// The button that upgrades to a dynamic quorum, whose voters are stored in the log and can be changed.
        pub upgrade: &'static str = label("details-upgrade-to-dynamic-quorum"),
        /// The button that runs only one task of the next event.
        pub one_task: &'static str = label("details-run-one-task"),
        /// The heading above an executor's queued tasks.
        pub executor: &'static str = label("details-executor"),
        /// The button that shows the last response in which the node granted or rejected a vote.
        pub last_vote: &'static str = label("details-explain-vote"),
        /// The heading above the events that led to a message.
        pub because: &'static str = label("details-caused-by"),
        /// The button that blocks a link in one direction.
        pub cut_link: &'static str = label("details-block-one-way"),
        /// The button that restores a link in one direction.
        pub mend_link: &'static str = label("details-restore-one-way"),
        /// The button that blocks a link in both directions.
        pub cut_both: &'static str = label("details-block-both-ways"),
        /// The button that restores a link in both directions.
        pub mend_both: &'static str = label("details-restore-both-ways"),
        /// The heading above the requests of a client.
        pub requests_caption: &'static str = label("details-requests-newest-first"),
        /// The headings in the table of requests: the write, its outcome as the client knows it, and its actual result.
        pub requests: [&'static str; 3] = [
            label("details-write"),
            label("details-clients-view"),
            label("details-actual-outcome"),
        ],
        /// Reports that no node accepted a request.
        pub nobody_took: &'static str = label("details-not-accepted"),
        /// Says that a node has no entry at an offset.
        pub nothing: &'static str = label("details-none"),
        /// The heading of a column with the contents of entries.
        pub says: &'static str = label("details-content"),
        /// The heading above the actions on the selection.
        pub acts: &'static str = label("details-actions"),
        /// The heading above the links of a node or a client.
        pub links: &'static str = label("details-links"),
        /// The numbers that can be set, each with its unit, in the order of `page::details::Purpose`.
        pub numbers: [(&'static str, &'static str); 6] = [
            (label("details-delay"), "ms"),
            (label("details-duplicate-after"), "ms"),
            (label("details-clock-rate"), "%"),
            (label("details-write-interval"), "ms"),
            (label("details-stagger-timeouts"), "ms"),
            (label("details-delay-timer"), "ms"),
        ],
        /// The five settings of a link's network conditions, each with its unit.
        pub conditions: [(&'static str, &'static str); 5] = [
            (label("setting-min-latency"), "ms"),
            (label("setting-max-latency"), "ms"),
            (label("details-loss"), "%"),
            (label("details-duplication"), "%"),
            (label("details-reordering"), "%"),
        ],
        /// The buttons that apply these settings to one direction of a link, to both, or to all links.
        pub set_conditions: [&'static str; 3] = [
            label("details-apply-one-way"),
            label("details-apply-both-ways"),
            label("details-apply-to-all-links"),
        ],
        pub set: &'static str = label("details-set"),
    }

    /// The actions in the menus of the cluster view.
    pub struct ActLabels {
        pub crash: ActLabel = (label("action-crash"), 'C'),
        pub start: ActLabel = (label("action-restart"), 'S'),
        pub start_empty: ActLabel = (label("action-restart-with-an-empty-disk"), 'E'),
        /// Resumes a paused node.
        pub resume: ActLabel = (label("action-resume"), 'G'),
        /// Makes a node's election timeout expire now.
        pub time_out: ActLabel = (label("action-force-timeout"), 'T'),
        /// Isolates a node from all other nodes.
        pub cut_off: ActLabel = (label("action-isolate"), 'X'),
        /// Asks the leader to transfer leadership to a node.
        pub hand_over: ActLabel = (label("action-transfer-leadership"), 'O'),
        /// Makes the client send a read.
        pub read: ActLabel = (label("action-read"), 'R'),
        /// Replaces a voter with another node. The page shows a label that names that node instead.
        pub replace: ActLabel = (label("action-replace-voter"), 'N'),
        /// Adds a node to the voters.
        pub add_voter: ActLabel = (label("action-add-voter"), 'V'),
        /// Removes a voter, which becomes an observer.
        pub remove_voter: ActLabel = (label("action-remove-voter"), 'V'),
        /// Moves a node to another node's side of the partition. That node's name follows the label.
        pub join: ActLabel = (label("action-connect"), 'I'),
        /// Makes a leader append the next write without a client.
        pub write_here: ActLabel = (label("action-write-here"), 'W'),
        /// Opens the inspector for the selection.
        pub details: ActLabel = (label("action-all-details"), 'A'),
        /// Delivers a message now.
        pub deliver: ActLabel = (label("action-deliver-now"), 'N'),
        /// Holds a message in flight.
        pub hold: ActLabel = (label("action-hold"), 'H'),
        /// Releases a held message.
        pub let_go: ActLabel = (label("action-release"), 'L'),
        /// Drops a message.
        pub drop: ActLabel = (label("action-drop"), 'D'),
        /// Makes the client send its next write.
        pub write: ActLabel = (label("action-write"), 'W'),
        /// Makes the client write continuously.
        pub write_steadily: ActLabel = (label("action-write-continuously"), 'Y'),
        pub stop_writing: ActLabel = (label("action-stop-writing"), 'Y'),
        /// Heals the partition, so that all nodes can reach each other again.
        pub mend: ActLabel = (label("page-heal-partition"), 'M'),
    }
}
