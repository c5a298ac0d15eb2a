// A worker with the page's own program, which hunts there while the page stays free. An empty answer says that it broke down.
addEventListener("message", async ({ data: { js, wasm, task } }) => {
  try {
    const program = await import(js);
    await program.default({ module_or_path: wasm });
    await program.loadLanguage(JSON.parse(task).language);
    program.hunt(task, (news) => postMessage(news));
  } catch { postMessage(""); }
});
