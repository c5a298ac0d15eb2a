//! Regression tests for callouts, sentences and chains of causes that are easy to get wrong.

use raftwerk::reports::inspector::past_event;
use raftwerk::reports::{Callout, causes, wording};
use raftwerk::scenario::Run;
use raftwerk::session::Session;

fn open(link: &str) -> Session {
    Session::from_run(Run::from_link(link).unwrap().unwrap()).unwrap()
}

fn quotation(link: &str) -> String {
    Callout::last(&open(link)).unwrap().quotation()
}

fn sentence(link: &str) -> String {
    let session = open(link);
    wording::describe(&session, session.last_trace(), false).plain(&[])
}

#[track_caller]
fn assert_says(text: &str, parts: &[&str]) {
    let positions: Vec<_> = parts.iter().map(|part| text.find(part)).collect();
    assert!(positions.iter().all(Option::is_some) && positions.is_sorted(), "{text}");
}

#[test]
fn a_leader_that_steps_down_also_states_its_second_result() {
    assert_says(
        &quotation(
            "1.AVVOsQ2DQAz03SVKCqR8l0SiYQLEPGxDi0BswAaMQIkoGAobRMFZss8n-2wI-JgJfCbDHcku4CxJTkAPI5zTl42MBDI0hsbQaF9AGdzUG4Uk-0l-y0d02OX1sPynduiLsspeY_eOF-ZmWx87ErmeSA",
        ),
        &["I step down for term 2.", "No vote for node", "Its log is"],
    );
    assert_says(
        &quotation(
            "1.AW1NOwoCURBLMqgrLIjNU8HGI4i9HsTCg9jYL8j2nkFLj-ABPImFtZhZECx2BuaTmSQMcgIENShgXxT8gv-thDvlhOhZFoKUhVJiSkyJCTML1cRIRhFSR0iqujcTaqEyMSLXwDw09lUcdmbLfftY3Jr2vNo2193heT-u35tpVexzurw-8QUgeDXXg",
        ),
        &["I step down for term 2.", "my log from index"],
    );
}

#[test]
fn the_callout_and_the_inspector_say_what_a_standard_node_would_do() {
    for (link, standard) in [
        (
            "1.AU2NsQmAUBBDLzkERT_aCg7gTm6kIK5gLTiGlZVzOIQ5QTDHhUeKBA7W1qA2QZYMPyX7BH1yOagzQkyHjGEgI2NkjIxqK15wq6BSoUdR6oblaPdpmc-y3_LYu9bxxgMGEeiWA",
            "would not commit",
        ),
        ("1.AR2KsQ2AMBADfc4jIRoQNWOwBwOwf0VBk_T5xG5Op6PgXQenEpYQEMpFQcJ5DbIN01_vc6-Z0Or_bR0MhMaIQ", "would not win"),
        (
            "1.ARWLyQmAQBRDs-BHENSDRyvwZAl2aC8WIAgWNpkXyHIITS1YOSFlKLBTCESZCTumCBJjlCBnhtq_Y7vOsf_-537nBgZ2dH_A",
            "would not accept",
        ),
        (
            "1.AX2PMQrCQBRE_5-fxEQi2qkgCym8hCBWdlpbeAY9gZVtQGIl2HkBGysvYO0RLLyH_gla2PgXZmeGfcuumpppWzraElPEQfTfBPmO_mwfG8xF4Uug7mHqAooC7MAO7CBdvzBXacBbMaAGiKI-5kAOSR00YzTGjDFijMTrGo5JxOwSukR6ZhmdxnxXGCyrW_9cVrtieryeVqPLfHGY3YePstiMJ-s0-Mef--2r-QY3VhAHA",
            "would not commit",
        ),
    ] {
        assert_says(&quotation(link), &["Changed rule", standard]);
        let session = open(link);
        let reaction = past_event(&session, session.position()).unwrap().reaction.unwrap();
        assert_says(&reaction.departure.unwrap(), &[standard]);
    }
}

