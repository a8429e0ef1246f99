/**
 * Saved URLs lead to the headings of released lessons, and a course that has overridden a lesson
 * still has its old text. So everything that a released lesson named has to stay.
 */
import { predictionsFile } from "@/lib/content/document/predictions";
import type { ContentFiles } from "@/lib/content/files/files";
import { errorAt, type ContentIssue } from "@/lib/content/issues/issue";
import type { Project } from "@/lib/content/read/project";
import { sceneFile } from "@/lib/content/scenes/lab-scene";

/** This file lists each lesson's headings and exports, and the figures, scenes, tours, missions and terms that it used. */
const recordFile = "tests/ops/released-lessons.json";

export async function checkReleasedNames(
  files: ContentFiles,
  { lessons, known }: Project,
): Promise<ContentIssue[]> {
  const released = JSON.parse((await files.read(recordFile)) ?? "{}") as Record<string, string>;
  const shared = [
    ...[...known.figures].map((name) => `figure:${name}`),
    ...[...known.missions].map((id) => `mission:${id}`),
    ...[...known.terms].map((id) => `term:${id}`),
  ];
  // A checkout that leaves a lesson out also loses that lesson's missions.
  const hasAllLessons = Object.keys(released).every((id) => lessons.has(id));
  const issues: ContentIssue[] = [];

  for (const [id, names] of Object.entries(released)) {
    const document = lessons.get(id)?.documents.en;
    if (!document || !known.isStrict?.(document.file)) continue;

    const code = await files.read(document.file.replace(/[^/]+$/, predictionsFile));
    const exported = code?.match(/(?<=^export (async )?(function|const) )\w+/gm) ?? [];
    const present = new Set([
      ...shared,
      ...document.outline.headings.map((heading) => `#${heading.id}`),
      ...exported.map((name) => `export:${name}`),
    ]);

    for (const name of names.split(" ")) {
      if (name.startsWith("mission:") && !hasAllLessons) continue;
      if (present.has(name) || (await hasFile(files, name))) continue;

      const message = `a release had "${name}", which saved links or other courses may use. Keep it, or, for your site alone, remove it from ${recordFile}`;
      issues.push(errorAt("house-rule", document.file, 1, message));
    }
  }

  return issues;
}

/** Whether a scene or tour has its file. */
async function hasFile(files: ContentFiles, name: string): Promise<boolean> {
  const [kind, id = ""] = name.split(":");
  if (kind !== "scene" && kind !== "tour") return false;

  return (await files.read(kind === "scene" ? sceneFile(id) : `cluster/tours/${id}.ts`)) !== null;
}
