/** The author's files, and which of them are private whatever tool they use. Nothing here writes. */
import { existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";
import { manifestFile } from "@/lib/content/course/manifest";
import { guidesFolder } from "../../../shared/guides";
import type { Skipped } from "../findings";
import { noteExtension } from "./names";
import { foldersUpTo, isWithin, pathFrom } from "./paths";
import { ignoreRules, type IgnoreRules } from "./patterns";
import { kindOf, textOfFile } from "./settings";

/** Names that differ only in case or Unicode form are the same on macOS. */
export const foldName = (name: string): string => name.normalize("NFKC").toLowerCase();

/** These hidden folders hold a site's material. Any other hidden file may hold secrets, as `.env` does. */
const materialFolder = /^\.(?:gitbook|vuepress|vitepress|github|assets|attachments)$/;

interface Listing {
  readonly files: string[];
  readonly skipped: Skipped[];
}

/** All paths are absolute. */
export class Repository {
  /** The folder or file that the user named. */
  readonly named: string;
  /** The named folder, or the one that contains the named file. */
  readonly root: string;
  /** The vault, git repository or site, or else `root`. Nothing is included or attached from outside it. */
  readonly top: string;
  /** No image is copied from outside this folder. Loose notes may share images up to two folders above. */
  readonly imagesTop: string;
  /** The notes that the author wants, whatever rule would leave them out. */
  readonly included: ReadonlySet<string>;
  /** The notes in `named`, apart from the skipped ones. */
  readonly notes: readonly string[];
  readonly skipped: readonly Skipped[];
  readonly #course: string;
  readonly #listing: Listing;
  /** The rules of git apply from the first of these folders that contains a file. */
  readonly #ruleTops: string[];
  readonly #rules = new Map<string, IgnoreRules>();
  #allFiles: readonly string[] | undefined;
  #byName: ReadonlyMap<string, readonly string[]> | undefined;

  /**
   * @param course the course's folder, which is left out if it is among the notes
   * @param isSite whether a folder has a site generator's settings
   */
  constructor(
    named: string,
    course: string,
    isSite: (folder: string) => boolean,
    included: readonly string[] = [],
  ) {
    const root = statSync(named).isFile() ? path.dirname(named) : named;
    const above = foldersUpTo("", root).filter(
      (folder) => folder === root || !isWithin(folder, homedir()),
    );
    const findFolderWith = (name: string) =>
      above.find((folder) => existsSync(path.join(folder, name)));
    const top = findFolderWith(".obsidian") ?? findFolderWith(".git") ?? above.find(isSite);
    [this.named, this.root, this.top, this.#course] = [named, root, top ?? root, course];
    this.imagesTop = top ?? above.slice(0, 3).at(-1) ?? root;

    // A vault may be a folder of a git repository, whose rules then apply to it.
    const outermost = above.findLast(
      (each) => each === this.top || each === findFolderWith(".git"),
    )!;
    this.#ruleTops = [outermost];
    // The user wants the folder that they name, even if a .gitignore above it has it.
    for (const folder of foldersUpTo(outermost, root).reverse())
      if (this.#isIgnored(folder)) this.#ruleTops.unshift(folder);

    this.#listing = named === root ? this.#list(root) : { files: [named], skipped: [] };
    this.included = new Set(included);
    const listed = this.#listing.files.filter((file) => noteExtension.test(file));
    this.notes = [...new Set([...listed, ...included])];
    this.skipped = this.#listing.skipped.filter(({ file }) => !this.included.has(file));
  }

  /** The reason why an existing file's content must not be published, if there is one. */
  refusalOf(file: string, isImage = false): "file-outside" | "file-private" | undefined {
    const real = realpathSync(file);
    if (!isWithin(isImage ? this.imagesTop : this.top, real)) return "file-outside";
    return this.#isPrivate(real, isImage) ? "file-private" : undefined;
  }

  /** The file, if it exists and its content may be published. A page's variables come only from such files. */
  ifPublic(file: string | undefined): string | undefined {
    return file && kindOf(file) === "file" && !this.refusalOf(file) ? file : undefined;
  }

  /** All of the repository's notes. One outside `named` may decide whether one inside is hidden. */
  listAllNotes(): string[] {
    return this.#listAllFiles().filter((file) => noteExtension.test(file));
  }

  #listAllFiles(): readonly string[] {
    this.#allFiles ??= (this.top === this.named ? this.#listing : this.#list(this.top)).files;
    return this.#allFiles;
  }

  /** The repository's files whose path ends like this, the nearest to `from` first. */
  endingWith(ending: string, from: string): string[] {
    this.#byName ??= Map.groupBy(this.#listAllFiles(), (file) =>
      foldName(path.basename(file)).replace(noteExtension, ""),
    );
    const wanted = foldName(path.sep + path.join(...ending.split("/")));
    const distance = (file: string) => pathFrom(path.dirname(from), file).split("/").length;
    return (this.#byName.get(path.basename(wanted).replace(noteExtension, "")) ?? [])
      .filter((file) =>
        [file, file.replace(noteExtension, "")].some((each) => foldName(each).endsWith(wanted)),
      )
      .sort((a, b) => distance(a) - distance(b));
  }

  /** Whether a file is hidden, ignored by git or in a folder of drafts. Editors keep images in hidden folders. */
  #isPrivate(file: string, isImage = false): boolean {
    const isHidden = (name: string) =>
      isImage ? name === ".trash" : name.startsWith(".") && !materialFolder.test(name);
    return foldersUpTo(this.imagesTop, file).some(
      (each) =>
        !isWithin(each, this.named) && (isHidden(path.basename(each)) || this.#privacyOf(each)),
    );
  }

  #privacyOf(file: string): "draft" | "ignored" | undefined {
    if (/^_?(?:drafts|private)$/i.test(path.basename(file))) return "draft";
    return this.#isIgnored(file) ? "ignored" : undefined;
  }

  /** The nearest .gitignore with a matching rule decides. */
  #isIgnored(file: string): boolean {
    const top = this.#ruleTops.find((each) => isWithin(each, file));
    if (!top || file === top) return false;
    const isFolder = kindOf(file) === "folder";
    for (const folder of foldersUpTo(top, path.dirname(file))) {
      if (!this.#rules.has(folder)) {
        const names = [".git/info/exclude", ".gitignore"];
        const texts = names.map((name) => textOfFile(path.join(folder, name)));
        this.#rules.set(folder, ignoreRules(texts.join("\n")));
      }
      const verdict = this.#rules.get(folder)?.(pathFrom(folder, file), isFolder);
      if (verdict !== undefined) return verdict;
    }
    return false;
  }

  #list(start: string): Listing {
    const { files, skipped }: Listing = { files: [], skipped: [] };
    const followed = new Set<string>();

    const visit = (file: string, isLink: boolean): void => {
      const name = path.basename(file);
      const stat = statSync(file);
      const skip = (reason: Skipped["reason"]) => {
        if (stat.isDirectory() || noteExtension.test(name)) skipped.push({ file, reason });
      };
      if (file === this.#course || name === ".git") return;
      if (stat.isDirectory() && name === guidesFolder) return;
      if (name.startsWith(".") || name === "node_modules" || name === "__MACOSX")
        return skip("hidden");
      const privacy = isWithin(file, this.named) ? undefined : this.#privacyOf(file);
      if (privacy) return skip(privacy);
      if (isLink) {
        const target = realpathSync(file);
        if (!isWithin(this.imagesTop, target) || isWithin(target, start)) return skip("link");
        if (this.#isPrivate(target)) return skip("draft");
        // The scan reaches a linked folder under its own name.
        if ((stat.isDirectory() && isWithin(start, target)) || followed.has(target)) return;
        followed.add(target);
      }
      if (stat.isFile()) files.push(file);
      else if (existsSync(path.join(file, manifestFile))) skip("support");
      else if (stat.isDirectory()) visitEntries(file);
    };

    const visitEntries = (folder: string): void => {
      for (const entry of readdirSync(folder, { withFileTypes: true })) {
        const file = path.join(folder, entry.name);
        try {
          visit(file, entry.isSymbolicLink());
        } catch (error) {
          const detail = (error as NodeJS.ErrnoException).code;
          skipped.push({ file, reason: "unreadable", detail });
        }
      }
    };

    visitEntries(start);
    return { files, skipped };
  }
}
