import { describe, expect, it, vi } from "vitest";
import { inCluster } from "@/app/[locale]/labs/[lab]/in-cluster";
import { listEndingStages } from "@/app/[locale]/labs/cluster/ending-stages";
import { removeWithheldSteps } from "@/lib/content/course/tracks";
import { openBuilt } from "@/lib/content/store/built";
import { finishedFiles } from "@/lib/contract/partial-solution";
import type { Track, TrackStep } from "@/lib/contract/track";
import { readManifest } from "@/scripts/shared/built-labs";
import { course, listLabSteps } from "./steps";

// The real function would compile the whole course, as the development server does.
vi.mock("@/app/[locale]/labs/cluster/listing", () => ({ hasCluster: async () => true }));

const lessons = course.modules.flatMap((module) => module.lessons);
const journeys = [...course.tracks, { id: "default path", steps: course.path!.start }].map(
  ({ id, steps }) => {
    // A lab's last step has the stages of all its steps.
    const stagesByLab = new Map(listLabSteps(steps).map(({ lab, stages }) => [lab, stages]));
    return { id, steps, stagesByLab };
  },
);

describe.each(journeys)("$id", ({ steps, stagesByLab }) => {
  const labs = [...stagesByLab].map(([id, stages]) => ({ manifest: readManifest(id)!, stages }));

  it("has no stage over 40 minutes", () => {
    const long = labs.flatMap(({ manifest, stages }) =>
      stages.filter((id) => manifest.stages[id]! > 40).map((id) => `${manifest.id}/${id}`),
    );
    expect(long).toEqual([]);
  });

  it("has no stage whose code is given", () => {
    const given = labs.flatMap(({ manifest, stages }) =>
      stages.filter((id) => manifest.givenStages?.includes(id)),
    );
    expect(given).toEqual([]);
  });

  it("reaches a demonstration of the student's code in each lab", async () => {
    for (const { manifest, stages } of labs) {
      const finished = finishedFiles(manifest, stages);
      const offer = await inCluster(manifest.id, "en");
      const shown = offer?.shownFiles.filter((file) => finished.includes(file)) ?? [];
      expect.soft(shown, manifest.id).not.toEqual([]);
    }
  });

  it("has at most two lessons in a row", () => {
    expect(steps.map(({ kind }) => kind).join()).not.toContain("lesson,lesson,lesson");
  });

  it("takes no stage of the informer without the stage that uses its code", () => {
    const users = { reflector: "relist", tombstones: "relist", store: "process-deltas" };
    const stages = stagesByLab.get("informer") ?? [];
    const unused = Object.entries(users).filter(
      ([stage, user]) => stages.includes(stage) && !stages.includes(user),
    );
    expect(unused).toEqual([]);
  });
});

const findTrack = (id: string): Track => course.tracks.find((track) => track.id === id)!;
const sumMinutes = (steps: readonly TrackStep[]): number =>
  steps.reduce((sum, { minutes }) => sum + minutes, 0);

/** By track, the first lab or mission on the subject that its title names. */
const subjects: Record<string, string> = {
  "five-components": "workqueue",
  weekend: "deploy",
  operators: "operator",
  "on-call": "bad-release",
  workloads: "ownership",
  traffic: "connection-refused",
  platform: "server-side-apply",
  scheduler: "scheduler",
  node: "kubelet",
  consensus: "mvcc-store",
};

describe.each(course.tracks)("the track $id", ({ id, steps, ending }) => {
  it("reaches its subject within about four hours", () => {
    const index = steps.findIndex((step) => step.kind !== "lesson" && step.id === subjects[id]);
    expect(index).toBeGreaterThan(-1);
    expect(sumMinutes(steps.slice(0, index))).toBeLessThanOrEqual(260);
  });

  it("ends with a finale or an incident", () => {
    expect(["finale", "mission"]).toContain(ending?.kind);
  });

  it("shares its ending with no other track", () => {
    const sharing = course.tracks.filter((track) =>
      [...track.steps, track.ending].some((each) => each?.href === ending?.href),
    );
    expect(sharing.map((track) => track.id)).toEqual([id]);
  });
});

