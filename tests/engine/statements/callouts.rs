//! What a node says in its callout about a particular event.

use super::{assert_says, quotation, sentence};
use crate::properties::script::open_link;
use raftwerk::internal::page::Callout;
use raftwerk::internal::page::inspector::past_event;
use raftwerk::internal::report::narration;
use raftwerk::raft::{Family, ProtocolSettings, ReplicaId, Variant};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::Command;

/// Node 3 votes for node 1 and restarts. After `events` more events, it gets node 2's request of the same term.
fn second_vote(variant: Variant, events: u64) -> Session {
    let mut run = Run::of(Family::Classic).resized(3);
    let ProtocolSettings::Classic(raft) = &mut run.protocol else { unreachable!("the run is one of Raft") };
    raft.options.set_variant(variant, true);
    let mut session = Session::from_run(run).unwrap();
    let [first, second, voter] = [0, 1, 2].map(ReplicaId);
    for candidate in [first, second] {
        session.act(Command::RunNow { event: session.sim().campaign(candidate).unwrap() }).unwrap();
    }
    let number = session.sim().flights().next().map(|(key, _)| key.number).unwrap();
    let deliver = |from| Command::RunNow { event: (from, voter, number, false).into() };
    session
        .act_all(&[
            Command::SetHeld { from: second, to: voter, number, is_copy: false, is_held: true },
            deliver(first),
            Command::Crash { replica: voter, keep_unflushed: false },
            Command::Restart { replica: voter, is_wiped: false },
        ])
        .unwrap();
    session.seek(session.position() + events);
    session.act(deliver(second)).unwrap();
    session
}

#[test]
fn a_leader_that_steps_down_also_states_its_second_result() {
    assert_says(
        &quotation(
            "1.AVVOsQ2DQAz03SVKCqR8l0SiYQLEPGxDi0BswAaMQIkoGAobRMFZss8n-2wI-JgJfCbDHcku4CxJTkAPI5zTl42MBDI0hsbQaF9AGdzUG4Uk-0l-y0d02OX1sPynduiLsspeY_eOF-ZmWx87ErmeSA",
        ),
        &["I’ve just stepped down because term 2 has begun.", "I won’t vote for node", "Its log is"],
    );
    assert_says(
        &quotation(
            "1.AW1NOwoCURBLMqgrLIjNU8HGI4i9HsTCg9jYL8j2nkFLj-ABPImFtZhZECx2BuaTmSQMcgIENShgXxT8gv-thDvlhOhZFoKUhVJiSkyJCTML1cRIRhFSR0iqujcTaqEyMSLXwDw09lUcdmbLfftY3Jr2vNo2193heT-u35tpVexzurw-8QUgeDXXg",
        ),
        &["I’ve just stepped down because term 2 has begun.", "my log from index"],
    );
}

#[test]
fn the_callout_and_the_inspector_say_what_a_standard_node_would_do() {
    for (link, standard) in [
        (
            "1.AU2NsQmAUBBDLzkERT_aCg7gTm6kIK5gLTiGlZVzOIQ5QTDHhUeKBA7W1qA2QZYMPyX7BH1yOagzQkyHjGEgI2NkjIxqK15wq6BSoUdR6oblaPdpmc-y3_LYu9bxxgMGEeiWA",
            "less of the log would be committed",
        ),
        (
            "1.AR2KsQ2AMBADfc4jIRoQNWOwBwOwf0VBk_T5xG5Op6PgXQenEpYQEMpFQcJ5DbIN01_vc6-Z0Or_bR0MhMaIQ",
            "would not be enough to win",
        ),
        (
            "1.ARWLyQmAQBRDs-BHENSDRyvwZAl2aC8WIAgWNpkXyHIITS1YOSFlKLBTCESZCTumCBJjlCBnhtq_Y7vOsf_-537nBgZ2dH_A",
            "would not accept",
        ),
        (
            "1.AX2PMQrCQBRE_5-fxEQi2qkgCym8hCBWdlpbeAY9gZVtQGIl2HkBGysvYO0RLLyH_gla2PgXZmeGfcuumpppWzraElPEQfTfBPmO_mwfG8xF4Uug7mHqAooC7MAO7CBdvzBXacBbMaAGiKI-5kAOSR00YzTGjDFijMTrGo5JxOwSukR6ZhmdxnxXGCyrW_9cVrtieryeVqPLfHGY3YePstiMJ-s0-Mef--2r-QY3VhAHA",
            "less of the log would be committed",
        ),
    ] {
        assert_says(&quotation(link), &["Under the standard rules", standard]);
        let session = open_link(link);
        let reaction = past_event(&session, session.position()).unwrap().reaction.unwrap();
        assert_says(&reaction.standard_behaviour.unwrap(), &[standard]);
    }
}

