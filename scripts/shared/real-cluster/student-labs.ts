import { existsSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import type { Replacements } from "@/cluster/live/linker/link";
import { listEditable } from "@/lib/contract/partial-solution";
import { writeFileAtomic } from "@/lib/files";
import { ensureLabsBuilt, readManifest } from "../built-labs";
import { builtLabs } from "../cluster/built";
import { PartsFolder } from "../cluster/parts-folder";
import { codeIn, labIn, testsOf } from "../student/lab-folder";
import { Refusal } from "../student/messages";
import { findFinishedFiles } from "./finished-files";
import { message } from "./messages";
import type { Output } from "./output";
import { mainFile } from "./project";

interface Search {
  /** The folder that `--parts` names. */
  readonly parts: string | undefined;
  /** The current folder, or the controller's project. */
  readonly folder: string;
  readonly skipTests: boolean;
}

/** Finds the student's folder for each lab, by lab. From inside a lab or a project, it also looks next to it. */
function findLabs(labs: readonly string[], { parts, folder }: Search): Map<string, string> {
  if (parts && !existsSync(parts)) throw new Refusal(message("noPartsFolder", { folder: parts }));
  const start = parts ?? folder;
  const currentLabId = labIn(start)?.id ?? path.basename(start);
  const isInside = currentLabId in builtLabs() || existsSync(path.join(start, mainFile));
  // `reconcile get --all` puts them in labs/. In a checkout, that folder has the labs' sources instead.
  const places = (!parts && isInside ? [start, path.dirname(start)] : [start]).flatMap((place) => [
    place,
    path.join(place, "labs"),
  ]);
  const isStudentFolder = (labFolder: string) =>
    existsSync(labFolder) && !existsSync(path.join(labFolder, "lab.ts"));
  const found = new Map<string, string>();
  for (const lab of labs) {
    const labFolder =
      lab === currentLabId
        ? start
        : places.map((place) => path.join(place, lab)).find(isStudentFolder);
    if (labFolder) found.set(lab, labFolder);
  }
  return found;
}

/**
 * The student's code for a part. A file replaces the reference's once the tests show that it is
 * finished. Later edits to it are not tested again, so that the student can experiment.
 */
export class StudentLabs {
  readonly folders: ReadonlyMap<string, string>;
  readonly #files: PartsFolder;
  readonly #output: Output;
  readonly #labs = builtLabs();
  /** By lab, the paths of the files that need no further test. */
  readonly #accepted = new Map<string, readonly string[]>();
  /** By lab, the code of the other files when they were last tested. */
  readonly #rejected = new Map<string, string>();
  /** By lab, the last message that named the student's files. */
  readonly #announced = new Map<string, string>();

  constructor(labs: readonly string[], search: Search, output: Output) {
    this.folders = findLabs(labs, search);
    this.#files = new PartsFolder(search.folder, output.locale, (lab) => this.folders.get(lab));
    this.#output = output;
    for (const [lab, folder] of this.folders) {
      if (search.skipTests || existsSync(passMarker(folder)))
        this.#accepted.set(lab, this.#listEditable(lab));
    }
  }

  /** The accepted files, compiled. Stack traces show their paths. */
  get replacements(): Replacements {
    const replacements: Record<string, Replacements[string]> = {};
    for (const [lab, folder] of this.folders) {
      const modules = this.#files.replacements[lab]?.filter(({ id }) => this.#isAccepted(lab, id));
      if (!modules?.length) continue;
      replacements[lab] = modules.map((module) => {
        const url = pathToFileURL(path.join(folder, `${module.id}.ts`));
        return { ...module, code: `${String(module.code)}\n//# sourceURL=${url.href}` };
      });
    }
    return replacements;
  }

  /** Reads the files again, prints their problems and which of them run, and returns the changed labs that have accepted files. */
  async refresh(): Promise<string[]> {
    const { changed, problems } = this.#files.refresh();
    for (const reason of problems) this.#output.complain(message("notCompiled", { reason }));

    for (const [lab, folder] of this.folders) {
      if (!changed.includes(lab) || !existsSync(folder)) continue;
      if (this.#needsTest(lab)) await this.#test(lab, folder);
      this.#announce(lab, folder);
    }
    return changed.filter((lab) => this.#accepted.has(lab));
  }

  #listEditable(lab: string): string[] {
    return listEditable(this.#labs[lab] ?? { files: [] });
  }

  #isAccepted(lab: string, moduleId: string): boolean {
    return this.#accepted.get(lab)?.includes(`${moduleId}.ts`) ?? false;
  }

  /** Returns the code of the files that are written, but not accepted. */
  #readPending(lab: string): string {
    const modules = this.#files.replacements[lab] ?? [];
    return modules.flatMap(({ id, code }) => (this.#isAccepted(lab, id) ? [] : code)).join("");
  }

  #needsTest(lab: string): boolean {
    if (!this.#accepted.has(lab)) return true;
    return this.#readPending(lab) !== (this.#rejected.get(lab) ?? "");
  }

  async #test(lab: string, folder: string): Promise<void> {
    this.#output.say(message("testing", { lab }));
    await ensureLabsBuilt([lab]);
    const built = readManifest(lab);
    // The students' package has no labs, so it uses the tests that came with the folder.
    const manifest = built ?? labIn(folder);
    if (!manifest) return this.#output.complain(message("noTests", { lab, folder }));

    const tests = built ? undefined : testsOf(folder);
    const { verdict, finished } = await findFinishedFiles(lab, codeIn(folder, manifest), tests);
    if (verdict === "error") return this.#output.complain(message("notTested", { lab }));
    if (verdict === "passed") writeFileAtomic(passMarker(folder), "");

    const accepted = new Set([...(this.#accepted.get(lab) ?? []), ...finished]);
    if (accepted.size === 0) return this.#output.complain(message("notPassed", { lab, folder }));
    this.#accepted.set(lab, [...accepted]);
    this.#rejected.set(lab, this.#readPending(lab));
  }

  #announce(lab: string, folder: string): void {
    const own = this.replacements[lab]?.map(({ id }) => `${id}.ts`);
    if (!own) return;

    const others = this.#listEditable(lab).filter((file) => !own.includes(file));
    const values = { lab, folder, own: own.join(", "), others: others.join(", ") };
    const text = message(others.length > 0 ? "ownFiles" : "ownLab", values);
    if (text.en !== this.#announced.get(lab)) this.#output.say(text);
    this.#announced.set(lab, text.en);
  }
}

const passMarker = (folder: string): string => path.join(folder, ".reconcile", "passed");
