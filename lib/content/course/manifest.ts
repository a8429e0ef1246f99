import type * as z from "zod";
import { builtInModules, builtInTracks } from "../schema/built-in";
import { errorAt, type ContentIssue } from "../issues/issue";
import { didYouMean } from "../issues/suggest";
import { courseSchema, type lessonEntry } from "../schema/course";
import type { CourseManifest, ManifestTrack } from "../model/types";
import { memoizeLast } from "../files/reuse";
import { parseYaml, type ParsedYaml } from "../files/yaml";

export const manifestFile = "content/course.yaml";

/** One command asks for the same text several times, and parsing YAML is slow. */
const parseCourse = memoizeLast((source) =>
  parseYaml(courseSchema, source, { file: manifestFile }),
);

/** Reads course.yaml's text; `value` is absent when it has errors. */
export function parseManifest(source: string): {
  value?: CourseManifest;
  issues: readonly ContentIssue[];
  lineOf: (lesson: string) => number;
  /** Errors for a site's own manifest, where nothing can be inherited: entries that only name a built-in module or track. */
  incomplete?: readonly ContentIssue[];
} {
  const parsed = parseCourse(source);
  if (!parsed.value) return { issues: parsed.issues, lineOf: () => 1 };

  const lines = new Map<string, number>();
  const issues: ContentIssue[] = [];
  const modules = new Set<string>();
  parsed.value.modules?.forEach((module, m) => {
    if (modules.has(module.id)) {
      issues.push(
        errorAt(
          "id-duplicate",
          manifestFile,
          parsed.lineOf(["modules", m, "id"]),
          `duplicate module id "${module.id}"`,
        ),
      );
    }
    modules.add(module.id);
    module.lessons?.forEach((lesson, l) => {
      const line = parsed.lineOf(["modules", m, "lessons", l, "id"]);
      if (lines.has(lesson.id)) {
        issues.push(
          errorAt("id-duplicate", manifestFile, line, `duplicate lesson id "${lesson.id}"`),
        );
      }
      lines.set(lesson.id, line);
    });
  });

  parsed.value.tracks?.forEach(({ id }, t, tracks) => {
    if (tracks.findIndex((other) => other.id === id) === t) return;
    const line = parsed.lineOf(["tracks", t, "id"]);
    issues.push(errorAt("id-duplicate", manifestFile, line, `duplicate track id "${id}"`));
  });
  const trackIds = [...builtInTracks, ...(parsed.value.tracks ?? []).map(({ id }) => id)];
  parsed.value.formerTracks?.forEach(({ id }, t) => {
    if (trackIds.includes(id)) return;
    const line = parsed.lineOf(["formerTracks", t, "id"]);
    const message = `formerTracks: the course has no track "${id}"${didYouMean(id, trackIds)}`;
    issues.push(errorAt("reference-unknown", manifestFile, line, message));
  });

  const lineOf = (lesson: string) => lines.get(lesson) ?? 1;

  return issues.length > 0
    ? { issues, lineOf }
    : {
        value: toManifest(parsed.value, parsed.lineOf),
        issues: parsed.issues,
        lineOf,
        incomplete: incompleteEntries(parsed.value, parsed.lineOf),
      };
}

type WrittenLesson = z.input<typeof lessonEntry>;

interface WrittenModule {
  readonly id: string;
  readonly lessons?: readonly (string | WrittenLesson)[];
}

/** The fields of course.yaml as they are written, unchecked. For commands that edit or combine it. */
export function writtenManifest(source: string): {
  readonly builtIn?: string;
  readonly modules?: readonly (WrittenModule | string)[];
} {
  return parseCourse(source).written ?? {};
}

/** The lessons that course.yaml lists with fields of their own, unchecked. */
export function writtenLessons(source: string): WrittenLesson[] {
  return (writtenManifest(source).modules ?? [])
    .flatMap((module) => (typeof module === "string" ? [] : (module?.lessons ?? [])))
    .flatMap((lesson) => (typeof lesson === "string" ? [] : (lesson ?? [])));
}

