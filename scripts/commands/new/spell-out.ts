import { isMap, isSeq, parseDocument, type YAMLMap, type YAMLSeq } from "yaml";
import { builtInModules } from "@/lib/content/built-in";

const idOf = (entry: unknown): string => String(isMap(entry) ? entry.get("id") : entry);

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
  const document = parseDocument(source);
  const modules = document.get("modules");
  if (!isSeq(modules) || document.errors.length > 0) return source;
  const placed = modules.items.flatMap((module) => listedLessons(module) ?? []).map(idOf);
  const lessonsOf = (module: unknown) =>
    listedLessons(module) ??
    Object.keys(builtInModules[idOf(module)] ?? {}).filter((id) => !placed.includes(id));
  const target =
    modules.items.find((module) => lessonsOf(module).map(idOf).includes(wanted.lesson)) ??
    modules.items.find((module) => idOf(module) === wanted.module);
  if (!target || listedLessons(target)?.every(isMap)) return source;

  const spelledOut = (entry: unknown) =>
    (isMap(entry) ? entry : document.createNode({ id: idOf(entry) })) as YAMLMap;
  const lessons = document.createNode([]) as YAMLSeq;
  lessons.items = lessonsOf(target).map(spelledOut);
  lessons.flow = false;
  const module = spelledOut(target);
  module.set("lessons", lessons);
  module.flow = modules.flow = false;
  modules.set(modules.items.indexOf(target), module);
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}
