import { stepKeysOf } from "../course/default-path";
import { resolveEnding } from "../course/endings";
import { manifestFile } from "../course/manifest";
import { stagesOfStep, stepsFor } from "../course/tracks";
import type { StepEntry } from "../schema/track";
import type {
  Course,
  CourseLesson,
  CourseManifest,
  ManifestStep,
  ManifestTrack,
} from "../model/types";
import { errorAt, warningAt, type ContentIssue, type IssueCode } from "../issues/issue";
import { didYouMean } from "../issues/suggest";

type Problem = readonly [IssueCode, string];

/**
 * Checks that each track and the default path name things that exist.
 * @param isStrict whether they must also include each lesson that a step assumes
 */
export function checkTracks(
  manifest: CourseManifest,
  course: Course,
  isStrict = true,
): ContentIssue[] {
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
        .filter(
          ([code]) => code !== "track-prerequisite" || (!maySkip && (isStrict || step["break-it"])),
        )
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
    // A built-in track in a remix loses its ending without an error, as it loses its steps.
    ...tracks
      .filter(({ adapted }) => !adapted)
      .flatMap((track) => [...checkEnding(track, lessons), ...checkFormerSteps(track, lessons)]),
    ...check("path.start", path?.start ?? [], path?.adapted),
    // The default path moves an assumed lesson ahead by itself.
    ...check("path.order", path?.order ?? [], true),
  ];
}

function checkEnding(
  { id, steps, ending }: ManifestTrack,
  lessons: readonly CourseLesson[],
): ContentIssue[] {
  if (!ending) return [];
  const { problem } = resolveEnding("en", ending, stepsFor("en", steps, lessons), lessons);
  if (!problem) return [];
  return [errorAt("reference-unknown", manifestFile, ending.line, `track "${id}": ${problem}`)];
}

/** Progress doesn't record which version a student followed, so a former one may count too early. */
function checkFormerSteps(
  { id, steps, formerSteps }: ManifestTrack,
  lessons: readonly CourseLesson[],
): ContentIssue[] {
  const listKeys = (entries: readonly StepEntry[]): string[] =>
    stepsFor("en", entries, lessons).flatMap((step) => stepKeysOf(step, lessons));
  const beforeEnd = listKeys(steps).slice(0, -1);
  const isDoneEarly = formerSteps
    .map(listKeys)
    .some((keys) => keys.length > 0 && keys.every((key) => beforeEnd.includes(key)));
  if (!isDoneEarly) return [];
  const message = `track "${id}": a new student completes its version in \`formerTracks\` before the end, and so counts as finished. Put the new steps before that version's last step`;
  return [warningAt("track-finished-early", manifestFile, steps.at(-1)?.line ?? 1, message)];
}

const suggestId = (typed: string, among: readonly { id: string }[]) =>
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

  const addStep = (name: string, needs: readonly string[]) => {
    if (earlier.has(name)) problems.push(["id-duplicate", `${name} is listed twice`]);
    for (const need of needs.filter((each) => !earlier.has(each)))
      problems.push(["track-prerequisite", `${name} assumes ${need}. Add that as an earlier step`]);
    earlier.add(name);
  };

  const lessonName = (id: string) => `lesson "${id}"`;

  if (step.lesson) {
    const lesson = lessons.find(({ id }) => id === step.lesson);
    if (!lesson)
      return unknown(`written ${lessonName(step.lesson)}${suggestId(step.lesson, lessons)}`);
    addStep(lessonName(lesson.id), lesson.assumes.map(lessonName));
  } else if (step.mission) {
    const name = `mission "${step.mission}"`;
    const missions = lessons.flatMap((lesson) => lesson.missions);
    if (!missions.some(({ id }) => id === step.mission))
      return unknown(name + suggestId(step.mission, missions));
    addStep(name, []);
  } else {
    const labs = lessons.flatMap((lesson) => lesson.labs);
    const labId = step.lab ?? step["break-it"] ?? "";
    const lab = labs.find(({ id }) => id === labId);
    if (!lab) return unknown(`lab "${labId}"${suggestId(labId, labs)}`);
    const ids = lab.stages.map(({ id }) => id);
    const stageName = (id: string) => `stage "${id}" of lab "${lab.id}"`;
    if (step["break-it"]) {
      const name = `exercise "Break it" for lab "${lab.id}"`;
      if (!lab.breakIt) return unknown(`${name}. Add labs/${lab.id}/break-it, or remove this step`);
      // One bug within the earlier stages is enough, so the error is about the closest one.
      const [closest = []] = lab.breakIt.stagesByBug
        .map((stages) => stages.map(stageName).filter((stage) => !earlier.has(stage)))
        .sort((a, b) => a.length - b.length);
      addStep(name, closest.slice(-1));
      return problems;
    }
    const missing = step.stages?.find((id) => !ids.includes(id));
    if (missing !== undefined)
      return unknown(`${stageName(missing)}. Its stages are ${ids.join(", ")}`);
    for (const stage of stagesOfStep(lab, step, earlierSteps)) {
      addStep(stageName(stage.id), lab.assumes.map(lessonName));
      if (problems.length > 0) break;
    }
  }
  return problems;
}
