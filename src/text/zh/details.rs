//! Simplified Chinese: the fields of a node, a link and a message, and their values.

use super::{Chinese, epoch, mark, node, place};
use crate::raft::{Payload, ReplicaId, Value};
use crate::says;
use crate::sim::Says;
use crate::text::keys::key_name;
use crate::text::{Details, Field, Labels, PageTexts, Sentence, Words};

/// The short names of nodes: `1、2`.
pub(super) fn marks(ids: impl Iterator<Item = ReplicaId>) -> Sentence {
    ids.map(mark).reduce(|before, next| says!("{}、{}", before, next)).unwrap_or_else(|| "无".into())
}

impl Details for Chinese {
    fn field(&self, field: Field) -> &'static str {
        match field {
            Field::Paused => "暂停",
            Field::Clock => "时钟",
            Field::State => "状态",
            Field::InFlight => "在途",
            Field::ShortestLatency => "最短延迟",
            Field::LongestLatency => "最长延迟",
            Field::Lost => "丢失",
            Field::Doubled => "重复到达",
            Field::Reordered => "可能乱序",
            Field::Request => "请求",
            Field::Attempt => "第几次",
            Field::Sets => "写入",
            Field::Says => "答复",
            Field::Fate => "去向",
            Field::Name => "名称",
        }
    }

    fn protocol_field(&self, name: &'static str) -> &'static str {
        match name {
            "applied to" => "已应用到",
            "catching up" => "正在追赶",
            "elected by" => "由谁选出",
            "flushed to" => "已刷盘到",
            "granted by" => "同意者",
            "refused by" => "拒绝者",
            "hands over to" => "移交给",
            "has fetched from leader" => "已从领导者拉取",
            "heard since CheckQuorum looked" => "CheckQuorum 检查后听到",
            "leads" => "领导",
            "learners" => "学习者",
            "lingering records" => "等待写入的记录",
            "log after" => "日志始于",
            "log start offset" => "日志起始位置",
            "matches up to" => "一致到",
            "membership" => "身份",
            "newest snapshot" => "最新快照",
            "not acknowledged by" => "未确认者",
            "old voters" => "旧投票者",
            "preferred successors" => "首选接任者",
            "sessions" => "会话",
            "snapshot up to" => "快照到",
            "state machine" => "状态机",
            "voters" => "投票者",
            "voters by its log" => "日志中的投票者",
            "was told" => "得知的领导者",
            _ => name,
        }
    }

    fn value(&self, words: &Words, value: Value) -> Sentence {
        match value {
            Value::Number(number) => number.into(),
            Value::Signed(number) => number.to_string().into(),
            Value::Node(None) | Value::Told(None) | Value::Records(None) => "无".into(),
            Value::Node(Some(id)) => node(id),
            Value::Nodes(nodes) => marks(nodes.iter()),
            Value::Ranked(nodes) => marks(nodes.into_iter()),
            Value::Yes(is_so) => (if is_so { "是" } else { "否" }).into(),
            Value::Word(word) => word.into(),
            Value::Map(map) => {
                let pairs = map.iter().map(|(key, value)| -> Sentence { self.write(*key, *value).into() });
                pairs.reduce(|before, next| says!("{}，{}", before, next)).unwrap_or_else(|| "空".into())
            }
            Value::Told(Some((epoch, leader))) => self.told(words, epoch, leader),
            Value::EpochEnd(known) => says!("{}，止于 {}", epoch(words, known.epoch), known.end_offset),
            Value::Records(Some(records)) => {
                let lines = (records.base()..).zip(records.entries());
                let lines = lines.map(|(offset, entry)| {
                    says!("{}@{} {}", words.number(offset), entry.epoch, self.payload(entry.payload))
                });
                lines.reduce(|before, next| says!("{}；{}", before, next)).unwrap_or_default()
            }
        }
    }

    fn short_payload(&self, payload: Payload) -> String {
        match payload {
            Payload::LeaderChange { .. } => "LC".to_owned(),
            Payload::NoOp => "nop".to_owned(),
            Payload::Upgraded => "kv1".to_owned(),
            Payload::Voters { .. } | Payload::Members { .. } => "V".to_owned(),
            Payload::Set { key, value } => self.write(key, value).replace(' ', ""),
            Payload::Register => "会话".to_owned(),
            Payload::Read { key } => format!("{}?", key_name(key)),
            Payload::Add { key, by, .. } => format!("{}+{by}", key_name(key)),
        }
    }

    fn offset(&self, offset: Option<u64>) -> String {
        offset.map_or_else(|| "未知".to_owned(), |offset| offset.to_string())
    }

    fn heard(&self, ago_ms: Option<u64>) -> String {
        ago_ms.map_or_else(|| "从未".to_owned(), |ago_ms| format!("{ago_ms} ms 前"))
    }

    fn is_paused(&self) -> &'static str {
        "什么也不做，消息等着"
    }

    fn clock(&self, rate_ppm: u32) -> String {
        format!("速度 {}%", self.percent(rate_ppm))
    }

    fn link_state(&self, is_cut: bool, is_blocked: bool) -> &'static str {
        match (is_cut, is_blocked) {
            (true, _) => "断开：发送的都会丢失",
            (false, true) => "分区：发送的都会丢失",
            (false, false) => "正常",
        }
    }

    fn lost(&self) -> &'static str {
        "途中丢失"
    }

    fn reply(&self, words: &Words, says: Says) -> Sentence {
        match says {
            Says::Committed { offset } => says!("已提交：{}", place(words, offset)),
            Says::Declined { leader: Some(leader) } => says!("不是领导者；{} 才是", node(leader)),
            Says::Declined { leader: None } => says!("不是领导者，也不知道谁是"),
            Says::Full => says!("放不下了"),
            Says::NoLonger => says!("不再领导；请求结果如何还不知道"),
            Says::Answered { value: Some(value), .. } => says!("完成；值是 {}", value),
            Says::Answered { value: None, .. } => says!("完成；没有值"),
            Says::HandsOver { to } => says!("正在移交领导权；去问{}", node(to)),
            Says::Expired => says!("会话已结束"),
        }
    }
}
