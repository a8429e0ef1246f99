/** Copies the components, data, styles and partials that MDX notes import. Nothing here runs them. */
import { readFileSync, realpathSync, statSync } from "node:fs";
import { isBuiltin } from "node:module";
import path from "node:path";
import { isAsset } from "@/lib/content/bundle/module-files";
import { findSecret } from "@/lib/content/bundle/secrets";
import { isSiteModule, siteModules } from "@/lib/content/markdown/site-components";
import { largestAttachment } from "@/lib/content/mdx/attachments";
import { imageFile } from "@/lib/content/mdx/image";
import { decodeFile } from "@/lib/i18n/decode";
import type { Unconverted } from "../findings";
import { noteExtension } from "../source/names";
import { readNoteFile, type NoteFile } from "../source/page";
import { pathFrom } from "../source/paths";
import type { Repository } from "../source/repository";
import { parseData, textOfFile } from "../source/settings";
import { lessonFile, type LessonFile } from "../text/attachments";
import type { Note } from "../text/note";
import { applyEdits, lineAt, createRemoval } from "./edits";
import { listsComponent } from "./global-components";
import { describeSiteModule, textOnly } from "./link-text";
import { Linking, noConsent, type Exports, type Loader, type Module } from "./linking";
import type { Problem, SharedFile } from "./linking";
import { isRawImport, packageOf, relativeName, withoutLoaders } from "./project";
import type { Project } from "./project";
import { hasSyntaxError, readStatements, type Quoted } from "./script";

/** A file that is being copied, and the note for which that happens. */
export interface Importer {
  readonly file: string;
  /** The folder of its copy, from the course's. */
  readonly folder: string;
  readonly note: Note;
  /** The file or the lesson's URL that the note's site has at a URL. */
  readonly findUrl: (url: string) => { file: string } | { url: string } | undefined;
  /** Copies a text that the note includes. */
  readonly copyPartial: (partial: NoteFile, copy: SharedFile) => Exports | Problem;
}

export interface SiteCodeSettings {
  readonly repository: Repository;
  readonly project: Project;
  readonly keepsCode: boolean;
  /** The course's own `mdx-components` file, if it has one. */
  readonly globalsFile: string | undefined;
  /** The path of a file's copy, from the course's folder. */
  readonly pathOf: (file: string) => string;
}

const script = /\.(?:[jt]sx?|[cm][jt]s)$/;
const style = /\.(?:css|s[ac]ss|less|styl)$/;
const providedByPage = /^(?:react(?:-dom)?|@reconcile\/\w+)(?:\/|$)/;

const toFile = (text: string): LessonFile => lessonFile(() => Buffer.from(text));

export class SiteCode {
  readonly #settings: SiteCodeSettings;
  /** By the paths of their copies. A module that is still being copied counts as whole. */
  readonly #modules = new Map<string, Module>();

  constructor(settings: SiteCodeSettings) {
    this.#settings = settings;
  }

  get project(): Project {
    return this.#settings.project;
  }

  get keepsCode(): boolean {
    return this.#settings.keepsCode;
  }

  loaderFor(importer: Importer): Loader {
    const { globalsFile } = this.#settings;
    const loaded = new Map<string, Module>();
    return {
      keepsCode: this.#settings.keepsCode,
      load: (name) => {
        if (!loaded.has(name)) loaded.set(name, this.#load(name, importer));
        return loaded.get(name)!;
      },
      isGlobal: (name) => globalsFile !== undefined && listsComponent(globalsFile, name),
      nameOf: (file) => relativeName(importer.folder, file.path).replace(/\.[jt]sx?$/, ""),
      findTarget: (string) => this.#findTarget(string, importer),
    };
  }

  /** The copy of an image or attachment that a partial shows. */
  copyAsset(original: string, content: LessonFile): SharedFile {
    const path = this.#settings.pathOf(original);
    return { path, original, content, isCode: false, needs: [], unconverted: [] };
  }

  #load(written: string, importer: Importer): Module {
    const { project, keepsCode } = this.#settings;
    const name = withoutLoaders(written);
    if (siteModules.has(name)) return describeSiteModule(name);
    const file = providedByPage.test(name) ? undefined : project.findFile(name, importer.file);
    const isText = file !== undefined && noteExtension.test(file) && !isRawImport(written);
    const isToolModule =
      !file && !name.startsWith("@site/") && !name.startsWith(".") && isSiteModule(name);
    if (isToolModule || (!file && isBuiltin(name)))
      return this.#refuse("unsupported", name, importer);
    const isUnsupported =
      file && endingOfCopy(file, isRawImport(written), importer.note) === undefined;
    if (!keepsCode && !isText && !isUnsupported) return { problem: noConsent };
    if (file) return this.#loadFile(file, written, importer);
    if (providedByPage.test(name)) return {};
    return this.#loadPackage(name, importer);
  }

