/** Reads course.yaml and adapts it to the built-in lessons and labs that it moves or leaves out. */
import { builtInLabs, builtInLessons, builtInTracks } from "../schema/built-in";
import { errorAt, type ContentIssue } from "../issues/issue";
import type { ContentFiles } from "../files/files";
import type { StepEntry } from "../schema/track";
import type { LeftOutDrafts } from "../model/known-ids";
import type { CourseManifest, ManifestLesson } from "../model/types";
import { readCombined, type Combined } from "./combined";
import { readLeftOutDrafts, removeDraftLessons, removeDraftSteps } from "./left-out-drafts";
import { manifestFile, parseManifest } from "./manifest";

export interface CourseList {
  /** Absent if course.yaml cannot be read. */
  readonly value?: CourseManifest;
  readonly issues: readonly ContentIssue[];
  /** The text of the author's course.yaml. */
  readonly source: string;
  /** The lesson's line in the author's course.yaml. */
  readonly lineOf: (lesson: string) => number;
  /** The files that an author of a course in its own folder has not written, and cannot edit. */
  readonly inherited: ReadonlySet<string>;
  /** The drafts that `value` lacks. Only a copy for publishing leaves them out. */
  readonly drafts?: LeftOutDrafts | undefined;
}

/** A built-in track with a smaller share of its steps no longer teaches what its title promises. */
const leastShareOfTrack = 2 / 3;

export async function readCourseList(files: ContentFiles): Promise<CourseList> {
  const text = await files.read(manifestFile);
  const combined = await readCombined(files);
  const inherited = new Set(combined?.inherited);
  if (text === null) {
    const issues = [
      errorAt(
        "file-missing",
        manifestFile,
        1,
        "this file is missing. It lists the course's modules and lessons",
      ),
    ];
    return { issues, source: "", lineOf: () => 1, inherited };
  }
  const { value, issues, incomplete = [], lineOf } = parseManifest(text);
  const drafts = await readLeftOutDrafts(files);
  return {
    ...(value && { value: adapt(value, await files.list("content"), combined, drafts) }),
    issues: [...issues, ...incomplete, ...(combined?.issues ?? [])],
    drafts,
    source: combined?.source ?? text,
    lineOf: combined ? (lesson) => combined.lessonLines[lesson] ?? 1 : lineOf,
    inherited,
  };
}

/** Whether a file below content/ belongs to a built-in lesson that the course leaves out. */
export function isOfLeftOutLesson(file: string, listed: ReadonlySet<string>): boolean {
  const lesson = file.split("/")[2] ?? "";
  return builtInLessons.has(lesson) && !listed.has(lesson);
}

/** A built-in lesson keeps its folder when it is listed under another module. */
export function withLessonFolders(
  modules: CourseManifest["modules"],
  contentFiles: readonly string[],
): CourseManifest["modules"] {
  const exists = (path: string) => contentFiles.some((file) => file.startsWith(`content/${path}/`));
  return modules.map((module) => ({
    ...module,
    lessons: module.lessons.map((lesson): ManifestLesson => {
      const hasMoved = lesson.path === `${module.id}/${lesson.id}` && !exists(lesson.path);
      const builtInPath = builtInLessons.get(lesson.id)?.path;
      return hasMoved && builtInPath ? { ...lesson, path: builtInPath } : lesson;
    }),
  }));
}

/** Removes the drafts, and what refers to them or to built-in content that the course leaves out. */
function adapt(
  manifest: CourseManifest,
  contentFiles: readonly string[],
  combined: Combined | undefined,
  drafts: LeftOutDrafts | undefined,
): CourseManifest {
  const published = drafts ? removeDraftLessons(manifest.modules, drafts) : manifest.modules;
  const listed = new Set(published.flatMap(({ lessons }) => lessons.map(({ id }) => id)));
  const modules = withLessonFolders(published, contentFiles).map((module) => ({
    ...module,
    lessons: module.lessons.map((lesson) => ({
      ...lesson,
      assumes: lesson.assumes.filter((id) => listed.has(id) || !builtInLessons.has(id)),
    })),
  }));
  const lessons = modules.flatMap((module) => module.lessons);
  const leftOut = leftOutOf(lessons, contentFiles);
  const adapted = {
    ...manifest,
    modules,
    tracks: adaptTracks(manifest, leftOut, combined),
    ...(manifest.path && { path: adaptPath(manifest.path, leftOut, combined) }),
  };
  return drafts ? removeDraftSteps(adapted, drafts) : adapted;
}

