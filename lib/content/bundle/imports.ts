/** Finds and loads the files that a text imports. */
import { hash } from "node:crypto";
import { existsSync, realpathSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import type {
  OnLoadArgs,
  OnLoadResult,
  OnResolveArgs,
  OnResolveResult,
  Plugin,
  PluginBuild,
} from "esbuild";
import { bundlesFolder } from "@/lib/contract/text-bundle";
import type { ContentIssue } from "../issues/issue";
import { checkUtf8, decodeText } from "../files/decode";
import type { ContentFiles } from "../files/files";
import { isSiteModule } from "../markdown/site-components";
import type { PublicFile } from "../model/assets";
import { findTailwindRule, tailwindAdvice } from "../html/tailwind";
import { isTextFile, localeOfText } from "../files/text-file";
import { candidatesOf, isAsset } from "./module-files";
import { findSecret, isSolution, type SecretRules } from "./secrets";

export interface ImportSettings extends SecretRules {
  readonly files: ContentFiles;
  readonly root: string;
  /** The folder in which the course's packages are installed. */
  readonly courseFolder: string;
  readonly examOnly: boolean;
  /** The files that are left out unless some code uses their exports. */
  readonly unusedFiles: readonly string[];
  /** Is called before MDX compiles a text. */
  readonly prepareText: (file: string) => Promise<void>;
}

/** An import of one of the course's files. Paths start at the project's root. */
export interface Import {
  readonly importer: string;
  /** The module's name, as it is written. */
  readonly name: string;
  readonly file: string;
}

const rawSuffix = "?raw";
export const isInCourse = (file: string): boolean => /^(?:content|labs)\//.test(file);
const isInPlatform = (file: string): boolean => /^(?:lib|cluster)\//.test(file);

/** The URL path for some content. It cannot be guessed, and the export leaves out an exam's. */
export function createAddress(
  content: string | Uint8Array,
  extension: string,
  examOnly: boolean,
): string {
  const digest = hash("sha256", content).slice(0, 20);
  return `${bundlesFolder}/${examOnly ? "exam-" : ""}${digest}/index${extension}`;
}

/** The course's files are read through `ContentFiles`, so that the preview notices their edits. */
export class Imports {
  /** The imported files of the course, from the project's root. */
  readonly inputs = new Set<string>();
  readonly resolved: Import[] = [];
  readonly assets: PublicFile[] = [];
  /** The warnings about the encodings of the files. */
  readonly issues: ContentIssue[] = [];
  readonly #settings: ImportSettings;

  constructor(settings: ImportSettings) {
    this.#settings = settings;
  }

  readonly plugin: Plugin = {
    name: "course-imports",
    setup: (build) => {
      build.onResolve({ filter: /./ }, (args) => this.#resolve(args, build));
      build.onLoad({ filter: /./, namespace: "text" }, (args) => this.#wrapText(args.path));
      build.onLoad({ filter: /./, namespace: "file" }, (args) => this.#load(args));
    },
  };

  toProjectPath(place: string): string {
    return path.relative(this.#settings.root, place).replaceAll(path.sep, "/");
  }

  #toAbsolutePath(file: string): string {
    return path.resolve(/* turbopackIgnore: true */ this.#settings.root, file);
  }

  async #resolve(args: OnResolveArgs, build: PluginBuild): Promise<OnResolveResult | undefined> {
    if (args.kind === "entry-point" || args.pluginData === "nested") return undefined;
    if (args.namespace === "text")
      return { path: this.#toAbsolutePath(args.importer), pluginData: { contents: "" } };
    const isInCss = args.kind === "url-token" || args.kind === "import-rule";
    if (isInCss && /^(?:data:|#)/.test(args.path)) return { external: true };
    if (isInCss && /^(?:https?:)?\/\//.test(args.path)) {
      const text = `pages load nothing from other servers. Use a copy of ${args.path}`;
      return { external: true, warnings: [{ text }] };
    }
    const found = await this.#find(args, build, isInCss);
    if (!found.path) return found;
    const file = this.toProjectPath(found.path);
    const isRaw = args.path.endsWith(rawSuffix);
    const refusal = this.#refuseSecret(file, isRaw);
    if (refusal) return refusal;
    if (isInCourse(file) && file !== this.#settings.text) this.inputs.add(file);
    if (args.kind === "url-token") {
      const address = await this.#publishAsset(file);
      return { path: address.replace(bundlesFolder, ".."), external: true };
    }
    const importer = this.toProjectPath(args.importer);
    if (isInCourse(file)) this.resolved.push({ importer, name: args.path, file });
    let module = found;
    if (isRaw) module = { path: found.path, suffix: rawSuffix };
    else if (isTextFile(file)) module = { path: file, namespace: "text" };
    if (this.#settings.unusedFiles.includes(file)) return { ...module, sideEffects: false };
    if (isAsset(file) && (await this.#readsSrc(importer, args.path))) {
      const text = `an imported image is its URL, and has no .src. Remove .src where you use "${args.path}"`;
      return { ...module, warnings: [{ text }] };
    }
    if (module.namespace === "text" || !isSolution(file) || isSolution(importer)) return module;
    const text = `readers can download ${file} with this text, even while a class or the host withholds that solution`;
    return { ...module, warnings: [{ text }] };
  }

  async #find(args: OnResolveArgs, build: PluginBuild, isInCss: boolean): Promise<OnResolveResult> {
    const { root, courseFolder } = this.#settings;
    const { path: name, kind, resolveDir } = args;
    const resolveFrom = (folder: string) =>
      build.resolve(name, { kind, resolveDir: folder, pluginData: "nested" });
    const importer = this.toProjectPath(args.importer);
    if (!isInCourse(importer)) {
      // Only esbuild itself can leave out a module that a package disables for browsers.
      return kind === "url-token" ? resolveFrom(resolveDir) : {};
    }
    const isPath = name.startsWith(".") || path.isAbsolute(name);
    if (!isPath && !isInCss && !name.startsWith("@/")) {
      const isOurs = name.startsWith("@reconcile/");
      let found = await resolveFrom(isOurs ? root : courseFolder);
      // A lab's code may also use the platform's packages.
      if (!found.path && importer.startsWith("labs/")) found = await resolveFrom(root);
      if (found.path && !found.external) return found;
      if (isSiteModule(name)) {
        return refuse(
          `"${name}" works only in the site that this text was written for. Remove it, or let npm run import bring the text and its components here`,
        );
      }
      return refuse(
        `cannot find the package "${name}". Install it in the course's folder with npm install. Node's own modules and URLs cannot be imported`,
      );
    }
    const place = name.startsWith("@/")
      ? this.#toAbsolutePath(name.slice(2))
      : path.resolve(/* turbopackIgnore: true */ resolveDir, name);
    const written = this.toProjectPath(place).replace(/\?.*|#[^/.]*$/, "");
    if (!isInCourse(written) && !isInPlatform(written)) {
      const outside = `"${name}" is outside content/ and labs/. Move the file into one of them`;
      return this.#refuseSecret(written) ?? refuse(outside);
    }
    const file = written === this.#settings.text ? written : await this.#findFile(written);
    if (file) return { path: this.#toAbsolutePath(file) };
    // The name may be a module of the platform, or a package's style sheet.
    const other = isPath ? undefined : await resolveFrom(isInCss ? courseFolder : root);
    if (other?.path) return other;
    return this.#refuseSecret(written) ?? refuse(`cannot find "${name}": there is no ${written}`);
  }

  /** In Next, an imported image is an object, so its authors write `image.src`. */
  async #readsSrc(importer: string, name: string): Promise<boolean> {
    const source = (isInCourse(importer) && (await this.#settings.files.read(importer))) || "";
    const imports = [...source.matchAll(/\bimport (\w+) from ["'](.+?)["']/g)];
    const variable = imports.find((found) => found[2] === name)?.[1];
    return variable !== undefined && new RegExp(`(?<![\\w.])${variable}\\.src\\b`).test(source);
  }

  async #findFile(written: string): Promise<string | undefined> {
    const existing = await this.#settings.files.list(path.posix.dirname(written), 2);
    return candidatesOf(written).find((file) => existing.includes(file));
  }

  /** @param isRaw a text may import a page's exports, but not its source */
  #refuseSecret(file: string, isRaw = false): OnResolveResult | undefined {
    if (file === this.#settings.text && !isRaw) return undefined;
    const isPage = file === this.#settings.text || (isInCourse(file) && localeOfText(file));
    const secret =
      findSecret(file, this.#settings) ??
      findSecret(this.#followLinks(file), this.#settings) ??
      (isRaw && isPage ? "its comments and front matter" : undefined);
    if (!secret) return undefined;
    return refuse(
      `${file} cannot be imported, because that would publish ${secret}. Copy the part that readers may see into another file`,
    );
  }

  /** A workspace has a plain copy of each file that is a symbolic link in the course's folder. */
  #followLinks(file: string): string {
    const { courseFolder } = this.#settings;
    const original = path.join(/* turbopackIgnore: true */ courseFolder, file);
    if (!isInCourse(file) || !existsSync(/* turbopackIgnore: true */ original)) return file;
    const target = realpathSync(/* turbopackIgnore: true */ original);
    const folder = realpathSync(/* turbopackIgnore: true */ courseFolder);
    return path.relative(folder, target).replaceAll(path.sep, "/");
  }

  /** Makes a text's default export a `BundledText`. */
  async #wrapText(file: string): Promise<OnLoadResult> {
    await this.#settings.prepareText(file);
    const fields = `{ textFile: ${JSON.stringify(file)} }`;
    const lines = [
      'import Content, { _code } from "compiled";',
      'export * from "compiled";',
      `export default /* @__PURE__ */ Object.assign(Content, _code, ${fields});`,
    ];
    return { contents: lines.join("\n") };
  }

  async #load({ path: place, suffix }: OnLoadArgs): Promise<OnLoadResult | undefined> {
    const file = this.toProjectPath(place);
    // esbuild finds some files by itself, such as those of a package or of a computed import().
    const isRaw = suffix === rawSuffix;
    const refusal = this.#refuseSecret(file, isRaw);
    if (refusal) return refusal;
    if (isRaw) return { contents: await this.readText(file), loader: "text" };
    if (isTextFile(file)) return undefined;
    if (isAsset(file)) {
      const address = JSON.stringify(await this.#publishAsset(file));
      return { contents: `export default /* @__PURE__ */ _lesson.siteUrl(${address});` };
    }
    if (!isInCourse(file)) return undefined;
    this.inputs.add(file);
    if (/\.(?:s[ac]ss|less|styl)$/.test(file))
      return refuse(`${file} cannot be imported. Compile it to CSS, and import the result`);
    const contents = await this.readText(file);
    const line = file.endsWith(".css") ? findTailwindRule(contents) : undefined;
    const warnings = line ? [{ text: tailwindAdvice, location: { file: place, line } }] : [];
    return { contents, loader: "default", warnings };
  }

  async readText(file: string): Promise<string> {
    const bytes = await this.#readBytes(file);
    const issue = checkUtf8(file, bytes);
    if (issue) this.issues.push(issue);
    return decodeText(bytes);
  }

  async #readBytes(file: string): Promise<Uint8Array> {
    const own = isInCourse(file) ? await this.#settings.files.readBytes(file) : null;
    return own ?? readFile(this.#toAbsolutePath(file));
  }

  async #publishAsset(file: string): Promise<string> {
    const { examOnly } = this.#settings;
    const content = await this.#readBytes(file);
    const address = createAddress(content, path.extname(file).toLowerCase(), examOnly);
    this.assets.push({ file, address, content });
    return address;
  }
}

function refuse(text: string): OnResolveResult {
  return { errors: [{ text }] };
}
