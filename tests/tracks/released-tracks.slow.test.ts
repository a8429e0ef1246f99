import { spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { isDone } from "@/app/[locale]/_progress/next-step";
import { planWithFormerSteps } from "@/app/[locale]/_progress/study-plan";
import { finish, newLearner } from "@/app/[locale]/_progress/testing";
import { computeTrackStatus, findStepToOpen } from "@/app/[locale]/_progress/track-status";
import { readyLessons } from "@/lib/content";
import { stepKeysOf } from "@/lib/content/course/default-path";
import { stepsFor } from "@/lib/content/course/tracks";
import type { StepEntry } from "@/lib/content/schema/track";
import { lacksHistory } from "@/scripts/dev-tools/validate/counts";
import { root } from "@/scripts/shared/built-labs";
import { course } from "./steps";

/** The commits of the releases that had tracks. */
const releases = [
  "dbf3aafc",
  "b48df7ae",
  "aaa9f2c6",
  "6f3d182e",
  "0eead07f",
  "72a92d2b",
  "806aa842",
  "75a15a31",
];

const plan = planWithFormerSteps(course, "en");
const lessons = readyLessons(course);

describe.each(releases)("a track of the release %s", (commit) => {
  const file = `${commit}:content/course.yaml`;
  const { status, stdout } = spawnSync("git", ["show", file], { cwd: root, encoding: "utf8" });
  const note = status === 0 ? "" : `: skipped, ${lacksHistory}`;

  /** Returns each track with the keys of each of its steps. */
  function readTracks(): { id: string; keys: string[][] }[] {
    const tracks: { id: string; steps: StepEntry[] }[] = parse(stdout).tracks;
    expect(tracks).not.toEqual([]);
    return tracks.map(({ id, steps: entries }) => {
      const steps = stepsFor("en", entries, lessons);
      expect(steps).toHaveLength(entries.length);
      return { id, keys: steps.map((step) => stepKeysOf(step, lessons)) };
    });
  }

  it.skipIf(status !== 0)(`stays finished${note}`, () => {
    for (const { id, keys } of readTracks()) {
      const learner = keys.flat().reduce(finish, newLearner);
      expect.soft(computeTrackStatus(plan, learner, id).isFinished, id).toBe(true);
    }
  });

  it.skipIf(status !== 0)(
    `leads on from any step, to one that the student is ready for${note}`,
    () => {
      for (const { id, keys } of readTracks()) {
        let learner = { ...newLearner, track: id };
        for (const step of keys) {
          learner = step.reduce(finish, learner);
          const next = findStepToOpen(plan, learner, id);
          const place = `${id}, after ${step.at(-1)}`;
          if (!next) {
            expect.soft(computeTrackStatus(plan, learner, id).isFinished, place).toBe(true);
            continue;
          }

          expect.soft(isDone(next, learner), place).toBe(false);
          if (next.kind === "mission") continue;
          const needed = next.kind === "lesson" ? next.lesson.assumes : [next.lesson.id];
          expect.soft(learner.lessons, place).toEqual(expect.arrayContaining([...needed]));
        }
      }
    },
  );
});
