import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { nodeOutline } from "@/cluster/finale/node/outline";
import { nodeScript } from "@/cluster/finale/node/script";
import type { Chapter } from "@/cluster/finale/protocol";
import { root } from "@/scripts/shared/built-labs";
import {
  decisionsOf,
  expectComplete,
  explanationsOf,
  openFinale,
  play,
  stopsOf,
  textOf,
  type Work,
} from "@/tests/first-track/play-finale";
import { finishedOnTrack } from "@/tests/first-track/track";
import { nodeLabs } from "./node-work";

const onTrack: Work = Object.fromEntries(nodeLabs.map((lab) => [lab.id, finishedOnTrack(lab)]));

const playNode = (work: Work, ...faults: string[]) => play(openFinale(work, nodeScript), ...faults);
const answersOf = (chapters: Chapter[]) => chapters.slice(1).map(({ outcome }) => outcome?.answer);

/** The files that one of a lab's mutants changes. */
function mistake(name: string): Work {
  const [id, mutant] = name.split("/");
  const { solution, mutants } = nodeLabs.find((lab) => lab.id === id)!.sources;
  const { files } = mutants.find((one) => one.name === mutant)!;
  const changed = Object.entries(files).filter(([file, text]) => text !== solution[file]);
  return { [id!]: Object.fromEntries(changed) };
}

/** One of the track's files, with a statement at the start of a function. */
function insert(lab: string, file: string, name: string, statement: string) {
  const text = onTrack[lab]![file]!;
  const head = new RegExp(`(function |async )${name}\\([^]*?\\{$`, "m").exec(text)!;
  const before = text.slice(0, head.index + head[0].length);
  const work = { [lab]: { [file]: before + statement + text.slice(before.length) } };
  return { work, at: { lab, file, line: before.split("\n").length } };
}

it("starts the pod on the references, and brings it back after each fault", async () => {
  const faults = ["crash container", "loop", "crash kubelet", "replace pod", "replace kubelet"];
  const chapters = await playNode({}, ...faults);
  expectComplete(chapters, {});
  expect(answersOf(chapters)).toEqual(["restarted", "longer", "same", "page", "page"]);
  const [started, , loop] = chapters as [Chapter, Chapter, Chapter];
  expect(textOf([loop])).toMatch(
    /held the restart back[^]*out of the Service[^]*after 1\d, 2\d, 4\d /,
  );
  // The picture follows the node, although the pod gets all three in one virtual instant.
  const inPod = started.stops.map(({ part, places }) => `${part} ${places.pod!.items!.length}`);
  expect(inPod.slice(0, 5)).toEqual(["csi 0", "kubelet 0", "csi 1", "cni 2", "cri 3"]);
  for (const { stops } of chapters)
    expect(stops.at(-1)!.transcript).toMatch(/\nHello from the disk\n$/);
});

it("runs every file of a student who has done only the track's stages", async () => {
  const chapters = await playNode(
    onTrack,
    "crash container",
    "loop",
    "replace kubelet",
    "crash kubelet",
  );
  expectComplete(chapters, onTrack);
  expect(answersOf(chapters)).toEqual(["restarted", "longer", "page", "same"]);
  const listFiles = (work: Record<string, readonly string[]>) =>
    new Set(Object.entries(work).flatMap(([lab, files]) => files.map((file) => `${lab}/${file}`)));
  const listed = listFiles(Object.assign({}, ...nodeOutline.parts.map(({ files }) => files)));
  const finished = nodeLabs.map(({ id }) => [id, Object.keys(onTrack[id]!)]);
  expect(listFiles(Object.fromEntries(finished))).toEqual(listed);
  expect(new Set(decisionsOf(chapters).map(({ lab, file }) => `${lab}/${file}`))).toEqual(listed);
});

it("runs whole labs, in their alternative solutions where they have one", async () => {
  const whole = nodeLabs.map(({ id, manifest, sources }) => {
    const read = (file: string) => {
      const alternative = path.join(root, "labs", id, "alternative", file);
      return existsSync(alternative) ? readFileSync(alternative, "utf8") : sources.solution[file];
    };
    const editable = manifest.files.filter(({ readonly }) => !readonly);
    return [id, Object.fromEntries(editable.map((file) => [file.path, read(file.path)]))];
  });
  const work = Object.fromEntries(whole);
  const chapters = await playNode(work, "replace kubelet", "loop", "crash kubelet");
  expectComplete(chapters, work);
  expect(answersOf(chapters)).toEqual(["page", "longer", "same"]);
});

it("credits the student with only their files", async () => {
  const work = { cni: { "bridge.ts": onTrack.cni!["bridge.ts"]! } };
  const chapters = await playNode(work);
  expectComplete(chapters, work);
  const own = decisionsOf(chapters).filter(({ line }) => line !== undefined);
  expect(new Set(own.map(({ file }) => file))).toEqual(new Set(["bridge.ts"]));
});

