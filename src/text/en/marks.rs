//! English: words, marks and keys.

use crate::text::{English, Marks, Sign, Signs};

static SIGNS: [Signs; 5] = [
    (
        "Nodes",
        &[
            (Sign::Follower, "follower", "listens, and waits with patience"),
            (Sign::Candidate, "candidate", "asks for votes; each yes fills a socket"),
            (Sign::Leader, "leader", "takes writes and tells the others"),
            (Sign::Down, "crashed", "dashes mean down, and nothing else"),
            (Sign::Paused, "paused", "alive, but it stands still"),
            (
                Sign::Patience,
                "patience",
                "burns like a fuse. The shortest is the next to ask. Raft’s word: election timeout",
            ),
            (Sign::Unattached, "unattached", "Kafka: knows no leader"),
            (Sign::Prospective, "prospective", "Kafka: asks whether it would win"),
            (Sign::Resigned, "resigned", "Kafka: led, and has stopped"),
        ],
    ),
    (
        "Messages",
        &[
            (Sign::Question, "request", "a solid arrow; t1 means term 1"),
            (Sign::Answer, "reply", "a dashed arrow, with the outcome"),
            (Sign::Entries, "entries", "for the other’s log"),
            (Sign::Heartbeat, "heartbeat", "an AppendEntries without entries"),
            (Sign::Lost, "lost", "it ended here"),
            (Sign::Held, "held", "by you, until you release it"),
        ],
    ),
    (
        "Logs",
        &[
            (Sign::Done, "done", "solid: known here as committed"),
            (Sign::NotDone, "not done yet", "outlined. The number is the term"),
            (Sign::Missing, "missing", "others have it, this node does not"),
            (Sign::WillBeCut, "will be cut", "something else is done in its place"),
        ],
    ),
    (
        "Network",
        &[
            (Sign::Island, "island", "who can talk to whom; water is the cut"),
            (Sign::Slow, "slow", "with the time that it takes"),
            (Sign::CutOneWay, "cut one way", "the other way works"),
            (Sign::Client, "client", "somebody who writes"),
        ],
    ),
    (
        "Time",
        &[
            (Sign::Reign, "who led", "and in which term"),
            (Sign::Asked, "asked for votes", "won only if a bar follows"),
            (Sign::Act, "your act", "crash, cut, write …"),
            (Sign::Ahead, "known future", "pale, until you change the past"),
            (Sign::Broken, "broken promise", "red means this, and nothing else"),
            (Sign::Terms, "terms", "five colours in turn"),
        ],
    ),
];

static KEYS: [(&str, &str); 9] = [
    ("Space", "play, pause"),
    ("→ ←", "next moment, and back; with Shift one event"),
    ("Enter", "go on: the black button"),
    ("Page Down", "the next chapter; without chapters as →"),
    ("1 to 9", "go to that node, or answer with it"),
    ("Ctrl Z, Ctrl Shift Z", "undo, redo"),
    ("Esc", "close what opened last"),
    ("letters", "in an open menu: what stands beside them"),
    ("?", "this page"),
];

impl Marks for English {
    fn signs(&self) -> &'static [Signs] {
        &SIGNS
    }

    fn keys(&self) -> (&'static str, &'static [(&'static str, &'static str)]) {
        ("Keys", &KEYS)
    }
}
