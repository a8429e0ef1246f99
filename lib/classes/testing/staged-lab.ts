/** A lab whose starter shows which stages a student has begun. Not part of the product. */
import type { Report, SourceFiles } from "@/lib/contract/report";
import { reportWith } from ".";
import { labWith } from "./course";

export const stub = (name: string): string => `not written yet: ${name}`;

const starter = {
  "queue.ts": `export function add() {\n  throw new Error("${stub("add")}");\n}\n`,
  "store.ts": `export function put() {\n  throw new Error("${stub("put")}");\n}\n`,
};

/** "dedup" extends the code of "add", and "index" that of "store". Neither has a stub of its own. */
export const stagedLab = labWith(["add", "dedup", "store", "index"], {
  starter,
  files: [
    { path: "queue.ts", stage: "add", lastStage: "dedup" },
    { path: "store.ts", stage: "store", lastStage: "index" },
  ],
});

export function write(queue = starter["queue.ts"], store = starter["store.ts"]): SourceFiles {
  return { "queue.ts": queue, "store.ts": store };
}

export const queueUnwritten = { "add.a": stub("add"), "dedup.a": stub("add") };
export const storeUnwritten = { "store.a": stub("put"), "index.a": stub("put") };

/** @param failing the value that each failing test got, by test id */
export function stagedReport(failing: Readonly<Record<string, string>>): Report {
  const { id: lab, version: labVersion, tests } = stagedLab;
  return reportWith(failing, { lab, labVersion, seed: 1 }, tests);
}
