import { manifestFile } from "../read/manifest";
import { missingForFinale, stagesOfStep } from "../read/tracks";
import type { StepEntry } from "../schema/track";
import type { Course, CourseLab, CourseLesson, CourseManifest, ManifestStep } from "../types";
import { errorAt, type ContentIssue, type IssueCode } from "./issue";
import { didYouMean } from "./suggest";

type Problem = readonly [IssueCode, string];

/** Checks that each track and the default path name things that exist, and skip nothing that a step assumes. */
export function checkTracks(manifest: CourseManifest, course: Course): ContentIssue[] {
  const planned = new Set(
    manifest.modules.flatMap(({ lessons }) =>
      lessons.filter((each) => each.planned).map(({ id }) => id),
    ),
  );
  const lessons = course.modules
    .flatMap((each) => each.lessons)
    .filter(({ id }) => !planned.has(id));
  function check(name: string, steps: readonly ManifestStep[], maySkip = false): ContentIssue[] {
    const earlier = new Set<string>();
    return steps.flatMap((step, index) =>
      stepProblems(step, steps.slice(0, index), lessons, earlier)
        .filter(([code]) => !maySkip || code !== "track-prerequisite")
        .map(([code, message]) => errorAt(code, manifestFile, step.line, `${name}: ${message}`)),
    );
  }
  const { tracks, path } = manifest;
  return [
    ...tracks.flatMap(({ id, steps, adapted }) => {
      // A course may replace a built-in lab with one that has no exercise.
      const checked = adapted ? steps.filter((step) => !step["break-it"]) : steps;
      return check(`track "${id}"`, checked, adapted);
    }),
    ...tracks.flatMap((track) => checkFinale(track, lessons)),
    ...check("path.start", path?.start ?? [], path?.adapted),
    // The default path moves an assumed lesson ahead by itself.
    ...check("path.order", path?.order ?? [], true),
  ];
}

/** A built-in track loses its finale without an error, as it loses its steps. */
function checkFinale(
  { id, finale, adapted }: CourseManifest["tracks"][number],
  lessons: readonly CourseLesson[],
): ContentIssue[] {
  const missing = missingForFinale(lessons);
  if (!finale || adapted || missing.length === 0) return [];
  const message = `track "${id}": the finale needs labs that the course lacks: ${missing.join(", ")}. Add them, or remove \`finale\``;
  return [errorAt("reference-unknown", manifestFile, finale.line, message)];
}

const similar = (typed: string, among: readonly { id: string }[]) =>
  didYouMean(
    typed,
    among.map(({ id }) => id),
  );

/** @param earlier the lessons, stages and missions of the steps so far; this step's are added */
function stepProblems(
  step: StepEntry,
  earlierSteps: readonly StepEntry[],
  lessons: readonly CourseLesson[],
  earlier: Set<string>,
): Problem[] {
  const problems: Problem[] = [];
  const unknown = (name: string): Problem[] => [["reference-unknown", `the course has no ${name}`]];
  const visit = (name: string, needs: readonly string[]) => {
    if (earlier.has(name)) problems.push(["id-duplicate", `${name} is listed twice`]);
    for (const need of needs.filter((each) => !earlier.has(each)))
      problems.push(["track-prerequisite", `${name} assumes ${need}. Add that as an earlier step`]);
    earlier.add(name);
  };
  const lessonName = (id: string) => `lesson "${id}"`;

  if (step.lesson) {
    const lesson = lessons.find(({ id }) => id === step.lesson);
    if (!lesson)
      return unknown(`written ${lessonName(step.lesson)}${similar(step.lesson, lessons)}`);
    visit(lessonName(lesson.id), lesson.assumes.map(lessonName));
  } else if (step.mission) {
    const name = `mission "${step.mission}"`;
    const missions = lessons.flatMap((lesson) => lesson.missions);
    if (!missions.some(({ id }) => id === step.mission))
      return unknown(name + similar(step.mission, missions));
    visit(name, []);
  } else {
    const labs = lessons.flatMap((lesson) => lesson.labs);
    const named = step.lab ?? step["break-it"] ?? "";
    const lab = labs.find(({ id }) => id === named);
    if (!lab) return unknown(`lab "${named}"${similar(named, labs)}`);
    const ids = lab.stages.map(({ id }) => id);
    const stageName = (id: string) => `stage "${id}" of lab "${lab.id}"`;
    if (step["break-it"]) {
      const name = `exercise "Break it" for lab "${lab.id}"`;
      if (!lab.breakIt) return unknown(`${name}. Add labs/${lab.id}/break-it, or remove this step`);
      // One bug within the earlier stages is enough, so the error is about the closest one.
      const [closest = []] = lab.breakIt.stagesByBug
        .map((stages) => stages.map(stageName).filter((stage) => !earlier.has(stage)))
        .sort((a, b) => a.length - b.length);
      visit(name, closest.slice(-1));
      return problems;
    }
    const missing = step.stages?.find((id) => !ids.includes(id));
    if (missing !== undefined)
      return unknown(`${stageName(missing)}. Its stages are ${ids.join(", ")}`);
    const needsOrder = !followsFormerOrder(lab, step, earlierSteps);
    for (const stage of stagesOfStep(lab, step, earlierSteps)) {
      const before = needsOrder && ids[ids.indexOf(stage.id) - 1];
      visit(stageName(stage.id), before ? [stageName(before)] : lab.assumes.map(lessonName));
      if (problems.length > 0) break;
    }
  }
  return problems;
}

/** Whether a step was valid before its lab's stages were split and reordered. It still is. */
function followsFormerOrder(
  { id, formerOrder }: CourseLab,
  step: StepEntry,
  earlierSteps: readonly StepEntry[],
): boolean {
  if (!formerOrder) return false;
  const steps = [...earlierSteps, step].filter(({ lab }) => lab === id);
  const listed = steps.flatMap(({ stages = [] }) => stages);
  return listed.every((stage, index) => stage === formerOrder[index]);
}
