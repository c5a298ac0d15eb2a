// Registers the service worker and offers new versions. A tab reloads only when its own user asks for it.

import { onText, send } from "./events.js";

/** Browsers look for a new version only when a page loads, so an open tab also asks this often. */
const CHECK_MS = 15 * 60 * 1_000;

/** @param {string} firstLanguage The language in which the page has started. */
export async function connectUpdates(firstLanguage) {
  /** @type {ServiceWorkerRegistration} */
  let registration;
  try {
    registration = await navigator.serviceWorker.register("offline.js");
  } catch {
    // Plain HTTP, private windows and some policies allow no service worker. The page then works online only.
    return;
  }
  if (!registration) return;
  // The offline copy includes only the languages that have been used.
  /** @param {string} language */
  const reportLanguage = async (language) => (await navigator.serviceWorker.ready).active?.postMessage({ language });
  onText("language", reportLanguage);
  void reportLanguage(firstLanguage);
  // On a first visit, the lessons join it once the page has loaded any of them.
  new PerformanceObserver(async (loaded) => {
    if (loaded.getEntries().some(({ name }) => /\/lessons\/(all[-.]|linked\/)/.test(name))) (await navigator.serviceWorker.ready).active?.postMessage({ group: "lessons" });
  }).observe({ type: "resource", buffered: true });
  // A tab from the first visit has no controller, so it watches the registration instead.
  const ownVersion = navigator.serviceWorker.controller ?? registration.active ?? registration.waiting ?? registration.installing;
  /** @param {ServiceWorker | null} worker */
  const watch = (worker) => {
    if (!worker || worker === ownVersion) return;
    const offer = () => {
      if (worker.state === "installed" || worker.state === "activated") send("newer", "");
    };
    worker.addEventListener("statechange", offer);
    offer();
  };
  watch(registration.waiting);
  watch(registration.installing);
  registration.addEventListener("updatefound", () => watch(registration.installing));
  const check = () => {
    // This fails without a network.
    if (!document.hidden) registration.update().catch(() => {});
  };
  setInterval(check, CHECK_MS);
  document.addEventListener("visibilitychange", check);
  onText("renew", () => {
    const { waiting } = registration;
    if (!waiting) {
      // Another tab has already activated the new version.
      location.reload();
      return;
    }
    waiting.addEventListener("statechange", () => {
      if (waiting.state === "activated") location.reload();
    });
    waiting.postMessage("now");
  });
}
