// Moments whose explanations are recorded in tests/golden. Add moments under new names; never change an existing one.

/** The topic that each run raises, and its link. */
export const INCIDENTS = {
  "four crashes": ["stall", "1.AAEDAQQA3AsBuBcC9AMPAAAFAQIFBC0GAwYEwubqAcCaDMCaDMCaDAQAAQAAAgAAAwAABAAAAAAErII0qAi2AQDChvgHAYKJk_MKTIrAgQ"],
  "a local read": ["violation", "1.AAEBAQELAwADAQIFBQAtGQELBQC9toQBwIQ9AMDPJAUDAQAAAQwBAAEBFwEBAwwBAAIBIAMAAAAABRyoXydiCFMAvYrmAQHIx8mBAgiZi_5A"],
  "a transfer": ["leader", "1.AAEDAQQA3AsBuBcC9AMPAAADAQIFAR4Bg6mmAgEfAwEBAAAAAfoIRADDtt0DAd-m7wQHPtwzA"],
  "a waiting write": ["uncommitted", "1.AAEDAQQA3AsBuBcC9AMPAAAFAQIFAy0tAQPC5uoBgIl6AAMMBQABARcBAgEFDAUAAgEAAAADBS4dCGcAgvShAwHp-82YAwV-M-Xg"],
  "a forced timeout": ["step_down", "1.AAEDAQQA3AsBuBcC9AMPAAADAQIFAhgBAoCS9AEAAgMBAAAFAgEDBQAAAAACriQIGgCAkvQBAdywrtoMPUc4tA"],
  "a campaign": ["election", "1.AAEDAQQA3AsBuBcC9AMPAAAFAQEIAwClkGsBl86mnAgQoXMDw"],
};

/**
 * The part of a chain that later versions must keep. The choice of its earlier links, and its replays, may change.
 * @param {import("../../pkg/node.js").Causes} chain
 */
export function conclusion({ about, links, blame }) {
  const { step, node, code, args } = links.at(-1);
  return { about, last: { step, node, code, args }, blame: blame && { ...blame, start: typeof blame.start, end_us: typeof blame.end_us, replays: blame.replays.length } };
}

/**
 * Runs in which node 1 is elected and commits a write, named by what happens next.
 * @param {typeof import("../../pkg/node.js").Simulation} Simulation
 */
export function sequels(Simulation) {
  const write = (replica, value) => ({ append: { replica, key: 0, value, count: 1 } });
  const play = (run, seconds, ...commands) => {
    for (const command of commands) run.apply(command);
    if (seconds > 0) run.run({ until: Number(run.now()) + seconds * 1e6 });
    return run;
  };
  const start = (protocol = "classic") => {
    const run = new Simulation({ format: 1, protocol: { [protocol]: {} }, replicas: 3, seed: "1" });
    run.elect(1);
    return play(run, 1, write(1, "1"));
  };
  const isolated = play(start(), 8, { partition: { groups: [[1]] } }, write(1, "2"));
  const successor = isolated.state().nodes.findLastIndex(({ role }) => role === "leader") + 1;
  const resigned = play(start("kraft"), 0, { stall_disk: { replica: 1, duration_us: 20_000_000 } }, write(1, "2"));
  return {
    "idle time": play(start(), 5),
    "a read": play(start(), 2, { add_client: { timeout_ms: 900, backoff_ms: 50, attempts: 4 } }, { client_read: { client: 101, key: 0 } }),
    "another write": play(start(), 0, write(1, "2")),
    "the leader's crash": play(start(), 0, { crash: { replica: 1 } }),
    "a failover": play(start(), 8, { crash: { replica: 1 } }),
    "two crashes": play(start(), 0, { crash: { replica: 1 } }, { crash: { replica: 2 } }),
    "a superseded write": play(play(isolated, 5, write(successor, "3")), 0, write(successor, "4")),
    "a stalled disk": play(resigned, 25),
  };
}
