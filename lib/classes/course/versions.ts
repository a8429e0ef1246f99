/** Describes a course in a few kilobytes, so that two versions of it can be compared. */
import { fingerprint } from "@/lib/contract/fingerprint";
import { createJsonReader } from "@/lib/db/json-column";
import type { ClassSite } from "../model/access";
import type { Entry } from "../model/available-entries";
import { findLabOf } from "../model/catalog";
import { missionItem, parseItem } from "../model/item";
import { labIdOf } from "../model/kinds";

/**
 * Maps each part of the course to its version. There are three kinds of key:
 * - the id of something that can be assigned, such as `lab:workqueue`
 * - `question:<id>` for a question or a generator of questions
 * - `file:<lab>:<path>` for the initial content of a file that students write
 *
 * The version is empty if it only matters that the part exists, as for a lesson.
 */
export type Versions = Readonly<Record<string, string>>;

const readVersions = createJsonReader<Versions>("PublishedCourse.versions");

export const filePrefix = (lab: string): string => `file:${lab}:`;

/** The key of a mission's or a question's version. */
export function getEntryKey({ kind, source }: Entry): string {
  return kind === "mission" ? missionItem(source) : `question:${source}`;
}

/** Adds the flag `examOnly` to a version, so that changing the flag counts as a new version. */
const markExamOnly = (version: string, examOnly: boolean | undefined): string =>
  examOnly ? `${version} examOnly` : version;

export async function computeVersions({ catalog, examContent }: ClassSite): Promise<Versions> {
  const versions: Record<string, string> = {};
  for (const { id, files = [], examOnly } of catalog.items.values()) {
    const target = parseItem(id);
    const lab = findLabOf(catalog, target);
    const mission =
      target.kind === "mission" ? await examContent?.mission(target.mission) : undefined;
    const version = (mission ?? lab)?.version ?? "";
    versions[id] = markExamOnly(version, examOnly);
    const prefix = filePrefix(labIdOf(target) ?? "");
    // A lab and its stages list the same files, and each file's fingerprint is computed once.
    for (const path of files) versions[prefix + path] ??= fingerprint(lab?.starter[path] ?? "");
  }
  const questions = (await examContent?.generators()) ?? [];
  for (const { id, examOnly } of questions) {
    const version = (await examContent?.version?.(id)) ?? "";
    const key = getEntryKey({ kind: "question", source: id });
    versions[key] = markExamOnly(version, examOnly);
  }
  return versions;
}

const where = { id: "course" };

export async function storeVersions(site: ClassSite): Promise<void> {
  const update = { versions: JSON.stringify(await computeVersions(site)) };
  await site.db.publishedCourse.upsert({ where, create: { ...where, ...update }, update });
}

/** The course that the site last started with. Releases before 1.1 did not store it. */
export async function loadPublishedVersions({ db }: ClassSite): Promise<Versions | undefined> {
  const row = await db.publishedCourse.findUnique({ where });
  return row ? readVersions(row.versions) : undefined;
}
