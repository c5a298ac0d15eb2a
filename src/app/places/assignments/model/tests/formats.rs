//! Assignment codes, ids and result texts.

use super::super::assignment::Assignment;
use super::super::checksum::checksum;
use super::super::scan::scan;
use super::super::student_id::{LENGTH_MAX, StudentId};
use super::super::submission::{Submission, Unreadable};
use super::{assignment, solved, student_id};
use crate::practice::{Kind, RandomStream};

fn read(text: &str) -> Vec<Result<Submission, Unreadable>> {
    scan(text).iter().map(|(_, symbols)| Submission::decode(symbols)).collect()
}

#[test]
fn recorded_links_give_the_same_problems_and_results() {
    let lines =
        include_str!("../../../../../../tests/golden/assignments.txt").lines().filter(|text| !text.starts_with('#'));
    let lines: Vec<_> = lines.map(|line| line.split('\t').collect::<Vec<_>>()).collect();
    assert!(lines.len() >= 6);
    for line in lines {
        let assignment = Assignment::from_code(line[0]).unwrap();
        let seeds =
            assignment.seeds(&student_id(line[1])).into_iter().map(|(kind, seed)| format!("{}:{seed}", kind.name()));
        let result = solved(assignment, line[1]);
        assert_eq!([&assignment.code(), line[1], &seeds.collect::<Vec<_>>().join(" "), &result.encode()], line[..]);
        assert_eq!(read(line[3]), [Ok(result)]);
    }
}

#[test]
fn invalid_counts_and_codes_are_named() {
    for (counts, error) in [
        (["0", "", " ", "0", "0"], "1 to 50 problems in total, but this one has 0"),
        (["50", "1", "", "", ""], "this one has 51"),
        (["51", "", "", "", ""], "“51” is not a valid number"),
        (["1", "-1", "", "", ""], "“-1” is not"),
        (["1", "", "2.5", "", ""], "“2.5” is not"),
        (["18446744073709551615", "2", "", "", ""], "from 0 to 50"),
    ] {
        assert!(Assignment::new(&counts.map(String::from), &[], 0).unwrap_err().contains(error), "{counts:?}");
    }
    assert_eq!(
        Assignment::new(&[" ５０ ", "", "", "", ""].map(String::from), &[], 0).unwrap().problem_counts,
        [50, 0, 0, 0, 0, 0]
    );
    let error = |code: &str| Assignment::from_code(code).unwrap_err();
    let sealed = |body: &str| format!("{body}{}", checksum(body));
    let code = assignment([2; 5]).code();
    assert_eq!(Assignment::from_code(&code.to_lowercase()), Ok(assignment([2; 5])));
    assert!((0..code.len()).all(|end| error(&code[..end]).contains("incomplete")));
    assert!(
        error(&code.replacen("02", "03", 1)).contains("was changed") && error("作业作业作业").contains("was changed")
    );
    assert!(error(&sealed("9ANYTHING")).contains("newer version"));
    for body in ["19999999999000001", "10000000000000001", "1+102020202000001", "102"] {
        assert!(error(&sealed(body)).contains("1 to 50"), "{body}");
    }
}

#[test]
fn spellings_of_an_id_share_their_problems_and_other_ids_do_not() {
    let seeds = |typed| assignment([2; 5]).seeds(&student_id(typed));
    for [one, other] in
        [["ab007", " ＡＢ　０07\t"], ["张伟", "\u{feff}张 伟\u{200b}"], ["Οδός", "ΟΔΌΣ"], ["Weiß", "WEISS"]]
    {
        assert_eq!(seeds(one), seeds(other), "{one}");
    }
    for [one, other] in [["007", "7"], ["1e5", "100000"], ["12345678901234567890", "12345678901234567891"]] {
        assert!(seeds(one).iter().all(|seed| !seeds(other).contains(seed)), "{one}");
    }
    assert_ne!(seeds("007"), Assignment::new(&["2"; 5].map(String::from), &[], 1).unwrap().seeds(&student_id("007")));
    assert_eq!(student_id("  Ｌi   Ming ").text(), "Li Ming");
    for typed in ["", " \u{200b}", &"x".repeat(LENGTH_MAX + 1)] {
        assert!(StudentId::new(typed).unwrap_err().contains("1 to 64"));
    }
}

