/** A backup holds the site's keys, so `git add -A` must not pick it up, whatever its name is. */
import { execFile } from "node:child_process";
import { appendFileSync, existsSync, mkdirSync, readFileSync, realpathSync } from "node:fs";
import path from "node:path";
import ignore from "ignore";

/** A file's name, and a rule of `.gitignore` that matches it. */
export type Rules = Readonly<Record<string, string>>;

/** Escapes a name for a rule. A rule cannot hold a line break, so `?` stands in for it. */
export function literally(name: string): string {
  return name.replace(/[\\*?[\] ]/g, "\\$&").replace(/[\r\n]/g, "?");
}

/**
 * Adds the rules that git lacks for these files of a folder. In a repository they go into its
 * private list, because an edited `.gitignore` could stop a `git pull`. Throws if git would pick up
 * a file all the same.
 */
export async function keepOutOfGit(place: string, rules: Rules): Promise<void> {
  const folder = realpathSync(place);
  const found = await git(folder, "rev-parse", "--show-toplevel", "--git-path", "info/exclude");
  if (found.code !== 0) return ignoreWithoutGit(folder, rules);

  const [top = "", exclude = ""] = found.output.split("\n");
  const isPickedUp = async (name: string) =>
    (await git(folder, "check-ignore", "--quiet", "--", `./${name}`)).code === 1;
  for (const [name, rule] of Object.entries(rules)) {
    if (!(await isPickedUp(name))) continue;
    addRule(path.resolve(/* turbopackIgnore: true */ folder, exclude), top, folder, rule);
    if (await isPickedUp(name)) {
      throw new Error(
        `A backup holds the site's keys, and git would commit ${name} in ${folder}, because it tracks that file or a .gitignore includes it. Choose another name or folder.`,
      );
    }
  }
}

/** For a course's folder that is no repository yet, and for a repository that git cannot open here. */
function ignoreWithoutGit(folder: string, rules: Rules): void {
  const top = findProject(folder);
  if (!top) return;

  const list = path.join(/* turbopackIgnore: true */ top, ".gitignore");
  const ignored = ignore({ ignorecase: false }).add(readIfPresent(list));
  for (const [name, rule] of Object.entries(rules)) {
    const file = path.relative(top, path.join(/* turbopackIgnore: true */ folder, name));
    if (!ignored.ignores(file)) addRule(list, top, folder, rule);
  }
}

function findProject(folder: string): string | undefined {
  const has = (name: string) => existsSync(path.join(/* turbopackIgnore: true */ folder, name));
  if (has(".git") || (has(".gitignore") && has("content/course.yaml"))) return folder;
  const parent = path.dirname(folder);
  return parent === folder ? undefined : findProject(parent);
}

function addRule(list: string, top: string, folder: string, rule: string): void {
  const steps = path.relative(top, folder).split(path.sep).filter(Boolean);
  const line = `/${[...steps.map(literally), rule].join("/")}\n`;
  const text = readIfPresent(list);
  if (`\n${text}`.includes(`\n${line}`)) return;

  mkdirSync(path.dirname(list), { recursive: true });
  appendFileSync(list, text === "" || text.endsWith("\n") ? line : `\n${line}`);
}

function readIfPresent(file: string): string {
  return existsSync(file) ? readFileSync(/* turbopackIgnore: true */ file, "utf8") : "";
}

function git(cwd: string, ...args: string[]): Promise<{ code: unknown; output: string }> {
  return new Promise((resolve) => {
    execFile("git", args, { cwd, timeout: 30_000, windowsHide: true }, (error, output) =>
      resolve({ code: error ? error.code : 0, output }),
    );
  });
}
