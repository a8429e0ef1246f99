import { expect, it } from "vitest";
import { Player } from "@/cluster/session/player";
import { fixCommand, type Mission, type MissionAnswer } from "@/lib/contract/mission";
import { variantOf } from "@/lib/contract/mission-variant";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "../cluster/built";
import { proveMission } from "./prove";
import { whyFindings } from "./prove-why";
import { playable } from "./testing";

const options = { kit: readClusterBundle(), drain };
const deploy = await playable("deploy");
const text = { en: "goal", zh: "目标" };

const small = (fields: Partial<Mission>): Mission => ({
  ...deploy.mission,
  cluster: { nodes: 1, addons: [] },
  standardFiles: false,
  traffic: {},
  rules: [],
  review: undefined,
  ...fields,
});

async function problems(mission: Partial<Mission>, answer: Partial<MissionAnswer>) {
  const findings = await proveMission(options, {
    mission: small(mission),
    answer: { ...deploy.answer, ...answer },
  });
  return findings.flatMap(({ what, problem }) =>
    problem ? `${what}: ${problem.split("\n")[0]}` : [],
  );
}

it("finds each cheap trick and wrong fix that completes a mission", async () => {
  const found = await problems(
    {
      files: { "fix.yaml": "{ apiVersion: v1, kind: ConfigMap, metadata: { name: fix } }" },
      setup: ["kubectl run web --image=web", "kubectl create configmap old"],
      goals: [{ text, check: 'size(pods("")) == 0 || !found("cm", "old") || found("cm", "fix")' }],
    },
    {
      solution: ["kubectl create configmap fix"],
      wrongFixes: [
        { name: "harmless", run: ["ls"] },
        { name: "rash", run: ["kubectl delete configmap old"] },
      ],
    },
  );
  expect(found).toEqual([
    "seed 1: deleting all pods doesn't solve it: it does",
    "seed 1: applying the given files doesn't solve it: it does",
    "seed 1: deleting what the goals measure doesn't solve it: it does",
    'seed 1: the wrong fix "rash" fails: it completes the mission',
  ]);
});

it("finds a right fix that is refused", async () => {
  const found = await problems(
    { goals: [{ text, check: 'found("cm", "fix")' }] },
    { solution: ["kubectl create configmap fix"], rightFixes: [{ name: "idle", run: ["ls"] }] },
  );
  expect(found).toEqual(['seed 1: the right fix "idle" completes it: it does not']);
});

it("finds a solution that the review calls risky", async () => {
  const review = {
    edition: 2,
    allow: [],
    checks: [],
    tomorrow: [],
    replacePods: false,
    within: "5s",
  };
  const scale = (count: number) => `kubectl scale deployment web --replicas=${count}`;
  const found = await problems(
    {
      setup: ["kubectl create deployment web --image=web"],
      goals: [{ text, check: 'found("cm", "fix")' }],
      review,
    },
    { solution: [scale(0), scale(1), "kubectl create configmap fix"] },
  );
  expect(found[0]).toContain(`the review calls \`${scale(0)}\` risky`);
});

it("finds a `why` that does not lead to the cause", async () => {
  const mission = {
    setup: ["kubectl create configmap old", "kubectl label configmap old a=b"],
    goals: [{ text, check: 'found("cm", "fix")' }],
  };
  const check = (reaches: string) =>
    whyFindings(options, variantOf(small(mission), 1), {
      ...deploy.answer,
      why: { ask: ["why cm/old .metadata.labels.a"], reaches },
    });
  expect(await check("configmap/old .metadata.labels")).toEqual([
    { what: "seed 1: why reaches the cause" },
  ]);
  expect((await check("kubectl create"))[0]?.problem).toContain("does not lead to kubectl create");
});

it.each<[string, Partial<Mission>, string]>([
  ["a hidden command failed", { setup: ["kubectl delete pod none"] }, "ls"],
  [
    "it is already solved or failed before the first command",
    { goals: [{ text, check: "true" }], review: deploy.mission.review },
    "ls",
  ],
  ["the solution doesn't complete it", { rules: [{ text, check: "elapsed < 1" }] }, "ls"],
  ["`expectedErrors` doesn't list it", { goals: [] }, "cat none"],
])("reports that %s", async (problem, mission, command) => {
  expect(await problems({ ...mission, kind: "try-it" }, { solution: [command] })).toEqual([
    expect.stringContaining(problem),
  ]);
});

it("reopens a goal that stops holding, keeps a step, and hides an event", async () => {
  const mission = small({
    events: [{ when: 'found("cm", "b")', run: ["kubectl delete configmap a"] }],
    goals: [
      { text, ran: "^kubectl get", output: "^n1 " },
      { text, check: 'found("cm", "a")' },
      { text, check: 'found("cm", "b")', for: "5s" },
    ],
  });
  const player = await Player.start(options, variantOf(mission, 1));
  async function reachedAfter(...lines: string[]) {
    await player.type(...lines);
    return player.attempt.grade.reached;
  }
  expect(await reachedAfter("echo n1 Ready", "kubectl get pods")).toBe(0);
  expect(await reachedAfter("k get nodes", "kubectl create configmap a")).toBe(2);
  expect(await reachedAfter("kubectl create configmap b", "sleep 6")).toBe(1);
  expect(player.transcript).not.toContain("delete");
  expect(await reachedAfter("kubectl create configmap a", "sleep 4")).toBe(2);
  expect(await reachedAfter("sleep 2")).toBe(3);
});

it("keeps a bug until code that loads is deployed, whatever the student types", async () => {
  const mission = small({
    bug: "kube-proxy/always-the-first",
    goals: [{ text, check: "edited()" }],
  });
  const player = await Player.start(options, variantOf(mission, 1));
  const broken = [{ id: "balancer", imports: {}, code: "(() => { throw new Error('oops'); })" }];
  player.session.switchParts({ "kube-proxy": broken });
  player.session.run([fixCommand]);
  await player.type("sleep 2");
  expect(player.errors).toEqual([
    expect.stringContaining("oops"),
    expect.stringContaining("not found"),
  ]);
  expect(player.isOpen).toBe(true);
  await player.type(fixCommand, "sleep 2");
  expect(player.attempt.grade.verdict).toBe("passed");
});

it("gives on-call's released links the same mistakes and replicas", async () => {
  const { causes, values } = variantOf((await playable("on-call")).mission, 1);
  expect(causes).toEqual(["paused", "probe", "cpu"]);
  expect(values.replicas).toBe("7");
});
