//! Ranks short documents for a question with BM25F, in English and Chinese.
//!
//! English words are stemmed by a few suffix rules, and Chinese text is split into pairs of characters. A stemming crate
//! would add the tables of all its languages to the download.

/// The weight and the typical number of terms of a title, of keywords, and of a text.
const FIELDS: [(f64, f64); 3] = [(3.0, 6.0), (2.5, 20.0), (1.0, 90.0)];
/// BM25's saturation of the term frequency.
const K1: f64 = 1.6;
/// The weight of two adjacent terms, and of a word that is still being typed.
const PHRASE: f64 = 0.6;
const PREFIX: f64 = 0.5;
/// The factor for a title that starts with the whole query.
const TITLE: f64 = 1.5;
/// Results below this share of the best score are noise.
const CUTOFF: f64 = 0.3;
const RESULTS_MAX: usize = 20;

const STOP_WORDS: &str = " a an and are as at be by can could do does for from happen happens how i if in is it its may \
    mean means must my of on or raft should than that the their there this to versus vs what when which why will with \
    work would ";
const CHINESE_STOP_WORDS: &str = "为什么 怎么办 怎么 什么 如何 是否 可以 的 了 吗 呢 就 还 是 会";

/// Each line starts with the word that replaces the others.
const SYNONYMS: &str = "node server peer machine 节点 服务器
leader primary master 领导者 主节点 领导人
follower secondary 跟随者
candidate 候选人
crash die died dead dies kill killed fail fails failed failure failures 崩溃 宕机 故障
majority quorum half 多数派 过半
term epoch 任期 纪元
entry entries record records 条目
log 日志
commit 提交
elect election elections elected 选举
vote 投票 选票
partition netsplit 网络分区 分区
snapshot 快照
heartbeat 心跳
timeout 超时
persist persistent durable durability 持久化
sync fsync flush 刷盘
lose lost loss 丢失
overwrite overwritten 覆盖
random randomize randomized randomness 随机
membership reconfiguration 成员变更
earlier previous prior older 之前 更早
reset clear cleared clears
unavailable outage downtime
probability likely often 概率
repair fix inconsistency inconsistencies 修复";

fn stem(word: &str) -> &str {
    let suffixes =
        ["ations", "ation", "ating", "ated", "ates", "ate", "ies", "ied", "ing", "ed", "es", "s", "ly", "y", "e"];
    let strip = |suffix: &&str| word.strip_suffix(suffix).filter(|stem| stem.len() >= 3 && !word.ends_with("ss"));
    let stem = suffixes.iter().find_map(strip).unwrap_or(word);
    // "committed" and "commit" must agree.
    match stem.as_bytes() {
        [.., before, last] if before == last && last.is_ascii_lowercase() => &stem[..stem.len() - 1],
        _ => stem,
    }
}

fn synonyms() -> impl Iterator<Item = (&'static str, &'static str)> {
    let lines = SYNONYMS.lines().filter_map(|line| line.split_once(' '));
    lines.flat_map(|(word, others)| others.split(' ').map(move |other| (other, word)))
}

const fn is_chinese(letter: char) -> bool {
    matches!(letter, '\u{3400}'..='\u{9fff}')
}

/// The terms of a text, each with a space before and after it.
fn terms(text: &str, synonyms: &[(&str, &str)]) -> String {
    let mut text = text.to_lowercase().replace("’s", "").replace("'s", "");
    if text.contains(is_chinese) {
        let words = synonyms.iter().copied().filter(|(word, _)| !word.is_ascii());
        for (word, replacement) in words.chain(CHINESE_STOP_WORDS.split(' ').map(|word| (word, ""))) {
            text = text.replace(word, &format!(" {replacement} "));
        }
    }
    let mut terms = String::from(" ");
    let letters: Vec<char> = text.chars().collect();
    for run in letters
        .chunk_by(|&one, &next| (is_chinese(one), one.is_alphanumeric()) == (is_chinese(next), next.is_alphanumeric()))
    {
        if is_chinese(run[0]) {
            run.windows(run.len().min(2)).for_each(|pair| terms.extend(pair.iter().chain(&[' '])));
        } else if run[0].is_alphanumeric() {
            let word: String = run.iter().collect();
            if !STOP_WORDS.split(' ').any(|stop| stop == word) {
                terms += stem(synonyms.iter().find(|(other, _)| *other == word).map_or(&word, |(_, word)| word));
                terms.push(' ');
            }
        }
    }
    terms
}

struct Document {
    /// The terms of each field, and the weight of one occurrence there.
    fields: [(String, f64); 3],
    weight: f64,
}

pub struct Index {
    synonyms: Vec<(&'static str, &'static str)>,
    documents: Vec<Document>,
}

impl Default for Index {
    fn default() -> Self {
        Self { synonyms: synonyms().collect(), documents: Vec::new() }
    }
}

#[expect(clippy::cast_precision_loss, reason = "counts of words")]
const fn float(count: usize) -> f64 {
    count as f64
}

impl Index {
    /// Adds a title, its keywords and its text. `weight` scales the document's scores.
    pub fn add(&mut self, texts: [&str; 3], weight: f64) {
        let fields = [0, 1, 2].map(|field| {
            let (terms, (weight, typical)) = (terms(texts[field], &self.synonyms), FIELDS[field]);
            let length = float(terms.matches(' ').count() - 1);
            (terms, weight / (0.5 + 0.5 * length / typical))
        });
        self.documents.push(Document { fields, weight });
    }

    /// The numbers of the matching documents, the best first.
    pub fn rank(&self, query: &str) -> Vec<usize> {
        let terms = terms(query, &self.synonyms);
        let words: Vec<&str> = terms.split_whitespace().take(30).collect();
        let mut scores = vec![0.0; self.documents.len()];
        for (place, word) in words.iter().enumerate() {
            let is_new = !words[..place].contains(word);
            if is_new && !self.score(&format!(" {word} "), 1.0, &mut scores) {
                self.score(&format!(" {word}"), PREFIX, &mut scores);
            }
            if let Some(next) = words.get(place + 1) {
                self.score(&format!(" {word} {next} "), PHRASE, &mut scores);
            }
        }
        for (score, document) in scores.iter_mut().zip(&self.documents) {
            *score *= if document.fields[0].0.starts_with(&terms) { TITLE } else { 1.0 };
        }
        let least = CUTOFF * scores.iter().copied().fold(0.0, f64::max);
        let mut found: Vec<_> = (0..scores.len()).filter(|&number| scores[number] > least).collect();
        // The bits of positive numbers are in the same order as the numbers.
        found.sort_by_key(|&number| std::cmp::Reverse(scores[number].to_bits()));
        found.truncate(RESULTS_MAX);
        found
    }

    /// Adds the scores of one pattern, and says whether any document has it.
    fn score(&self, pattern: &str, weight: f64, scores: &mut [f64]) -> bool {
        let frequency = |document: &Document| -> f64 {
            document.fields.iter().map(|(terms, weight)| weight * float(terms.matches(pattern).count())).sum()
        };
        let frequencies: Vec<f64> = self.documents.iter().map(frequency).collect();
        let count = frequencies.iter().filter(|&&frequency| frequency > 0.0).count();
        let rarity = (1.0 + (float(scores.len() - count) + 0.5) / (float(count) + 0.5)).ln();
        for ((score, frequency), document) in scores.iter_mut().zip(frequencies).zip(&self.documents) {
            *score += weight * document.weight * rarity * frequency / (frequency + K1);
        }
        count > 0
    }
}
