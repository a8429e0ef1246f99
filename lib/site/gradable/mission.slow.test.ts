import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { RecordedSession, replay } from "@/cluster/session/recording";
import { longestReplay, type Recording } from "@/lib/contract/recording";
import type { Session } from "@/cluster/session/session";
import { submissionOf } from "@/cluster/missions/submission";
import { ensureDraw } from "@/lib/classes/model/draws";
import { enroll, newClass } from "@/lib/classes/testing";
import { getExamGradingRules } from "@/lib/contract/mission-diagnosis";
import { missionResultOf, scoreMission } from "@/lib/contract/mission-score";
import type { SourceFiles } from "@/lib/contract/report";
import { readMutants } from "@/lib/lab-folder/mutants";
import { createGraderPool } from "@/lib/grader/server/pool";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle, builtLabs } from "@/scripts/shared/cluster/built";
import { playable } from "@/scripts/shared/missions/testing";
import { onSqlite } from "@/tests/helpers/databases";
import { createTrustedPool } from "@/tests/helpers/trusted-pool";
import { requireGradable } from ".";

// Outside production the store would read and check the whole course.
vi.mock("@/lib/content", () => ({
  getMissionPart: async (id: string) => ({ ok: true, value: (await playable(id)).mission }),
}));

const stage = { kit: readClusterBundle(), drain, mission: (await playable("deploy")).mission };
const sandbox = createGraderPool({ size: 1 });
const pool = createTrustedPool();
afterAll(() => Promise.all([sandbox.close(), pool.close()]));
const databases = onSqlite();

const solutionOf = (lab: string) =>
  Object.fromEntries(
    builtLabs()
      [lab]!.files.filter((file) => !file.readonly)
      .map(({ path }) => [path, readFileSync(`labs/${lab}/solution/${path}`, "utf8")]),
  );
const workqueue = solutionOf("workqueue");

const expose = "kubectl expose deployment guestbook --port=80 --target-port=8080";

let played: RecordedSession;
let recording: Recording;

// As in the page: ticks that end anywhere, an edited file, an interrupted command, a button, and a switch of parts.
beforeAll(async () => {
  const lineup = { own: ["workqueue"], mistakes: [] };
  played = new RecordedSession(stage, { seed: 7, locale: "en", lineup }, {});
  const { session } = played;
  const five = session.shell.files.get("guestbook.yaml")!.replace("replicas: 3", "replicas: 5");
  const type = (line: string) => ({ type: "run", lines: [line], isFast: false }) as const;
  await session.tick(0);
  for (const input of [
    { type: "save", files: { "five.yaml": "half typed" } },
    { type: "save", files: { "five.yaml": five } },
    type("kubectl get pods -w"),
    { type: "aside", line: "kubectl apply -f five.yaml" },
    { type: "interrupt" },
    type(expose),
    { type: "switch", lineup: { ...lineup, mistakes: ["rbac"] } },
  ] as const) {
    await played.apply(input);
    let slices = 0;
    await session.tick(333.3, () => slices++ < 7);
  }
  await session.tick(60_000, () => session.attempt?.grade.verdict === "open");
  recording = played.recording;
});

async function grade(
  lab: string,
  changes: Partial<Recording>,
  on = pool,
  files: SourceFiles = workqueue,
) {
  const sent = submissionOf({ ...recording, ...changes }, { workqueue: files });
  // The server's own copy of the mission takes the place of this one.
  const forged = { ...sent, "mission.json": "{}" };
  return (await requireGradable(lab)).grade(on, { files: forged, seed: 1 });
}

it("replays a recording event for event", async () => {
  const eventsOf = ({ live }: Session) =>
    live.recorder
      .trace(0, [])
      .events.map(({ time, process, kind }) => `${time} ${process} ${kind}`);
  await played.session.live.sim.run({ until: recording.end });
  expect(eventsOf(await replay(stage, recording, {}))).toEqual(eventsOf(played.session));
});

it("records only the last text of an edit", () => {
  expect(JSON.stringify(recording)).not.toContain("half typed");
});