interface LeftOut {
  /** Whether the step names a built-in lesson or lab that the course lacks, or any mission that it lacks. */
  readonly isLeftOut: (step: StepEntry) => boolean;
  /** Whether the course has every built-in lesson and lab. */
  readonly isWhole: boolean;
}

function leftOutOf(lessons: readonly ManifestLesson[], contentFiles: readonly string[]): LeftOut {
  const written = lessons.filter(({ planned }) => !planned);
  const hasLesson = (lesson: string) => written.some(({ id }) => id === lesson);
  const hasLab = (lab: string) => written.some(({ labs }) => labs.includes(lab));
  const hasMission = (mission: string) =>
    written.some(({ path }) =>
      contentFiles.includes(`content/${path}/missions/${mission}/mission.yaml`),
    );
  const isLeftOut = (step: StepEntry) => {
    const { lesson, lab = step["break-it"], mission = "" } = step;
    if (lesson) return builtInLessons.has(lesson) && !hasLesson(lesson);
    return lab ? builtInLabs.has(lab) && !hasLab(lab) : !hasMission(mission);
  };
  const isWhole = [...builtInLessons.keys()].every(hasLesson) && [...builtInLabs].every(hasLab);
  return { isLeftOut, isWhole };
}

type Path = NonNullable<CourseManifest["path"]>;

function adaptPath(
  path: Path,
  { isLeftOut, isWhole }: LeftOut,
  combined: Combined | undefined,
): Path {
  if (combined) {
    // The steps have their lines in the generated course.yaml, so an error points to where the author's path begins.
    const line = combined.source.split("\n").findIndex((text) => text.startsWith("path:")) + 1;
    const withAuthorLine = (steps: Path["start"]) =>
      steps.map((step) => ({ ...step, line: line || 1 }));
    return { start: withAuthorLine(path.start), order: withAuthorLine(path.order) };
  }
  // In a checkout, the built-in path stays in course.yaml when lessons are deleted from it.
  // Like a track, it is dropped if too little of it remains.
  const isBuiltIn = path.start.some(({ lesson = "" }) => builtInLessons.has(lesson));
  if (isWhole || !isBuiltIn) return path;
  const keep = (steps: Path["start"]) => steps.filter((step) => !isLeftOut(step));
  const remaining = { start: keep(path.start), order: keep(path.order), adapted: true };
  const sizeOf = (candidate: Path) => candidate.start.length + candidate.order.length;
  return sizeOf(remaining) >= sizeOf(path) * leastShareOfTrack
    ? remaining
    : { start: [], order: [] };
}

function adaptTracks(
  { tracks }: CourseManifest,
  { isLeftOut, isWhole }: LeftOut,
  combined: Combined | undefined,
): CourseManifest["tracks"] {
  return tracks.flatMap((track) => {
    const lines = combined?.trackLines[track.id];
    const allSteps = combined
      ? track.steps.map((step, s) => ({ ...step, line: lines?.[s] ?? 1 }))
      : track.steps;
    const hasOwnSteps = !builtInTracks.includes(track.id) || Boolean(lines?.length);
    // A remix's course.yaml is generated, so these problems point to the author's last step.
    const line = lines?.at(-1) ?? 1;
    const relocatedFields = combined && {
      formerSteps: track.formerSteps.map((steps) => steps.map((step) => ({ ...step, line }))),
      ...(track.ending && { ending: { ...track.ending, line } }),
    };
    if (hasOwnSteps || (isWhole && !combined))
      return { ...track, steps: allSteps, ...relocatedFields };
    const steps = allSteps.filter((step) => !isLeftOut(step));
    // A track that the author has asked for by its id stays as long as it has a step.
    // Its former versions count too, so that an upgrade takes no track away from a course.
    const isOffered =
      lines !== undefined ||
      [allSteps, ...track.formerSteps].some((version) => keepsEnoughSteps(version, isLeftOut));
    return isOffered && steps.length > 0 ? { ...track, steps, adapted: true } : [];
  });
}

/** A built-in track needs most of its steps, and its last lab, which is the goal that it describes. */
function keepsEnoughSteps(steps: readonly StepEntry[], isLeftOut: LeftOut["isLeftOut"]): boolean {
  const remaining = steps.filter((step) => !isLeftOut(step));
  const goal = steps.findLast(({ lab }) => lab);
  return (
    remaining.length >= steps.length * leastShareOfTrack && (!goal || remaining.includes(goal))
  );
}
