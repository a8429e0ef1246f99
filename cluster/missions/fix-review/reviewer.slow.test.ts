import { expect, it } from "vitest";
import type { Mission } from "@/lib/contract/mission";
import { variantOf } from "@/lib/contract/mission-variant";
import { isTooLong, longestReplay } from "@/lib/contract/recording";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { playable } from "@/scripts/shared/missions/testing";
import { Player } from "@/cluster/session/player";
import { RecordedSession, replay } from "@/cluster/session/recording";

const text = (en: string) => ({ en, zh: en });
const base = (await playable("connection-refused")).mission;
const review = { allow: [], checks: [], tomorrow: [], replacePods: true, within: "10s" };

/** The Service selects a label that the pod lacks. */
function missionWith(fields: Partial<Mission>): Mission {
  return {
    ...base,
    parameters: {},
    causes: [],
    manifests: undefined,
    settle: "4s",
    rules: [],
    review,
    setup: [
      "kubectl create deployment web --image=web",
      "kubectl create configmap notes",
      "kubectl expose deployment web --port=80 --selector=team=a",
    ],
    traffic: { visitors: { url: "web" } },
    goals: [{ text: text("Requests succeed"), check: "traffic.visitors.ok >= 2" }],
    ...fields,
  };
}

const start = (fields: Partial<Mission> = {}) =>
  Player.start({ kit: readClusterBundle(), drain }, variantOf(missionWith(fields), 1));

const relabel = "kubectl label pods --all team=a";
const repair = `kubectl patch service web -p '{"spec":{"selector":{"team":null,"app":"web"}}}'`;
const objectionsOf = ({ attempt }: Player) =>
  attempt.grade.review?.objections.map((one) => one.text.en);

async function play(player: Player, ...lines: string[]): Promise<string> {
  await player.type(...lines);
  await player.wait(5_000);
  return player.attempt.grade.verdict;
}

it("refuses a fix that does not last, and accepts a better one in the same attempt", async () => {
  const player = await start({
    // Tomorrow breaks both of these, which is not the student's doing.
    rules: [
      { text: text("Same pod"), check: 'pods("").all(p, initial("pod", p.metadata.name) != null)' },
      { text: text("In time"), check: "elapsed <= 20" },
    ],
  });
  expect(await play(player, relabel)).toBe("open");
  expect(objectionsOf(player)).toEqual([expect.stringMatching(/did not last.*Requests succeed/)]);
  expect(player.transcript).toContain("Every pod is replaced");
  const { failures } = player.attempt.visitors.results.visitors!;
  expect(failures, "without the review's own").toBeLessThan(8);

  expect(await play(player, repair)).toBe("passed");
  expect(player.attempt.grade.summary?.recoveredAfter, "without the first review").toBeLessThan(
    15_000,
  );
  expect(player.attempt.grade.summary).toMatchObject({
    commands: 2,
    changes: [relabel, repair],
    answered: [{ en: expect.stringContaining("did not last") }],
  });
});

it("times the accepted fix, although an earlier one had reached the goals", async () => {
  const player = await start();
  await play(player, "kubectl delete configmap notes", repair);
  await player.wait(60_000);
  expect(await play(player, "kubectl create configmap notes")).toBe("passed");
  expect(player.attempt.grade.summary?.recoveredAfter).toBeGreaterThan(60_000);
});

it("names the harm and the command that caused it, and accepts the fix once it is undone", async () => {
  const player = await start();
  expect(await play(player, "kubectl delete configmap notes", repair)).toBe("open");
  expect(objectionsOf(player)).toEqual([expect.stringContaining("`configmap/notes` was deleted")]);
  await play(player, "kubectl scale deployment web --replicas=0");
  await player.type("kubectl scale deployment web --replicas=1", "kubectl create configmap notes");
  await player.wait(20_000);
  const [deletion, outage, ...others] = player.attempt.grade.summary!.risky;
  expect(deletion).toMatchObject({
    line: "kubectl delete configmap notes",
    failedRequests: 0,
    harms: [{}],
  });
  expect(outage?.harms[0]?.en).toContain("scaled down from 1 to 0");
  expect(outage?.failedRequests).toBeGreaterThan(2);
  expect(others).toEqual([]);
});

