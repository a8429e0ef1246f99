// @isolated: its world replaces the browser's storage.
import * as fc from "fast-check";
import { afterEach, beforeEach, describe, it, vi } from "vitest";
import { Device, type Page, starter, World } from "@/tests/helpers/saving-world";
import { walkRuns } from "@/tests/helpers/walk-seeds";

/** What may happen in an evening. `page` picks one of the open tabs. */
const step = fc.oneof(
  {
    weight: 8,
    arbitrary: fc.record({
      do: fc.constant("type" as const),
      page: fc.nat(5),
      times: fc.integer({ min: 1, max: 6 }),
      every: fc.constantFrom(0, 60, 300, 700, 1_100),
    }),
  },
  {
    weight: 5,
    arbitrary: fc.record({
      do: fc.constant("wait" as const),
      ms: fc.constantFrom(10, 200, 400, 1_000, 1_600, 6_000, 130_000),
    }),
  },
  {
    weight: 6,
    arbitrary: fc.record({
      do: fc.constantFrom(
        "reload" as const,
        "crash" as const,
        "close" as const,
        "look" as const,
        "reset" as const,
        "undo" as const,
        "choose-here" as const,
        "choose-there" as const,
      ),
      page: fc.nat(5),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      do: fc.constantFrom("open" as const, "network" as const, "hide-all" as const),
      device: fc.nat(1),
    }),
  },
  { weight: 1, arbitrary: fc.record({ do: fc.constantFrom("session" as const, "deaf" as const) }) },
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
beforeEach(() => {
  vi.useFakeTimers({
    toFake: ["setTimeout", "clearTimeout", "setImmediate", "clearImmediate", "Date"],
    now: 1_800_000_000_000,
  });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

async function play(
  world: World,
  devices: readonly Device[],
  steps: readonly Step[],
): Promise<readonly Page[]> {
  const all: Page[] = [];
  const open = (device: Device) => void all.push(world.open(device));
  let word = 0;
  for (const device of devices) open(device);
  await pass(3_000);
  for (const each of steps) {
    const pages = devices.flatMap((device) => device.pages);
    const page = "page" in each ? pages[each.page % pages.length] : undefined;
    const device = "device" in each ? devices[each.device % devices.length] : undefined;
    if (each.do === "wait") {
      await pass(each.ms);
    } else if (each.do === "session") {
      world.signedIn = !world.signedIn;
    } else if (each.do === "deaf") {
      world.deaf = !world.deaf;
    } else if (each.do === "open" && device && device.pages.length < 3) {
      open(device);
    } else if (each.do === "hide-all" && device) {
      for (const tab of device.pages) tab.drafts.leave();
    } else if (each.do === "network" && device) {
      device.online = !device.online;
      if (device.online) for (const tab of device.pages) void tab.drafts.comeBack();
    } else if (page) {
      await act(
        page,
        each,
        () => open(page.device),
        () => `w${word++}`,
      );
    }
  }
  Object.assign(world, { signedIn: true, deaf: false });
  for (const each of devices) each.online = true;
  await pass(200_000);
  return all;
}

async function act(page: Page, step: Step, open: () => void, word: () => string): Promise<void> {
  const { conflict } = page.drafts.status();
  if (step.do === "type") {
    for (let n = 0; n < step.times; n += 1) {
      page.type(word());
      await pass(step.every);
    }
  } else if (step.do === "look") void page.drafts.comeBack();
  else if (step.do === "reset" && page.loaded) page.files.replace(starter, "reset");
  else if (step.do === "undo" && page.loaded) page.files.undo();
  else if (step.do === "choose-here" && conflict) choose(page, conflict.here);
  else if (step.do === "choose-there" && conflict) choose(page, conflict.there);
  else if (step.do === "crash" || step.do === "close" || step.do === "reload") {
    if (step.do === "crash") page.crash();
    else page.leave();
    if (step.do !== "close" || page.device.pages.length === 0) open();
  }
}

function choose(page: Page, files: Readonly<Record<string, string>>): void {
  void page.drafts.resolve(files);
}

/** What a reader finds on this device afterwards: the text in the editor, and the history. */
async function found(world: World, device: Device): Promise<ReadonlySet<string | undefined>> {
  for (const page of [...device.pages]) page.leave();
  const page = world.open(device);
  await pass(5_000);
  const history = page.drafts.history();
  await pass(1_000);
  return new Set([
    page.text,
    page.drafts.status().conflict?.there["queue.ts"],
    ...(await history).copies.map(({ files }) => files["queue.ts"]),
  ]);
}

/** Last words may have been typed on at once, in another tab: then they are a part of what is there. */
function expectAll(device: Device, there: ReadonlySet<string | undefined>): void {
  for (const text of device.seen) {
    if (text !== starter["queue.ts"] && !there.has(text))
      throw new Error(`lost on ${device.name}: ${text}`);
  }
  for (const text of device.left) {
    if (text !== starter["queue.ts"] && ![...there].some((found) => found?.startsWith(text)))
      throw new Error(`last words lost on ${device.name}: ${text}`);
  }
}

async function check(
  owner: string | null,
  names: readonly string[],
  steps: readonly Step[],
): Promise<void> {
  const world = new World(owner);
  const devices = names.map((name) => new Device(name));
  const pages = await play(world, devices, steps);
  // Neither of two first texts builds on the other, so the student may have to choose.
  const mayAsk = devices.length > 1 || devices[0]!.firstTexts > 1;
  if (!mayAsk && pages.some((page) => page.asked))
    throw new Error("one device was asked to choose between two versions");
  for (const device of devices) {
    const shown = new Set(
      device.pages.filter((page) => !page.drafts.status().conflict).map((page) => page.text),
    );
    if (shown.size > 1)
      throw new Error(`tabs of one device show different texts: ${[...shown].join(" | ")}`);
  }
  for (const device of devices) {
    const there = await found(world, device);
    expectAll(device, there);
  }
}

const students = [
  ["a guest with several tabs", null, ["laptop"]],
  ["an account on one device", "ada", ["laptop"]],
  ["an account on two devices", "ada", ["laptop", "desk"]],
] as const;

describe("a text that was on the screen for a second is the current one or in the history", () => {
  it.each(students)("%s", async (_who, owner, names) => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 25 }), (steps) => check(owner, names, steps)),
      walkRuns(25),
    );
  });

  it("one device is not asked after a lost response, an edit and a reload", () =>
    check(
      "ada",
      ["laptop"],
      [
        { do: "deaf" },
        { do: "type", page: 0, times: 1, every: 700 },
        { do: "wait", ms: 1000 },
        { do: "reset", page: 0 },
        { do: "reload", page: 0 },
      ],
    ));

  it("one device is not asked after two tabs were reloaded in turn", () =>
    check(
      "ada",
      ["laptop"],
      [
        { do: "open", device: 0 },
        { do: "type", page: 0, times: 1, every: 700 },
        { do: "reload", page: 0 },
        { do: "type", page: 0, times: 1, every: 0 },
        { do: "reload", page: 0 },
      ],
    ));

  it("one device is not asked when a tab types while another is reloaded", () =>
    check(
      "ada",
      ["laptop"],
      [
        { do: "open", device: 0 },
        { do: "type", page: 0, times: 1, every: 300 },
        { do: "type", page: 0, times: 1, every: 60 },
        { do: "reload", page: 0 },
        { do: "network", device: 0 },
        { do: "network", device: 0 },
        { do: "type", page: 0, times: 1, every: 0 },
      ],
    ));

  it("one device is not asked when a tab's edit replaces a reloaded tab's save", () =>
    check(
      "ada",
      ["laptop"],
      [
        { do: "network", device: 0 },
        { do: "type", page: 0, times: 1, every: 300 },
        { do: "open", device: 0 },
        { do: "type", page: 0, times: 2, every: 60 },
        { do: "type", page: 1, times: 1, every: 0 },
        { do: "reload", page: 0 },
      ],
    ));

  it("two tabs that begin a lab in the same moment both keep their texts", () =>
    check(
      "ada",
      ["laptop"],
      [
        { do: "type", page: 0, times: 1, every: 0 },
        { do: "open", device: 0 },
        { do: "wait", ms: 200 },
        { do: "type", page: 1, times: 1, every: 0 },
        { do: "reload", page: 0 },
      ],
    ));

  it("a tab whose write another tab has overtaken writes again", () =>
    check(
      null,
      ["laptop"],
      [
        { do: "network", device: 0 },
        { do: "open", device: 0 },
        { do: "type", page: 1, times: 2, every: 60 },
        { do: "network", device: 0 },
        { do: "type", page: 0, times: 1, every: 0 },
      ],
    ));

  it("a tab that takes a closed tab's text from the buffer writes it", () =>
    check(
      null,
      ["laptop"],
      [
        { do: "open", device: 0 },
        { do: "open", device: 0 },
        { do: "type", page: 0, times: 1, every: 0 },
        { do: "type", page: 1, times: 2, every: 60 },
        { do: "close", page: 1 },
      ],
    ));

  it("a closed tab's text stays on its own device", () =>
    check(
      "ada",
      ["laptop", "desk"],
      [
        { do: "open", device: 1 },
        { do: "type", page: 5, times: 3, every: 60 },
        { do: "session" },
        { do: "close", page: 5 },
        { do: "type", page: 0, times: 1, every: 700 },
      ],
    ));

  it("a guest who signs in to an account that has a text of its own", async () => {
    await fc.assert(
      fc.property(
        fc.array(step, { maxLength: 12 }),
        fc.constantFrom(-1, 1),
        async (steps, order) => {
          const guest = new World(null);
          const device = new Device("laptop");
          await play(guest, [device], steps);
          for (const page of [...device.pages]) page.leave();
          const member = new World("ada");
          member.server.draft = {
            revision: 3,
            files: { "queue.ts": "from the desk" },
            savedAt: Date.now() + order * 1e9,
            device: "desk",
          };
          const there = await found(member, device);
          expectAll(device, there);
          if (!there.has("from the desk"))
            throw new Error("lost on signing in: the account's own text");
        },
      ),
      walkRuns(25),
    );
  });
});
