import type * as z from "zod";
import { errorAt, type ContentIssue } from "../check/issue";
import { courseSchema } from "../schema/course";
import type { CourseManifest } from "../types";
import { parseYaml, type ParsedYaml } from "../files/yaml";

export const manifestFile = "content/course.yaml";

/** Reads course.yaml's text; `value` is absent when it has errors. */
export function parseManifest(source: string): {
  value?: CourseManifest;
  issues: readonly ContentIssue[];
  lineOf: (lesson: string) => number;
} {
  const parsed = parseYaml(courseSchema, source, { file: manifestFile });
  if (!parsed.value) return { issues: parsed.issues, lineOf: () => 1 };
  const lines = new Map<string, number>();
  const issues: ContentIssue[] = [];
  const modules = new Set<string>();
  parsed.value.modules.forEach((module, m) => {
    if (modules.has(module.id))
      issues.push(
        errorAt(
          "id-duplicate",
          manifestFile,
          parsed.lineOf(["modules", m, "id"]),
          `a second module with the id "${module.id}"`,
        ),
      );
    modules.add(module.id);
    module.lessons.forEach((lesson, l) => {
      const line = parsed.lineOf(["modules", m, "lessons", l, "id"]);
      if (lines.has(lesson.id))
        issues.push(
          errorAt("id-duplicate", manifestFile, line, `a second lesson with the id "${lesson.id}"`),
        );
      lines.set(lesson.id, line);
    });
  });
  parsed.value.tracks?.forEach(({ id }, t, tracks) => {
    if (tracks.findIndex((other) => other.id === id) === t) return;
    const line = parsed.lineOf(["tracks", t, "id"]);
    issues.push(errorAt("id-duplicate", manifestFile, line, `a second track with the id "${id}"`));
  });
  const lineOf = (lesson: string) => lines.get(lesson) ?? 1;
  return issues.length > 0
    ? { issues, lineOf }
    : { value: toManifest(parsed.value, parsed.lineOf), issues, lineOf };
}

function toManifest(
  course: z.output<typeof courseSchema>,
  lineOf: ParsedYaml<unknown>["lineOf"],
): CourseManifest {
  return {
    ...(course.home && { home: course.home }),
    ...(course.references && { references: course.references }),
    ...(course.report && { report: course.report }),
    modules: course.modules.map((module) => ({
      ...module,
      lessons: module.lessons.map((lesson) => ({
        id: lesson.id,
        path: lesson.path ?? `${module.id}/${lesson.id}`,
        ...(lesson.short && { short: lesson.short }),
        labs: lesson.labs ?? [],
        assumes: lesson.assumes ?? [],
        planned: lesson.planned ?? null,
      })),
    })),
    tracks: (course.tracks ?? []).map((track, t) => ({
      ...track,
      steps: track.steps.map((step, s) => ({ ...step, line: lineOf(["tracks", t, "steps", s]) })),
    })),
  };
}