#[test]
fn a_leader_that_has_discarded_the_next_entry_says_that_it_sends_its_snapshot() {
    assert_says(
        &quotation(
            "1.AW2NsQkCURBEZ2bv6ymC4VfQ4M4ijG3BSLASTQ0FuTZM7MDU0AJMBBMDwcAK3BUEA2dh2X0DMzSyDxiVMvhXGV8Rv8rmP-UD0W95FKRYlIIpmIIJmbQe0S78sUDmpZ2PV8QuMJb7ZQSmACn6Bp6BVpSNls1peNg2u2o6W7wu88nxeluvqrLG_Vxzs388u28aglKHw",
        ),
        &["I send my snapshot.", "index 4"],
    );
}

#[test]
fn a_restarted_node_does_not_claim_to_have_heard_from_a_leader() {
    let link = "1.AU2MMQrCUBBEZ2YRDEL8vbWlrY0XsfMYXsDW3mPY24gX0EJIZWtygBBIl50uszC8fbDLoFZaQyCZvCiGWbYF8xDt812VYKJyoLyCgllyUbKTney8KuzCLuzCjxAwAKU-PPrTeNwMzX_3-t3Oyz2un2_F7t5c6gkqTC83A";
    assert_says(&quotation(link), &["I restarted 83 ms ago"]);
    assert_says(&sentence(link), &["or restarted"]);
}

#[test]
fn an_undecided_election_and_a_lost_pre_vote_are_told_apart() {
    assert_says(
        &quotation("1.AR2KQQ2AQBADO3tp4IcaZOAFHbzwgRR0kPBABL2bpPNoS4NFMmWLYHXckEjLO1WsLioZ63rt2zHnynfeDz89qki0Q"),
        &["I am not elected yet."],
    );
    let lost = "1.AV2OuwkCYRCE56FgpPBXYQ-mtiCY2YpgYA92YAUGJiZmtmJmoGBwO3fJcbswy37LDEuTKxA0NW_gtBrGxUhzDaoaKhtUEZAilMIUprCscpjDHGbUAsvqvbNcS-Qhfbm5fw6__fl12a2Pt9P_8V3kr_fzuu0A1EL5hw";
    assert_says(&quotation(lost), &["I have lost the pre-vote."]);
    assert_says(&sentence(lost), &["to win the pre-vote"]);
}

#[test]
fn the_chain_of_a_stale_read_has_the_transfer_that_broke_the_lease() {
    let chain = causes(&open("1.AU2MQQrCUAxEZyZ-EJToShEUXbrqbTyB4inceArBrRsPIugxPEhbmpQuOpDhhcmEpM3kXC0gUjSqOJYcydHUFQYxxi2c-zhfs-9MIDEsukGRysQkJQlzZSazXA2HfALfPjbH--37PpXL9fyc7tDWFX-f1790y1bzCA"), None).unwrap();
    assert_says(&chain["links"].to_string(), &["TimeoutNow", "commit"]);
}

#[test]
fn a_sentence_starts_with_the_commit_before_a_snapshot_and_gives_the_purpose_of_a_reads_heartbeat() {
    assert_says(
        &sentence("1.AAEDAQIHAQ8AAAMBAgUCAC0CAL22hAECAwEAAAEMAQABAQAAAAIcqAg0ANivjwEB35ieugQVwZGSQ"),
        &["commitIndex", "snapshot"],
    );
    assert_says(
        &sentence("1.AAEDAQEPAAECAQMBAgUCAC0CAL22hAECAwEAAAEgAQAAAAACHFEILgC9toQBAaHy-Tcu-47BQ"),
        &["to confirm that it is still the leader"],
    );
}

#[test]
fn a_failed_check_after_a_commit_does_not_make_it_a_changed_rule() {
    let text = quotation(
        "1.AAEEAAgCZATIAQXIAQYACgILAQwBBQ0FAgAAAgAF9gYEAvjSAYDuBcCaDKCNBqCNBgMBAAUNAAEBATNfQAENEh01IA0AAAAAl9IhqZxMrKdCAPD0B6DsEMTiKKXmJevRCw0ZkAP6AQUAG2WQvwUZkAP6AQUAG2aQvwUDBAAAARPwkwkABAABBAAOAQQKAKmJHRPwkwkWAf71YgcBBAPg1APAqQfgpxIAAAQEBQ8AAAAADUTCIjakXLI2YBLkDPwI_AIA-ImvAgHxmv2cDwz0ywBw",
    );
    assert!(text.contains("offset 9") && !text.contains("Changed rule"), "{text}");
}
