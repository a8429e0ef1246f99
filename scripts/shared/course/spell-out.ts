import { isMap, isScalar, isSeq, type Document, type YAMLMap, type YAMLSeq } from "yaml";
import { builtInModules } from "@/lib/content/schema/built-in";
import { editableYaml } from "@/lib/yaml/document";

export const idOf = (entry: unknown): string => String(isMap(entry) ? entry.get("id") : entry);

function listedLessons(module: unknown): unknown[] | undefined {
  const lessons = isMap(module) ? module.get("lessons") : undefined;
  return isSeq(lessons) ? lessons.items : undefined;
}

/**
 * Rewrites the module that has this lesson, or else this id, with one `- id:` line for each lesson, so that
 * a lesson or lab can be added to it. The text of course.yaml is unchanged if it has that form already.
 */
export function spellOutModule(
  source: string,
  wanted: { readonly lesson: string; readonly module?: string | undefined },
): string {
  const document = editableYaml(source);
  if (document.errors.length > 0) return source;
  const listed = document.get("modules");
  const entries = withUnlisted(isSeq(listed) ? listed.items : [], document.get("builtIn"));
  const placed = entries.flatMap((module) => listedLessons(module) ?? []).map(idOf);
  const lessonsOf = (module: unknown) =>
    listedLessons(module) ??
    Object.keys(builtInModules[idOf(module)] ?? {}).filter((id) => !placed.includes(id));
  const target =
    entries.find((module) => lessonsOf(module).map(idOf).includes(wanted.lesson)) ??
    entries.find((module) => idOf(module) === wanted.module);
  const isEditable = (lesson: unknown) =>
    isMap(lesson) && !(lesson.flow && idOf(lesson) === wanted.lesson && !lesson.has("labs"));
  const list = isMap(target) ? target.get("lessons") : undefined;
  if (!target || (isSeq(list) && !list.flow && list.items.every(isEditable))) return source;

  const lessons = blockList(document, list);
  lessons.items = lessonsOf(target).map((lesson) =>
    isEditable(lesson) ? lesson : blockEntry(document, lesson),
  );
  const module = blockEntry(document, target);
  module.set("lessons", lessons);
  const modules = blockList(document, listed);
  // Listing a module of `builtIn` would move it, unless the others are listed too.
  const kept = modules.items.includes(target) ? modules.items : entries;
  modules.items = kept.map((entry) => (entry === target ? module : entry));
  document.set("modules", modules);
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

/** The entries of `modules`, with the ids of those that `builtIn` adds. */
function withUnlisted(listed: readonly unknown[], builtIn: unknown): unknown[] {
  const ids = listed.map(idOf);
  const others = builtIn ? Object.keys(builtInModules).filter((id) => !ids.includes(id)) : [];
  return builtIn === "after" ? [...listed, ...others] : [...others, ...listed];
}

/** The written list with one item on each line, or a new one. */
export function blockList(document: Document, written: unknown): YAMLSeq {
  const list = isSeq(written) ? written : (document.createNode([]) as YAMLSeq);
  list.flow = false;
  return list;
}

/** An entry with one field on each line. It keeps the comments of a bare id. */
export function blockEntry(document: Document, written: unknown): YAMLMap {
  if (isMap(written)) return Object.assign(written, { flow: false });
  const { comment, commentBefore, spaceBefore } = isScalar(written)
    ? written
    : document.createNode("");
  const id = Object.assign(document.createNode(String(written)), { comment });
  return Object.assign(document.createNode({ id }), { commentBefore, spaceBefore });
}
