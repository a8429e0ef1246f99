import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Mission } from "@/lib/contract/mission";
import type { Recording } from "@/lib/contract/recording";
import type { Answer, Status } from "@/cluster/session/worker/protocol";
import type { Moment } from "@/cluster/session/timeline/history";
import type { Sandbox } from "../store/services";
import { initialState, type ConsoleState } from "../store/state";
import { ConsoleStore } from "../store/store";
import { Trouble } from "../console/trouble";
import { consoleWords } from "../common/words";
import { copyServices } from "./run-copy";
import { Runs } from "./runs";

const bootConfig = { seed: 1, nodes: 3 };
let stops: (() => void)[] = [];

beforeEach(() => {
  vi.stubGlobal("window", new EventTarget());
  vi.stubGlobal("document", { hidden: false });
  vi.stubGlobal("localStorage", undefined);
});
afterEach(() => {
  for (const stop of stops) stop();
  stops = [];
  vi.unstubAllGlobals();
});

/** A paused cluster, in which only a command adds a moment. The command `pass` completes its mission. */
function openSandbox(): Sandbox {
  const recording = { seed: 1, locale: "en", lineup: { own: [], mistakes: [] }, end: 0 } as const;
  let inputs: Recording["inputs"] = [];
  let reported: unknown;
  let answer: Answer = {};
  const moments: Moment[] = [];
  const mark = () => moments.push({ at: 0, inputs: inputs.length } as Moment);
  return {
    async call(request) {
      if (request.type === "resume") {
        inputs = request.recording.inputs;
        const saves = inputs.flatMap((one) => (one.type === "save" ? [one.files] : []));
        answer = { written: Object.assign({}, ...saves) };
      }
      if (request.type === "run" || request.type === "save" || request.type === "interrupt")
        inputs = [...inputs, { ...request, at: 0 }];
      if (request.type === "run" || request.type === "resume") mark();
      if (request.type === "run" && request.lines.includes("pass"))
        answer = { recording: { ...recording, inputs } };
      if (request.type !== "tick") return {};
      const news = {
        moments: moments.splice(0),
        ...(inputs !== reported && { recording: { ...recording, inputs } }),
      };
      const tick = {
        ...answer,
        news,
        status: { isBooting: false, snapshot: { now: 0 } } as Status,
      };
      [reported, answer] = [inputs, {}];
      return tick;
    },
    close() {},
  };
}

function open(mission?: Mission) {
  const original = new ConsoleStore({ ...copyServices(openSandbox), isCopy: false }, "en");
  const runs = new Runs(original, { openSandbox }, "en");
  stops = [original.start({ ...bootConfig, mission }), runs.start()];
  return { original, runs };
}

async function run(store: ConsoleStore, line: string): Promise<Moment> {
  const last = () => store.state().past.moments.at(-1);
  const before = last();
  store.run([line]);
  await expect.poll(last).not.toBe(before);
  return last()!;
}

/** The original has edited its files since the selected moment. */
async function lookBack() {
  const { original, runs } = open();
  runs.saveFiles({ "a.yaml": "early", "b.yaml": "early" });
  const moment = await run(original, "first");
  runs.saveFiles({ "a.yaml": "late", "future.yaml": "late" });
  await run(original, "second");
  runs.lookAt(moment);
  return { original, runs, moment };
}

async function branch(runs: Runs): Promise<ConsoleStore> {
  runs.store.run(["third"]);
  const inputs = () => runs.store.state().past.recording?.inputs;
  await expect.poll(() => inputs()?.at(-1)).toMatchObject({ lines: ["third"] });
  return runs.store;
}

it("gives a branch the files of its moment, and only the edits made there", async () => {
  const { original, runs } = await lookBack();
  const { files, past } = original.state();
  await expect.poll(() => runs.state().files?.["a.yaml"]).toBe("early");
  runs.saveFiles({ "b.yaml": "edited" });
  const inBranch = (await branch(runs)).state().files;
  expect(inBranch).toMatchObject({ "a.yaml": "early", "b.yaml": "edited" });
  expect(Object.keys(inBranch)).not.toContain("future.yaml");
  expect(original.state().files).toEqual(files);
  expect(original.state().past.recording).toEqual(past.recording);
});

it("leaves the original alone on Ctrl+C in the past", async () => {
  const { original, runs, moment } = await lookBack();
  original.interrupt("kubectl get");
  expect(runs.state().moment).toBe(moment);
  runs.backToNow();
  await run(original, "third");
  expect(original.state().past.recording?.inputs.map(({ type }) => type)).not.toContain(
    "interrupt",
  );
});

it("saves a branch after an edit that no command follows", async () => {
  const { original, runs } = await lookBack();
  await branch(runs);
  runs.saveFiles({ "a.yaml": "last" });
  await expect
    .poll(() => original.state().notes.branches?.[0]?.recording.inputs.at(-1))
    .toMatchObject({ files: { "a.yaml": "last" } });
});

it("never lets a branch start the original over", async () => {
  const { original, runs } = await lookBack();
  (await branch(runs)).boot(bootConfig);
  expect([original.state().boots, runs.state().branches.length]).toEqual([1, 1]);
});

it("offers to restart a stopped original with the references, but not a stopped branch", () => {
  const store = new ConsoleStore(copyServices(openSandbox), "en");
  const failed: ConsoleState = {
    ...initialState,
    failure: { kind: "late" },
    sources: { cri: "mine" },
  };
  const offers = (state: ConsoleState): boolean =>
    renderToStaticMarkup(createElement(Trouble, { store, state, locale: "en" })).includes(
      consoleWords.en.failure.references,
    );
  expect([offers(failed), offers({ ...failed, isBranch: true })]).toEqual([true, false]);
});

it("forgets a request to look back that was left unconfirmed when the mission is completed", async () => {
  const situation = { parameters: {}, files: {}, events: [] };
  const { original, runs } = open({
    ...situation,
    id: "outage",
    kind: "mission",
    causes: [],
  } as unknown as Mission);
  runs.lookAt(await run(original, "first"));
  expect(original.state().access.prompt).toBe("confirm");
  await run(original, "pass");
  await expect.poll(() => original.state().access.disclosure).toBe("open");
  expect(runs.state().moment).toBeUndefined();
});
