/**
 * Takes the drafts out of a course's files. Whatever is published is built from the result, so no
 * step of the build and no page needs a rule for them.
 */
import path from "node:path/posix";
import { withLessonFolders } from "@/lib/content/course/course-list";
import { draftsRecord } from "@/lib/content/course/left-out-drafts";
import { manifestFile, parseManifest } from "@/lib/content/course/manifest";
import { isTextFile } from "@/lib/content/files/text-file";
import type { LeftOutDrafts } from "@/lib/content/model/known-ids";
import type { ManifestLesson } from "@/lib/content/model/types";
import { figureHeightsFile, figuresFile } from "@/lib/content/read/figures";
import { parseGlossary } from "@/lib/content/read/glossary";
import { builtInLabs, builtInTerms } from "@/lib/content/schema/built-in";
import { glossaryFile } from "@/lib/content/schema/glossary";
import { findDeclaredLab } from "@/lib/contract/lab-layout";
import { type Refusals, refusalsFile } from "@/lib/lab-folder/refusals";
import { textIn, type Tree } from "./mirror";
import { listDraftFolders } from "./find-drafts";
import { labTextFile } from "./overrides";

/** Matches an entry of the list of views. The group is its name. */
const viewEntry = /^[ \t]*["']?([a-z][a-z0-9-]*)["']?:\s*\{[^{}]*\bimport\([^{}]*\},?(?:\r?\n)?/gm;
/** Matches an entry's `figure` or `lens`. The groups are that word, and the imported path. */
const viewPart = /\b(figure|lens):\s*\(\)\s*=>\s*import\(\s*["'](.+?)["'],?\s*\),?/g;

/**
 * The tree itself if it has no drafts. Otherwise a new one, with a record of what it lacks.
 * @param refusals these labs are left out like a draft's, but keep the code that others may import
 */
export function withoutDrafts(tree: Tree, refusals: Refusals = {}): Tree {
  const refused = Object.keys(refusals);
  const marked = listDraftFolders(tree);
  // A remix inherits the record of a checkout that has drafts.
  const inherited = JSON.parse(textIn(tree, draftsRecord) || "null") as LeftOutDrafts | null;
  if (marked.length + refused.length === 0 && !inherited) return tree;

  const files = [...tree.keys()];
  const hasFiles = (folder: string) => files.some((file) => isIn(file, folder));
  const lessons = listLessons(tree);
  const drafts = lessons.filter(
    (lesson) =>
      marked.includes(folderOf(lesson)) ||
      (inherited?.lessons.includes(lesson.id) && !hasFiles(folderOf(lesson))),
  );
  const published = lessons.filter((lesson) => !drafts.includes(lesson));
  const labs = listDraftLabs(tree, drafts, published);

  function isOfDraft(file: string): boolean {
    const lab = /^labs\/([^/]+)\//.exec(file)?.[1];
    // The cluster and other labs need a built-in lab's code, which is public anyway.
    if (lab) return labs.includes(lab) && (!builtInLabs.has(lab) || labTextFile.test(file));

    const folder = marked.findLast((each) => isIn(file, each));
    if (!folder) return false;
    return !published.map(folderOf).some((inner) => isIn(inner, folder) && isIn(file, inner));
  }

  const removed: Tree = new Map([...tree].filter(([file]) => isOfDraft(file)));
  const ownRefused = refused.filter((lab) => !builtInLabs.has(lab));
  const definesRefusedLab = (file: string) => ownRefused.includes(findDeclaredLab(file) ?? "");
  const kept: Tree = new Map(
    [...tree].filter(([file]) => !removed.has(file) && !definesRefusedLab(file)),
  );
  const ids = drafts.map(({ id }) => id);
  const missions = [...removed.keys()].flatMap(
    (file) => /\/missions\/([^/]+)\//.exec(file)?.[1] ?? [],
  );
  const figures = removeDraftViews(kept, removed, isOfDraft);
  const record: LeftOutDrafts = {
    lessons: ids,
    folders: [...new Set([...marked, ...drafts.map(folderOf)])],
    labs: [...labs, ...refused],
    missions: [...new Set([...missions, ...(inherited?.missions ?? [])])],
    figures,
    terms: [...listDraftTerms(kept, removed, ids), ...(inherited?.terms ?? [])],
  };

  if (refused.length > 0) kept.set(refusalsFile, Buffer.from(JSON.stringify(refusals)));
  return kept.set(draftsRecord, Buffer.from(JSON.stringify(record)));
}

const isIn = (file: string, folder: string): boolean => file.startsWith(`${folder}/`);
const folderOf = (lesson: ManifestLesson): string => `content/${lesson.path}`;

/** The build reports a course.yaml that cannot be read. */
function listLessons(tree: Tree): ManifestLesson[] {
  const modules = parseManifest(textIn(tree, manifestFile)).value?.modules ?? [];
  return withLessonFolders(modules, [...tree.keys()]).flatMap(({ lessons }) => lessons);
}

/** The labs that belong to a draft, and to no published lesson. */
function listDraftLabs(
  tree: Tree,
  drafts: readonly ManifestLesson[],
  published: readonly ManifestLesson[],
): string[] {
  const listed = new Set([...drafts, ...published].flatMap(({ labs }) => labs));
  // A lab that no lesson lists may name its lessons in lab.ts.
  const unlisted = [...tree.keys()]
    .flatMap((file) => /^labs\/([^/]+)\/lab\.ts$/.exec(file)?.[1] ?? [])
    .filter((lab) => !listed.has(lab));
  const namedIn = (lab: string): string[] =>
    /(?<=\blessons:\s*\[)[^\]]*/.exec(textIn(tree, `labs/${lab}/lab.ts`))?.[0].match(/[\w-]+/g) ??
    [];
  const labsOf = (lessons: readonly ManifestLesson[]) =>
    lessons.flatMap(({ id, labs }) => [
      ...labs,
      ...unlisted.filter((lab) => namedIn(lab).includes(id)),
    ]);

  const publishedLabs = labsOf(published);
  return [...new Set(labsOf(drafts))].filter((lab) => !publishedLabs.includes(lab));
}

/** The author's terms that a draft uses or explains, and that no published text uses or explains. */
function listDraftTerms(kept: Tree, removed: Tree, drafts: readonly string[]): string[] {
  const [inPublished, inDrafts] = [kept, removed].map((tree) => listUses(tree, "Term", "id"));
  return parseGlossary(textIn(kept, glossaryFile))
    .value.terms.filter(({ id, explainedIn }) => {
      if (builtInTerms.includes(id) || inPublished!.has(id)) return false;
      return explainedIn ? drafts.includes(explainedIn.replace(/#.*/, "")) : inDrafts!.has(id);
    })
    .map(({ id }) => id);
}

/** The values of one property of a component, in a tree's texts. */
function listUses(tree: Tree, component: string, property: string): Set<string> {
  const use = new RegExp(`<${component}\\b[^<]*?\\s${property}\\s*=[\\s{\\\\"']*([\\w-]+)`, "g");
  const texts = [...tree.keys()].filter(isTextFile).map((file) => textIn(tree, file));
  return new Set(texts.flatMap((text) => [...text.matchAll(use)].map(([, value = ""]) => value)));
}

/**
 * Next compiles every listed view, so the list loses those of the drafts' labs, and the figures that only drafts show.
 * @returns the names that it no longer has
 */
function removeDraftViews(
  kept: Tree,
  removed: Tree,
  isOfDraft: (file: string) => boolean,
): string[] {
  const [inPublished, inDrafts] = [kept, removed].map((tree) => listUses(tree, "Figure", "name"));
  const removedNames: string[] = [];

  function isDraftView(name: string, kind: string, imported: string): boolean {
    const file = imported.startsWith("@/") ? imported.slice(2) : path.join("labs", imported);
    if (builtInLabs.has(file.split("/")[1] ?? "")) return false;
    return isOfDraft(file) || (kind === "figure" && inDrafts!.has(name) && !inPublished!.has(name));
  }

  const written = textIn(kept, figuresFile);
  const views = written.replace(viewEntry, (entry, name: string) => {
    const rest = entry.replace(viewPart, (part, kind: string, imported: string) =>
      isDraftView(name, kind, imported) ? "" : part,
    );
    if (rest.includes("import(")) return rest;
    removedNames.push(name);
    return "";
  });
  if (views === written) return [];

  kept.set(figuresFile, Buffer.from(views));
  const heights = Object.entries(JSON.parse(textIn(kept, figureHeightsFile) || "{}") as object);
  const keptHeights = heights.filter(([name]) => !removedNames.includes(name));
  if (keptHeights.length < heights.length)
    kept.set(figureHeightsFile, Buffer.from(JSON.stringify(Object.fromEntries(keptHeights))));
  return removedNames;
}
