// Says what a link opens while the program downloads, and downloads a linked lesson beside it.
// It imports nothing, because another round trip would delay the first content.

/**
 * @typedef {{ title: string, sentence: string, still: { path: string, description: string } | null }} Preview
 * @typedef {{ article: string | null, chapters: Preview[] }} LessonFile See crates/site/src/lessons/linked.rs.
 * @typedef {{ version: string, titles: Record<string, Record<string, string>> }} LessonIndex
 * @typedef {keyof typeof ENGLISH.entrances} Entrance
 */

/** The site builder replaces this text with a `LessonIndex` as JSON. */
const LESSON_INDEX = "LESSON_INDEX";
/** A download that receives nothing for this long gets advice, in milliseconds. */
const STALL_MS = 15_000;
const TITLE_MAX = 80;

const ENGLISH = {
  entrances: {
    run: ["Opening a shared run", "Raftwerk simulates a Raft cluster in your browser. You can step through this run and change it."],
    election: ["Opening an election", "You time out the nodes of a Raft cluster and deliver each vote yourself."],
    figure: ["Opening an interactive figure", "It simulates a Raft cluster, which you can step through and change."],
    lesson: ["Opening a lesson", "Raftwerk teaches Raft with a simulated cluster in your browser."],
    lecture: ["Opening a lecture", "It shows a simulated Raft cluster, one step at a time."],
    walkthrough: ["Opening a walkthrough", "It guides you through a simulated Raft cluster, one step at a time."],
    table: ["Opening a cluster’s state", "You can edit the logs and terms, then run the cluster."],
    homework: ["Opening a homework assignment", "You solve Raft problems in your browser, without an account."],
    problem: ["Opening a practice problem", "You decide what a Raft node does, and Raftwerk checks your answer."],
    page: ["Opening Raftwerk", "Raftwerk simulates a Raft cluster in your browser."],
  },
  loading: "Loading the simulator",
  percent: "Loading the simulator: {percent} %",
  starting: "Starting the simulator",
  stalled: "The download has stalled. Check your connection and reload the page.",
  article: "Read it as an article",
};

/** @type {Record<string, typeof ENGLISH>} */
const TEXT = {
  en: ENGLISH,
  zh: {
    entrances: {
      run: ["正在打开分享的模拟", "Raftwerk 在浏览器中模拟一个 Raft 集群。你可以单步查看这次模拟，也可以修改它。"],
      election: ["正在打开选举", "由你让 Raft 集群中的节点超时，并亲手送达每一张选票。"],
      figure: ["正在打开交互图", "它模拟一个 Raft 集群，你可以单步查看，也可以修改。"],
      lesson: ["正在打开课程", "Raftwerk 用浏览器中的模拟集群讲解 Raft。"],
      lecture: ["正在打开讲义", "它会一步一步地展示一个模拟的 Raft 集群。"],
      walkthrough: ["正在打开分步讲解", "它会带你一步一步地了解一个模拟的 Raft 集群。"],
      table: ["正在打开集群状态", "你可以编辑日志和任期，然后运行集群。"],
      homework: ["正在打开作业", "你可以在浏览器中完成这些 Raft 题目，无需账号。"],
      problem: ["正在打开练习题", "由你判断 Raft 节点该怎么做，Raftwerk 会检查你的答案。"],
      page: ["正在打开 Raftwerk", "Raftwerk 在浏览器中模拟一个 Raft 集群。"],
    },
    loading: "正在加载模拟器",
    percent: "正在加载模拟器：{percent}%",
    starting: "正在启动模拟器",
    stalled: "下载已停滞。请检查网络后刷新页面。",
    article: "以文章形式阅读",
  },
};

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {(Node | string)[]} children
 */
