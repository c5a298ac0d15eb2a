## Creating an assignment

assignment-create = Create an assignment
assignment-intro = You get one link for the class. Each student solves their own problems and sends you a short result text, which this page grades.
assignment-not-secure = This is practice, not a secure exam. Ids are not verified, and a student can learn the answers in another browser or forge a result.
assignment-title = Title (optional)
assignment-create-link = Create link
assignment-earlier = Assignments in this browser
assignment-collect-link = Already have an assignment? Paste its link for students
assignment-not-a-link = This is not the link of an assignment. Paste the whole link that you gave your students.
assignment-untitled = Assignment { $serial }
assignment-bad-count = “{ $value }” is not a valid number of problems. Use a whole number from 0 to { $max }.
assignment-bad-total = An assignment needs 1 to { $max } problems in total, but this one has { $total }.
assignment-damaged-link = The assignment code is incomplete or was changed. Copy the whole link again.
assignment-newer-link = This assignment was created with a newer version of Raftwerk. Update the page, or use the site that created it.
assignment-invalid-link = The assignment code is invalid. It must specify 1 to { $max } problems.

## Solving it

assignment-instructions = Your id determines your problems. Only your first answer to each problem counts. To continue later, enter the same id in this browser. At the end, you get a result text to send to your lecturer.
assignment-id = Student id
assignment-bad-id = Enter an id of 1 to { $max } characters, such as your student number.
assignment-start = Start
assignment-student = Student id: { $id }
assignment-change-student = Use another id
assignment-discard = Your answers are not saved and will be lost. Use another id anyway?
assignment-steps = Problems
assignment-step-open = Problem { $number }, not answered
assignment-step-correct = Problem { $number }, correct
assignment-step-wrong = Problem { $number }, wrong
assignment-position = Problem { $number } of { $total }
assignment-first-answer = Only your first answer counts.
assignment-answers-not-saved = Your answers could not be saved because browser storage is full, disabled or unreadable. Copy your result before you leave this page.
assignment-challenges-need-storage = Solved challenges cannot be saved because browser storage is full or disabled. Free or enable it, or use another browser.
assignment-show-result = Show my result
assignment-your-result = Your result
assignment-score = Answered: { $answered } of { $total }. Correct: { $correct }.
assignment-continue = Continue with the unanswered problems
assignment-hand-in = Nothing has been sent. Send this whole text to your lecturer, for example by email or through your course’s website.
assignment-result-label = Result text
assignment-result-text = Raftwerk result for { $id }, { $answered } of { $total } answered: { $code }
assignment-copy-result = Copy my result
assignment-download = Download as a file

## Collecting results

assignment-distribute = Share the assignment
assignment-link = Link for students
assignment-copy-link = Copy link
assignment-collect = Collect results
assignment-paste = Paste results here, or drop files or folders on this page
assignment-collect-hint = Whole emails and CSV exports work too. Results are stored only in this browser.
assignment-add = Add results
assignment-choose = Choose files
assignment-remove = Remove
assignment-remove-all = Remove all
assignment-undo = Undo removal
assignment-reading = Reading mail…
assignment-found =
    { $count ->
        [one] Found { $count } result.
       *[other] Found { $count } results.
    }
assignment-none-pasted = No result was found. A result starts with RWRESULT and ends with RWCLOSE.
assignment-too-many = Nothing was added, because an assignment can hold at most { $max } results. Remove duplicates, or add fewer results.
assignment-results-not-saved = The results could not be saved because browser storage is full, disabled or unreadable. Download the tables before you leave this page.
assignment-grading = Graded { $graded } of { $total } problems

## Tables

assignment-notices = Results to check
assignment-by-student = By student
assignment-by-rule = By rule
assignment-rules-note = Each field of an answer counts toward the rule that determines it, so one problem can count toward several rules.
assignment-correct = Correct
assignment-wrong = Wrong
assignment-answered = Answered
assignment-column-of = { $name } (of { $total })
assignment-column-rule = Rule
assignment-wording = Wording
assignment-students-wrong = Students with a mistake
assignment-missed-rules = Rules to review
assignment-notice = Note
assignment-source = Source
assignment-source-pasted = Pasted text, line { $line }
assignment-source-file = File { $name }
assignment-source-line = File { $name }, line { $line }
assignment-incomplete = Incomplete: { $answered } of { $total } answered.
assignment-conflict-counted = Conflict: this id has results with different answers. This one is counted ({ $correct } correct).
assignment-conflict = Conflict: this id has results with different answers. This one is not counted ({ $correct } correct).
assignment-identical = Duplicate: identical to an earlier result. Not counted again.
assignment-superseded = Duplicate: the counted result has the same answers and more.
assignment-merged = Merged: this result agrees with the student’s counted one, so the answers of both count.
assignment-foreign = Other assignment: this result belongs to “{ $name }”. Not counted.
assignment-damaged = Damaged: part of the text is missing or was changed, possibly including the id. Not counted. Ask for the result again.
assignment-newer = Newer format: this result needs a newer version of Raftwerk. Not counted.
assignment-no-result = No result was found in this file, mail or attachment. Unpack archives, save spreadsheets as CSV, and copy the text out of PDF and Word files. Otherwise ask for the result as text.
assignment-undecoded = This mail was not decoded, so results may be missing. The mail reader needs a network connection on first use. Reload the page and add the mail again, or paste its text from your mail program.
assignment-unreadable = The data could not be read, or exceeded the limit of 30 MB at a time.
assignment-rule-raft-current-term = Stale candidate
assignment-rule-raft-one-vote = One vote per term
assignment-rule-raft-up-to-date = Up-to-date log
assignment-rule-raft-higher-term = Higher term
assignment-rule-raft-leader-term = Stale leader
assignment-rule-raft-consistency = Consistency check
assignment-rule-raft-conflict = Conflicting entries
assignment-rule-raft-append = Appending entries
assignment-rule-raft-follower-commit = Follower’s commitIndex
assignment-rule-raft-majority-votes = Majority of votes
assignment-rule-raft-majority-match = Majority of matchIndex
assignment-rule-raft-own-term = Current-term commit
assignment-challenges = Challenges
assignment-too-many-challenges = An assignment can have at most { $max } challenges.
assignment-unsolved = not solved
assignment-return = Back to the assignment
assignment-ask-student = Is your student id { $id }?
assignment-ask-student-about = This challenge is part of an assignment that { $id } has started in this browser. If you continue with that id, its result records your hints, attempts and solution.
assignment-continue-as = Continue as { $id }
assignment-only-practise = Just practise
assignment-review-lessons = Lessons for your mistakes
assignment-problem-numbers = { $count ->
        [one] Problem
       *[other] Problems
    } { $numbers }
assignment-answers = Answers
assignment-plain-csv = CSV with plain ids
assignment-download-list = Download this list
assignment-plain-list = List with plain ids
assignment-unknown-challenge = This version of Raftwerk does not have one of the assignment’s challenges, so it cannot show or grade it. Reload the page while online and accept the update.
assignment-decisions = Correct decisions (%)
assignment-hints = Hints read
assignment-solutions = Solutions shown
assignment-failures = Failed attempts
assignment-help-and-failures = Hints read: { $hints }. Solutions shown: { $solutions }. Failed attempts: { $failures }.
assignment-challenge-about = This problem is the challenge from the lesson “{ $lesson }” You can try as often as you like.
assignment-help-recorded = Your result records any hints and solutions you look at before you solve the challenge.
assignment-failures-recorded = Until you solve the challenge, your result records the hints and solutions you look at and every failed attempt, even one that you undo.