#[test]
fn a_student_meets_every_case_before_one_repeats() {
    for kind in Kind::SINGLE_QUESTION {
        let mut counts = [0; 5];
        counts[kind as usize] = kind.cases().len();
        let cases: Vec<_> =
            assignment(counts).seeds(&student_id("007")).iter().map(|&(_, seed)| kind.case(seed)).collect();
        assert!(kind.cases().iter().all(|case| cases.contains(case)), "{kind:?}");
    }
}

fn random_result(random: &mut RandomStream) -> Submission {
    let letters = "0017eE=+-@\"',;<>&\\Xx张伟éא😀 ";
    let typed: String = (0..=random.below(20)).filter_map(|_| random.pick(letters.chars())).chain(['z']).collect();
    let assignment = assignment([1, 0, 0, 0, 0].map(|least| least + random.index(4)));
    let answer = |kind| {
        let mut number = || vec![random.pick([0, 1, 5, 10, 112, u64::MAX]).unwrap()];
        let [a, b, c] = [number(), number(), number()];
        let list = (0..=random.below(20)).map(|_| random.below(10).into()).collect();
        let values = match kind {
            Kind::Vote | Kind::Bug => vec![a, b],
            Kind::Append => vec![a, b, list, c],
            Kind::Election | Kind::Node => vec![list],
            Kind::Commit => vec![a],
        };
        (random.below(5) > 0).then_some(values)
    };
    Submission {
        assignment,
        student_id: student_id(&typed),
        solution_links: Vec::new(),
        help_counts: Vec::new(),
        answers: assignment.kinds().into_iter().map(answer).collect(),
    }
}

fn wrapped(text: &str, width: usize, separator: &str) -> String {
    text.chars().collect::<Vec<_>>().chunks(width).map(String::from_iter).collect::<Vec<_>>().join(separator)
}

#[test]
fn a_result_survives_the_ways_in_which_it_is_sent() {
    let breaks = [
        "\n",
        "\r",
        "\r\n> > ",
        "=\r\n",
        "=20\r\n",
        " ",
        "-\n",
        "\u{200b}",
        "\u{a0}",
        "<br />\n&gt;&nbsp;",
        "<span\nlang=EN-US>",
        "<wbr>",
        "\\r\\n",
        "</p><p class=\"MsoNormal\">",
        " |\n| ",
    ];
    for seed in 0..200 {
        let random = &mut RandomStream::new(seed, 0);
        let result = random_result(random);
        let code = result.encode();
        let mut texts = breaks.map(|separator| wrapped(&code, 1 + random.index(80), separator)).to_vec();
        texts.extend([
            code.to_lowercase(),
            code.replace('-', "–"),
            code.chars().flat_map(|letter| char::from_u32(u32::from(letter) + 0xfee0)).collect(),
            code.chars().flat_map(|letter| [letter, '\0']).collect(),
            format!("<{code}>"),
            format!("a <b {code} >"),
            format!("name;text\r\n\"Li, M.\";\"Hello,\n\"\"{code}\"\"\";1"),
        ]);
        for text in texts {
            let email = format!(
                "\u{feff}From: A <a@example.org>\nSubject: rw_results.csv\n\n{text}\nWir verwenden Raftwerk 1."
            );
            assert_eq!(read(&email), [Ok(result.clone())], "seed {seed}: {text}");
        }
    }
}

#[test]
fn any_damage_is_reported_and_spares_the_neighbours() {
    let neighbour = solved(assignment([1, 0, 0, 0, 0]), "neighbour");
    for seed in 0..10_000 {
        let random = &mut RandomStream::new(seed, 1);
        // Hyphens carry no information.
        let code = random_result(random).encode().replace('-', "");
        let (mut text, at) = (code.clone().into_bytes(), random.index(code.len()));
        let symbol = random.pick(*b"0123456789ABCDEFXRWOZ").unwrap();
        match random.below(7) {
            0 => text[at] = symbol,
            1 => text[at] = b'?',
            2 => text.insert(at.clamp(1, code.len() - 1), symbol),
            3 => drop(text.drain(at..code.len().min(at + 1 + random.index(20)))),
            4 => text.swap(at, at.saturating_sub(1)),
            5 => text.truncate(at.max("RWRESULT1".len())),
            _ => drop(text.drain(..at.min(code.len() - "RWCLOSE".len()))),
        }
        let text = String::from_utf8(text).unwrap();
        if !text.contains(&code) {
            let found = read(&format!("{0}\n{text}\nThanks\n{0}", neighbour.encode()));
            let intact = Ok(neighbour.clone());
            assert_eq!(found, [intact.clone(), Err(Unreadable::Damaged), intact], "seed {seed}: {text}");
        }
    }
}

