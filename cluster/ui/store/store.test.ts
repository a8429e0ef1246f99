import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { Answer, Status } from "@/cluster/session/worker/protocol";
import { manifests } from "@/cluster/tools/terminal/manifests";
import { StoredItems } from "@/lib/progress/client/items/stored-items";
import { inMemory } from "@/lib/progress/client/storage";
import type { ClusterServices, ResumedAttempt } from "./services";
import { ConsoleStore } from "./store";
import { restoreManifest } from "./terminal-files";

const bootConfig = { seed: 1, nodes: 3 };
let items: StoredItems;
let stop = () => {};

beforeEach(async () => {
  const records = { owner: null, opened: Promise.resolve(inMemory()) };
  items = new StoredItems(async () => records);
  await items.sync();
  vi.stubGlobal("document", { hidden: false });
});
afterEach(() => {
  stop();
  vi.unstubAllGlobals();
});

function open(services: Partial<ClusterServices> = {}, resumed?: ResumedAttempt) {
  const inSandbox: Record<string, string> = {};
  let answerTick = (_: Answer) => {};
  const store = new ConsoleStore(
    {
      openSandbox: () => ({
        async call(request) {
          if (request.type === "save") {
            for (const name of request.removed ?? []) delete inSandbox[name];
            Object.assign(inSandbox, request.files);
          }
          return request.type === "tick" ? new Promise((resolve) => (answerTick = resolve)) : {};
        },
        close() {},
      }),
      items,
      ownParts: () => new Promise(() => {}),
      missionPassed() {},
      isGuest: () => true,
      isVerified: () => false,
      verify() {},
      ...services,
    },
    "en",
  );
  stop = store.start(bootConfig, resumed);
  async function endScript(answer: Answer = {}) {
    answerTick({
      status: { isBusy: false, isUrgent: true, snapshot: { now: 0 } } as Status,
      ...answer,
    });
    await new Promise((resolve) => setTimeout(resolve));
  }
  return { store, inSandbox, endScript };
}

function saveInOtherTab(name: string, text: string) {
  items.set({ [`file/${name}`]: text });
}

it("forgets the files that a command has removed, and has the shipped ones again in the next cluster", async () => {
  const { store, endScript } = open();
  store.saveFiles({ "mine.yaml": "1", "burst.yaml": "edited" });
  await endScript({ removed: ["mine.yaml", "burst.yaml"] });
  const { "burst.yaml": _, ...others } = manifests;
  expect(store.state().files).toEqual(others);
  store.boot(bootConfig);
  expect(store.state().files).toEqual(manifests);
});

it("redraws for a new second on a clock and for any other change, but not for a smaller step in time", async () => {
  const { store, endScript } = open();
  await endScript();
  const drawn: (number | undefined)[] = [];
  store.subscribe(() => drawn.push(store.state().status?.snapshot.now));

  async function tickAt(now: number, isBusy = false): Promise<void> {
    const incident = { elapsed: now - 500 };
    await endScript({ status: { isBusy, isUrgent: true, snapshot: { now }, incident } as Status });
  }

  for (const now of [1_600, 1_750, 1_999, 2_000, 2_300, 2_550, 2_700]) await tickAt(now);
  await tickAt(2_850, true);

  expect(drawn).toEqual([1_600, 2_000, 2_550, 2_850]);
});

describe("another tab's file", () => {
  it("reaches the page and the sandbox, and survives a save", () => {
    const { store, inSandbox } = open();
    saveInOtherTab("theirs.yaml", "1");
    expect(store.state().files["theirs.yaml"]).toBe("1");
    expect(inSandbox).toEqual({ "theirs.yaml": "1" });
    store.saveFiles({ "mine.yaml": "2" });
    store.saveFiles(manifests);
    expect(items.state().texts).toEqual({ "file/theirs.yaml": "1", "file/mine.yaml": "2" });
  });

  it("leaves the sandbox when it is removed", () => {
    const { inSandbox } = open();
    saveInOtherTab("theirs.yaml", "1");
    items.set({ "file/theirs.yaml": null });
    expect(inSandbox).toEqual({});
  });

  it("stays removed when a replay writes it again", async () => {
    const lineup = { own: [], mistakes: [] };
    const recording = { seed: 1, locale: "en", lineup, inputs: [], end: 0 } as const;
    const resumed = { own: {}, files: {}, recording, isFinished: false };
    const { inSandbox, endScript } = open({ isFreeCluster: true }, resumed);
    await endScript({ written: Object.assign(inSandbox, { "gone.txt": "1" }) });
    expect([inSandbox, items.state().texts]).toEqual([{}, {}]);
  });

  it("reaches the sandbox only after a script has ended", async () => {
    const { store, inSandbox, endScript } = open();
    store.boot(bootConfig, ["kubectl apply -f guestbook.yaml"]);
    saveInOtherTab("guestbook.yaml", "theirs");
    store.saveFiles({ "burst.yaml": "mine" });
    expect(inSandbox).toEqual({});
    await endScript();
    expect(inSandbox).toMatchObject({ "guestbook.yaml": "theirs", "burst.yaml": "mine" });
  });
});

it("keeps a copy of each text that a restore replaces", () => {
  const { store } = open();
  const restore = () =>
    store.saveFiles(restoreManifest("guestbook.yaml", store.state().files, manifests));
  for (const text of ["first", "second"]) {
    store.saveFiles({ "guestbook.yaml": text });
    restore();
  }
  restore();
  expect(store.state().files).toEqual({
    ...manifests,
    "guestbook.yaml.bak": "first",
    "guestbook.yaml.bak2": "second",
  });
});

it("resumes with the recorded code, and takes the student's newer code after a reset", async () => {
  const parts = {
    own: { rbac: [], crd: [], hpa: [] },
    files: { rbac: { "a.ts": "new" }, crd: { "a.ts": "same" }, hpa: { "a.ts": "first" } },
    unavailable: [],
  };
  const lineup = { own: ["rbac", "crd"], mistakes: [] };
  const { store } = open(
    { isFreeCluster: true, ownParts: async () => parts },
    {
      own: { rbac: [], crd: [] },
      files: { rbac: { "a.ts": "old" }, crd: { "a.ts": "same" } },
      recording: { seed: 1, locale: "en", lineup, inputs: [], end: 0 },
      isFinished: false,
    },
  );
  await vi.waitFor(() => expect(store.state().parts).toBe(parts));
  const listNewer = () => Object.keys(parts.own).filter((lab) => store.hasNewerCode(lab));
  expect(listNewer()).toEqual(["rbac", "hpa"]);
  expect(store.compiled.files.rbac).toEqual({ "a.ts": "old" });

  store.boot(bootConfig);
  expect(listNewer()).toEqual([]);
  expect(store.compiled.files).toEqual(parts.files);
  expect(store.state().sources.hpa).toBe("mine");
});

it.each([
  [{ type: "edit" }, "typed"],
  [{ type: "interrupt" }, "typed"],
  [{ type: "edit", text: "typed" }, undefined],
] as const)("keeps the editor's text in a file unless it was saved: %j", async (request, kept) => {
  const { store, inSandbox, endScript } = open();
  await endScript();
  store.noteEdit({ name: "pod/web", text: "original", problem: undefined }, "typed");
  store.send(request);
  await endScript();
  expect(inSandbox["kubectl-edit.yaml.bak"]).toBe(kept);
});
