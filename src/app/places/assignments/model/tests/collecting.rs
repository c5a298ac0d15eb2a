//! The lecturer's collection and its tables.

use super::super::assignment::Assignment;
use super::super::collection::{Collection, Content, Status};
use super::super::create::{CreateForm, CreateMsg};
use super::super::pages::AssignmentPage;
use super::super::report::{Report, Section};
use super::super::scan::{ENTRIES_MAX, scan};
use super::super::submission::Submission;
use super::super::table::{Cell, Table};
use super::{Storage, assignment, solved};
use crate::app::places::practice::model::review::rule_name;
use crate::practice::Kind;

fn small() -> Assignment {
    assignment([1, 0, 0, 1, 0])
}

fn paste(collection: &mut Collection, text: &str, storage: &mut Storage) -> Result<usize, String> {
    collection.add(&[(String::new(), Content::Text(text.to_owned()))], storage)
}

fn report(collection: &mut Collection) -> Report {
    while collection.grade_next(&[]) {}
    let (graded, total) = collection.progress();
    assert_eq!(graded, total);
    Report::new(collection)
}

fn lines(table: &Table) -> Vec<String> {
    table.rows.iter().map(|row| row.iter().map(Cell::text).collect::<Vec<_>>().join("|")).collect()
}

fn ids(collection: &Collection) -> Vec<&str> {
    collection.entries.iter().map(|entry| entry.student_id.as_ref().unwrap().text()).collect()
}

fn with_wrong_term(mut result: Submission) -> Submission {
    result.answers[0].as_mut().unwrap()[1] = vec![99];
    result
}

fn without(index: usize, mut result: Submission) -> Submission {
    result.answers[index] = None;
    result
}

#[test]
fn results_are_graded_by_student_and_by_the_rule_behind_each_field() {
    let (storage, assignment) = (&mut Storage::default(), assignment([1; 5]));
    let results =
        [solved(assignment, "Zoë"), with_wrong_term(solved(assignment, "007")), without(4, solved(assignment, "7"))];
    let mut collection = Collection::open(assignment, storage);
    assert_eq!(paste(&mut collection, &results.map(|submission| submission.encode()).join(" "), storage), Ok(3));
    assert_eq!(collection.progress(), (0, 15));
    let Report { student_table: students, rule_table: rules, .. } = report(&mut collection);
    assert_eq!(
        lines(&students),
        ["007|4|5|0|1|1|1|1|Higher term|", "7|4|4|1|1|1|1|0||Incomplete: 4 of 5 answered.", "Zoë|5|5|1|1|1|1|1||"]
    );
    // Each student gives a term in two problems.
    let missed: Vec<_> = rules.rows.iter().filter(|row| row[2] != Cell::Number(0)).map(|row| &row[..4]).collect();
    assert_eq!(missed, [[Cell::Text("Higher term".into()), Cell::Number(5), Cell::Number(1), Cell::Number(1)]]);
    assert_eq!(report(&mut Collection::open(assignment, storage)).student_table, students);
}

#[test]
fn work_from_two_devices_is_merged_until_one_result_is_removed() {
    let storage = &mut Storage::default();
    let mut collection = Collection::open(small(), storage);
    let [first, second] = [1, 0].map(|unanswered| without(unanswered, solved(small(), "ann")).encode());
    paste(&mut collection, &first, storage).unwrap();
    let alone = report(&mut collection).student_table;
    paste(&mut collection, &second, storage).unwrap();
    let Report { student_table, notice_table, .. } = report(&mut collection);
    assert_eq!(lines(&student_table), ["ann|2|2|1|1||"]);
    assert!(matches!(&lines(&notice_table)[..], [notice] if notice.starts_with("ann|Merged")));
    collection.remove(Some(1), storage);
    assert_eq!(report(&mut collection).student_table, alone);
}

#[test]
fn a_result_that_contradicts_a_merged_answer_is_not_counted() {
    let (storage, ann) = (&mut Storage::default(), solved(small(), "ann"));
    let mut collection = Collection::open(small(), storage);
    let results = [without(0, ann.clone()), with_wrong_term(without(1, ann.clone())), without(1, ann)];
    paste(&mut collection, &results.map(|result| result.encode()).join(" "), storage).unwrap();
    let statuses: Vec<_> = collection.entries.iter().map(|entry| entry.status).collect();
    assert_eq!(statuses, [Status::CountedDespiteConflict, Status::Merged, Status::Conflicting]);
    assert!(lines(&report(&mut collection).student_table)[0].starts_with("ann|1|2|"));
}