it("verifies a completed mission in the sandbox, with its CEL rules", async () => {
  const spec = { type: "string", "x-kubernetes-validations": [{ rule: "size(bytes(self)) == 3" }] };
  const schema = { openAPIV3Schema: { type: "object", properties: { spec } } };
  const note = (spec: string) =>
    JSON.stringify({ apiVersion: "example.com/v1", kind: "Note", metadata: { name: "a" }, spec });
  const files = {
    "good.json": note("好"),
    "bad.json": note("no"),
    "crd.json": JSON.stringify({
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name: "notes.example.com" },
      spec: {
        group: "example.com",
        scope: "Cluster",
        names: { kind: "Note", plural: "notes" },
        versions: [{ name: "v1", served: true, storage: true, schema }],
      },
    }),
  };
  // The mission is completed only if the rule accepts one note and refuses the other.
  const lines = [
    "sleep 3s && kubectl apply -f crd.json && sleep 2s",
    `kubectl apply --server-side -f good.json && { kubectl apply --server-side -f bad.json || ${expose}; }`,
  ];
  const { at } = recording.inputs.at(-1)!;
  const inputs = [
    ...recording.inputs.filter((input) => input.type !== "run" || !input.lines.includes(expose)),
    { type: "save", files, at },
    { type: "run", lines, isFast: false, at },
  ] as const;
  expect(
    await grade("cluster-deploy", { inputs, end: recording.end + 10_000 }, sandbox),
  ).toMatchObject({
    verdict: "passed",
    tests: [{ id: "deploy", status: "passed" }],
  });
});

it("judges a recording by the mission that it was sent for", async () => {
  const { tests } = await grade("cluster-flood", {
    end: 0,
    missionVersion: (await playable("flood")).mission.version,
  });
  expect(tests[0]?.failure?.message?.en).toContain("didn't reach a goal: A FlowSchema");
});

it.each([{ kitVersion: "earlier" }, { missionVersion: undefined }])(
  "doesn't hold a failed replay against the student if it was recorded with %o",
  async (version) => {
    expect(
      await grade("cluster-deploy", { ...version, end: longestReplay * 60_000 + 1 }),
    ).toMatchObject({
      verdict: "error",
      stop: { code: "outdated" },
    });
  },
);

it("runs the student's parts, where they can't reach the host", async () => {
  const [name = "", text] = Object.entries(workqueue)[0]!;
  const files = { ...workqueue, [name]: `(globalThis as any).process.exit(0);\n${text}` };
  const { tests } = await grade("cluster-deploy", {}, sandbox, files);
  expect(tests[0]?.failure).toMatchObject({
    code: "threw",
    at: { file: `workqueue/${name}`, line: 1 },
  });
});

describe("a mission with a bug", () => {
  const lab = "cluster-one-pod-does-all";
  const fixed = solutionOf("kube-proxy");
  const { mutants } = readMutants("labs/kube-proxy", fixed);
  const withBug = (bug: string) => ({
    ...fixed,
    ...mutants.find(({ name }) => name === bug)!.files,
  });
  const faulty = withBug("always-the-first");
  const withOtherBug = withBug("counts-unready");

  async function verdictAfterDeploying(
    name: string,
    files: SourceFiles,
    later: Recording["inputs"] = [],
  ) {
    const sent: Recording = {
      seed: 1,
      locale: "en",
      lineup: { own: [], mistakes: [] },
      end: later[0]?.at ?? 25_000,
      kitVersion: stage.kit.version,
      missionVersion: (await playable("one-pod-does-all")).mission.version,
      inputs: [{ type: "switch", lineup: { own: [name], mistakes: [] }, at: 10_000 }, ...later],
    };
    const submission = submissionOf(sent, { [name]: files });
    const mission = await requireGradable(lab);
    const expected = mission.submittable(submission).files;
    expect(expected.map(({ path }) => path)).toEqual(Object.keys(submission));
    return (await mission.grade(pool, { files: submission, seed: 1 })).verdict;
  }

  it("is failed if the tested source is not the one that passed", async () => {
    const revert = { type: "switch", lineup: { own: [], mistakes: [] }, at: 80_000 } as const;
    expect(await verdictAfterDeploying("kube-proxy--1", withOtherBug, [revert])).toBe("failed");
  });

  it.each([
    ["passed", "the corrected source", "kube-proxy--1", fixed],
    ["failed", "the unchanged source", "kube-proxy--1", faulty],
    ["failed", "a source that cures the symptom and fails the lab", "kube-proxy--1", withOtherBug],
    ["failed", "the student's own solution of the lab", "kube-proxy", fixed],
  ])("is %s with %s", async (verdict, _what, name, files) => {
    expect(await verdictAfterDeploying(name, files)).toBe(verdict);
  });
});

