//! Simplified Chinese: words, marks and keys.

use crate::text::{Chinese, Marks, Sign, Signs};

static SIGNS: [Signs; 5] = [
    (
        "节点",
        &[
            (Sign::Follower, "跟随者（follower）", "听着，耐心等待"),
            (Sign::Candidate, "候选人（candidate）", "在拉票；每得一票，填上一个空位"),
            (Sign::Leader, "领导者（leader）", "接受写入，并告诉其他节点"),
            (Sign::Down, "已崩溃", "虚线只表示停止运行"),
            (Sign::Paused, "已暂停", "还活着，但停着不动"),
            (Sign::Patience, "耐心", "像引线一样燃烧，最短的下一个拉票。Raft 称为选举超时（election timeout）"),
            (Sign::Unattached, "unattached", "Kafka：不知道领导者是谁"),
            (Sign::Prospective, "prospective", "Kafka：先打听自己能否当选"),
            (Sign::Resigned, "resigned", "Kafka：领导过，已卸任"),
        ],
    ),
    (
        "消息",
        &[
            (Sign::Question, "请求", "实线箭头；t1 表示任期 1"),
            (Sign::Answer, "响应", "虚线箭头，标有结果"),
            (Sign::Entries, "条目（entry）", "送往对方的日志"),
            (Sign::Heartbeat, "心跳（heartbeat）", "不含条目的 AppendEntries"),
            (Sign::Lost, "丢失", "到这里就没了"),
            (Sign::Held, "扣住", "被你扣住，直到你放行"),
        ],
    ),
    (
        "日志",
        &[
            (Sign::Done, "完成", "实心：这个节点知道它已提交（committed）"),
            (Sign::NotDone, "尚未完成", "空心。数字是任期（term）"),
            (Sign::Missing, "缺少", "其他节点有，这个节点没有"),
            (Sign::WillBeCut, "将被截掉", "这个位置完成的是别的内容"),
        ],
    ),
    (
        "网络",
        &[
            (Sign::Island, "岛", "谁能和谁通信；水是断开的地方"),
            (Sign::Slow, "缓慢", "标着所需的时间"),
            (Sign::CutOneWay, "单向断开", "另一个方向正常"),
            (Sign::Client, "客户端", "写入的人"),
        ],
    ),
    (
        "时间",
        &[
            (Sign::Reign, "谁领导过", "以及在哪个任期"),
            (Sign::Asked, "拉过票", "后面有色条才算当选"),
            (Sign::Act, "你的操作", "崩溃、断开、写入 …"),
            (Sign::Ahead, "已知的未来", "颜色浅，直到你改变过去"),
            (Sign::Broken, "承诺被打破", "红色只表示这个"),
            (Sign::Terms, "任期", "五种颜色轮流"),
        ],
    ),
];

static KEYS: [(&str, &str); 9] = [
    ("空格", "播放、暂停"),
    ("→ ←", "下一个时刻、上一个时刻；加 Shift 则为一个事件"),
    ("Enter", "继续：黑色按钮"),
    ("Page Down", "下一章；没有章节时同 →"),
    ("1 到 9", "到那个节点，或用它作答"),
    ("Ctrl Z、Ctrl Shift Z", "撤销、重做"),
    ("Esc", "关闭最后打开的"),
    ("字母", "菜单打开时：字母旁边的操作"),
    ("?", "打开本页"),
];

impl Marks for Chinese {
    fn signs(&self) -> &'static [Signs] {
        &SIGNS
    }

    fn keys(&self) -> (&'static str, &'static [(&'static str, &'static str)]) {
        ("按键", &KEYS)
    }
}
