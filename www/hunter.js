// A worker with the page's own program, which does a task there while the page stays responsive. An empty answer says that it crashed,
// and `null` that it is ready for another task.
addEventListener("message", async ({ data: { js, wasm, assets, task } }) => {
  // The names come from the page, because the host may already have another version of bridge/assets.js.
  globalThis.fetchAsset = (name) => fetch(assets.get(name) ?? name);
  try {
    const program = await import(js);
    await program.default({ module_or_path: wasm });
    await program.loadLanguage(JSON.parse(task).language);
    program.hunt(task, (news) => postMessage(news));
    postMessage(null);
  } catch { postMessage(""); }
});