it("calls no command risky for a step that the student undid before the review", async () => {
  const player = await start();
  const steps = ["kubectl cordon n1", "kubectl delete configmap notes", repair, "sleep 5"];
  await play(player, ...steps, "kubectl create configmap notes", "kubectl uncordon n1");
  expect(player.attempt.grade.summary).toMatchObject({ risky: [], answered: [] });
});

it.each([
  ['objects("cm").all(c, c.metadata.name != "late")', "See `configmap/late`."],
  [
    'found("svc", "web") && !objects("cm").exists(c, c.metadata.name == "late")',
    "See `configmap/late`.",
  ],
  ['!found("cm", "late") || found("secret", "key")', "`secret/key` does not exist."],
  [
    'found("secret", "key") || !found("pvc", "never") && !found("cm", "late")',
    "`secret/key` does not exist. See `cm/late`.",
  ],
  [
    '!found("cm", "late") || objects("cm").all(c, !(c.metadata.name in ["late", "notes"]))',
    "`configmap/late`, `configmap/notes`.",
  ],
  [
    '!found("cm", "late") || size(objects("limitrange", "shop")) > 0',
    "No object of the type `limitrange` was found in the namespace `shop`.",
  ],
  ['!found("cm", "late") || traffic.visitors.ok > 0', "The latest request to `web` got"],
])("names what broke the rule %s", async (check, subject) => {
  const player = await start({ rules: [{ text: text("Rule"), check }] });
  expect(await play(player, "kubectl create configmap late")).toBe("failed");
  expect(player.attempt.grade.brokenBy?.en).toContain(subject);
});

it("objects while a repairable rule is broken, and then accepts the fix", async () => {
  const check = '!found("cm", "late")';
  const player = await start({ rules: [{ text: text("Rule"), check, repairable: true }] });
  expect(await play(player, "kubectl create configmap late", repair)).toBe("open");
  expect(player.transcript).toContain("must hold again: Rule. See `cm/late`.");
  expect(await play(player, "kubectl delete configmap late")).toBe("passed");
});

it("lets no command repair what a durability check breaks", async () => {
  const player = await start();
  const again = Array.from(
    { length: 8 },
    () => "sleep 2 && kubectl label pods --all team=a --overwrite",
  );
  expect(await play(player, relabel, ...again)).toBe("open");
  expect(objectionsOf(player)).toEqual([expect.stringContaining("did not last")]);

  player.session.run([relabel]);
  const { sim } = player.session.live;
  while (!player.attempt.reviewer?.isRunning) await sim.run({ until: sim.now + 100 });
  expect(await play(player, "sleep 3", relabel)).toBe("open");
});

it("counts as changes what the commands wrote, whatever their words", async () => {
  const player = await start();
  const unchanged = [
    "kubectl delete configmap notes --dry-run=server",
    "kubectl create configmap notes",
    "kubectl auth can-i delete pods",
    "echo kubectl delete pods",
    "ssh n1 systemctl start kubelet",
    `fix() { ${repair}; }`,
  ];
  const restart = "ssh n1 systemctl restart kubelet";
  const shell = "kubectl exec -it deploy/web -- sh";
  // The review runs while the container's shell waits for a line.
  expect(
    await play(player, ...unchanged, shell, "ls", "touch /tmp/a", "exit", restart, "fix", shell),
  ).toBe("passed");
  expect(player.attempt.grade.summary?.changes).toEqual([
    `${shell} > touch /tmp/a`,
    restart,
    "fix",
  ]);
});

it("objects to a background job that keeps repairing, and not to one that watches", async () => {
  const player = await start();
  await player.type("kubectl get pods -w > /dev/null &");
  await play(player, `while :; do sleep 2; ${relabel} --overwrite; done > /dev/null &`);
  await player.wait(2_000);
  expect(objectionsOf(player)).toEqual([expect.stringContaining("background job")]);
  expect(await play(player, repair, "kill %2")).toBe("passed");
});

