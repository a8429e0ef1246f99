/** Resolves the built-in modules, lessons and tracks that a course lists by id. */
import {
  builtInLabs,
  builtInLessons,
  builtInModules as builtInIds,
} from "@/lib/content/schema/built-in";
import { decodeText } from "@/lib/content/files/decode";
import { memoizePerObject } from "@/lib/content/files/reuse";
import { parseYaml } from "@/lib/content/files/yaml";
import type { Combined } from "@/lib/content/course/combined";
import { manifestFile, parseManifest } from "@/lib/content/course/manifest";
import { labOfBug } from "@/lib/contract/mission";
import { courseSchema } from "@/lib/content/schema/course";
import { expandId } from "@/lib/content/schema/entry";
import { locales } from "@/lib/i18n/locales";
import { bugNamesIn } from "../../build-tools/cluster/mission-bugs";
import { filesIn, readTree, textIn, type Tree } from "./mirror";
import { lessonRecords } from "./overrides";

/**
 * The next four types describe course.yaml as it is written. Fields that do not matter here are
 * passed through.
 */
interface Lesson {
  readonly id: string;
  readonly path?: string;
  readonly labs?: readonly string[];
  readonly practice?: readonly string[] | undefined;
  readonly planned?: unknown;
}
interface Module {
  readonly id: string;
  readonly title?: unknown;
  readonly summary?: unknown;
  readonly lessons?: readonly (Lesson | string)[];
}
interface Track {
  readonly id: string;
  readonly steps?: readonly unknown[];
  readonly ending?: unknown;
  readonly finale?: boolean | undefined;
}
interface Manifest {
  readonly languages?: readonly string[];
  readonly builtIn?: "before" | "after";
  readonly modules?: readonly (Module | string)[];
  readonly tracks?: readonly (Track | string)[];
  readonly formerTracks?: readonly Track[];
  readonly path?: unknown;
  readonly report?: string | undefined;
}

/** A built-in lesson that a course uses. The folders are paths from the root. */
export interface UsedLesson {
  readonly id: string;
  /** In the platform. */
  readonly original: string;
  /** In the course, where the author's files replace the original's. */
  readonly folder: string;
}

export interface Remix extends Pick<Combined, "lessonLines" | "trackLines"> {
  /** course.yaml with every inherited field filled in. */
  readonly manifest: Manifest;
  readonly lessons: readonly UsedLesson[];
  /** The labs that its lessons list. */
  readonly labs: readonly string[];
}

const parse = memoizePerObject((bytes: Buffer) =>
  parseYaml(courseSchema, decodeText(bytes), { file: manifestFile }),
);
const parsedIn = (tree: Tree) => parse(tree.get(manifestFile) ?? Buffer.of());
const manifestIn = (tree: Tree) => (parsedIn(tree).written ?? {}) as Manifest;
const lessonsOf = (module: Module | undefined): Lesson[] => (module?.lessons ?? []).map(expandId);

/**
 * Undefined if the course uses nothing of the built-in one.
 * @param course its course.yaml must be valid
 */
export function remixOf(platform: Tree, course: Tree): Remix | undefined {
  const builtIn = manifestIn(platform);
  const courseManifest = manifestIn(course);
  const builtInModules: Module[] = (builtIn.modules ?? []).map(expandId);
  const originals = new Map(
    builtInModules.flatMap((module) =>
      lessonsOf(module).map((lesson) => {
        const path = lesson.path ?? builtInLessons.get(lesson.id)?.path;
        return [lesson.id, { ...lesson, path: path ?? `${module.id}/${lesson.id}` }] as const;
      }),
    ),
  );
  const listed: Module[] = (courseManifest.modules ?? []).map(expandId);
  const placed = new Set(listed.flatMap(lessonsOf).map(({ id }) => id));
  const others = builtInModules
    .filter(({ id }) => courseManifest.builtIn && !listed.some((module) => module.id === id))
    .map(({ id }): Module => ({ id }));

  const lessons: UsedLesson[] = [];

  function resolveLesson(module: Module, written: Lesson | string): Lesson {
    const entry: Lesson = expandId(written);
    const original = originals.get(entry.id);
    if (!original || isOwnLesson(course, module, written)) return entry;
    const defaultPath = `${module.id}/${entry.id}`;
    const hasFolder = filesIn(course, `content/${defaultPath}`).length > 0;
    const path = entry.path ?? (hasFolder ? defaultPath : original.path);
    lessons.push({ id: entry.id, original: `content/${original.path}`, folder: `content/${path}` });
    const practice = original.practice?.filter((lab) => entry.labs?.includes(lab) !== false);
    return { ...original, practice, ...entry, path };
  }

  const inOrder =
    courseManifest.builtIn === "after" ? [...listed, ...others] : [...others, ...listed];
  const modules = inOrder.flatMap((module) => {
    const original = builtInModules.find(({ id }) => id === module.id);
    // A lesson that is listed in another module has moved there.
    const written =
      module.lessons ?? lessonsOf(original).flatMap(({ id }) => (placed.has(id) ? [] : id));
    const resolved = written.map((lesson) => resolveLesson(module, lesson));
    return original && resolved.length === 0 ? [] : { ...original, ...module, lessons: resolved };
  });
  const labs = modules.flatMap((module) => module.lessons).flatMap((lesson) => lesson.labs ?? []);
  const usesBuiltIn =
    lessons.length > 0 ||
    [...labs, ...labsWithBugs(course)].some((lab) => builtInLabs.has(lab)) ||
    parseManifest(textIn(course, manifestFile)).incomplete?.length;
  if (!usesBuiltIn) return undefined;

  // The built-in path fits only a course that begins with the whole built-in one. Any other follows its own order.
  const beginsAsBuiltIn =
    courseManifest.builtIn === "before" &&
    others.length === builtInModules.length &&
    ![...placed].some((id) => originals.has(id));
  const path = courseManifest.path ?? (beginsAsBuiltIn ? builtIn.path : undefined);
  const tracks = resolveTracks(builtIn, courseManifest);
  const manifest = {
    report: builtIn.report,
    ...courseManifest,
    modules,
    tracks,
    formerTracks: listFormerTracks(builtIn, courseManifest),
    path,
  };
  return { manifest, lessons, labs, ...linesIn(course, modules) };
}

