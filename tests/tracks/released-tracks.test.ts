import { spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { planWithFormerSteps } from "@/app/[locale]/_progress/study-plan";
import { finish, newLearner } from "@/app/[locale]/_progress/testing";
import { computeTrackStatus } from "@/app/[locale]/_progress/track-status";
import { readyLessons } from "@/lib/content";
import { stepKeysOf } from "@/lib/content/course/default-path";
import { stepsFor } from "@/lib/content/course/tracks";
import type { StepEntry } from "@/lib/content/schema/track";
import { lacksHistory } from "@/scripts/dev-tools/validate/counts";
import { root } from "@/scripts/shared/built-labs";
import { course } from "./steps";

/** The commits of the releases that had tracks. */
const releases = ["dbf3aafc", "b48df7ae", "aaa9f2c6", "6f3d182e", "0eead07f", "72a92d2b"];

const plan = planWithFormerSteps(course, "en");
const lessons = readyLessons(course);

describe.each(releases)("a track that a student finished in the release %s", (commit) => {
  const file = `${commit}:content/course.yaml`;
  const { status, stdout } = spawnSync("git", ["show", file], { cwd: root, encoding: "utf8" });
  const title = status === 0 ? "stays finished" : `stays finished: skipped, ${lacksHistory}`;

  it.skipIf(status !== 0)(title, () => {
    const tracks: { id: string; steps: StepEntry[] }[] = parse(stdout).tracks;
    expect(tracks).not.toEqual([]);
    for (const { id, steps: entries } of tracks) {
      const steps = stepsFor("en", entries, lessons);
      expect(steps).toHaveLength(entries.length);
      const learner = steps.flatMap((step) => stepKeysOf(step, lessons)).reduce(finish, newLearner);
      expect.soft(computeTrackStatus(plan, learner, id).isFinished, id).toBe(true);
    }
  });
});