it("keeps the weekend tour's reading under four hours", () => {
  const reading = findTrack("weekend").steps.filter(({ kind }) => kind === "lesson");
  expect(sumMinutes(reading)).toBeLessThan(240);
});

it("tells the cluster which stages put a student's code into an ending", () => {
  const stages = listEndingStages(course.tracks);
  const stagesOn = (track: string) => journeys.find(({ id }) => id === track)!.stagesByLab;
  expect(stages.kubelet).toEqual([stagesOn("node").get("kubelet")]);
  // Two tracks take Raft's log to their endings, and finishing either one is enough.
  const logs = ["five-components", "consensus"].map((id) => stagesOn(id).get("raft-log"));
  expect(stages["raft-log"]).toEqual(logs);
  // The first is on its track as a whole, and no ending runs the second.
  expect([stages.csi, stages.preemption]).toEqual([undefined, undefined]);

  const ending = { kind: "demonstration", id: "leader-lease", title: "", href: "" } as const;
  expect(listEndingStages([{ ...findTrack("consensus"), ending }])).toEqual({
    "leader-lease": [stagesOn("consensus").get("leader-lease")],
  });
});

it("teaches the authors of operators retries, relists and stale caches, without client-go's labs", () => {
  const listIds = (kind: string): string[] =>
    findTrack("operators").steps.flatMap((step) => (step.kind === kind ? step.id : []));
  expect(listIds("lesson")).toEqual(expect.arrayContaining(["workqueue", "informer", "ownership"]));
  expect(new Set(listIds("lab"))).toEqual(new Set(["reconcile-loop", "operator"]));
});

const listOnTracks = (kind: string) =>
  course.tracks.flatMap(({ steps }) =>
    steps.flatMap((step) => (step.kind === kind ? step.id : [])),
  );

it("has every mission with a bug in Kubernetes itself on a track", () => {
  const missions = lessons.flatMap((lesson) => lesson.missions);
  const bugHunts = missions.filter(({ needsCode }) => needsCode).map(({ id }) => id);
  expect(bugHunts).not.toEqual([]);
  expect(listOnTracks("mission")).toEqual(expect.arrayContaining(bugHunts));
});

describe("on a site that withholds references, a track", async () => {
  const missions = await openBuilt().missions();
  const bugHunts = missions.filter(({ sourceLabs }) => sourceLabs).map(({ id }) => id);

  it.each([
    ["never", []],
    ["after-pass", ["too-many-job-pods"]],
  ] as const)("keeps only the missions whose source it unlocks: %s", (policy, kept) => {
    const { tracks } = removeWithheldSteps(course, missions, policy);
    const ids = tracks.flatMap(({ steps }) => steps.map(({ id }) => id));
    expect(ids.filter((id) => bugHunts.includes(id))).toEqual(kept);
    expect(tracks.map(({ ending }) => ending)).toEqual(course.tracks.map(({ ending }) => ending));
  });

  it("loses a final incident that its students cannot solve", () => {
    const drain = { ...missions.find(({ id }) => id === "drain")!, sourceLabs: ["kubelet"] };
    const { tracks } = removeWithheldSteps(course, [drain], "never");
    expect(tracks.filter(({ ending }) => !ending).map(({ id }) => id)).toEqual(["weekend"]);
  });
});

it('has "Break it" on a track, if a track takes the stages of one of its bugs', () => {
  const reachable = lessons
    .flatMap((lesson) => lesson.labs)
    .filter(({ id, breakIt }) =>
      journeys.some(({ stagesByLab }) =>
        breakIt?.stagesByBug.some((bug) =>
          bug.every((stage) => stagesByLab.get(id)?.includes(stage)),
        ),
      ),
    );
  expect(new Set(listOnTracks("break-it"))).toEqual(new Set(reachable.map(({ id }) => id)));
});
