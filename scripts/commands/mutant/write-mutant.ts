import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { headOf, MutantError, parseMutant } from "../check/mutants";
import { loadDefinition } from "@/lib/grader/publish/definition";
import { root as platform } from "../../root.mjs";

/** No mutant was written and no file was changed. The message says why. */
export class MutantRefused extends Error {}

/**
 * Saves the uncommitted changes in solution/ as mutants/<name>.patch, and restores solution/ to the last commit.
 * Changes nothing unless the patch contains everything that the restore would discard.
 *
 * @param folder the lab's folder, inside a git repository
 * @param words the header of a new mutant. If absent, the mutant must exist and keeps its header
 * @returns the patch's text
 * @throws MutantRefused
 */
export async function writeMutant(
  folder: string,
  name: string,
  words?: { readonly killedBy: string; readonly mistake: string; readonly mistakeZh?: string },
): Promise<string> {
  const git = (...args: string[]): string =>
    execFileSync("git", args, { cwd: folder, encoding: "utf8", maxBuffer: 16 << 20 });
  const file = path.join("mutants", `${name}.patch`);
  if (!/^[a-z0-9][a-z0-9-]*$/.test(name))
    throw new MutantRefused(
      `"${name}" is not a valid mutant name. Use lower-case letters, digits and hyphens.`,
    );
  const there = existsSync(path.join(folder, file));
  if (words && there)
    throw new MutantRefused(
      `The mutant ${name} already exists. To update it, leave out the test id and the description. To add another, choose a different name.`,
    );
  if (!words && !there)
    throw new MutantRefused(
      `There is no mutant ${name}. To create it, also pass the id of the test that catches it and a one-sentence description of the mistake.`,
    );
  if (there && /^(?:\?|.[^ ])/.test(git("status", "--porcelain", "--", file)))
    throw new MutantRefused(
      `${file} has unstaged changes that would be overwritten. Run git add on it first.`,
    );

  const changed = git(
    "status",
    "--porcelain",
    "-z",
    "--no-renames",
    "--untracked-files=all",
    "--",
    "solution",
  )
    .split("\0")
    .filter(Boolean)
    .map(trust);
  if (changed.length === 0)
    throw new MutantRefused(
      "The solution has no uncommitted changes. Edit it to introduce the mistake first.",
    );

  const definition = await loadDefinition(platform, folder);
  const written = Object.fromEntries(
    definition.files
      .filter(({ readonly }) => !readonly)
      .map((student) => [student.path, git("show", `HEAD:./solution/${student.path}`)]),
  );
  const diff = git(
    "diff",
    "HEAD",
    "--relative",
    "--no-color",
    "--no-ext-diff",
    "--no-textconv",
    "--src-prefix=a/",
    "--dst-prefix=b/",
    "--unified=3",
    "--diff-algorithm=histogram",
    "--",
    "solution",
  );
  const chinese = words?.mistakeZh?.trim() ? `mistake-zh: ${words.mistakeZh.trim()}\n` : "";
  const head = words
    ? `killed-by: ${words.killedBy.trim()}\nmistake: ${words.mistake.trim()}\n${chinese}\n`
    : headOf(readFileSync(path.join(folder, file), "utf8"));
  const patch = head + diff;
  const files = Object.entries(mutantFiles(folder, name, patch, written));
  // The patch must reproduce the working tree exactly, so that the restore loses nothing.
  const differs = files.find(
    ([student, text]) => readFileSync(path.join(folder, "solution", student), "utf8") !== text,
  );
  if (differs || files.length !== changed.length)
    throw new MutantRefused(
      `The patch would not reproduce the current contents of solution/${differs?.[0] ?? ""}.`,
    );

  mkdirSync(path.join(folder, "mutants"), { recursive: true });
  writeFileSync(path.join(folder, file), patch);
  git(
    "restore",
    "--source=HEAD",
    "--staged",
    "--worktree",
    "--",
    ...files.map(([student]) => `solution/${student}`),
  );
  return patch;
}

/** An entry of `git status`: staged and unstaged state, and the path from git's root. */
function trust(entry: string): string {
  const [state, file] = [entry.slice(0, 2), entry.slice(3)];
  if (/U|AA|DD/.test(state))
    throw new MutantRefused(`${file} has a merge conflict. Resolve it and run git add.`);
  if (state === "MM")
    throw new MutantRefused(`${file} is partially staged. Stage all of its changes, or none.`);
  if (state === "??")
    throw new MutantRefused(
      `${file} is new, and a mutant is a change to committed files. Undo the mistake, commit the correct solution, then make the mistake again.`,
    );
  if (state !== " M" && state !== "M ")
    throw new MutantRefused(
      `${file} was added, deleted or is no longer a regular file (git status "${state}"). A mutant can only modify existing files.`,
    );
  return file;
}

function mutantFiles(
  folder: string,
  name: string,
  patch: string,
  written: Record<string, string>,
): Readonly<Record<string, string>> {
  try {
    return parseMutant(path.basename(folder), name, patch, written).files;
  } catch (error) {
    if (error instanceof MutantError)
      throw new MutantRefused(`The change is not a valid mutant: ${error.message}`);
    throw error;
  }
}
