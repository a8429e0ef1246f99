import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect } from "vitest";
import { bundleCommands } from "@/scripts/build-tools/bundle-commands";
import { readLab } from "@/lib/lab-folder/sources";
import { root } from "@/scripts/launcher/root.mjs";

/** A child process, with everything that it has printed on both streams. */
export class Watched {
  static readonly #all = new Set<Watched>();
  output = "";
  readonly exitCode: Promise<number | null>;
  readonly #child: ChildProcess;

  constructor(command: string, args: readonly string[], cwd: string) {
    this.#child = spawn(command, args, {
      cwd,
      env: { ...process.env, INIT_CWD: cwd, LC_ALL: "en" },
      stdio: ["ignore", "pipe", "pipe"],
    });
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream?.setEncoding("utf8").on("data", (text: string) => (this.output += text));
    this.exitCode = once(this.#child, "close").then(([code]) => code as number | null);
    Watched.#all.add(this);
  }

  static async killAll(): Promise<void> {
    await Promise.all([...Watched.#all].map((each) => each.kill("SIGKILL")));
    Watched.#all.clear();
  }

  async prints(expected: string | RegExp): Promise<void> {
    const printed = expect.poll(() => this.output, { timeout: 120_000 }).toMatch(expected);
    await Promise.race([printed, this.exitCode]);
    expect(this.output).toMatch(expected);
  }

  /** Stops reading standard output, as `head` does. */
  closeOutput(): void {
    this.#child.stdout?.destroy();
  }

  kill(signal: NodeJS.Signals): Promise<number | null> {
    this.#child.kill(signal);
    return this.exitCode;
  }
}

/** Bundles the command with its libraries, as the package has it. It then starts several times faster. */
export async function bundleRunCommand(folder: string): Promise<string> {
  await bundleCommands({
    stdin: {
      contents: 'import run from "./scripts/commands/run"; await run.parseAsync();',
      resolveDir: root,
    },
    outfile: path.join(folder, "run.mjs"),
    external: ["esbuild"],
    // The launcher's scripts find the checkout through this.
    define: { "import.meta.dirname": JSON.stringify(path.join(root, "scripts", "launcher")) },
  });
  return path.join(folder, "run.mjs");
}

function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);
}

/** Writes one version of a lab into `<folder>/<lab>`. The alternative is a second, independent solution. */
export async function writeLab(
  folder: string,
  lab: string,
  version: "starter" | "solution" | "alternative",
): Promise<void> {
  const files = (await readLab(root, lab))[version];
  if (!files) throw new Error(`labs/${lab} has no ${version}`);
  writeFiles(path.join(folder, lab), files);
}

export function edit(file: string, before: string, after: string): void {
  const text = readFileSync(file, "utf8");
  expect(text).toContain(before);
  writeFileSync(file, text.replace(before, after));
}
