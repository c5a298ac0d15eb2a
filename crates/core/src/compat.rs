//! The names under which earlier releases exported some items. They stay valid, but new code uses the successors.

pub mod experiment {
    pub use crate::experiment::{PublishedResult as Published, SweepInterval as Stretch, SweptParameter as Swept};
}

pub mod explain {
    pub use crate::explain::QuestionAnswer as Because;
}

#[expect(deprecated, reason = "the released generators return a `Record`")]
pub mod hunt {
    use crate::raft::Family;
    use crate::scenario::Record;

    pub use crate::hunt::{
        ExhaustiveSearch as All, RandomRun as Run, RandomSearch as Hunt, RunShrinker as Shrink,
        SearchCriteria as Wanted, SearchFinding as Shown, random_command as any_command,
    };

    /// [`random_record`](crate::hunt::random_record) as a `Record`.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `random_record`")]
    pub fn any_record(seed: u64) -> Record {
        Record::without_extensions(crate::hunt::random_record(seed))
    }

    /// [`random_record_without_rule`](crate::hunt::random_record_without_rule) as a `Record`.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `random_record_without_rule`")]
    pub fn any_record_without(rule: &str, seed: u64) -> Option<Record> {
        crate::hunt::random_record_without_rule(rule, seed).map(Record::without_extensions)
    }

    /// [`minimal_cluster`](crate::hunt::minimal_cluster) as a `Record`.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `minimal_cluster`")]
    pub fn small(family: Family, disabled_rule: Option<&str>) -> Option<Record> {
        crate::hunt::minimal_cluster(family, disabled_rule).map(Record::without_extensions)
    }
}

pub mod lesson {
    pub use crate::lesson::{ChapterWording as ChapterWords, LessonWording as Words, StudentResponse as Guess};
}

pub mod v1 {
    pub use crate::scenario::v1::display_number as shown;
}
