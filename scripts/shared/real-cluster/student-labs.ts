import { existsSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import type { Replacements } from "@/cluster/live/linker/link";
import { writeFileAtomic } from "@/lib/files";
import { createGraderPool } from "@/lib/grader/server/pool";
import { ensureLabsBuilt, readManifest, root } from "../built-labs";
import { builtLabs } from "../cluster/built";
import { PartsFolder } from "../cluster/parts-folder";
import { defaultSeed } from "../grading/messages";
import { codeIn, labIn } from "../student/lab-folder";
import { Refusal } from "../student/messages";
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
 * The student's code for a part. A lab replaces the reference once its folder has passed the lab's
 * tests. Later edits are not tested again, so that the student can experiment.
 */
export class StudentLabs {
  readonly folders: ReadonlyMap<string, string>;
  readonly #files: PartsFolder;
  readonly #output: Output;
  readonly #accepted = new Set<string>();

  constructor(labs: readonly string[], search: Search, output: Output) {
    this.folders = findLabs(labs, search);
    this.#files = new PartsFolder(search.folder, output.locale, (lab) => this.folders.get(lab));
    this.#output = output;
    for (const [lab, folder] of this.folders)
      if (search.skipTests || existsSync(passMarker(folder))) this.#accepted.add(lab);
  }

  /** The compiled files of the accepted labs. Stack traces show their paths. */
  get replacements(): Replacements {
    const replacements: Record<string, Replacements[string]> = {};
    for (const [lab, folder] of this.folders) {
      const modules = this.#files.replacements[lab];
      if (!modules || !this.#accepted.has(lab)) continue;
      replacements[lab] = modules.map((module) => {
        const url = pathToFileURL(path.join(folder, `${module.id}.ts`));
        return { ...module, code: `${String(module.code)}\n//# sourceURL=${url.href}` };
      });
    }
    return replacements;
  }

  /** Reads the files again, prints their problems, and returns the accepted labs that have changed. */
  async refresh(): Promise<string[]> {
    const { changed, problems } = this.#files.refresh();
    for (const reason of problems) this.#output.complain(message("notCompiled", { reason }));
    await this.#test(
      changed.filter((lab) => lab in this.#files.replacements && !this.#accepted.has(lab)),
    );
    return changed.filter((lab) => this.#accepted.has(lab));
  }

  async #test(labs: readonly string[]): Promise<void> {
    if (labs.length === 0) return;
    this.#output.say(message("testing", { labs: labs.join(", ") }));
    await ensureLabsBuilt(labs);
    const pool = createGraderPool({ size: 1, buildDir: path.join(root, "build") });
    try {
      for (const [lab, folder] of this.folders) {
        const manifest = labs.includes(lab) && readManifest(lab);
        if (!manifest) continue;
        const files = codeIn(folder, manifest);
        const { verdict } = await pool.grade({ lab, files, seed: defaultSeed });
        if (verdict === "passed") {
          this.#accepted.add(lab);
          writeFileAtomic(passMarker(folder), "");
        } else {
          const code = verdict === "error" ? "notTested" : "notPassed";
          this.#output.complain(message(code, { lab, folder }));
        }
      }
    } finally {
      await pool.close();
    }
  }
}

const passMarker = (folder: string): string => path.join(folder, ".reconcile", "passed");
