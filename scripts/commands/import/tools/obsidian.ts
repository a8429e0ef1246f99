/** An Obsidian vault. */
import path from "node:path";
import { readFrontMatter } from "../source/front-matter";
import { lettersOf, noteExtension } from "../source/names";
import { isWithin, pathFrom } from "../source/paths";
import { matchesExpressions } from "../source/patterns";
import {
  getSetting,
  isOff,
  isOn,
  kindOf,
  readSettings,
  textAt,
  textOfFile,
  textsAt,
} from "../source/settings";
import { removeComments, replaceDirectives, type Expand } from "../text/template";
import { plainOutline } from "./plain";
import type { Tool } from "./tool";

/** Selects the section below a heading, or the paragraph that ends with `^id`. */
function selectPart(name: string) {
  return (whole: string): string | undefined => {
    // A comment may span the part's border, and must not lose one of its ends.
    const text = removeComments(readFrontMatter(whole).body);
    if (name.startsWith("^")) {
      return text
        .split(/\n{2,}/)
        .find((block) => block.trimEnd().endsWith(` ${name}`))
        ?.trimEnd()
        .slice(0, -name.length);
    }
    const headings: { index: number; depth: number; title: string }[] = [];
    // A NUL is put before each heading outside code, so that the text can be split there.
    const marked = replaceDirectives(text, /^#{1,6} .*/gm, ({ written, isInCode }) => {
      if (!isInCode)
        headings.push({ index: headings.length, depth: written.indexOf(" "), title: written });
      return isInCode ? undefined : `\0${written}`;
    });
    const first = headings.find(({ title }) => lettersOf(title) === lettersOf(name));
    if (!first) return undefined;
    const next = headings.find(({ index, depth }) => index > first.index && depth <= first.depth);
    return marked
      .split("\0")
      .slice(first.index + 1, next && next.index + 1)
      .join("");
  };
}

/** An embedded note on a line of its own is included. Any other becomes a link. */
function expandEmbeds(isUnpublished: (file: string) => boolean): Expand {
  const expand: Expand = (text, template) =>
    replaceDirectives(
      text,
      /(?<=^[ \t>]*)!\[\[(?<name>[^[\]|#\n]+)(?:#(?<part>[^[\]|\n]+))?(?:\|[^[\]\n]*)?\]\](?=[ \t]*$)/gm,
      ({ written, groups: { name = "", part }, isInCode }) => {
        const [file = ""] = template.repository.endingWith(name.trim(), template.page.file);
        if (isInCode || !noteExtension.test(file) || file.includes(".excalidraw")) return undefined;
        if (isUnpublished(file)) return template.report("file-private", written, "");
        const select = part && selectPart(part.split("#").at(-1)!);
        return template.include(written, [file], { ...(select && { select }), expand });
      },
    );
  return expand;
}

/** An entry of "Excluded files" is the start of a path in any case, or a regular expression between slashes. */
function matchesFilter(filter: string, name: string): boolean {
  const pattern = /^\/(.+)\/$/.exec(filter)?.[1];
  if (!pattern) return name.toLowerCase().startsWith(filter.toLowerCase());
  return matchesExpressions([pattern], "i")(name);
}

/** With Obsidian Publish, Digital Garden or Enveloppe, a vault publishes only the notes that it selects. */
function publishingMark(fields: unknown): string | undefined {
  return ["publish", "dg-publish", "share"].find((each) => isOn(getSetting(fields, each)));
}

export const obsidian: Tool = {
  title: "Obsidian",
  dialect: "obsidian",
  markIn: (folder) => kindOf(folder, ".obsidian") && path.join(folder, ".obsidian"),
  open(folder, repository) {
    const { named, root } = repository;
    const settingsOf = (name: string) => readSettings(path.join(folder, ".obsidian", name));

    const templates = [
      textAt(settingsOf("templates.json"), "folder"),
      textAt(settingsOf("plugins/templater-obsidian/data.json"), "templates_folder"),
    ].flatMap((name) => (name && name !== "/" ? path.join(folder, name) : []));
    const [excluded = [], included = []] = ["excluded", "included"].map((key) =>
      textsAt(settingsOf("publish.json"), key),
    );
    const isIn = (folders: readonly string[], file: string) =>
      folders.some((each) => `${pathFrom(folder, file)}/`.startsWith(`${each}/`));
    const isUnpublished = (file: string) => isIn(excluded, file);

    const fieldsOf = (file: string) => readFrontMatter(textOfFile(file)).fields;
    const isUnshared = (file: string) =>
      noteExtension.test(file) && isOff(getSetting(fieldsOf(file), "share"));
    const markOf = (file: string) => publishingMark(fieldsOf(file));
    const notes = repository.listAllNotes().filter((file) => isWithin(folder, file));
    const selection = included.length > 0 ? "publish.json" : notes.map(markOf).find(Boolean);
    const hiddenBy = (file: string) =>
      selection && !markOf(file) && !isIn(included, file) ? selection : undefined;
    const hidingFiles = ["publish.json", "app.json"].map((name) =>
      path.join(folder, ".obsidian", name),
    );

    const daily = textAt(settingsOf("daily-notes.json"), "folder")?.replace(/^\/|\/$/g, "");
    const namedPath = pathFrom(folder, named) + (named === root ? "/" : "");
    // These notes are left out unless the user names them. Their attachments may belong to any note.
    const ignoreFilters = [
      ...(daily ? [{ rule: "daily notes", filter: `${daily}/` }] : []),
      ...textsAt(settingsOf("app.json"), "userIgnoreFilters").map((filter) => ({
        rule: "Excluded files",
        filter,
      })),
    ].filter(({ filter }) => filter && !matchesFilter(filter, namedPath));

    return {
      unreadable: hidingFiles.filter((file) => !readSettings(file)),
      pageFolders: [{ folder }],
      excludedBy(file) {
        if (templates.some((each) => isWithin(each, file))) return "templates";
        if (file.endsWith(".excalidraw.md")) return "Excalidraw";
        if (isUnpublished(file)) return "publish.json";
        if (isUnshared(file)) return "share: false";
        if (!noteExtension.test(file)) return undefined;
        return ignoreFilters.find(({ filter }) => matchesFilter(filter, pathFrom(folder, file)))
          ?.rule;
      },
      hiddenBy,
      outline: (edition) => plainOutline(isWithin(folder, root) ? root : folder, edition),
      expand: expandEmbeds(
        (file) => isUnpublished(file) || isUnshared(file) || hiddenBy(file) !== undefined,
      ),
      keepsLineBreaks: !isOn(getSetting(settingsOf("app.json"), "strictLineBreaks")),
    };
  },
};
