### Writing, playing and sharing walkthroughs.

walkthrough = Walkthrough
walkthrough-skip = Skip animation
walkthrough-agenda = Agenda
walkthrough-hide-text = Hide text
walkthrough-show-text = Show text
walkthrough-no-lesson = This walkthrough includes the lesson “{ $lesson }”, which is not available.
walkthrough-no-chapter = This walkthrough includes chapter { $number } of the lesson “{ $lesson }”, but that chapter does not exist.
author-about = An exercise or a lecture, with answer choices, goals and lessons.
author-include = Add lesson
author-lesson = Lesson
author-first-chapter = From chapter
author-last-chapter = To chapter
author-challenge = Challenge
author-no-chapter = Chapter { $number } does not exist
author-minutes = Lessons: about { $count } min
author-goal-with-choices = A step cannot have both a goal and choices. Remove the goal or the choices.
author-create = Create a walkthrough
author-share = Share this walkthrough
author-help = Add a step to give the current moment a note, a question with choices, or a goal. Add a lesson to include its chapters. One link shares all of it.
author-more = Title, file and drafts
author-limits = A walkthrough can have up to { $steps } lessons and steps of your own, with up to { $characters } characters per note. Drafts are saved in this browser.
author-add = Add step
author-edit = Edit walkthrough ({ $count ->
        [one] 1 step
       *[other] { $count } steps
    })
author-step = Step { $number }
author-note = Note or question for step { $number }
author-answers = Choices and answer
author-choices = Choices (select the correct one)
author-choice = Choice { $number }
author-choice-correct = Choice { $number } is correct
author-choice-up = Move choice { $number } up
author-choice-remove = Remove choice { $number }
author-poll = No correct choice
author-explanation = Explanation (shown after answering)
author-up = Move up
author-down = Move down
author-delete = Delete step
author-delete-lesson = Remove lesson
author-recapture = Use current moment
author-preview = Preview
author-link = Get link
author-presents = Start in presentation mode
author-download = Download walkthrough
draft-list = Drafts
author-draft-name = “{ $title }” ({ $count ->
        [one] 1 step
       *[other] { $count } steps
    })
draft-open = Open { $draft }
draft-restore = Restore { $draft }
draft-new = New draft
draft-delete = Delete draft
author-close = Stop editing
author-too-long = This text has { $length } characters, but the limit is { $limit }. Shorten the text before sharing the walkthrough.
author-choice-count = A multiple-choice question needs 2 to { $limit } choices.
author-no-such-choice = The correct answer must be one of the choices.
author-too-many-steps = A walkthrough can have at most { $limit } lessons and steps of your own. Delete one or start a new draft.
author-run-too-long = A step must be within the first { $limit } events of its run. Go to an earlier event.
author-unsaved = The browser could not save this draft. Download the walkthrough to keep your work.
draft-leave-unsaved = The browser could not save your changes to the current draft. Leave it anyway?
draft-not-left = The current draft stays open, because your changes to it could not be saved.
qr-show = Show QR code
qr-code = QR code for the link
qr-close = Close
qr-show-cluster = Show the cluster
presentation-exit = Exit
presentation-full-screen = Full screen
slide-preview = Preview of the slide
more-options = More options
qr-local = Local link: other devices cannot open it. To share it, host the page or run:
qr-too-long = This link has { $length } characters, but a QR code can hold at most { $limit }.
walkthrough-link = Link to this walkthrough