#[test]
fn the_longest_result_is_read() {
    let longest = Some(vec![vec![1], vec![u64::MAX], vec![9; 20], vec![u64::MAX]]);
    let student_id = student_id(&"😀".repeat(LENGTH_MAX));
    let result = Submission {
        assignment: assignment([0, 50, 0, 0, 0]),
        student_id,
        solution_links: Vec::new(),
        help_counts: Vec::new(),
        answers: vec![longest; 50],
    };
    assert_eq!(read(&result.encode()), [Ok(result)]);
}

#[test]
fn a_correct_checksum_does_not_excuse_an_invalid_result() {
    let sealed = |body: &str| read(&format!("RWRESULT{body}{}RWCLOSE", checksum(body)));
    assert!(sealed("137X0100000000000001X1A5")[0].is_ok());
    for rest in [
        "37X0100000000000001X1",
        "37X0100000000000001X1A5B",
        "37X0100000000000001X1A",
        "FFX0100000000000001X",
        "X0100000000000001X",
        "37X01X",
    ] {
        assert_eq!(sealed(&format!("1{rest}")), [Err(Unreadable::Damaged)], "{rest}");
    }
    assert_eq!(sealed("9ANYTHING"), [Err(Unreadable::NewerVersion)]);
}

#[test]
fn markup_of_any_length_and_content_inside_a_result_is_skipped() {
    let result = random_result(&mut RandomStream::new(1, 0));
    let code = result.encode();
    let (start, end) = code.split_at(code.len() / 2);
    let long = "mso-bidi-font-family:Calibri;".repeat(400);
    for markup in [
        format!("<span style=\"{long}\">"),
        format!("<img src='data:image/png;base64,{}' alt=\"\">", "iVBORw0KGgo".repeat(9_000)),
        format!("<!--[if gte mso 9]><xml>\n<o:Version>16</o:Version>{long}</xml><![endif]-->"),
        format!("<STYLE>\np > b {{ {long} }}</STYLE>"),
        "<a class=overwrite title = \"1 > 0, and 0 <b\" lang=en>".into(),
        "<![if !supportLists]><?xml:namespace prefix = o />&ZeroWidthSpace;".into(),
    ] {
        let html = format!("<p>{start}{markup}{end}</p>");
        let (csv, json) = (format!("1,\"{}\"", html.replace('"', "\"\"")), serde_json::to_string(&html).unwrap());
        for text in [csv, json, html] {
            assert_eq!(read(&text), [Ok(result.clone())], "{}", &markup[..20]);
        }
    }
}

#[test]
fn a_tag_that_a_formatter_has_wrapped_is_skipped_anywhere_in_a_result() {
    let result = random_result(&mut RandomStream::new(3, 0));
    let code = result.encode();
    for (start, end) in (0..code.len()).map(|at| code.split_at(at)) {
        let tags =
            ["<br\n/>", "</span\n><span\n  >", "<td\n  nowrap\n>", "</tr\r\n>"].map(|tag| [start, tag, end].concat());
        // In quoted mail, a result in angle brackets can be wrapped in the same way.
        for text in tags.into_iter().chain([format!("> <{start}\n> {end}>")]) {
            assert_eq!(read(&text), [Ok(result.clone())], "{text}");
        }
    }
}

#[test]
fn a_result_inside_markup_or_after_unclosed_markup_is_found() {
    let result = random_result(&mut RandomStream::new(2, 0));
    let code = result.encode();
    let enclosed = [("<input value=\"", "\">"), ("<!-- ", " -->"), ("<script>answer = '", "'</script>")];
    let unclosed = ["<!--", "<style ", "<a \" b=\""].map(|start| start.repeat(30_000) + &code);
    for text in enclosed.map(|(start, end)| [start, &code, end].concat()).into_iter().chain(unclosed) {
        assert_eq!(read(&text), [Ok(result.clone())], "{}", &text[..20]);
    }
}
