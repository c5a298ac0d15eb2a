use crate::raftwerk;

#[test]
fn the_link_of_a_violation_reproduces_it() {
    let hunt = raftwerk(&["hunt", "--off", "one_vote", "--seconds", "300", "--json"], "");
    assert_eq!((hunt.status, hunt.stderr.as_str()), (0, ""));
    let found = &hunt.json()["searches"][0]["found"];
    let replay = raftwerk(&["run", found["fragment"].as_str().unwrap(), "--json"], "");
    assert_eq!(replay.status, 1);
    assert_eq!(replay.json()["outcome"]["violations"][0], found["violation"]);
}

#[test]
fn an_exhaustive_search_reports_both_protocols_and_that_it_is_incomplete() {
    let result = raftwerk(&["hunt", "--all", "--seconds", "0", "--json"], "").json();
    for (index, protocol) in ["classic", "kraft"].into_iter().enumerate() {
        assert_eq!(result["searches"][index]["protocol"], protocol);
        assert_eq!(result["searches"][index]["complete"], false);
    }
}
