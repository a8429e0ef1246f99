import { expect, it } from "vitest";
import { labsOf, readyLessons } from "@/lib/content";
import { readBuiltInCourse } from "@/tests/helpers/built-in-course";
import { passesOf } from "@/lib/contract/testing";
import { readManifest } from "@/scripts/shared/built-labs";
import { selectDoneWork } from "./done-work";
import { listTrackWork } from "./track-work";

const course = await readBuiltInCourse();
const manifests = labsOf(readyLessons(course)).map(({ id }) => readManifest(id)!);

it.each(course.tracks)("names no stage that the track $id leaves out", ({ steps }) => {
  const onTrack = steps.flatMap(({ id, stages, allStages }) =>
    (stages ?? allStages ?? []).map((stage) => `${id}/${stage.id}`),
  );
  const given = manifests.flatMap(({ id, givenStages = [] }) =>
    givenStages.map((stage) => `${id}/${stage}`),
  );
  const evidence = passesOf({ stages: [...onTrack, ...given] });

  const work = listTrackWork(steps, course, manifests, "en");
  const { labs } = selectDoneWork(work, { lessons: [], evidence });
  const named = labs.flatMap(({ id, passed }) => passed.map((stage) => `${id}/${stage.id}`));
  expect(named.toSorted()).toEqual(onTrack.toSorted());
  expect(labs.map(({ description }) => description).join()).not.toMatch(/\bstages?\b/);
});
