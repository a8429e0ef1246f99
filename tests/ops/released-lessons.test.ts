import { expect, it } from "vitest";
import { diskFiles } from "@/lib/content/files/files";
import { predictionsFile } from "@/lib/content/document/predictions";
import { readProject } from "@/lib/content/read/project";
import { sceneFile } from "@/lib/content/scenes/lab-scene";
import released from "./released-lessons.json";

const files = diskFiles(".");

/** Whether a scene or tour has its file. */
async function hasFile(name: string): Promise<boolean> {
  const [kind, id = ""] = name.split(":");
  if (kind !== "scene" && kind !== "tour") return false;
  return (await files.read(kind === "scene" ? sceneFile(id) : `cluster/tours/${id}.ts`)) !== null;
}

async function predictionExports(folder: string): Promise<string[]> {
  const source = (await files.read(`content/${folder}/${predictionsFile}`)) ?? "";
  return source.match(/(?<=^export (async )?(function|const) )\w+/gm) ?? [];
}

/**
 * released-lessons.json has the headings of the released lessons, the exports of their
 * predictions.ts, and the figures, scenes, tours, missions and terms that they used. Saved URLs
 * lead to those headings, and a course that has overridden a lesson still has its old text.
 */
it("everything that a released lesson named still exists", async () => {
  const { manifest, lessons, known } = await readProject(files);
  const entries = manifest.modules.flatMap((module) => module.lessons);
  const shared = [
    ...[...known.figures].map((name) => `figure:${name}`),
    ...[...known.missions].map((id) => `mission:${id}`),
    ...[...known.terms].map((id) => `term:${id}`),
  ];
  const gone: string[] = [];
  for (const [lesson, names] of Object.entries(released)) {
    const headings = lessons.get(lesson)?.documents.en?.outline.headings ?? [];
    const exported = await predictionExports(entries.find(({ id }) => id === lesson)?.path ?? "");
    const present = new Set([
      ...shared,
      ...headings.map(({ id }) => `#${id}`),
      ...exported.map((name) => `export:${name}`),
    ]);
    for (const name of names.split(" "))
      if (!present.has(name) && !(await hasFile(name))) gone.push(`${lesson} ${name}`);
  }
  expect(gone).toEqual([]);
});
