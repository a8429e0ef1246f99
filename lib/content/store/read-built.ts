import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { promisify } from "node:util";
import pLimit from "p-limit";
import { projectPath, projectRoot } from "../files/root";
import { builtFile } from "../files/built-files";

const compiler = ["run-bundled.mjs", "content-part.ts"].map(
  (file) => `scripts/build-tools/${file}`,
);
const oneAtATime = pLimit(1);

/**
 * Reads a file of the built content; null if there is none. `npm start` serves a checkout before all
 * texts are compiled, so a text that the build has not reached yet is compiled first.
 *
 * @throws Error with the compiler's output, if the text has errors
 */
export async function readBuilt(file: string): Promise<unknown> {
  const value = await readJson(file);
  if (value !== null) return value;
  const uncompiled = (await readJson(builtFile.uncompiled)) as Record<string, string> | null;
  const id = uncompiled?.[file];
  if (id) await oneAtATime(() => compile(id, file));
  // Even without an id, because the build may have finished between the two reads above.
  return readJson(file);
}

/** The compiler runs in a process of its own, so the server neither contains it nor stalls. */
async function compile(id: string, file: string): Promise<void> {
  if (existsSync(/* turbopackIgnore: true */ projectPath(file))) return;
  await promisify(execFile)(process.execPath, [...compiler, id], { cwd: projectRoot() });
}

async function readJson(file: string): Promise<unknown> {
  try {
    return JSON.parse(await readFile(projectPath(file), "utf8"));
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return null;
    throw error;
  }
}
