//! Label tables that the released [`PageTexts::page`](super::PageTexts::page) returns. The product does not use them.

/// The text of an act in a menu, and the letter that does it while the menu is open.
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

    /// The words on buttons and the names of parts of the page.
    pub struct PageLabels {
        pub name: &'static str = "Raftwerk",
        /// The accessible name of the stage.
        pub stage: &'static str = label("page-cluster-view"),
        /// The word beside the client on the stage.
        pub client: &'static str = label("page-client"),
        pub play: &'static str = label("page-play"),
        pub pause: &'static str = label("page-pause"),
        /// The button that goes on to the next change.
        pub step: &'static str = label("page-step"),
        /// The button that goes back to the change before.
        pub step_back: &'static str = label("page-step-back"),
        /// The button that opens the panel with a link to the moment.
        pub share: &'static str = label("page-share"),
        pub menu: &'static str = label("page-menu"),
        /// The button that opens the lanes, the logs and the lists of events.
        pub messages_and_logs: &'static str = label("page-messages-and-logs"),
        /// The button that mends a cut network: a long text, and a short one for little room.
        pub mend: [&'static str; 2] = [label("page-heal-partition"), label("page-heal")],
        /// The button that shows the last change in full, with the rule behind it.
        pub more: &'static str = label("page-why"),
        /// The button that goes to the event that broke a safety property.
        pub go_there: &'static str = label("page-go-there"),
        /// The button that starts time at the beginning of a run.
        pub first: &'static str = label("page-run-the-election"),
        /// The accessible name of the line of time.
        pub time: &'static str = label("page-timeline"),
        /// The accessible name of the clock, which opens a menu.
        pub clock: &'static str = label("page-clock"),
        /// The speeds of time: as it is, with time to read, fast.
        pub paces: [&'static str; 3] = [label("page-real-time"), label("page-guided"), label("page-fast-forward")],
        /// The menu item that goes to the next event, even if it changes nothing.
        pub one_event: &'static str = label("page-next-event"),
        pub to_start: &'static str = label("page-go-to-start"),
        /// Says that a run is being replayed.
        pub replaying: &'static str = label("page-replaying"),
        /// Says that a replay takes long. The visitor can then go on or cancel.
        pub long_replay: &'static str = label("page-long-replay"),
        /// The button that goes on with a long replay.
        pub go_on: &'static str = label("page-continue"),
        /// The button that stops a replay.
        pub cancel: &'static str = label("page-cancel"),
        /// The button that goes back to the visitor's own run when a link cannot be opened.
        pub own_run_back: &'static str = label("page-back-to-your-run"),
        /// The button that opens the run for newcomers when a link cannot be opened.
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
        /// The values of `theme`: as the system has it, dark, light.
        pub themes: [&'static str; 3] = [label("page-system"), label("page-dark"), label("page-light")],
        pub motion: &'static str = label("page-motion"),
        /// The values of `motion`: as the system has it, off, on.
        pub motions: [&'static str; 3] = [label("page-system"), label("page-off"), label("page-on")],
        /// The heading above the link to the moment.
        pub share_heading: &'static str = label("page-share-this-moment"),
        /// The label of the field with the link.
        pub link: &'static str = label("page-link-to-this-moment"),
        pub copy_link: &'static str = label("page-copy-link"),
        /// Replaces the text of a copy button after it was pressed.
        pub copied: &'static str = label("page-copied"),
        /// The button that closes the lanes, the logs and the lists of events.
        pub close: &'static str = label("page-close-messages-and-logs"),
        /// What can be done to a thing, each with the letter that does it while its menu is open.
        pub acts: ActLabels = ActLabels::translated(label),
        /// The texts in the details of a thing.
        pub details: DetailLabels = DetailLabels::translated(label),
        /// The texts in the panels of the column.
        pub panels: PanelLabels = PanelLabels::translated(label),
        /// The texts of the panel in which a run is looked for.
        pub hunt: HuntLabels = HuntLabels::translated(label),
        /// The texts beside the numbers of a run.
        pub costs: CostLabels = CostLabels::translated(label),
        /// The texts beside the trace of a real cluster.
        pub trace: TraceLabels = TraceLabels::translated(label),
        /// The texts that all lessons share.
        pub school: SchoolLabels = SchoolLabels::translated(label),
    }

    /// The texts beside the numbers of a run.
    pub struct CostLabels {
        /// The button that shows them, which is also their heading.
        pub numbers: &'static str = label("statistics-title"),
        /// The heading of the numbers of messages, and the word for their sum.
        pub sent: (&'static str, &'static str) = (label("statistics-messages-sent"), label("statistics-total")),
        /// The heading above who led for how long, and the word for the time without a leader.
        pub led: (&'static str, &'static str) = (label("statistics-time-as-leader"), label("statistics-no-leader")),
        /// The button that counts from the present moment on, and the one that counts from the start again.
        pub count_from: [&'static str; 2] =
            [label("statistics-count-from-here"), label("statistics-count-from-the-start")],
    }

    /// The texts beside the trace of a real cluster.
    pub struct TraceLabels {
        /// The menu item that lets the visitor open a log.
        pub open: &'static str = label("trace-open"),
        /// Says what comes of it.
        pub about: &'static str = label("trace-about"),
        /// Which logs are understood.
        pub kinds: [&'static str; 3] = ["trace-kind-systems", "trace-kind-own", "trace-kind-files"].map(label),
        /// The button that chooses files.
        pub choose: &'static str = label("trace-choose"),
        /// The button that opens an example.
        pub example: &'static str = label("trace-example"),
        pub title: &'static str = label("trace-title"),
        /// The heading above the faults.
        pub wrong: &'static str = label("trace-violations"),
        /// Says that there are none.
        pub nothing: &'static str = label("trace-no-violation"),
        /// The button that begins a run of ours at this moment.
        pub take_over: &'static str = label("trace-simulate"),
        /// The field for patterns that explain prints, and what to type there.
        pub patterns: (&'static str, &'static str) = (label("trace-patterns"), label("trace-patterns-help")),
        /// The heading while a file is not understood.
        pub unknown: &'static str = label("trace-unknown-format"),
    }

    /// The texts of the panel in which a run is looked for.
    pub struct HuntLabels {
        /// The button that opens the panel.
        pub hunt: &'static str = label("search-find-a-violation"),
        pub heading: &'static str = label("search-find-a-violation"),
        /// Says what the panel does.
        pub note: &'static str = label("search-help"),
        /// The choice of what is looked for, and the choices in the order of `page::hunting::AIMS`.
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
        /// The choice of a rule that is switched off, and the choice of none.
        pub off: (&'static str, &'static str) = (label("search-disabled-rule"), label("search-none")),
        /// The choice of the clusters that are tried: those of every kind, or the one on the page.
        pub place: (&'static str, [&'static str; 2]) = (
            label("search-scope"),
            [label("search-random-clusters"), label("search-this-cluster")],
        ),
        pub go: &'static str = label("search-start"),
        pub stop: &'static str = label("search-stop"),
        /// The button that makes the run on the page small.
        pub small: &'static str = label("search-shrink"),
        /// The button that opens the run that was found.
        pub show: &'static str = label("search-show-me"),
        /// Says that the hunt broke off.
        pub broke: &'static str = label("search-failed"),
    }

    /// The texts that all lessons share.
    pub struct SchoolLabels {
        /// The button that opens the list of lessons.
        pub lessons: &'static str = label("lessons-title"),
        /// The search field above that list. Its text is also the heading of the list.
        pub question: &'static str = label("lessons-search"),
        /// The paths through the lessons, each with whom it is for.
        pub paths: [(&'static str, &'static str); 6] = [
            (label("lessons-course"), label("lessons-course-about")),
            (label("lessons-handling-faults"), label("lessons-faults-about")),
            (label("lessons-why-each-rule-matters"), label("lessons-rules-about")),
            (label("lessons-kraft"), label("lessons-kraft-about")),
            (label("lessons-clients"), label("lessons-clients-about")),
            (label("lessons-scenarios"), label("lessons-scenarios-about")),
        ],
        /// Marks a lesson that the visitor has finished.
        pub finished: &'static str = label("lessons-completed"),
        /// Says that no lesson matches the search.
        pub none_found: &'static str = label("lessons-no-match"),
        /// Asks the reader to answer by pressing a node.
        pub press_node: &'static str = label("lessons-select-that-node"),
        /// The button for a reader who does not want to guess.
        pub show_me: &'static str = label("lessons-just-show-me"),
        /// The button that goes to the next chapter.
        pub next: &'static str = label("navigation-next-chapter"),
        /// The button that goes to the chapter before.
        pub back: &'static str = label("navigation-back"),
        /// Tells a screen reader which choice turned out to be true.
        pub it_was: &'static str = label("lessons-correct-answer"),
        /// Introduces a question that came with a link.
        pub sent: &'static str = label("lessons-shared"),
        /// The button that lets time go on after such a question, if there are no answers to choose from.
        pub see: &'static str = label("lessons-see-what-happens"),
        /// The row that opens the tools for a class, and the word beside it.
        pub class: (&'static str, &'static str) = (label("lessons-for-a-class"), label("lessons-lesson")),
        /// The buttons for a class. The first three copy a link to the chapter, a link that lets the class vote before the
        /// answer is shown, and the learner's result. The last one prints the questions and answers.
        pub class_acts: [&'static str; 4] = [
            label("lessons-copy-chapter-link"),
            label("lessons-copy-link-answers-hidden"),
            label("lessons-copy-my-result"),
            label("lessons-print-questions-and-answers"),
        ],
        pub next_lesson: &'static str = label("lessons-next-lesson"),
        /// The button that shows the answer after a class has voted.
        pub show_answer: &'static str = label("lessons-show-the-answer"),
        /// Says that the reader has done a task.
        pub did_it: &'static str = label("lessons-you-did-it"),
        /// Stands before the headline while a task is not done.
        pub not_yet: &'static str = label("lessons-not-solved-yet"),
        /// The text on the flag at the node that the reader guessed.
        pub you: &'static str = label("lessons-you"),
        /// The button that goes back to an interrupted lesson.
        pub resume: &'static str = label("lessons-back-to-the-lesson"),
        /// The link to the lesson that explains the headline.
        pub why: &'static str = label("lessons-related-lesson"),
        /// The button that ends a lesson and keeps its run on the page.
        pub leave: &'static str = label("lessons-sandbox"),
    }

    /// The texts in the panels of the column.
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
        /// The heading above the rules that can be switched off, and what it is good for.
        pub rules: (&'static str, &'static str) = (label("panel-disable-a-rule"), label("panel-rules-help")),
        /// The button that shows what breaks without a rule.
        pub show_broken: &'static str = label("panel-show-me-what-breaks"),
        /// Stands beside a rule without which no promise is broken, but less gets done.
        pub keeps_going: &'static str = label("panel-liveness"),
        /// The heading of the panel in which the visitor sets what each node starts from.
        pub situation: &'static str = label("panel-custom-initial-state"),
        /// Says what to type in that panel.
        pub situation_note: &'static str = label("panel-initial-state-help"),
        /// The fields for each node: its log, its term, its vote, and what it does.
        pub situation_fields: [&'static str; 4] = [
            label("panel-log"),
            label("panel-term"),
            label("panel-voted-for"),
            label("panel-status"),
        ],
        /// The choices for what a node does: it runs, leads, is down, or is cut off.
        pub parts: [&'static str; 4] = [
            label("panel-running"),
            label("panel-leader"),
            label("panel-down"),
            label("panel-isolated"),
        ],
        /// The button that starts a run from there.
        pub start_here: &'static str = label("panel-start-from-here"),
        /// The heading of the panel for links, clients, timeouts and plans.
        pub connections: &'static str = label("panel-network-and-clients"),
        /// How the network is cut by hand.
        pub how_to_cut: &'static str = label("panel-partition-help"),
        /// The heading above the settings of all links.
        pub all_links: &'static str = label("panel-all-links"),
        pub clients: &'static str = label("panel-clients"),
        /// The numbers that can be set for a new client, each with its unit: how long it waits for an answer, how long it
        /// pauses before it asks again, and how often it tries.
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
        /// The button that makes all election timeouts end at the same time.
        pub align: &'static str = label("panel-align-timeouts"),
        /// The button that asks why nobody can be elected.
        pub why_nobody: &'static str = label("panel-why-is-there-no-leader"),
        /// The heading above the plans.
        pub plans: &'static str = label("panel-scheduled"),
        /// The field for the time at which the next command is to happen, and its unit.
        pub later: (&'static str, &'static str) = (label("panel-schedule-next-action-at"), "s"),
        /// The button that removes a plan.
        pub take_back: &'static str = label("page-cancel"),
        /// The heading of the panel for the branches of a run.
        pub futures: &'static str = label("panel-branches"),
        /// Explains how a branch begins.
        pub futures_note: &'static str = label("panel-branches-help"),
        /// Marks the branch that is on the page.
        pub here: &'static str = label("panel-you-are-here"),
        /// The buttons of a branch. They switch to it, compare it with the present one, end the comparison, and remove it.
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
        /// The heading above the visitor's earlier runs.
        pub earlier: &'static str = label("panel-your-earlier-runs"),
        pub redo: &'static str = label("panel-redo"),
        /// The heading above the safety properties.
        pub safety: &'static str = label("panel-safety"),
        /// The state of a safety property: kept, broken.
        pub promises: [&'static str; 2] = [label("panel-holds"), label("panel-violated")],
        /// The button that goes to the event before the one that broke a safety property.
        pub event_before: &'static str = label("panel-go-to-preceding-event"),
        /// The label of the field for the title of a run.
        pub title: &'static str = label("share-title"),
        /// The label of the field for a question to those who open the link, and what is asked if there are only answers.
        pub question: (&'static str, &'static str) =
            (label("share-note-or-question"), label("share-what-happens-next")),
        /// The line that opens the fields for answers to choose from, and what that makes of the link.
        pub answers: (&'static str, &'static str) = (label("share-answer-choices"), label("share-quiz")),
        /// The labels of these fields: the right answer, and the others.
        pub answer_fields: [&'static str; 2] = [label("share-correct-answer"), label("share-other-answers")],
        /// The label of the choice of the moment at which the link opens, and the choices: this moment, the start.
        pub opens_at: (&'static str, [&'static str; 2]) =
            (label("share-open-at"), [label("share-this-moment"), label("share-the-start")]),
        /// The rows with other ways to share a run: for a slide, for a web page, for a disk. Each has the word for what it
        /// gives.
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
        /// The buttons that save a picture of the stage: SVG, PNG, and a video of some seconds.
        pub pictures: [&'static str; 3] = [label("share-image-svg"), label("share-image-png"), label("share-video")],
        /// The button that copies the code for a figure in another web page.
        pub copy_code: &'static str = label("share-copy-embed-code"),
        pub open_file: &'static str = label("share-open-a-file"),
        /// The fields for the first and the last second of a video or a file.
        pub span: [&'static str; 2] = [label("share-start-time"), label("share-end-time")],
        /// The tabs of the event list: what can happen next, and what has happened.
        pub tabs: [&'static str; 2] = [label("list-upcoming"), label("list-events")],
        /// The buttons of an event that can happen next: now, hold, let go, drop, later.
        pub next_acts: [&'static str; 5] = [
            label("list-now"),
            label("action-hold"),
            label("action-release"),
            label("action-drop"),
            label("details-delay"),
        ],
        /// Says that there are more events than the list shows. Their number stands before it.
        pub more: &'static str = label("list-more"),
        /// The field that finds events by their words.
        pub search: &'static str = label("list-find-events"),
        /// Says that no event has the words that were typed there.
        pub none_found: &'static str = label("list-no-match"),
        /// Any node, in a choice of nodes.
        pub any_node: &'static str = label("list-any-node"),
        /// The label of the choice between kinds of events.
        pub kinds: &'static str = label("list-event-type"),
        pub logs: &'static str = label("list-logs"),
        /// The buttons that make the lanes show less time, and more.
        pub zoom: [&'static str; 2] = [label("list-zoom-in"), label("list-zoom-out")],
        /// The buttons that go to the next chapter of a scenario, and to the one before.
        pub chapters: [&'static str; 2] = [label("navigation-next-chapter"), label("navigation-back")],
        /// The button that opens the legend.
        pub marks: &'static str = label("navigation-help"),
        /// The choice of a picture that suits a projector.
        pub projector: &'static str = label("navigation-presentation"),
        pub on_off: [&'static str; 2] = [label("page-on"), label("page-off")],
        /// The link from a figure in another web page to the whole page.
        pub open_full: &'static str = label("navigation-open-in-raftwerk"),
        /// The menu items that go to the last or the next event of a kind: election, role change, commit, fault, message,
        /// timer.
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
        /// The menu items that let the run go on until two nodes lead, or until nothing is left to do.
        pub untils: [&'static str; 2] = [
            label("navigation-until-there-are-two-leaders"),
            label("navigation-until-only-heartbeats-remain"),
        ],
    }

    /// The texts in the details of a thing.
    pub struct DetailLabels {
        /// The heading of a column with nodes.
        pub node: &'static str = label("details-node"),
        /// The heading above what a leader knows of the other nodes.
        pub others: &'static str = label("details-replication-state"),
        /// The button that crashes a node but keeps what it had not yet flushed to its disk.
        pub crash_complete: &'static str = label("details-flush-and-crash"),
        pub pause: &'static str = label("details-pause"),
        /// The button that lets a node shut down gracefully.
        pub shut_down: &'static str = label("details-shut-down"),
        /// The button that makes a leader resign.
        pub resign: &'static str = label("details-resign"),
        /// The button that lets a node write a snapshot.
        pub snapshot: &'static str = label("details-take-a-snapshot"),
        /// The button that lets a leader write the voters into the log, where they can be changed.
        pub upgrade: &'static str = label("details-upgrade-to-dynamic-quorum"),
        /// The button that runs only one task of the next event.
        pub one_task: &'static str = label("details-run-one-task"),
        /// The heading above the tasks that wait on an executor.
        pub executor: &'static str = label("details-executor"),
        /// The button that shows the last answer in which the node granted or refused a vote.
        pub last_vote: &'static str = label("details-explain-vote"),
        /// The heading above the events that led to a message.
        pub because: &'static str = label("details-caused-by"),
        /// The button that cuts a link in one direction.
        pub cut_link: &'static str = label("details-block-one-way"),
        /// The button that mends a link in one direction.
        pub mend_link: &'static str = label("details-restore-one-way"),
        /// The button that cuts a link in both directions.
        pub cut_both: &'static str = label("details-block-both-ways"),
        /// The button that mends a link in both directions.
        pub mend_both: &'static str = label("details-restore-both-ways"),
        /// The heading above the requests of a client.
        pub requests_caption: &'static str = label("details-requests-newest-first"),
        /// The headings in the table of requests: the write, what the client knows of it, and what really became of it.
        pub requests: [&'static str; 3] = [
            label("details-write"),
            label("details-clients-view"),
            label("details-actual-outcome"),
        ],
        /// Says that no node took a request.
        pub nobody_took: &'static str = label("details-not-accepted"),
        /// Says that a node has no entry at an offset.
        pub nothing: &'static str = label("details-none"),
        /// The heading of a column with the contents of entries.
        pub says: &'static str = label("details-content"),
        /// The heading above the acts on a thing.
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
        /// The five numbers that say how a link treats messages, each with its unit.
        pub conditions: [(&'static str, &'static str); 5] = [
            (label("setting-min-latency"), "ms"),
            (label("setting-max-latency"), "ms"),
            (label("details-loss"), "%"),
            (label("details-duplication"), "%"),
            (label("details-reordering"), "%"),
        ],
        /// The buttons that set these numbers for one direction of a link, for both, or for all links.
        pub set_conditions: [&'static str; 3] = [
            label("details-apply-one-way"),
            label("details-apply-both-ways"),
            label("details-apply-to-all-links"),
        ],
        pub set: &'static str = label("details-set"),
    }

    /// The acts in the menus on the stage.
    pub struct ActLabels {
        pub crash: ActLabel = (label("action-crash"), 'C'),
        pub start: ActLabel = (label("action-restart"), 'S'),
        pub start_empty: ActLabel = (label("action-restart-with-an-empty-disk"), 'E'),
        /// A paused node goes on.
        pub resume: ActLabel = (label("action-resume"), 'G'),
        /// The election timeout of a node ends now.
        pub time_out: ActLabel = (label("action-force-timeout"), 'T'),
        /// A node gets an island of its own, where no other node can reach it.
        pub cut_off: ActLabel = (label("action-isolate"), 'X'),
        /// Asks the leader to hand over to a node.
        pub hand_over: ActLabel = (label("action-transfer-leadership"), 'O'),
        /// Lets the client read.
        pub read: ActLabel = (label("action-read"), 'R'),
        /// Lets another node vote in the place of one. The text names that node instead.
        pub replace: ActLabel = (label("action-replace-voter"), 'N'),
        /// A node gets a vote.
        pub add_voter: ActLabel = (label("action-add-voter"), 'V'),
        /// A voter becomes an observer.
        pub remove_voter: ActLabel = (label("action-remove-voter"), 'V'),
        /// A node moves to the island of another node, whose name follows the text.
        pub join: ActLabel = (label("action-connect"), 'I'),
        /// A leader appends the next write without a client.
        pub write_here: ActLabel = (label("action-write-here"), 'W'),
        /// The row that opens the details of a thing.
        pub details: ActLabel = (label("action-all-details"), 'A'),
        /// A message arrives now.
        pub deliver: ActLabel = (label("action-deliver-now"), 'N'),
        /// A message stops on its way.
        pub hold: ActLabel = (label("action-hold"), 'H'),
        /// A held message flies on.
        pub let_go: ActLabel = (label("action-release"), 'L'),
        /// A message gets lost.
        pub drop: ActLabel = (label("action-drop"), 'D'),
        /// The client makes its next write.
        pub write: ActLabel = (label("action-write"), 'W'),
        /// The client makes one write after another.
        pub write_steadily: ActLabel = (label("action-write-continuously"), 'Y'),
        pub stop_writing: ActLabel = (label("action-stop-writing"), 'Y'),
        /// All nodes can reach each other again.
        pub mend: ActLabel = (label("page-heal-partition"), 'M'),
    }
}