/** Whether the course in this folder uses a part of the built-in one. False if its course.yaml is not valid. */
export function isRemix(platformFolder: string, courseFolder: string): boolean {
  const course = readTree(courseFolder, ["content"]);
  if (!parseManifest(textIn(course, manifestFile)).value) return false;

  return remixOf(readTree(platformFolder, [manifestFile]), course) !== undefined;
}

/** The labs that the course's own missions put a bug into. */
function labsWithBugs(course: Tree): string[] {
  return [...course.keys()]
    .filter((file) => file.endsWith("/mission.yaml"))
    .flatMap((file) => bugNamesIn(textIn(course, file)).map(labOfBug));
}

/** Whether the course's entry for a lesson takes its missing fields from the built-in lesson. */
export function inheritsLesson(course: Tree, lesson: string): boolean {
  if (!builtInLessons.has(lesson)) return false;
  const courseManifest = manifestIn(course);
  for (const module of (courseManifest.modules ?? []).map<Module>(expandId)) {
    for (const written of module.lessons ?? [])
      if (expandId(written).id === lesson) return !isOwnLesson(course, module, written);
  }
  return true;
}

/**
 * A course may use a built-in id for a lesson of its own, for example because the id is newer than
 * the course. Such a lesson is in a module that inherits nothing, and has its own files, which were
 * not copied with `npm run override`: a Markdown text, or a quiz and an MDX text. An entry that is
 * only an id means the built-in lesson, unless it has a Markdown text in a module of the author's.
 */
function isOwnLesson(course: Tree, module: Module, written: Lesson | string): boolean {
  const lesson: Lesson = expandId(written);
  const isOnlyId = typeof written === "string";
  const isOwnModule = !Object.hasOwn(builtInIds, module.id);
  if (lesson.planned) return true;
  if (!isOwnModule && (isOnlyId || !module.title || !module.summary)) return false;
  if (filesIn(course, lessonRecords(lesson.id)).length > 0) return false;
  const files = filesIn(course, `content/${lesson.path ?? `${module.id}/${lesson.id}`}`);
  const has = (extension: string) =>
    locales.some((locale) => files.includes(`${locale}.${extension}`));
  return has("md") || (!isOnlyId && has("mdx") && files.includes("quiz.yaml"));
}

/** A course that lists tracks has only those, unless `builtIn` adds the rest. lib/content cuts the built-in ones down to its lessons. */
function resolveTracks(builtIn: Manifest, courseManifest: Manifest): Track[] {
  const originals: Track[] = (builtIn.tracks ?? []).map(expandId);
  if (!courseManifest.tracks) return originals;
  const listed = courseManifest.tracks.map<Track>(expandId).map((track) => {
    // The built-in ending belongs to the built-in steps.
    const losesEnding = [track.steps, track.ending, track.finale].some(
      (field) => field !== undefined,
    );
    return {
      ...originals.find(({ id }) => id === track.id),
      ...(losesEnding && { ending: undefined, finale: undefined }),
      ...track,
    };
  });
  if (!courseManifest.builtIn || listed.length === 0) return listed;
  const others = originals.filter(({ id }) => !listed.some((track) => track.id === id));
  return courseManifest.builtIn === "after" ? [...listed, ...others] : [...others, ...listed];
}

/** A built-in track keeps its former versions, unless the course gives it steps of its own. */
function listFormerTracks(builtIn: Manifest, courseManifest: Manifest): Track[] {
  const rewritten = (courseManifest.tracks ?? []).map<Track>(expandId).filter(({ steps }) => steps);
  const inherited = (builtIn.formerTracks ?? []).filter(
    ({ id }) => !rewritten.some((track) => track.id === id),
  );
  return [...inherited, ...(courseManifest.formerTracks ?? [])];
}

/** Where the author wrote each entry, so that the check's messages point into their file. */
function linesIn(
  course: Tree,
  resolved: readonly Module[],
): Pick<Remix, "lessonLines" | "trackLines"> {
  const { lineOf } = parsedIn(course);
  const { modules = [], tracks = [] } = manifestIn(course);
  const lessonLines = modules
    .map<Module>(expandId)
    .flatMap((module, m) =>
      lessonsOf(resolved.find(({ id }) => id === module.id)).map(
        ({ id }, l) => [id, lineOf(["modules", m, "lessons", l, "id"])] as const,
      ),
    );
  const trackLines = tracks
    .map<Track>(expandId)
    .map(({ id, steps = [] }, t) => [id, steps.map((_, s) => lineOf(["tracks", t, "steps", s]))]);
  return {
    lessonLines: Object.fromEntries(lessonLines),
    trackLines: Object.fromEntries(trackLines),
  };
}
