// A worker with the page's own program, which does a task there while the page stays responsive. An empty answer says that it crashed,
// `false` that the program could not be downloaded, and `null` that it is ready for another task.
addEventListener("message", async ({ data: { js, wasm, assets, task } }) => {
  // The URLs or contents come from the page, because the host may already have another version of bridge/assets.js.
  globalThis.fetchAsset = async (name) => {
    const file = assets.get(name) ?? name;
    return typeof file === "string" ? fetch(file) : new Response(file);
  };
  let isLoaded = false;
  try {
    const program = globalThis.bindings ?? await import(js);
    await program.default({ module_or_path: wasm });
    await program.loadLanguage(JSON.parse(task).language);
    isLoaded = true;
    program.hunt(task, (news) => postMessage(news));
    postMessage(null);
  } catch { postMessage(isLoaded ? "" : false); }
});
