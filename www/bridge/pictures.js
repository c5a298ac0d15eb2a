// Exports the cluster view as SVG, PNG or video.

import { download } from "./download.js";
import { draw, loadStyles } from "./drawing.js";
import { onData, onText, send } from "./events.js";

/** @import { Drawing } from "./drawing.js" */
/** @import { DataFromPage } from "./protocol.js" */

const MIN_LONG_SIDE = 1920;
/** A video has the shape of a slide, whatever the shape of its first frame. */
const VIDEO_SIZE = { width: 1920, height: 1080 };
const LAST_FRAME_MS = 1500;
/** MP4 with H.264 comes first, because more slide programs play it. */
const VIDEO_TYPES = ["video/mp4;codecs=avc1", "video/webm;codecs=vp8", "video/webm", "video/mp4"];

/** @param {Drawing} drawing */
const toBlob = ({ text }) => new Blob([text], { type: "image/svg+xml" });

/**
 * A canvas that is large enough for a projector.
 * @param {Drawing} drawing
 */
function createCanvas({ width, height }) {
  const scale = Math.max(2, MIN_LONG_SIDE / Math.max(width, height));
  return Object.assign(document.createElement("canvas"), { width: Math.round(width * scale), height: Math.round(height * scale) });
}

/**
 * @param {HTMLCanvasElement} canvas
 * @param {Drawing} drawing
 */
async function paint(canvas, drawing) {
  const image = new Image();
  image.src = URL.createObjectURL(toBlob(drawing));
  try {
    await image.decode();
    const context = canvas.getContext("2d");
    if (!context) return;
    const scale = Math.min(canvas.width / drawing.width, canvas.height / drawing.height);
    context.fillStyle = drawing.background;
    context.fillRect(0, 0, canvas.width, canvas.height);
    const [width, height] = [scale * drawing.width, scale * drawing.height];
    context.drawImage(image, (canvas.width - width) / 2, (canvas.height - height) / 2, width, height);
  } finally {
    URL.revokeObjectURL(image.src);
  }
}

/** @param {DataFromPage["picture"]} request */
async function savePicture({ name, format, title, caption }) {
  const drawing = draw(await loadStyles(), title, caption);
  if (!drawing) throw new Error("no cluster view");
  if (format === "svg") {
    download(`${name}.svg`, toBlob(drawing));
    return;
  }
  const canvas = createCanvas(drawing);
  await paint(canvas, drawing);
  /** @type {Blob | null} */
  const png = await new Promise((resolve) => { canvas.toBlob(resolve, "image/png"); });
  if (!png) throw new Error("canvas.toBlob() failed");
  download(`${name}.png`, png);
}

/**
 * Records the cluster view while the page plays, then holds the last frame.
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
  const drawFrame = () => draw(styles, title, document.querySelector(".headline")?.textContent ?? "");
  let frame = drawFrame();
  if (!frame) throw new Error("no cluster view");
  const canvas = Object.assign(document.createElement("canvas"), VIDEO_SIZE);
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
      frame = drawFrame() ?? frame;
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

export function connectPictures() {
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
