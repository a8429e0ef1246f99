import type { ReferencePolicy } from "@/lib/config/references";
import { breakItMinutes, breakItPath } from "@/lib/contract/break-it";
import { missionPath, type MissionListing } from "@/lib/contract/mission";
import { selectStages, toStageReference } from "@/lib/contract/split-stages";
import type { StepReference, Track, TrackStep } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import { missionsWithoutSource } from "./missions-without-source";
import type { StepEntry } from "../schema/track";
import type { Course, CourseLab, CourseLesson, ManifestTrack } from "../model/types";
import { resolveEnding } from "./endings";

/** A track in one language. Steps that do not exist, and an ending that cannot run, are left out; check/tracks.ts reports them. */
export function trackFor(
  locale: Locale,
  entry: ManifestTrack,
  lessons: readonly CourseLesson[],
): Track {
  const steps = stepsFor(locale, entry.steps, lessons);
  const withCode = lessons.flatMap(({ missions }) => missions).filter(({ needsCode }) => needsCode);
  const ending = entry.ending && resolveEnding(locale, entry.ending, steps, lessons).ending;
  const formerSteps = entry.formerSteps.map((former) =>
    stepsFor(locale, former, lessons).map(toStepReference),
  );
  return {
    id: entry.id,
    title: entry.title[locale],
    audience: entry.audience[locale],
    minutes: sumMinutes(steps),
    steps,
    needsCode: entry.steps.some(
      ({ lab, mission }) => lab || withCode.some(({ id }) => id === mission),
    ),
    ...(formerSteps.length > 0 && { formerSteps }),
    ...(ending && { ending }),
  };
}

function toStepReference({ kind, id, stages }: TrackStep): StepReference {
  return { kind, id, ...(stages && { stages: stages.map(toStageReference) }) };
}

const sumMinutes = (parts: readonly { readonly minutes: number }[]): number =>
  parts.reduce((sum, { minutes }) => sum + minutes, 0);

/**
 * For a site that doesn't always show references, removes the tracks' steps that need one: "Break it",
 * and each mission with a bug in a source that the track's own labs don't unlock.
 */
export function removeWithheldSteps(
  course: Course,
  missions: readonly MissionListing[],
  policy: ReferencePolicy,
): Course {
  function filterSteps<Step extends StepReference>(steps: readonly Step[]): Step[] {
    const wholeLabs = steps.flatMap(({ kind, id, stages }) =>
      kind === "lab" && !stages ? id : [],
    );
    const locked = missionsWithoutSource(missions, policy, wholeLabs).map(({ id }) => id);
    return steps.filter(
      ({ kind, id }) => kind !== "break-it" && !(kind === "mission" && locked.includes(id)),
    );
  }
  const tracks = course.tracks.flatMap(({ ending, ...track }): Track | [] => {
    const steps = filterSteps(track.steps);
    if (steps.length === 0) return [];
    const formerSteps = (track.formerSteps ?? []).map(filterSteps);
    const keepsEnding = ending && (ending.kind !== "mission" || steps.at(-1)?.id === ending.id);
    return {
      ...track,
      steps,
      formerSteps,
      minutes: sumMinutes(steps),
      ...(keepsEnding && { ending }),
    };
  });
  return { ...course, tracks };
}

export const stepsFor = (
  locale: Locale,
  steps: readonly StepEntry[],
  lessons: readonly CourseLesson[],
): TrackStep[] =>
  steps.flatMap((entry, index) => stepFor(locale, entry, lessons, steps.slice(0, index)) ?? []);

/** The stages of a lab's step: the listed ones, and those split from them that no earlier step lists. */
export function stagesOfStep(
  lab: CourseLab,
  step: StepEntry,
  earlier: readonly StepEntry[],
): CourseLab["stages"] {
  const listed = step.stages;
  if (!listed) return lab.stages;
  const taken = earlier.flatMap((each) => (each.lab === lab.id && each.stages) || []);
  const stages = selectStages(lab.stages, listed);
  return stages.filter(({ id }) => listed.includes(id) || !taken.includes(id));
}

function stepFor(
  locale: Locale,
  step: StepEntry,
  lessons: readonly CourseLesson[],
  earlier: readonly StepEntry[],
): TrackStep | undefined {
  const lesson = lessons.find(({ id }) => id === step.lesson);
  if (lesson) {
    const { id, title, lang, minutes } = lesson;
    const href = `/${locale}/learn/${id}`;
    return { kind: "lesson", id, title, ...(lang && { lang }), minutes, href };
  }
  const mission = lessons.flatMap((each) => each.missions).find(({ id }) => id === step.mission);
  if (mission) {
    const { id, title, minutes } = mission;
    const href = missionPath(locale, id);
    return { kind: "mission", id, title, minutes, href };
  }
  const labs = lessons.flatMap((each) => each.labs);
  const broken = labs.find(({ id }) => id === step["break-it"]);
  if (broken?.breakIt) {
    const { id, breakIt } = broken;
    const href = `/${locale}${breakItPath(id)}`;
    return { kind: "break-it", id, title: breakIt.title, minutes: breakItMinutes, href };
  }
  const lab = labs.find(({ id }) => id === step.lab);
  if (!lab) return undefined;
  const { id, title, minutes } = lab;
  const whole: TrackStep = {
    kind: "lab",
    id,
    title,
    minutes,
    href: `/${locale}/labs/${id}`,
  };
  const stages = stagesOfStep(lab, step, earlier);
  if (stages.length === lab.stages.length)
    return { ...whole, allStages: stages.map(toStageReference) };
  return {
    ...whole,
    minutes: sumMinutes(stages),
    stages: stages.map((stage) => ({
      ...toStageReference(stage),
      number: lab.stages.indexOf(stage) + 1,
      minutes: stage.minutes,
    })),
  };
}