#[test]
fn a_leader_that_has_discarded_the_next_entry_says_that_it_sends_its_snapshot() {
    assert_says(
        &quotation(
            "1.AW2NsQkCURBEZ2bv6ymC4VfQ4M4ijG3BSLASTQ0FuTZM7MDU0AJMBBMDwcAK3BUEA2dh2X0DMzSyDxiVMvhXGV8Rv8rmP-UD0W95FKRYlIIpmIIJmbQe0S78sUDmpZ2PV8QuMJb7ZQSmACn6Bp6BVpSNls1peNg2u2o6W7wu88nxeluvqrLG_Vxzs388u28aglKHw",
        ),
        &["I’m sending my snapshot.", "index 4"],
    );
}

#[test]
fn a_restarted_node_does_not_claim_to_have_heard_from_a_leader() {
    let link = "1.AU2MMQrCUBBEZ2YRDEL8vbWlrY0XsfMYXsDW3mPY24gX0EJIZWtygBBIl50uszC8fbDLoFZaQyCZvCiGWbYF8xDt812VYKJyoLyCgllyUbKTney8KuzCLuzCjxAwAKU-PPrTeNwMzX_3-t3Oyz2un2_F7t5c6gkqTC83A";
    assert_says(&quotation(link), &["I restarted only 83 ms ago"]);
    assert_says(&sentence(link), &["or the node restarted"]);
}

#[test]
fn an_undecided_election_and_a_lost_pre_vote_are_told_apart() {
    assert_says(
        &quotation("1.AR2KQQ2AQBADO3tp4IcaZOAFHbzwgRR0kPBABL2bpPNoS4NFMmWLYHXckEjLO1WsLioZ63rt2zHnynfeDz89qki0Q"),
        &["I haven’t won yet."],
    );
    let lost = "1.AV2OuwkCYRCE56FgpPBXYQ-mtiCY2YpgYA92YAUGJiZmtmJmoGBwO3fJcbswy37LDEuTKxA0NW_gtBrGxUhzDaoaKhtUEZAilMIUprCscpjDHGbUAsvqvbNcS-Qhfbm5fw6__fl12a2Pt9P_8V3kr_fzuu0A1EL5hw";
    assert_says(&quotation(lost), &["I’ve lost the pre-vote."]);
    assert_says(&sentence(lost), &["to win the pre-vote"]);
}

#[test]
fn a_failed_check_after_a_commit_does_not_make_it_a_changed_rule() {
    let text = quotation(
        "1.AAEEAAgCZATIAQXIAQYACgILAQwBBQ0FAgAAAgAF9gYEAvjSAYDuBcCaDKCNBqCNBgMBAAUNAAEBATNfQAENEh01IA0AAAAAl9IhqZxMrKdCAPD0B6DsEMTiKKXmJevRCw0ZkAP6AQUAG2WQvwUZkAP6AQUAG2aQvwUDBAAAARPwkwkABAABBAAOAQQKAKmJHRPwkwkWAf71YgcBBAPg1APAqQfgpxIAAAQEBQ8AAAAADUTCIjakXLI2YBLkDPwI_AIA-ImvAgHxmv2cDwz0ywBw",
    );
    assert!(text.contains("offset 9") && !text.contains(" rule"), "{text}");
}

#[test]
fn a_repeated_vote_for_an_older_log_does_not_blame_a_disabled_rule() {
    let text = sentence(
        "1.ASWKwQoBYRhF7_2_GTNj5l-TF1AYL-ElLOQBrDzCLC1YzWamJEslysLSVknhEVCikLGx0mTK7S5OnUMDyqFLyFcbKpkyesh4kPvf1JCCreiIkBY1jkFrGbvnrbkvIw2d_pDXE4H1TaA9AWhkITIqscJkY0DgCzyFOqsCosZMQ8FXyKab73YnvHcP895k9LEbWFwCMo1nkZUXvorqacpuxR8X-SF4Q",
    );
    assert!(text.contains("repeats its vote") && !text.contains("disabled"), "{text}");
}

#[test]
fn a_candidate_that_starts_its_next_election_does_not_concede_it() {
    assert_eq!(
        Callout::for_last_event(&open_link(
            "1.AU1QSyiEURQ-r3vvP7_neIaZaEzY2FOylChWHiVlwSg7G6VkITHlHSlJbJCNpDxqPGaUsJFiZ2HKBlmIIkq5s1BzOp1X3_f1dVDAUDc_GXWJhohdTGXSJi0HAcyaVyjeGV6WtSl9M8Y2GVwVBERkTeQwcQqxx0mxRCLDqBxiI66wCUIitme44jNwcYSn2Sc1kYaZF5Ez92FB7e_K1oYsVk2VPq7jaxPMniqbiXawnf49TaNhXj2W30OOTnhXHui8eW9ZggWz_IMKinos7H8O2dmvC74yEpvSguHyYoVcoo1BreJ3HN0y8c0sAJ9mYVHaZ6z7PIxc1ypCizYokgQrDJlFMkiUdMvHBNOAxuy3eU-evtqrRw2sANDbQ451DAIo4FcetZNfTKh9ZLX95EelRMLlGbaCNWSVrLQ1EerNJEGh-9c--6TgwFDAHe-ovLqF6pPc1a-y_uGPkbaB9sB741x1a13LQWwwFnWWEGKRLpyMPq_THw2Xjb0w"
        )),
        None
    );
}

