/** Tells which labs of a checkout are as they were when `npm run record-course` last tested them. */
import path from "node:path";
import { readText, writeFileAtomic } from "@/lib/files";
import { labIds } from "@/lib/lab-folder/ids";
import { sourceDigests } from "./source-digests";

export const testedLabsFile = "scripts/build-tools/tested-labs.json";

const sharedCode = ["labs/api", "labs/world"];
const notGraded = /\.mdx?$|\/(view|scenes)\//;

function digestLabs(root: string): Record<string, string> {
  const digestOf = sourceDigests(root);
  const entries = labIds(root).map((id) => [
    id,
    digestOf([...sharedCode, `labs/${id}`], notGraded),
  ]);
  return Object.fromEntries(entries) as Record<string, string>;
}

export function listUntestedLabs(root: string): string[] {
  const text = readText(path.join(root, testedLabsFile)) ?? "{}";
  const tested = JSON.parse(text) as Record<string, string>;
  return Object.entries(digestLabs(root)).flatMap(([id, now]) => (now === tested[id] ? [] : id));
}

/** Call this only after the step "lab-tests" has passed. */
export function recordTestedLabs(root: string): void {
  const text = `${JSON.stringify(digestLabs(root), null, 2)}\n`;
  writeFileAtomic(path.join(root, testedLabsFile), text);
}
