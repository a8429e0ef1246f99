/** Opens a course that was remixed with release 1.3. */
import { describe, expect, it } from "vitest";
import { planWithFormerSteps } from "@/app/[locale]/_progress/study-plan";
import { finish, newLearner } from "@/app/[locale]/_progress/testing";
import { computeTrackStatus } from "@/app/[locale]/_progress/track-status";
import { readyLessons, stepKeysOf } from "@/lib/content";
import { formatIssue } from "@/lib/content/issues/issue";
import { readLabTexts, splitHints } from "@/lib/content/read/lab-texts";
import { stepsFor } from "@/lib/content/course/tracks";
import { locales } from "@/lib/i18n/locales";
import { centralLabs, listStepStages, releasedCourse } from "./v1.3/labs";
import { remixCourse } from "./remixed-course";

const { course, tracks, files, known, checkOwnTracks } = await remixCourse(releasedCourse);

it("passes the check of its tracks", checkOwnTracks);

it.each(tracks)("has the same stages in the track $id", ({ steps }) => {
  const resolved = stepsFor("en", steps, readyLessons(course));
  expect(resolved).toHaveLength(steps.length);
  for (const [index, step] of resolved.entries()) {
    const lab = centralLabs.find(({ id }) => step.kind === "lab" && id === step.id);
    if (!lab) continue;
    const now = (step.stages ?? lab.current.groups).map(({ id }) => id);
    const released = lab.released.stages.filter((id) => now.includes(id));
    expect(released).toEqual(listStepStages(lab, steps[index]?.stages));
  }
});

it.each(releasedCourse.tracks)("keeps the built-in track $id finished", ({ id, steps }) => {
  const lessons = readyLessons(course);
  const keys = stepsFor("en", steps, lessons).flatMap((step) => stepKeysOf(step, lessons));
  const graduate = keys.reduce(finish, newLearner);
  const plan = planWithFormerSteps(course, "en");
  expect(computeTrackStatus(plan, graduate, id).isFinished).toBe(true);
});

describe.each(centralLabs)("the lab $id", ({ id, released, current }) => {
  it("has each test of 1.3 in the same stage", () => {
    const tests = current.tests.map(({ id, group, hidden }) => ({ id, group, hidden }));
    expect(tests).toEqual(expect.arrayContaining([...released.tests]));
  });

  it.each(locales)("shows the replaced hints in %s under their own titles", async (locale) => {
    const read = (await readLabTexts(files, id, locale, known))!;
    expect(read.issues.map(formatIssue)).toEqual([]);
    const hints = read.ok ? read.value.hints : [];
    const written = splitHints(released.texts[`hints/${locale}.mdx`]!);
    expect(hints.map(({ title }) => title)).toEqual(written.map(({ title }) => title));
  });
});
