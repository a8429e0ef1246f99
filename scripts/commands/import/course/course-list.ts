/** Writes an outline into the text of course.yaml. Its comments and all other fields stay. */
import { isMap, isSeq, type Document, type YAMLMap } from "yaml";
import { parseManifest } from "@/lib/content/course/manifest";
import type { Locale } from "@/lib/i18n/locales";
import { editableYaml } from "@/lib/yaml/document";
import { blockEntry, blockList, idOf } from "../../../shared/course/spell-out";
import type { Titles } from "./lessons";
import type { MergedModule } from "./merge";

/**
 * @param pathOf a lesson's folder, from `content/`. It never moves, so a lesson in another module gets a `path`
 * @param languages the new value of that field, if it changes
 */
export function withOutline(
  source: string,
  modules: readonly MergedModule[],
  pathOf: (id: string) => string,
  languages?: readonly Locale[],
): string {
  const listed = parseManifest(source.replace(/\r\n?/g, "\n")).value?.modules ?? [];
  const lessonsBefore = new Map(
    listed.map(({ id, lessons }) => [id, lessons.map((each) => each.id)]),
  );
  const hasSameLessons = ({ id, lessons }: MergedModule) =>
    String(lessonsBefore.get(id)) === String(lessons);
  const hasSameModules = String([...lessonsBefore.keys()]) === String(modules.map(({ id }) => id));
  if (!languages && hasSameModules && modules.every((each) => hasSameLessons(each) && !each.titles))
    return source;

  const document = editableYaml(source);
  const list = blockList(document, document.get("modules"));
  const byId = (nodes: readonly unknown[]) => new Map(nodes.map((node) => [idOf(node), node]));
  const lessonsIn = (module: unknown) => (isMap(module) ? module.get("lessons") : undefined);
  const itemsOf = (node: unknown) => (isSeq(node) ? node.items : []);
  const moduleNodes = byId(list.items);
  const lessonNodes = byId(list.items.flatMap((module) => itemsOf(lessonsIn(module))));

  function lessonNode(id: string, module: string): unknown {
    const written = lessonNodes.get(id);
    if (lessonsBefore.get(module)?.includes(id)) return written ?? id;
    const node = blockEntry(document, written ?? id);
    if (pathOf(id) === `${module}/${id}`) node.delete("path");
    else node.set("path", pathOf(id));
    return node;
  }

  list.items = modules.map((module) => {
    const written = moduleNodes.get(module.id);
    if (hasSameLessons(module) && !module.titles) return written;
    const node = blockEntry(document, written ?? module.id);
    if (module.titles) setTitle(document, node, module.titles);
    const lessons = blockList(document, lessonsIn(node));
    lessons.items = module.lessons.map((id) => lessonNode(id, module.id));
    node.set("lessons", lessons);
    return node;
  });
  document.set("modules", list);
  if (languages) document.set("languages", document.createNode(languages, { flow: true }));
  const indent = /^ +(?=- )/m.exec(source.slice(source.search(/^modules:/m)))?.[0].length ?? 2;
  const text = document.toString({ lineWidth: 0, flowCollectionPadding: false, indent });
  return source.includes("\r\n") ? text.replace(/\r*\n/g, "\r\n") : text;
}

function setTitle(document: Document, module: YAMLMap, titles: Titles): void {
  const [first, ...others] = new Set(Object.values(titles));
  module.set("title", document.createNode(others.length > 0 ? titles : first));
}