function element(tag, properties, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

/**
 * The first byte of a payload tells a document from a run, and determines the first character of its base64.
 * @param {URLSearchParams} parameters
 * @returns {Entrance}
 */
function entranceOf(parameters) {
  const [, first] = location.hash.match(/#\d+(?:\.|%2E)(.)/i) ?? [];
  if (first === "V") return parameters.has("projector") ? "lecture" : "walkthrough";
  if (first === "U") return "table";
  if (parameters.has("lesson")) return "lesson";
  if (!first && parameters.get("assignment")) return "homework";
  if (!first && parameters.has("practice")) return "problem";
  if (parameters.get("election") === "") return "election";
  if (parameters.has("embed")) return "figure";
  // An entry has a state if the page has put the user's own run into the address.
  return first && history.state === null && !parameters.has("screen") ? "run" : "page";
}

/** If the styles have come from a cache, the program probably does too, and will be there in a moment. */
function isCached() {
  const resources = /** @type {PerformanceResourceTiming[]} */ (performance.getEntriesByType("resource"));
  return resources.some(({ name, transferSize, decodedBodySize }) => name.endsWith(".css") && transferSize < decodedBodySize / 100);
}

/** @returns {LessonIndex} */
function lessonIndex() {
  try {
    return JSON.parse(LESSON_INDEX);
  } catch {
    return { version: "", titles: {} };
  }
}

/** The screen that precedes the program, and the downloads that it reports. */
export class Opening {
  #text;
  #heading = element("h1", {});
  #sentence = element("p", { className: "sentence" });
  #picture = element("div", { className: "still" }, ...Array.from({ length: 5 }, () => element("i", {})));
  #status = element("span", {});
  #advice = element("span", {});
  #footer = element("p", { className: "status" }, this.#status, this.#advice);
  #bar = element("progress", {});
  #screen = element("section", { className: "opening-screen" }, this.#heading, this.#sentence, this.#picture, this.#footer, this.#bar);
  #stallTimer = 0;

  /**
   * The file of the lesson that the URL names. Without it, the program downloads all lessons.
   * @type {Promise<string | undefined>}
   */
  lesson = Promise.resolve(undefined);

  /**
   * Replaces the first screen, unless this is a first visit without a link.
   * @param {URLSearchParams} parameters
   * @param {boolean} isSingleFile
   * @param {string} language
   */
  constructor(parameters, isSingleFile, language) {
    this.#text = TEXT[language] ?? ENGLISH;
    this.#status.append(this.#text.loading);
    if (!document.documentElement.classList.contains("again")) return;
    const entrance = entranceOf(parameters);
    const [heading, sentence] = this.#text.entrances[entrance];
    const homework = entrance === "homework" && parameters.get("title")?.replace(/\p{C}/gu, "").slice(0, TITLE_MAX);
    this.#advice.setAttribute("role", "status");
    this.#bar.setAttribute("aria-label", this.#text.loading);
    this.#heading.append(heading);
    this.#sentence.append(sentence);
    if (homework) this.#heading.after(element("h2", {}, homework));
    // The offline copy and the single file have the program and all lessons.
    const isLocal = isSingleFile || isControlled();
    if (entrance === "lesson") this.#loadLesson(parameters, isLocal, language);
    if (["homework", "problem"].includes(entrance)) this.#picture.replaceChildren();
    this.#screen.classList.toggle("delayed", isLocal || isCached());
    document.title = `${homework || this.#heading.textContent} · Raftwerk`;
    document.querySelector(".first .screen-body")?.replaceWith(this.#screen);
    this.#markPlace(entrance);
    this.#expectData();
  }

  /**
   * The static header belongs to the first screen, and so has *Lessons* selected.
   * @param {Entrance} entrance
   */
  #markPlace(entrance) {
    const places = [...document.querySelectorAll(".first .places button")];
    const [lessons, sandbox, practice] = places;
    /** @type {Partial<Record<Entrance, Element>>} */
    const placeOf = { election: lessons, lesson: lessons, lecture: lessons, walkthrough: lessons, run: sandbox, table: sandbox, homework: practice, problem: practice };
    for (const place of places) place.removeAttribute("aria-current");
    placeOf[entrance]?.setAttribute("aria-current", "page");
  }

  /**
   * @param {URLSearchParams} parameters
   * @param {boolean} hasAllLessons
   * @param {string} lang
   */
  #loadLesson(parameters, hasAllLessons, lang) {
    const { version, titles } = lessonIndex();
    const name = parameters.get("lesson") ?? "";
    if (!Object.hasOwn(titles[lang] ?? {}, name)) return;
    this.#heading.textContent = titles[lang][name];
    if (hasAllLessons) return;
    // The chapter's own sentence takes this place in a moment.
    const general = this.#sentence.textContent;
    this.#sentence.textContent = "";
    this.lesson = fetch(`lessons/linked/${name}-${lang}-${version}.json`).then(async (response) => {
      const file = await response.text();
      this.#showChapter(JSON.parse(file), parameters);
      return file;
    }).catch(() => undefined).finally(() => { this.#sentence.textContent ||= general; });
  }

  /**
   * @param {LessonFile} lesson
   * @param {URLSearchParams} parameters
   */
  #showChapter({ article, chapters }, parameters) {
    const number = Number(parameters.get("chapter") ?? 1);
    const chapter = chapters[number - 1];
    if (article) {
      const href = chapter && number > 1 ? `${article}#chapter-${number}` : article;
      this.#footer.append(element("a", { href, target: parameters.has("embed") ? "_blank" : "" }, this.#text.article));
    }
    if (!chapter) return;
    if (chapter.title) this.#heading.after(element("h2", {}, chapter.title));
    this.#sentence.textContent = chapter.sentence;
    // Another variant has other nodes in these roles.
    if (!chapter.still || (parameters.get("variant") ?? "1") !== "1") return;
    const image = element("img", { src: chapter.still.path, alt: chapter.still.description, fetchPriority: "high" });
    image.addEventListener("load", () => this.#picture.replaceChildren(image));
  }

  #expectData() {
    clearTimeout(this.#stallTimer);
    this.#advice.textContent = "";
    this.#stallTimer = setTimeout(() => { this.#advice.textContent = this.#text.stalled; }, STALL_MS);
  }

  /**
   * Shows how much of the program has arrived. A stream yields decompressed bytes, so `Content-Length` does not help.
   * @param {Response} response Its body stays unread.
   * @param {number} bytes The size of the program; NaN if it is unknown.
   */
  async follow(response, bytes) {
    const reader = this.#screen.isConnected ? response.clone().body?.getReader() : undefined;
    if (!reader) return;
    let received = 0;
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      received += chunk.value.length;
      this.#expectData();
      const percent = Math.floor(100 * received / bytes);
      if (percent <= 100 && percent / 100 !== this.#bar.value) {
        this.#bar.value = percent / 100;
        this.#status.textContent = this.#text.percent.replace("{percent}", String(percent));
      }
    }
    clearTimeout(this.#stallTimer);
    this.#status.textContent = this.#text.starting;
  }

  /** The link to the lesson as an article, which needs no program. */
  get article() {
    return this.#footer.querySelector("a");
  }
}

/** Whether the service worker answers this page's requests. A sandbox forbids even the question. */
export function isControlled() {
  try {
    return Boolean(navigator.serviceWorker.controller);
  } catch {
    return false;
  }
}
