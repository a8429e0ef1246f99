import { isMap, isSeq, stringify, type Node, type YAMLMap, type YAMLSeq } from "yaml";
import { builtInLessons, builtInModules } from "@/lib/content/schema/built-in";
import { didYouMean } from "@/lib/content/issues/suggest";
import { languagesIn } from "@/lib/content/course/languages";
import { writtenManifest } from "@/lib/content/course/manifest";
import { expandId } from "@/lib/content/schema/entry";
import { editableYaml } from "@/lib/yaml/document";
import { titleFromId } from "../templates/title";
import { blockList, spellOutModule } from "./spell-out";

/** A problem with an author's arguments or course. Commands print its message without a stack trace. */
export class CourseError extends Error {}

interface Found {
  readonly module: string;
  readonly entry: YAMLMap;
}

/** Changes course.yaml's text and leaves every other line as it was typed. */
export class CourseText {
  #source: string;

  constructor(source: string) {
    this.#source = source;
  }

  toString(): string {
    return this.#source;
  }

  /** The id of the module that has the lesson; undefined if there is none. */
  moduleOf(lesson: string): string | undefined {
    return this.#find(lesson)?.module;
  }

  /** Removes `planned` from the lesson's entry, or adds a new entry at the end of the module, which may be new too. */
  addLesson(lesson: string, module: string | undefined): void {
    this.#source = spellOutModule(this.#source, { module, lesson });
    const found = this.#find(lesson);
    if (found !== undefined) {
      const planned = found.entry.items.find(({ key }) => String(key) === "planned");
      if (planned === undefined && builtInLessons.has(lesson))
        throw new CourseError(`The lesson "${lesson}" already exists.`);
      // An author may list a lesson before it has a folder.
      if (planned === undefined) return;
      const line = this.#source.lastIndexOf("\n", startOf(planned.key as Node));
      this.#replace(line, endOf(planned.value as Node), "");
      return;
    }
    if (module === undefined) {
      throw new CourseError(
        `The lesson "${lesson}" needs a module. Name an existing or a new one with --module <id>.\n${this.#moduleList()}`,
      );
    }
    const target = this.#modules().find((one) => one.get("id") === module);
    if (target === undefined) return this.#addModule(module, lesson);
    const last = (target.get("lessons") as YAMLSeq<YAMLMap>).items.at(-1);
    if (last === undefined) {
      throw new CourseError(
        `The module "${module}" has no lessons. In course.yaml, write "- id: ${lesson}" under its lessons, then run this again.`,
      );
    }
    const column = startOf(last) - this.#source.lastIndexOf("\n", startOf(last)) - 1;
    const at = endOf(last);
    this.#replace(at, at, `\n${" ".repeat(column - 2)}- id: ${lesson}`);
  }

  /** @param inherited the labs that the lesson has if its entry lists none */
  addLab(lab: string, lesson: string, inherited: readonly string[] = []): void {
    this.#source = spellOutModule(this.#source, { lesson });
    const found = this.#find(lesson);
    if (found === undefined) {
      throw new CourseError(
        `There is no lesson "${lesson}". Choose another with --lesson <id>, or add --module <id> to create it with its lab.\n${this.#moduleList()}`,
      );
    }
    const labs = found.entry.get("labs", true);
    if (isSeq(labs)) {
      const ids = labs.items.map(String);
      if (!ids.includes(lab))
        this.#replace(startOf(labs), endOf(labs), `[${[...ids, lab].join(", ")}]`);
      return;
    }
    const column = startOf(found.entry) - this.#source.lastIndexOf("\n", startOf(found.entry)) - 1;
    const id = found.entry.get("id", true) as unknown as Node;
    this.#replace(
      endOf(id),
      endOf(id),
      `\n${" ".repeat(column)}labs: [${[...inherited, lab].join(", ")}]`,
    );
  }

  #addModule(id: string, lesson: string): void {
    // "week-2" is no misspelling of "week-1".
    const stem = (name: string) => name.replace(/\d+/g, "");
    const others = this.#moduleIds().filter((other) => stem(other) !== stem(id));
    const hint = didYouMean(id, others);
    if (hint) {
      throw new CourseError(
        `There is no module "${id}"${hint}\nIf it is a new one, first add it to course.yaml, with its title and this lesson.`,
      );
    }
    const document = editableYaml(this.#source);
    const name = titleFromId(id);
    const title = languagesIn(this.#source).length > 1 ? { en: name, zh: name } : name;
    // With a built-in module's id, it would otherwise inherit that module's summary.
    const summary = Object.hasOwn(builtInModules, id) ? structuredClone(title) : undefined;
    const entry = { id, title, summary, lessons: [{ id: lesson }] };

    // Writing the whole document would reformat it, and a later `git pull` would have conflicts.
    const listed = document.get("modules");
    if (isSeq(listed) && !listed.flow) return this.#append(listed, entry);

    const modules = blockList(document, listed);
    modules.add(document.createNode(entry));
    document.set("modules", modules);
    this.#source = document.toString({ lineWidth: 0, flowCollectionPadding: false });
  }

  /** Adds an item to a list that has a dash before each. */
  #append(list: YAMLSeq, item: object): void {
    const column = startOf(list) - this.#source.lastIndexOf("\n", startOf(list)) - 1;
    const text = stringify([item], { lineWidth: 0 }).trimEnd().replace(/^/gm, " ".repeat(column));
    const last = endOf(list) - 1;
    // A comment at the end of that line stays with its item.
    const at = last + this.#source.slice(last).search(/$/m);

    this.#replace(at, at, `\n${text}`);
  }

  #modules(): YAMLMap[] {
    const modules = editableYaml(this.#source).get("modules");
    return isSeq(modules) ? modules.items.filter(isMap) : [];
  }

  #moduleIds(): string[] {
    const { modules = [], builtIn } = writtenManifest(this.#source);
    const listed = modules.map((one) => expandId(one).id);
    return [...new Set([...listed, ...(builtIn ? Object.keys(builtInModules) : [])])];
  }

  #moduleList(): string {
    return `Modules: ${this.#moduleIds().join(", ") || "none yet"}`;
  }

  #find(lesson: string): Found | undefined {
    for (const module of this.#modules()) {
      const lessons = module.get("lessons");
      const entry = isSeq(lessons)
        ? lessons.items.filter(isMap).find((one) => one.get("id") === lesson)
        : undefined;
      if (entry !== undefined) return { module: String(module.get("id")), entry };
    }
    return undefined;
  }

  #replace(from: number, to: number, text: string): void {
    this.#source = this.#source.slice(0, from) + text + this.#source.slice(to);
  }
}

const startOf = (node: Node): number => node.range?.[0] ?? 0;

/** The end of a node, without trailing comments and blank lines. */
export function endOf(node: Node): number {
  if (isMap(node) && !node.flow) return endOf(node.items[node.items.length - 1]?.value as Node);
  if (isSeq(node) && !node.flow) return endOf(node.items[node.items.length - 1] as Node);
  return node.range?.[1] ?? 0;
}