function incompleteEntries(
  { modules, tracks = [] }: z.output<typeof courseSchema>,
  lineOf: ParsedYaml<unknown>["lineOf"],
): ContentIssue[] {
  const missingFieldsError = (path: readonly PropertyKey[], fields: string) =>
    errorAt(
      "field-invalid",
      manifestFile,
      lineOf(path),
      `this entry needs ${fields}. Only a course in its own folder inherits them from the built-in course`,
    );
  if (!modules) return [missingFieldsError([], "modules")];
  return [
    ...modules.flatMap(({ id, title, summary, lessons }, m) =>
      title && lessons && (summary || !Object.hasOwn(builtInModules, id))
        ? []
        : missingFieldsError(["modules", m], "title, summary and lessons"),
    ),
    ...tracks.flatMap(({ title, audience, steps }, t) =>
      title && audience && steps
        ? []
        : missingFieldsError(["tracks", t], "title, audience and steps"),
    ),
  ];
}

/** The id takes the place of an inherited text, for the commands that edit a course's own folder. */
const idAsText = (id: string) => ({ en: id, zh: id });

function toManifest(
  course: z.output<typeof courseSchema>,
  lineOf: ParsedYaml<unknown>["lineOf"],
): CourseManifest {
  const pathSteps = (list: "start" | "order") =>
    (course.path?.[list] ?? []).map((step, s) => ({ ...step, line: lineOf(["path", list, s]) }));
  return {
    ...(course.path && { path: { start: pathSteps("start"), order: pathSteps("order") } }),
    ...(course.name && { name: course.name }),
    ...(course.builtIn && { builtIn: course.builtIn }),
    ...(course.logo && { logo: course.logo }),
    ...(course.preview && { preview: course.preview }),
    ...(course.home && { home: course.home }),
    ...(course.references && { references: course.references }),
    ...(course.report && { report: course.report }),
    modules: (course.modules ?? []).map((module) => ({
      id: module.id,
      title: module.title ?? idAsText(module.id),
      summary: module.summary ?? { en: "", zh: "" },
      lessons: (module.lessons ?? builtInLessonsOf(module.id)).map((lesson) => ({
        id: lesson.id,
        path: lesson.path ?? `${module.id}/${lesson.id}`,
        ...(lesson.short && { short: lesson.short }),
        ...(lesson.skippable && { skippable: true }),
        labs: [...new Set(lesson.labs)],
        ...(lesson.practice && { practice: lesson.practice }),
        assumes: lesson.assumes ?? [],
        ...(lesson.optional && { optional: true }),
        planned: lesson.planned ?? null,
      })),
    })),
    tracks: listTracks(course, lineOf),
  };
}

function listTracks(
  { tracks = [], formerTracks = [] }: z.output<typeof courseSchema>,
  lineOf: ParsedYaml<unknown>["lineOf"],
): ManifestTrack[] {
  const formerLists = formerTracks.map(({ id, steps }, t) => ({
    id,
    steps: steps.map((step, s) => ({ ...step, line: lineOf(["formerTracks", t, "steps", s]) })),
  }));
  return tracks.map(({ id, title, audience, steps = [], ending, finale }, t) => {
    const lineIn = (...path: PropertyKey[]): number => lineOf(["tracks", t, ...path]);
    return {
      id,
      title: title ?? idAsText(id),
      audience: audience ?? idAsText(id),
      steps: steps.map((step, s) => ({ ...step, line: lineIn("steps", s) })),
      formerSteps: formerLists.filter((list) => list.id === id).map((list) => list.steps),
      ...(ending && { ending: { ...ending, line: lineIn("ending") } }),
      ...(finale && { ending: { finale: "components", line: lineIn("finale") } }),
    };
  });
}

function builtInLessonsOf(module: string): z.output<typeof lessonEntry>[] {
  return Object.keys(builtInModules[module] ?? {}).map((id) => ({ id }));
}