  #loadPackage(module: string, importer: Importer): Module {
    const { project } = this.#settings;
    const name = module.startsWith("@site/") ? undefined : packageOf(module);
    if (!name || !project.mayHavePackage(name, importer.file))
      return this.#refuse("file-missing", module, importer);
    const version = project.versionOf(name, importer.file) ?? "";
    if (/^(?:workspace|file|link):/.test(version))
      return this.#refuse("unsupported", module, importer);
    // The name goes into a command, so a range with spaces or other signs is left out.
    return { package: /^[\^~]?\d[\w.-]*$/.test(version) ? `${name}@${version}` : name };
  }

  #refuse(kind: Problem["kind"], name: string, { file, note }: Importer): Module {
    const place = file === note.file ? "" : ` (${pathFrom(this.#settings.repository.top, file)})`;
    return { problem: { kind, detail: name + place } };
  }

  #loadFile(found: string, written: string, importer: Importer): Module {
    const file = realpathSync(found);
    const refusal = this.#refusalOf(file, importer.note);
    if (refusal) return this.#refuse(refusal, written, importer);
    const ending = endingOfCopy(file, isRawImport(written), importer.note);
    if (ending === undefined) return this.#refuse("unsupported", written, importer);
    const path = this.#settings.pathOf(file) + ending;
    const known = this.#modules.get(path);
    if (known) return known;

    const copy = {
      ...this.copyAsset(
        file,
        lessonFile(() => readFileSync(file)),
      ),
      path,
    };
    this.#modules.set(path, { file: copy });
    const filled = this.#fill(copy, ending, importer);
    const module = "kind" in filled ? { problem: filled } : { file: copy, ...filled };
    this.#modules.set(path, module);
    return module;
  }

  #refusalOf(file: string, { site }: Note): Problem["kind"] | undefined {
    const { repository, pathOf } = this.#settings;
    const refusal = repository.refusalOf(file, imageFile.test(file));
    if (refusal) return refusal;
    const rules = { text: "", areSolutionsPublic: false, lessonFolders: [] };
    const read = noteExtension.test(file) ? readNoteFile(file) : undefined;
    // A tool excludes its partials as pages, and still includes them.
    const isPrivate = read ? "reason" in read : site.excludedBy?.(file, {});
    if (isPrivate || findSecret(pathOf(file), rules)) return "file-private";
    return statSync(file).size > largestAttachment ? "file-large" : undefined;
  }

  /** Gives a copy its content, if that differs from the original's. */
  #fill(copy: SharedFile, ending: string, outer: Importer): Exports | Problem {
    const { original } = copy;
    const importer = { ...outer, file: original, folder: path.posix.dirname(copy.path) };
    if (noteExtension.test(original) && ending !== ".txt") {
      const exports = outer.copyPartial(readNoteFile(original) as NoteFile, copy);
      return this.#settings.keepsCode || "kind" in exports ? exports : textOnly;
    }
    copy.isCode = true;
    if (ending === ".txt" || isAsset(original)) return {};
    const filled = style.test(original)
      ? this.#fillStyle(copy, importer)
      : this.#fillText(copy, ending, importer);
    const encoding = decodeFile(readFileSync(original))?.encoding;
    if (encoding && !encoding.startsWith("UTF")) {
      copy.unconverted = [
        ...copy.unconverted,
        { file: original, line: 1, kind: "encoding", detail: encoding },
      ];
    }
    return filled;
  }

  #fillText(copy: SharedFile, ending: string, importer: Importer): Exports | Problem {
    const { original } = copy;
    const source = textOfFile(original);
    const text = ending === ".json" ? JSON.stringify(parseData(source), null, 2) : source;
    // One file that cannot be bundled would stop the whole course.
    if (!isValid(copy.path, text))
      return { kind: "file-invalid", detail: pathFrom(this.#settings.repository.top, original) };
    if (script.test(original)) return this.#fillScript(copy, text, importer);
    copy.content = toFile(text);
    return {};
  }

  #fillScript(copy: SharedFile, source: string, importer: Importer): Exports {
    const statements = readStatements(copy.original, source);
    const linking = new Linking(source, statements, this.loaderFor(importer));
    const used = new Set(linking.listUses());
    const hasTypes = /\.[cm]?tsx?$/.test(copy.original);
    // An import that only types use is of use to the editor, but is not worth a package.
    const isNeeded = (variable: string, module: Module) =>
      used.has(variable) || (module.file ? hasTypes : module.package === undefined);
    const edits = statements.map((statement) => {
      const text = linking.write(statement, isNeeded);
      return text
        ? { start: statement.start, end: statement.end, text }
        : createRemoval(source, statement);
    });
    copy.content = toFile(applyEdits(source, edits));
    copy.needs = [...linking.needs];
    // A lost definition is reported where a note uses it.
    copy.unconverted = [...linking.lostStatements]
      .filter(
        ([{ declares, exports, kind }]) => kind !== "all" && declares.length + exports.length === 0,
      )
      .map(([{ start }, problem]) => ({
        ...problem,
        file: copy.original,
        line: lineAt(source, start),
      }));
    return linking.describeExports();
  }

  #fillStyle(copy: SharedFile, importer: Importer): Exports {
    const file = copy.original;
    if (!file.endsWith(".css")) {
      copy.content = toFile(`/* Put the CSS that ${path.basename(file)} compiles to here. */\n`);
      copy.unconverted = [{ file, line: 1, kind: "unsupported", detail: path.basename(file) }];
      return {};
    }
    const source = textOfFile(file);
    const loader = this.loaderFor(importer);
    const needs: Module[] = [];
    const unconverted: Unconverted[] = [];
    const text = source.replace(styleReference, (whole, ...parts: (string | number)[]) => {
      // `parts` has the pattern's three groups, and then the offset of the match.
      const name = parts.slice(0, 3).find(Boolean) as string | undefined;
      if (!name || /^(?:[a-z]+:|\/\/|#)/i.test(name)) return whole;
      const plain = name.replace(/[?#].*|^~(?=\w)/g, "");
      const served = plain.startsWith("/")
        ? this.#findTarget({ text: plain }, importer)
        : undefined;
      const beside = this.#settings.project.findFile(`./${plain}`, file) ? `./${plain}` : plain;
      const module = typeof served === "object" ? served : loader.load(beside);
      if (module.problem) {
        unconverted.push({ ...module.problem, file, line: lineAt(source, Number(parts[3])) });
        return whole.startsWith("url") ? "none" : "";
      }
      needs.push(module);
      return whole.replace(name, () => (module.file ? loader.nameOf(module.file) : plain));
    });
    Object.assign(copy, { content: toFile(text), needs, unconverted });
    return {};
  }

  #findTarget(
    { text, key }: Pick<Quoted, "text" | "key">,
    importer: Importer,
  ): Module | string | undefined {
    const isInNote = importer.file === importer.note.file;
    const isPath = /^\/(?!\/)/.test(text) || (isInNote && /^\.\.?\//.test(text));
    const isLink = /^["']?(?:href|to|link|url)["']?$/.test(key ?? "");
    if (!this.#settings.keepsCode || !isPath || !(isLink || isAsset(text))) return undefined;
    const found = importer.findUrl(text);
    if (!found || "url" in found) return found?.url;
    return isAsset(found.file) ? this.#loadFile(found.file, text, importer) : undefined;
  }
}

/** A file that could not be decoded has an empty text. */
function isValid(file: string, text: string | undefined): boolean {
  if (!text) return false;
  if (script.test(file)) return !hasSyntaxError(file, text);
  try {
    if (file.endsWith(".json")) JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Matches a comment, and else the file in `@import`, `composes` or `url()`. */
const styleReference =
  /\/\*[^]*?\*\/|@import\s+(?:url\(\s*)?["']([^"'\n]+)["'][^;\n]*;?|composes:[^;{}"']*["']([^"'\n]+)["'];?|url\(\s*["']?([^"'()\n]+?)["']?\s*\)/g;

/** The ending that a copy needs in order to give what the original gave. Undefined for an unsupported type. */
function endingOfCopy(file: string, isRaw: boolean, { dialect }: Note): string | undefined {
  if (isRaw) return ".txt";
  // Docusaurus reads `.md` as MDX.
  if (file.endsWith(".md")) return dialect === "docusaurus" ? "x" : "";
  if (/\.ya?ml$/.test(file)) return ".json";
  if (style.test(file) && !file.endsWith(".css"))
    return file.includes(".module.") ? ".module.css" : ".css";
  const isSupported =
    script.test(file) || isAsset(file) || /\.(?:mdx|css|json|txt|csv)$/.test(file);
  return isSupported ? "" : undefined;
}
