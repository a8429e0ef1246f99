import { readFileSync } from "node:fs";
import path from "node:path";
import type { Viewer } from "@/lib/auth/viewer";
import type { LabManifest } from "@/lib/contract/lab";
import type { Database } from "@/lib/db";
import type { GradingQueue } from "@/lib/progress/queue";
import { submit } from "@/lib/progress/submissions";
import { gradeKey } from "@/lib/progress/testing";
import { gradableLab } from "@/lib/site/gradable/lab";
import { root } from "@/scripts/launcher/root.mjs";

const read = (...file: string[]) => readFileSync(path.join(root, ...file), "utf8");

/** Submits a lab's reference, and times the wait for its verdict. */
export class LabWait {
  readonly #manifest: LabManifest;
  readonly #waiting = new Map<string, () => void>();
  readonly #db: Database;
  #submissions = 0;

  constructor(db: Database, lab: string) {
    this.#db = db;
    this.#manifest = JSON.parse(read("build/labs", lab, "manifest.json")) as LabManifest;
  }

  get gradable() {
    return gradableLab(this.#manifest, gradeKey);
  }

  /** The queue's `onChange`. */
  readonly onChange = (id: string): void => this.#waiting.get(id)?.();

  /** The ms from the submission until its grade is stored. */
  async time(queue: GradingQueue, student: Viewer): Promise<number> {
    const lab = this.#manifest;
    // The same files would get the stored grade.
    const comment = `// ${++this.#submissions}\n`;
    const files = Object.fromEntries(
      lab.files
        .filter((file) => !file.readonly)
        .map((file) => [file.path, read("labs", lab.id, "solution", file.path) + comment]),
    );
    const start = performance.now();
    const { id } = await submit(this.#db, student, lab, { files });
    queue.wake(id);
    for (;;) {
      const changed = new Promise<void>((resolve) => this.#waiting.set(id, resolve));
      const grade = await this.#db.grade.findUnique({ where: { submissionId: id } });
      if (grade?.verdict === "passed") return performance.now() - start;
      if (grade) throw new Error(`The reference of ${lab.id} did not pass: ${grade.report}`);
      await changed;
    }
  }
}