it("runs a mission's own steps, and cleans up after one that fails", async () => {
  const step = {
    text: text("No secrets"),
    run: ["kubectl create secret generic probe"],
    mustFail: ["kubectl get configmap notes"],
    cleanUp: ["kubectl delete secret probe"],
  };
  const player = await start({ review: { ...review, tomorrow: [step] } });
  expect(await play(player, repair)).toBe("open");
  expect(objectionsOf(player)).toEqual([
    expect.stringMatching(/No secrets.*kubectl get configmap notes/),
  ]);
  expect(player.attempt.objects.list("secrets")).toEqual([]);
});

it("remembers a check that had to hold all the time", async () => {
  const checks = [{ problem: text("Outage"), check: 'size(readyPods("")) > 0', always: true }];
  const player = await start({ review: { ...review, checks } });
  expect(
    await play(
      player,
      "kubectl scale deployment web --replicas=0 && sleep 2",
      "kubectl scale deployment web --replicas=1",
      repair,
    ),
  ).toBe("open");
  expect(player.attempt.grade.review?.objections).toEqual([
    { text: text("Outage"), isFinal: true },
  ]);
});

it("holds a fix back while its source fails a test", async () => {
  const player = await start();
  player.session.switchParts({}, { "workqueue--1": text("One worker for a key") });
  expect(await play(player, repair)).toBe("open");
  expect(objectionsOf(player)).toEqual([
    expect.stringMatching(/`workqueue`.*One worker for a key/),
  ]);
  player.session.switchParts({});
  expect(await play(player)).toBe("passed");
});

it("accepts any fix in a mission without a review", async () => {
  expect(
    await play(await start({ review: undefined }), "kubectl delete configmap notes", relabel),
  ).toBe("passed");
});

it("does not count a review against the longest replay", async () => {
  const limit = longestReplay * 60_000;
  const stage = {
    kit: readClusterBundle(),
    drain,
    mission: missionWith({}),
    startAt: limit - 20_000,
  };
  const played = new RecordedSession(
    stage,
    { seed: 1, locale: "en", lineup: { own: [], mistakes: [] } },
    {},
  );
  const { session } = played;
  await session.live.sim.run({ until: limit - 4_000 });
  await played.apply({ type: "run", lines: [repair], isFast: false });
  await session.live.sim.run({ until: limit + 30_000 });
  expect(session.attempt?.grade.verdict).toBe("passed");
  expect(isTooLong(played.recording)).toBe(false);
});

/** Its first review fails, and its second one passes. */
const passesSecondReview: Partial<Mission> = {
  review: {
    ...review,
    tomorrow: [
      {
        text: text("Later"),
        run: ["kubectl get configmap later"],
        mustFail: [],
        cleanUp: ["kubectl create configmap later"],
      },
    ],
  },
};

it("reviews a fix again only after a change", async () => {
  const player = await start(passesSecondReview);
  expect(await play(player, repair)).toBe("open");
  expect(await play(player, "echo hello", "kubectl get pods")).toBe("open");
  expect(await play(player, "kubectl annotate service web note=again")).toBe("passed");
});

it("verifies an older recording in which a read started the review that passed", async () => {
  const stage = { kit: readClusterBundle(), drain, mission: missionWith(passesSecondReview) };
  const opening = { seed: 1, locale: "en", lineup: { own: [], mistakes: [] } } as const;
  const inputs = [
    { type: "run", lines: [repair], isFast: false, at: 15_000 },
    { type: "run", lines: ["kubectl get pods"], isFast: false, at: 30_000 },
  ] as const;
  const { attempt } = await replay(
    stage,
    { ...opening, kitVersion: "old", inputs, end: 40_000 },
    {},
  );
  expect(attempt?.grade.verdict).toBe("passed");
});
