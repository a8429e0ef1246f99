/** Expands Hugo's shortcodes for variables, links and files. The lesson's reader knows callouts, tabs and figures. */
import path from "node:path";
import { noteExtension } from "../source/names";
import { readNoteFile } from "../source/page";
import { pathFrom } from "../source/paths";
import { getSetting, firstFile, isOn, textAt, textOfFile, textsAt } from "../source/settings";
import { argumentsIn, literal, replaceDirectives, type Template } from "./template";

export interface HugoSite {
  readonly folder: string;
  readonly content: string;
  readonly parameters: unknown;
}

/** The theme docsy-plus shows a text or page `onlyWhen` or `onlyWhenNot` a module is enabled. */
export function isEnabled(
  name: string,
  modules: readonly string[],
  parameters: unknown,
): boolean | undefined {
  const enabled = textsAt(parameters, "enabledModule").flatMap((each) => each.split(/\s+/));
  if (enabled.length === 0) return undefined;
  const isAnyEnabled = modules
    .flatMap((each) => each.split(/\s+/))
    .some((each) => enabled.includes(each));
  return isAnyEnabled === (name === "onlyWhen");
}

/** Matches `{{< name … >}}` and `{{% name … %}}`. The name `/*` marks a shortcode that is shown as text. */
const shortcode = /\{\{[<%]\s*(?<name>\/\*|[\w./-]+)(?<rest>(?:(?!\{\{[<%])[^]){0,2000}?)[>%]\}\}/g;
/** The innermost pair of docsy-plus' conditions. */
const condition =
  /\{\{[<%]\s*(?<name>onlyWhen(?:Not)?)\s(?<rest>[^{}]*)[>%]\}\}(?<inner>(?:(?!\{\{[<%]\s*onlyWhen)[^])*?)\{\{[<%]\s*\/onlyWhen(?:Not)?\s*[>%]\}\}/g;

export function expandShortcodes(source: string, template: Template, site: HugoSite): string {
  let text = source;
  for (let before = ""; before !== text;) {
    before = text;
    text = replaceDirectives(
      text,
      condition,
      ({ written, groups: { name = "", rest = "", inner } }) => {
        const isShown = isEnabled(
          name,
          Object.values(argumentsIn(rest)).map(String),
          site.parameters,
        );
        return isShown === undefined
          ? undefined
          : isShown
            ? inner
            : template.report("left-out", written, "");
      },
    );
  }
  const pairedNames = new Set(
    [...text.matchAll(/\{\{[<%]\s*\/\s*([\w./-]+)/g)].map(([, name]) => name),
  );
  const parameter = (name = "") =>
    [template.page.fields, getSetting(template.page.fields, "params"), site.parameters]
      .map((each) => textAt(each, ...name.split(".")))
      .find(Boolean);

  return replaceDirectives(
    text,
    shortcode,
    ({ written, groups: { name = "", rest = "" }, isInCode }) => {
      if (name === "/*") return literal(written.replace(/\/\*([^]*)\*\//, "$1"), isInCode);
      if (name.startsWith("/")) return undefined;
      const namedArguments = argumentsIn(rest);
      const file =
        namedArguments.file ?? namedArguments.path ?? namedArguments.src ?? namedArguments[0];
      const folders = [template.folder, site.folder, site.content];

      if (name === "param")
        return parameter(namedArguments[0]) ?? template.report("template", written);
      if (/^(?:rel)?ref$/.test(name) && file) return referenceTo(file, template).url;
      const linked =
        name === "link" && file && !pairedNames.has(name) && referenceTo(file, template);
      if (linked && linked.title) return `[${linked.title}](${linked.url})`;

      if (!pairedNames.has(name)) {
        const layout = template.repository.ifPublic(layoutOf(site.folder, name));
        const output = layout && simpleShortcode(layout, namedArguments, parameter);
        if (output !== undefined) return output;
        if (
          file &&
          /include|read-?file|code|snippet|^(?:embed-?)?file|example/i.test(name) &&
          !/^\w+:/.test(file)
        ) {
          const isText = noteExtension.test(file) || !path.extname(file) || file.endsWith(".html");
          if (!isInCode && (!isText || isOn(namedArguments.code)))
            return `\n${template.includeAsCode(written, file, folders, namedArguments.lang ?? namedArguments.language)}\n`;
          const files = folders.flatMap((folder) => [
            path.join(folder, file),
            path.join(folder, `${file}.md`),
          ]);
          return template.include(
            written,
            [...files, ...template.repository.endingWith(file, template.page.file)],
            {
              expand: isText ? (inner) => expandShortcodes(inner, template, site) : undefined,
            },
          );
        }
      }

      // The reader reports the shortcodes that it does not know, but it leaves code alone.
      return isInCode ? template.report("template", written) : undefined;
    },
  );
}

/** Hugo finds a page by the end of its path, with or without the extension. */
function referenceTo(written: string, { repository, page }: Template) {
  const [, name = "", anchor = ""] = /^([^#]*)(.*)/.exec(written) ?? [];
  const endings = /^[./]|^$/.test(name) ? [] : [name, `${name}/_index`, `${name}/index`];
  const file = endings
    .flatMap((each) => repository.endingWith(each, page.file))
    .find((each) => noteExtension.test(each));
  const url =
    (file ? pathFrom(path.dirname(page.file), file) : name).replaceAll(" ", "%20") + anchor;
  const read = file ? readNoteFile(file) : undefined;
  return { url, title: read && "fields" in read ? textAt(read.fields, "title") : undefined };
}

function layoutOf(site: string, name: string): string | undefined {
  const names = ["shortcodes", "_shortcodes"].flatMap((folder) =>
    ["html", "md"].map((type) => `layouts/${folder}/${name}.${type}`),
  );
  return firstFile(site, names);
}

/** The output of a site's own shortcode, if its template only prints arguments and parameters. */
function simpleShortcode(
  layout: string,
  namedArguments: Record<string, string | undefined>,
  parameter: (name: string) => string | undefined,
): string | undefined {
  // The pattern matches `{{ .Get "name" }}`, and a parameter such as `{{ .Site.Params.key }}`.
  const action =
    /\{\{-?\s*(?:\.Get\s+"?([\w-]+)"?|(?:\$?(?:\.Page)?\.Site|site|\.Page)\.Params\.([\w.]+))\s*-?\}\}/g;
  const output = textOfFile(layout)
    .trim()
    .replace(action, (all, argument?: string, key?: string) =>
      argument ? (namedArguments[argument] ?? "") : (parameter(key!) ?? all),
    );
  return output.includes("{{") ? undefined : output;
}