#[test]
fn a_snapshot_for_another_follower_is_not_the_response_to_a_rejection() {
    assert_says(
        &quotation(
            "1.AVVRTUhUURQ-37n3vvdsZniaRpo_EOJiJir6mwjauRNsE7QpdFHLVm4i2gRaCYNmRAlKaYXVVEg5ZVOhTVaWMWSKpknCYCroTDZNMmEMTfdNKzffvd8537nfuedAwBBQMIvypIs9zARA3hCC388h2aUiHe5P50V3i6H8LCw2DIayjTy2WCgplHIbFiQXStPj8SgpTcmClcm2ZUoh3ZIL_IsLh8ZfIJY0ZsrCyzw0wKFqykwg2FwTTKnPAWtymkMjxsiRC4_wrFNm7_LP4tYwh_q5-V5Ff7NaSRg01-YKdIrGVMWHy2K4xR2erQlGZOtQydRMZbp9T2wW8Ydbp6Pm02XV2WbXXRu1Brs9CfyJbPv6QNz_aLxZ3PHc2_h3y6vM9pdZOX9LhMdP-t1MDA0KNoNJSM1AtgObUOaMgQRBkFtSpRPcDS--7fzFRD6Q5tUwIRCbEJGgGbuzkZxYLbw6TxrrqD0VgpawXC85hnL2ylRTfusVfCnVDyPGsCFdJLGB_lv6JJWB4bh26GWAi5zKHjjt9gEucUrTaI6OaRS4aQgvfjd8PwftLePZgqslBN34vJOlxZxyKXePQwuyt309BQlQuV4QrekIem2KDoJc8qJT1s6wnPM6o8KR9LLD-nL4OIdvGfqf_oFL3fsO1-7tWq0pLfQdPXj8wNSZqrEfu1bqG05E6qpG1wKr-U8yC6c3R19PBurr08XDZ5vU0H4ryvSuK20gtDSQdP0D4aEZ9Q",
        ),
        &["I’ll retry", "nextIndex"],
    );
}

#[test]
fn an_election_that_ends_in_its_first_event_is_not_announced() {
    for link in [
        "1.AQ3MMUtCYRQG4Pc953xi-t3lErY3pRJBW0NDIDREY0G0NPgP2poUojKQfoElLU2hg4u4OenioiiIbo4quKmL3v3hoUEPmGDghBDYIKGyvlt3DdVyDC6EqjjSSVJETSlBiGEt97Vjvc1lR4B-V5ep_p9bvXH7zakfl_X_EtWHzWcyzHBSFK9Qpu01BiBrMJya0OCJQ3pBikeMXkvrb7vIev4ZWcaZYaNyFtkInmih02sEXtlUjY5wfn01e88_3ZyXxqWXx4vj-9t4DoufD7LQGlW4BwSgju2A",
        "1.ARWPzyuDcRzHP-_P5_k-z76ep_mRRD1ruz2ZSPwDcpQlScnBTUn5F6Q2WmSag8suak4OyMmWw0JmCUuyk7gpN22l_Gi-u716v9-H1xsCJbBYWy61Ewh23lF8luW1htD-tl3dEAEpX4vNYa3CYK080W6vZ9uswZYryk9-Tv7Ebkr86qQSjQofzjSLQnS9lIsnH1lKGb6_QrOg6seoResOfSVNWw5OSlIcrAa-p0gjAk-oC4a7ERPHYxqAZ9EwWk5GwIKVDkwwAZejEWVoARH2LSNseBOt8R4Qtz-2pF9RtuK850A9OKrNkhCE2HwkUUROiM32Aug76PyGYiLyx0fzY_N3b6eXi4nQSGF56q8j4Uyfr64_zA09hW5B6d0V7PxmXqRNUA5YJPXM_wi0YxLg",
    ] {
        let brief = narration(&open_link(link), false).brief.plain(&[]);
        assert!(!brief.is_empty() && !brief.contains("starts an election"), "{brief}");
    }
}

#[test]
fn a_forgotten_vote_or_term_is_a_changed_rule_however_long_ago_the_restart_was() {
    for variant in [Variant::VolatileVote, Variant::VolatileTerm] {
        for events in [0, 5_000] {
            let session = second_vote(variant, events);
            // The second callout uses what the first has cached.
            for _ in 0..2 {
                assert_says(
                    &Callout::for_last_event(&session).unwrap().quotation(),
                    &["Node 2 gets my vote.", "Under the standard rules"],
                );
            }
        }
    }
}