#[test]
fn merged_results_keep_each_solved_challenge_and_the_help_from_both_devices() {
    let (storage, assignment) = (&mut Storage::default(), Assignment::new(&["1".into()], &[1, 2], 7).unwrap());
    let result = |links: [&str; 2], hints: [usize; 2]| Submission {
        solution_links: links.map(String::from).into(),
        help_counts: hints.map(|hints| vec![hints, 0, 0]).into(),
        ..solved(assignment, "ann")
    };
    let mut collection = Collection::open(assignment, storage);
    let results = [result(["laptop", "laptop"], [1, 0]), result(["phone", ""], [0, 2])];
    paste(&mut collection, &results.map(|result| result.encode()).join(" "), storage).unwrap();
    let counted = &collection.entries[0];
    assert_eq!((counted.status, &counted.submission), (Status::Counted, &Some(result(["laptop"; 2], [1, 2]))));
}

#[test]
fn every_rule_has_a_name() {
    for rule in Kind::SINGLE_QUESTION.into_iter().flat_map(Kind::marked_rules) {
        assert!(!rule_name(rule).contains(rule.id));
    }
}

#[test]
fn everything_that_is_not_counted_is_named() {
    let storage = &mut Storage::default();
    let file = |name: &str, text: String| (name.to_owned(), Content::Text(text));
    let whole = |typed| solved(small(), typed);
    let files = [
        file(
            "a.txt",
            [without(1, whole("ann")), whole("Ann"), whole("A N N")].map(|submission| submission.encode()).join("\r\n"),
        ),
        file("b.txt", [with_wrong_term(whole("bo")), whole("bo")].map(|submission| submission.encode()).join("\n\n")),
        file("c.txt", whole("cy").encode()[..30].to_owned()),
        file("d.txt", solved(assignment([1, 0, 0, 0, 0]), "di").encode()),
        file("e.txt", "See the attachment.".into()),
        file("f.zip", format!("PK\u{3}\u{4}{}", whole("fay").encode())),
        ("g.txt".to_owned(), Content::Unreadable),
    ];
    let mut collection = Collection::open(small(), storage);
    assert_eq!(collection.add(&files, storage), Ok(7));
    let Report { student_table: students, notice_table: notices, notice_entry_indexes: noticed, .. } =
        report(&mut collection);
    let expected = [
        ("|No result was found", "File e.txt"),
        ("|No result was found", "File f.zip"),
        ("|The data could not be read", "File g.txt"),
        ("bo|Conflict", "is counted (1 correct).|File b.txt, line 1"),
        ("bo|Conflict", "is not counted (2 correct).|File b.txt, line 3"),
        ("cy|Damaged", "File c.txt, line 1"),
        ("di|Other assignment", "File d.txt, line 1"),
        ("ann|Duplicate: the counted result has the same answers and more", "File a.txt, line 1"),
        ("A N N|Duplicate: identical", "File a.txt, line 3"),
    ];
    assert_eq!(notices.rows.len(), expected.len());
    for (line, (start, end)) in lines(&notices).iter().zip(expected) {
        assert!(line.starts_with(start) && line.ends_with(end), "{line}");
    }
    assert!(lines(&students)[1].starts_with("bo|1|2|0|1|Higher term|Conflict"));

    collection.remove(Some(noticed[3]), storage);
    assert_eq!(lines(&report(&mut collection).student_table), ["Ann|2|2|1|1||", "bo|2|2|1|1||"]);
    collection.remove(None, storage);
    assert!(storage.local.borrow().is_empty());
    collection.undo(storage);
    collection.undo(storage);
    let reloaded = report(&mut Collection::open(small(), storage));
    assert_eq!((reloaded.student_table, reloaded.notice_table), (students, notices));
}

#[test]
fn two_tabs_and_a_failed_write_lose_no_result() {
    let storage = &mut Storage::default();
    let [mut first, mut second] = [(); 2].map(|()| Collection::open(small(), storage));
    let [a, b, c, d] = ["a", "b", "c", "d"].map(|typed| solved(small(), typed).encode());
    paste(&mut first, &a, storage).unwrap();
    storage.is_full = true;
    paste(&mut first, &b, storage).unwrap();
    assert_eq!((first.is_saved, ids(&first)), (false, vec!["a", "b"]));
    storage.is_full = false;
    paste(&mut second, &c, storage).unwrap();
    paste(&mut first, &d, storage).unwrap();
    // The second tab has not yet shown the newest results, so it must not remove them.
    second.remove(None, storage);
    assert_eq!((first.is_saved, ids(&Collection::open(small(), storage))), (true, vec!["a", "c", "b", "d"]));
}