describe("describes the run", () => {
  let chapters: Chapter[];
  beforeAll(async () => {
    const text = onTrack.kubelet!["sync_pod.ts"]!;
    const withOwnKey = text.replace("}_${container.name}", "}/${container.name}");
    expect(withOwnKey).not.toBe(text);
    chapters = await playNode({ kubelet: { "sync_pod.ts": withOwnKey } }, "loop", "replace pod");
  });

  it("proposes an address before it is reserved", () => {
    expect(textOf(chapters.slice(0, 1))).toMatch(/Proposed `10.128.2.2\/24`.*\nReserved/);
  });

  it("says where a route is, and to which node it leads", () => {
    expect(textOf(chapters)).toContain("On the cloud's router, routed `10.128.2.0/24` to `n2`.");
  });

  it("explains why the new pod has another address", () => {
    expect(explanationsOf(chapters)).toContain("continues after the last address");
  });

  it("names the container that exited", () => {
    expect(textOf(chapters)).toContain("`nginx` in `web` exited with code 137");
  });

  it("leaves out the back-off's key, whose form the student chooses", () => {
    expect(textOf(chapters)).toMatch(/^The restart has to wait 10 seconds/m);
  });

  it("lists no earlier restart while one is held back", () => {
    const { decisions } = chapters[1]!.stops[0]!;
    expect(decisions.map(({ text }) => text.en)).not.toContain("Started a container of `web`.");
  });

  it("marks a rule as working only while the pod has its address", () => {
    const rules = chapters[2]!.stops.map(({ places }) => places.proxy!.items![0]);
    expect(rules.slice(0, 2)).toMatchObject([{ tone: "warn" }, { tone: "warn" }]);
    expect(rules.at(-1)).toMatchObject({ tone: "ok" });
  });

  it("credits each part with the first response", () => {
    const labs = chapters[0]!.stops.at(-1)!.decisions.map(({ lab }) => lab);
    expect(labs).toEqual(["kube-proxy", "cni", "kubelet", "cri", "csi"]);
  });
});

describe("shows what a changed decision does", () => {
  it.each([
    ["kubelet/never-waits", "loop", "none", /after \d, \d, \d seconds/],
    ["cni/lowest-free", "replace pod", "both", /gave the new pod `10.128.2.2`/],
  ])("%s, which the pod survives", async (name, fault, answer, text) => {
    const chapters = await playNode(mistake(name), fault);
    expect(chapters[1]).toMatchObject({ outcome: { answer }, questions: expect.anything() });
    expect(textOf(chapters)).toMatch(text);
    expect(explanationsOf(chapters)).not.toContain("continues after the last address");
  });

  it.each([
    ["csi/always-formats", ["replace pod"], "The page is gone from the disk", "neither"],
    ["csi/records-wish-only", ["replace kubelet"], "The disk was not released", undefined],
    ["cri/own-network", [], "The container is outside the pod's network", undefined],
    ["cni/not-plugged-in", [], "The request did not reach the pod", undefined],
  ])("%s, which ends the run", async (name, faults, title, answer) => {
    const chapters = await playNode(mistake(name), ...faults);
    const { stops, problem, outcome } = chapters.at(-1)!;
    expect(chapters).toHaveLength(faults.length + 1);
    expect(stops.at(-1)!.title.en).toBe(title);
    expect(problem).toEqual({ kind: "wrong", lab: name.split("/")[0] });
    expect(outcome?.answer).toBe(answer);
  });

  it("a kubelet that never restarts a container", async () => {
    const endless = "CrashLoopBackOff.prototype.delay = (_, exited) => (exited ? 10_000 : 0);";
    const work = { kubelet: { "restarts.ts": onTrack.kubelet!["restarts.ts"] + endless } };
    const [, chapter] = await playNode(work, "crash container");
    expect(chapter).toMatchObject({ outcome: { answer: "down" }, problem: { lab: "kubelet" } });
    expect(chapter!.stops.filter(({ part }) => part)).toEqual([]);
  });
});

describe("names the part and the line", () => {
  it.each([
    ["kubelet", "sync_pod.ts", "syncPod"],
    ["cri", "bundle.ts", "bundleOf"],
    ["cni", "bridge.ts", "add"],
    ["kube-proxy", "policies.ts", "internalRules"],
    ["csi", "volume_manager.ts", "reconcileVolume"],
  ])("of %s, if its %s throws", async (lab, file, name) => {
    const { work, at } = insert(lab, file, name, 'throw new TypeError("oops");');
    const finale = openFinale(work, nodeScript);
    // A pod's worker passes the error on to nobody. The page's worker takes it in the same way.
    const noteError = (error: unknown) => finale.noteError(error);
    process.on("unhandledRejection", noteError);
    onTestFinished(() => void process.off("unhandledRejection", noteError));
    const [chapter] = await play(finale);
    expect(chapter!.problem).toEqual({ kind: "threw", at, message: "TypeError: oops" });
  });

  it("of a runtime that leaves a command waiting", async () => {
    const { work } = insert("cri", "runtime.ts", "stopContainer", "await new Promise(() => {});");
    const [, chapter] = await playNode(work, "crash container");
    expect(chapter!.problem).toMatchObject({ kind: "waiting", at: { file: "runtime.ts" } });
  });
});

it("shows a line of the console at the stop of the call that logged it", async () => {
  const { work, at } = insert("cri", "bundle.ts", "bundleOf", 'console.log("bundle");');
  const finale = openFinale(work, nodeScript);
  const spy = vi.spyOn(console, "log").mockImplementation((text) => finale.noteLine(text));
  onTestFinished(() => spy.mockRestore());
  const stops = stopsOf(await play(finale)).filter((stop) => stop.console);
  expect(stops).toMatchObject([{ part: "cri", console: { lines: [{ text: "bundle", at }] } }]);
});
