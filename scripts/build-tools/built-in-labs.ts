/** Keeps the digests of the built-in labs as they are shipped. A lab that differs is an author's. */
import path from "node:path";
import { readText, writeFileAtomic } from "@/lib/files";
import { labIds } from "@/lib/lab-folder/ids";
import { sourceDigests } from "./source-digests";

export const builtInLabsFile = "scripts/build-tools/built-in-labs.json";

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

export function listEditedLabs(root: string): string[] {
  const text = readText(path.join(root, builtInLabsFile)) ?? "{}";
  const shipped = JSON.parse(text) as Record<string, string>;
  return Object.entries(digestLabs(root)).flatMap(([id, now]) => (now === shipped[id] ? [] : id));
}

export function recordBuiltInLabs(root: string): void {
  const text = `${JSON.stringify(digestLabs(root), null, 2)}\n`;
  writeFileAtomic(path.join(root, builtInLabsFile), text);
}
