// Exports the slide as SVG, PNG or video, and previews it.

import { download } from "./download.js";
import { SLIDE_SIZE, draw, loadStyles, slideHost } from "./drawing.js";
import { onData, onText, send } from "./events.js";

/** @import { DataFromPage } from "./protocol.js" */

const LAST_FRAME_MS = 1500;
/** MP4 with H.264 comes first, because more slide programs play it. */
const VIDEO_TYPES = ["video/mp4;codecs=avc1", "video/webm;codecs=vp8", "video/webm", "video/mp4"];

const createCanvas = () => Object.assign(document.createElement("canvas"), SLIDE_SIZE);

/**
 * @param {HTMLCanvasElement} canvas
 * @param {Blob} drawing
 */
async function paint(canvas, drawing) {
  const image = new Image();
  image.src = URL.createObjectURL(drawing);
  try {
    await image.decode();
    canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  } finally {
    URL.revokeObjectURL(image.src);
  }
}

/** @param {DataFromPage["picture"]} request */
async function savePicture({ name, format, title }) {
  const drawing = draw(await loadStyles(), title);
  if (!drawing) throw new Error("no slide");
  if (format === "svg") {
    download(`${name}.svg`, drawing);
    return;
  }
  const canvas = createCanvas();
  await paint(canvas, drawing);
  /** @type {Blob | null} */
  const png = await new Promise((resolve) => { canvas.toBlob(resolve, "image/png"); });
  if (!png) throw new Error("canvas.toBlob() failed");
  download(`${name}.png`, png);
}

/**
 * Records the slide while the page plays, then holds the last frame.
 * @param {DataFromPage["film"]} request
 * @param {() => boolean} isPlaying
 */
async function saveVideo({ name, title }, isPlaying) {
  const type = VIDEO_TYPES.find((candidate) => globalThis.MediaRecorder?.isTypeSupported(candidate));
  if (!type) {
    send("failed", { reason: "video-unsupported" });
    return;
  }
  const styles = await loadStyles();
  let frame = draw(styles, title);
  if (!frame) throw new Error("no slide");
  const canvas = createCanvas();
  await paint(canvas, frame);
  /** @type {Blob[]} */
  const chunks = [];
  const recorder = new MediaRecorder(canvas.captureStream(), { mimeType: type, videoBitsPerSecond: 5_000_000 });
  const stopped = new Promise((resolve) => { recorder.addEventListener("stop", resolve); });
  recorder.addEventListener("dataavailable", ({ data }) => chunks.push(data));
  recorder.start();
  try {
    // The last frame is painted repeatedly, because a busy machine drops single frames.
    let end = Infinity;
    while (performance.now() < end) {
      await new Promise(requestAnimationFrame);
      const start = performance.now();
      frame = draw(styles, title) ?? frame;
      await paint(canvas, frame);
      // Playback slows down when its frames are late, so it gets at least as much time as the recording.
      await new Promise((resolve) => { setTimeout(resolve, performance.now() - start); });
      if (!isPlaying() && end === Infinity) end = performance.now() + LAST_FRAME_MS;
    }
  } finally {
    recorder.stop();
  }
  await stopped;
  download(`${name}.${type.includes("mp4") ? "mp4" : "webm"}`, new Blob(chunks, { type }));
  send("filmed", "");
}

/** Repaints the preview when its section opens or the slide changes. Changes during a repaint cause one more. */
function connectPreview() {
  let queue = Promise.resolve();
  let isQueued = false;
  const repaint = async () => {
    isQueued = false;
    const canvas = document.querySelector("[open] > .slide-preview");
    if (!(canvas instanceof HTMLCanvasElement)) return;
    const drawing = draw(await loadStyles(), "");
    if (drawing) await paint(canvas, drawing);
  };
  const request = () => {
    // If the slide cannot be drawn, the export reports why.
    if (!isQueued) queue = queue.then(repaint).catch(() => undefined);
    isQueued = true;
  };
  document.addEventListener("toggle", request, { capture: true });
  new MutationObserver(request).observe(slideHost(), { subtree: true, childList: true, characterData: true });
}

export function connectPictures() {
  connectPreview();
  let isPlaying = false;
  onData("picture", (request) => {
    savePicture(request).catch((error) => send("failed", { reason: "picture", detail: error.message }));
  });
  onData("film", (request) => {
    isPlaying = true;
    saveVideo(request, () => isPlaying).catch((error) => send("failed", { reason: "video", detail: error.message }));
  });
  onText("film-end", () => { isPlaying = false; });
}