describe("the rules of an attempt", () => {
  // The selector is wrong on this seed. Relabeled pods answer until they are replaced.
  const seed = 568_277;
  const relabel = ["kubectl label pods --all team=platform --overwrite"];

  async function verdictOf(
    drawn: "never" | "before reviews" | "today" | "for an exam",
    claimedVersion?: string,
    lines = relabel,
    later: Recording["inputs"] = [],
  ) {
    const db = await databases.fresh();
    const { mission } = await playable("connection-refused");
    const teacher = await newClass(db);
    const student = await enroll(teacher);
    const assignment = await db.assignment.create({
      data: {
        classId: teacher.classId,
        kind: "mission",
        item: `mission:${mission.id}`,
        points: 10,
      },
    });
    const key = { assignmentId: assignment.id, memberId: student.memberId };
    if (drawn !== "never") await ensureDraw(db, key, mission);
    await db.draw.updateMany({
      data: {
        seed,
        ...(drawn === "before reviews" && { judging: null }),
        ...(drawn === "for an exam" && { judging: JSON.stringify(getExamGradingRules(mission)) }),
      },
    });
    const sent: Recording = {
      seed,
      locale: "en",
      lineup: { own: [], mistakes: [] },
      end: 30_000,
      kitVersion: stage.kit.version,
      missionVersion: claimedVersion ?? mission.version,
      inputs: [{ type: "run", lines, isFast: false, at: 15_000 }, ...later],
    };
    const job = { files: submissionOf(sent, {}), seed: 1 };
    const gradable = await requireGradable("cluster-connection-refused");
    return gradable.grade(pool, job, { db, userId: student.viewer.id });
  }

  it("are those under which its seed was drawn", async () => {
    expect((await verdictOf("before reviews")).verdict).toBe("passed");
    const { tests } = await verdictOf("today");
    expect(tests[0]?.failure?.message?.en).toContain("The fix did not last");
  });

  it("give points for a diagnosis and the goals, although the fix did not last", async () => {
    const diagnosis = { cause: "selector", line: "team=platform" };
    const report = await verdictOf(
      "for an exam",
      undefined,
      ["kubectl describe services | grep -o 'team=p.*'", ...relabel],
      [{ type: "diagnose", ...diagnosis, at: 16_000 }],
    );
    const result = missionResultOf(report)!;
    expect(result).toMatchObject({
      isComplete: false,
      diagnosis: { ...diagnosis, verdict: "shown" },
    });
    // The diagnosis earns 40%, and the goals earn half of the other 60%.
    expect(scoreMission([result])).toMatchObject({ fix: 0.5, share: 0.7 });
  });

  it("accept a fix whose command never ends", async () => {
    const repair = `kubectl patch $(kubectl get services -o name | grep -v kubernetes) -p '{"spec":{"selector":{"team":null}}}'`;
    expect(
      (await verdictOf("today", undefined, [`${repair} && kubectl get pods -w`])).verdict,
    ).toBe("passed");
  });

  it.each(["never", "today"] as const)(
    "are not chosen by the browser (drawn: %s)",
    async (drawn) => {
      expect((await verdictOf(drawn, "an earlier version")).verdict).not.toBe("passed");
    },
  );
});

it("refuses a run that is too long to replay", async () => {
  const { tests } = await grade("cluster-deploy", { end: longestReplay * 60_000 + 1 });
  expect(tests[0]?.failure?.message?.en).toContain("up to 45 virtual minutes");
});

it.each([
  [60_000, 60_000],
  [30 * 60_000, 180_000],
  [1e12, 270_000],
  ["soon", 60_000],
])("gives a recording that ends at %s %i units of fuel", async (end, fuel) => {
  const spy = vi.fn(async () => ({ verdict: "error", tests: [] }));
  await grade("cluster-deploy", { end } as Recording, { ...pool, grade: spy } as never);
  expect(spy.mock.calls).toMatchObject([[{ suite: { fuel } }]]);
});

it("counts a long recording several times against the day's limit", async () => {
  const gradable = await requireGradable("cluster-deploy");
  const costOf = (minutes: number) =>
    gradable.submittable({ "recording.json": JSON.stringify({ end: minutes * 60_000 }) }).rateLimit
      ?.cost;
  expect([1, 20, 21, 45, 1e6].map(costOf)).toEqual([1, 1, 2, 3, 3]);
});

it("asks for all files of the parts that were sent, and for no others", async () => {
  const sent = { [`workqueue/${Object.keys(workqueue)[0]}`]: "", "other/file.ts": "" };
  const { files } = (await requireGradable("cluster-deploy")).submittable(sent);
  expect(files.map(({ path }) => path)).toEqual([
    "recording.json",
    ...Object.keys(workqueue).map((path) => `workqueue/${path}`),
  ]);
});