#[test]
fn stored_results_open_and_an_unreadable_list_is_kept() {
    let (storage, key) = (&mut Storage::default(), "assignment-results.1.0100000100482913");
    storage
        .local
        .borrow_mut()
        .insert(key.into(), r#"[["a.txt",0,"no-result"],["",3,"137X01"],["b",0,"unreadable"]]"#.into());
    let statuses: Vec<_> = Collection::open(small(), storage).entries.iter().map(|entry| entry.status).collect();
    assert_eq!(statuses, [Status::NoResult, Status::Damaged, Status::UnreadableFile]);
    storage.local.borrow_mut().insert(key.into(), "{".into());
    let mut collection = Collection::open(small(), storage);
    paste(&mut collection, &solved(small(), "a").encode(), storage).unwrap();
    assert_eq!((collection.is_saved, ids(&collection), storage.local.borrow()[key].as_str()), (false, vec!["a"], "{"));
}

#[test]
fn a_paste_without_results_or_with_too_many_changes_nothing() {
    let (storage, code) = (&mut Storage::default(), solved(small(), "a").encode());
    let mut collection = Collection::open(small(), storage);
    paste(&mut collection, &code, storage).unwrap();
    assert!(paste(&mut collection, &"<a &= ".repeat(200_000), storage).unwrap_err().contains("No result was found"));
    assert!(paste(&mut collection, &code.repeat(ENTRIES_MAX), storage).unwrap_err().contains("at most 3000"));
    assert_eq!(ids(&Collection::open(small(), storage)), ["a"]);
}

#[test]
fn a_spreadsheet_gets_ids_as_string_constants() {
    let rows = ["007", "1e5", "=1+1", "a\"),cmd", "张伟"].map(|id| vec![Cell::Id(id.into()), Cell::Number(7)]).to_vec();
    let expected = [
        "\u{feff}\"id\",\"File a,=1\"",
        r#""=""007""",7"#,
        r#""=""1e5""",7"#,
        r#""=""=1+1""",7"#,
        r#""=""a""""),cmd""",7"#,
        r#""=""张伟""",7"#,
        "",
    ];
    assert_eq!(
        Table { column_names: vec!["id".into(), "File a;=1".into()], rows }.to_csv(false),
        expected.join("\r\n")
    );
}

#[test]
fn a_result_is_read_through_the_escapes_of_a_copied_body_or_an_export() {
    let result = solved(small(), "ann").encode();
    let (start, end) = result.split_at(result.len() / 2);
    for (text, line) in [
        (format!("<p>Dear=\r\n all: {start}<w=\r\nbr>{end}</p>"), 2),
        (format!(r#"{{"text":"{start}\u003cbr\u003e\u00a0{end}"}}"#), 1),
        (format!("Ann,&lt;p&gt;{start}&lt;wbr&gt;&amp;nbsp;{end}&lt;/p&gt;"), 1),
        (format!("<p>&lt;{start}\n{end}&gt;</p>"), 1),
    ] {
        let storage = &mut Storage::default();
        let mut collection = Collection::open(small(), storage);
        assert_eq!(paste(&mut collection, &text, storage), Ok(1), "{text}");
        assert_eq!(
            (collection.entries[0].status, collection.entries[0].received.line),
            (Status::Counted, line),
            "{text}"
        );
    }
}

#[test]
fn a_scan_stops_after_one_result_too_many() {
    for marker in ["RWRESULT1", "RWCLOSE", "RWRESULT1 RWCLOSE"] {
        assert_eq!(scan(&marker.repeat(100_000)).len(), 3_001, "{marker}");
    }
    let all = scan(&solved(small(), "a").encode().repeat(ENTRIES_MAX));
    assert_eq!(all.iter().filter(|(_, symbols)| Submission::decode(symbols).is_ok()).count(), ENTRIES_MAX);
}

#[test]
fn files_that_were_joined_after_one_in_utf_16_lose_no_result() {
    let code = |id| solved(small(), id).encode();
    let first = format!("\u{feff}张 {}<wbr>{}\n", &code("ann")[..40], &code("ann")[40..]);
    let others = format!("{}\n{}\n", code("bob"), &code("cy")[..40]);
    let bytes: Vec<u8> = first.encode_utf16().flat_map(u16::to_le_bytes).chain(others.bytes()).collect();
    let content = Content::Utf16(encoding_rs::UTF_8.decode(&bytes).0.into(), String::from_utf8_lossy_owned(bytes));
    let mut collection = Collection::open(small(), &Storage::default());
    collection.add(&[("all.txt".into(), content)], &mut Storage::default()).unwrap();
    assert_eq!(ids(&collection), ["ann", "bob", "cy"]);
    let statuses: Vec<_> = collection.entries.iter().map(|entry| entry.status).collect();
    assert_eq!(statuses, [Status::Counted, Status::Counted, Status::Damaged]);
}

#[test]
fn the_students_link_leads_to_the_results_when_it_is_copied_from_a_sentence() {
    let link = format!("https://example.org/?title=Week+3&assignment={}", small().code());
    for text in [format!("{link}."), format!("<{link}>"), format!("({link}),")] {
        let mut form = CreateForm { link: text.clone(), ..CreateForm::default() };
        let page = form.update(CreateMsg::Collect, &mut Storage::default());
        assert_eq!(page, Some(AssignmentPage::Collect(small(), "Week 3".into())), "{text}");
    }
}

#[test]
fn the_first_button_that_names_a_csv_file_downloads_the_grades() {
    let names_csv = |section: &Section| section.downloads().iter().any(|download| download.text.contains("CSV"));
    assert_eq!(Section::ALL.into_iter().find(names_csv), Some(Section::Students));
}
