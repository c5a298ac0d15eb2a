// Runs before anything is painted. Its syntax is that of ES2019, so that browsers too old for the page can still say so.

// These are among the newest features that the page needs.
self.isUnsupported = !(self.WebAssembly && self.DecompressionStream && CSS.supports("(container-type: size) and (height: 1dvh)"));

if (self.isUnsupported) {
  const notices = [
    ["en", "This browser cannot run Raftwerk", "It needs Safari 16.4, Firefox 115, Chrome 109 or later, with WebAssembly enabled. On an Apple device in Lockdown Mode, exclude this site from that mode.", "Read the lessons as articles"],
    ["zh", "这个浏览器无法运行 Raftwerk", "需要 Safari 16.4、Firefox 115、Chrome 109 或更新版本，并启用 WebAssembly。如果 Apple 设备开启了锁定模式，请将本网站排除在该模式之外。", "以文章形式阅读课程"],
  ];
  const showNotice = () => {
    const box = document.getElementById("panic");
    for (const [lang, heading, text, label] of notices) {
      // The single file has no articles.
      const link = self.singleFile ? "" : ` <a href="read/${lang}/index.html">${label}</a>`;
      box.insertAdjacentHTML("beforeend", `<h1 lang="${lang}">${heading}</h1><p lang="${lang}">${text}${link}</p>`);
    }
    document.getElementById("page").style.display = "none";
    box.hidden = false;
  };
  if (document.body) showNotice();
  else addEventListener("DOMContentLoaded", showNotice);
}

// Chat programs escape the "#" of a link, or append punctuation and text to its last parameter.
// bridge/links.js repairs pasted links with this function too.
globalThis.repairQuery = (query) =>
  query
    // A run's link has at least 14 characters after its version. Titles and designs are text, and may hold anything.
    .replace(/([?&](?!title=|experiment=)[^&]*?)%23(?=\d+(?:\.|%2E)(?:[\w-]|%2D|%5F){14})/i, "$1#")
    .replace(/([?&](?:(?:lesson|chapter|variant|answers|lang|view|tab|practice|assignment|screen)=[\w-]+|election|embed|projector|key|collect))[%.,;:!?)\]*][^&#]*/g, "$1")
    // "seed=1.5" and "seed=1,000" are errors, not problem 1.
    .replace(/([?&](?:seed|worksheet)=\d+)(?:[.,;:!?)\]*]|%[\dA-F]{2})(?!\d)[^&#]*/gi, "$1");

if (!location.hash) {
  const repaired = repairQuery(location.search);
  try { if (repaired !== location.search) history.replaceState(null, "", repaired); } catch { /* A sandbox forbids it. */ }
}

// The page comes with a picture of its first screen, which only a first visit shows.
{
  const asked = new URLSearchParams(location.search);
  const isLink = ["lesson", "practice", "assignment", "election", "embed", "screen", "experiment", "view"].some((name) => asked.has(name));
  let isFirst = !location.hash && !isLink && history.state === null;
  try { isFirst = isFirst && ["run", "lessons", "last-lesson", "lesson.1.who-leads"].every((name) => localStorage.getItem(`raftwerk.${name}.1`) === null); } catch { /* It keeps nothing. */ }
  try { isFirst = isFirst && !Object.keys(localStorage).some((key) => key.startsWith("raftwerk.run.2.")); } catch { /* It keeps nothing. */ }
  try { isFirst = isFirst && ["screen", "shown-sandbox"].every((name) => sessionStorage.getItem(`raftwerk.${name}.1`) === null); } catch { /* It keeps nothing. */ }
  document.documentElement.classList.toggle("again", !isFirst);
  // An embed and a presentation have no header, not even before the program arrives.
  const query = new URLSearchParams((globalThis.singleFile || location).search);
  document.documentElement.dataset.view = query.has("embed") ? "embedded" : query.has("projector") ? "projector" : "";
}

// boot.js reports every other failed download, but cannot report its own.
addEventListener("error", ({ target }) => {
  if (target !== document.querySelector("script[data-wasm]") || self.origin === "null") return;
  const box = document.getElementById("panic");
  document.getElementById("page").replaceChildren();
  box.textContent = "Raftwerk did not load. Check your connection and reload the page. Raftwerk 没有加载成功。请检查网络后刷新页面。";
  box.hidden = false;
}, true);

// Says why the page stands still where it may load no module, so that boot.js never runs: in a frame whose sandbox leaves out
// allow-same-origin, and when it is opened as a file.

if (self.origin === "null") addEventListener("DOMContentLoaded", () => {
  // A module runs once, however often it is asked for.
  import("./boot.js").catch(() => {
    document.getElementById("page").replaceChildren();
    const box = document.getElementById("panic");
    const says = location.protocol === "file:"
      ? "This page needs a web server. Without one, open raftwerk.html in the same folder."
      : "Raftwerk cannot run in this frame. The embedding page must add allow-same-origin to the frame’s sandbox.";
    box.textContent = says;
    box.hidden = false;
  });
});
