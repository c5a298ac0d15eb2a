//! The names under which earlier releases exported some items. They stay valid, but new code uses the successors.

pub mod experiment {
    pub use crate::experiment::{PublishedResult as Published, SweepInterval as Stretch, SweptParameter as Swept};
}

pub mod explain {
    pub use crate::explain::QuestionAnswer as Because;
}

pub mod hunt {
    pub use crate::hunt::{
        ExhaustiveSearch as All, RandomRun as Run, RandomSearch as Hunt, RunShrinker as Shrink,
        SearchCriteria as Wanted, SearchFinding as Shown, minimal_cluster as small, random_command as any_command,
        random_record as any_record, random_record_without_rule as any_record_without,
    };
}

pub mod lesson {
    pub use crate::lesson::{ChapterWording as ChapterWords, LessonWording as Words, StudentResponse as Guess};
}

pub mod v1 {
    pub use crate::scenario::v1::display_number as shown;
}
