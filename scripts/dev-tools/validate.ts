/**
 * Everything that must hold, in one command; CI runs the same. Single parts: `npm run validate -- unit e2e`.
 * Ends with the line `N passed, N failed`, the sum of all runners, and exits 1 when anything failed.
 */
import { spawn } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { constants, getPriority, setPriority } from "node:os";
import path from "node:path";
import { shortLivedFlags } from "@/tests/helpers/short-lived";
import { findChromium } from "./chromium";
import { parseCountLine, playwrightCounts, vitestCounts, type Counts } from "./validate/counts";
import { summarize, type Result } from "./validate/summary";
import { root } from "../root.mjs";

const results = path.join(root, "test-results", "validate");
const node = process.execPath;
const local = (file: string) => path.join(root, "node_modules", file);

interface Part {
  readonly name: string;
  /** The command, without a shell. */
  readonly command: readonly string[];
  /** How many checks passed and failed, from the exit code, the output and the files that the command wrote. */
  readonly count: (exitCode: number, output: string) => Counts;
  readonly env?: Record<string, string>;
  /** The next parts don't wait for it, and it yields to them: it fills the time in which they leave a core idle. */
  readonly aside?: true;
  readonly optional?: true;
}

/** One check, which holds or does not. */
const asOne = (exitCode: number): Counts =>
  exitCode === 0 ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 };

/** The command's own last line; a command that ends badly without a count is one failure. */
const byLastLine = (exitCode: number, output: string): Counts => {
  const counts = parseCountLine(output);
  if (!counts) return asOne(exitCode === 0 ? 1 : exitCode);
  return exitCode !== 0 && counts.failed === 0 ? { ...counts, failed: 1 } : counts;
};

const fromFile =
  (file: string, read: (json: string) => Counts) =>
  (exitCode: number): Counts => {
    try {
      const counts = read(readFileSync(path.join(results, file), "utf8"));
      return exitCode !== 0 && counts.failed === 0 ? { ...counts, failed: 1 } : counts;
    } catch {
      return { passed: 0, failed: 1 };
    }
  };

const unit = (name: string, binary: string): Part => ({
  name,
  command: [
    binary,
    local("vitest/vitest.mjs"),
    "run",
    "--reporter=default",
    "--reporter=json",
    `--outputFile.json=${path.join(results, `${name}.json`)}`,
  ],
  count: fromFile(`${name}.json`, vitestCounts),
});

const tsx = (script: string, ...args: string[]) => [
  node,
  "--import",
  "tsx",
  path.join(root, script),
  ...args,
];

/** Outside CI, a file that passed is not looked at again until it changes. */
const cached = process.env.CI
  ? []
  : ["--cache", "--cache-strategy=content", "--cache-location=build/prettier.cache"];

const parts: Part[] = [
  {
    name: "format",
    command: [
      node,
      ...shortLivedFlags,
      "--min-semi-space-size=64",
      local("prettier/bin/prettier.cjs"),
      "--check",
      "--log-level=warn",
      ...cached,
      ".",
    ],
    count: asOne,
    aside: true,
  },
  { name: "assets", command: tsx("scripts/build.ts", "--assets"), count: asOne },
  { name: "types", command: [node, local("typescript7/bin/tsc"), "--noEmit"], count: asOne },
  {
    name: "lint",
    command: [node, local("oxlint/bin/oxlint")],
    count: asOne,
    aside: true,
  },
  {
    name: "content",
    command: tsx("scripts/commands/check-content.ts"),
    count: byLastLine,
    aside: true,
  },
  {
    name: "conformance",
    command: tsx("tests/conformance/run.ts"),
    count: byLastLine,
    aside: true,
    optional: true,
  },
  {
    name: "labs",
    command: tsx("scripts/commands/check.ts", "--labs"),
    count: byLastLine,
    aside: true,
  },
  {
    name: "missions",
    command: tsx("scripts/commands/check.ts", "--missions"),
    count: byLastLine,
    aside: true,
  },
  unit("unit", node),
  ...(process.env.OTHER_NODE
    ? [{ ...unit("unit-other-node", process.env.OTHER_NODE), env: { SECOND_NODE_RUN: "1" } }]
    : []),
  { name: "build", command: tsx("scripts/build.ts", "--if-changed"), count: asOne },
  {
    name: "e2e",
    command: [node, local("@playwright/test/cli.js"), "test", "--reporter=list,json"],
    count: fromFile("e2e.json", playwrightCounts),
    env: { PLAYWRIGHT_JSON_OUTPUT_NAME: path.join(results, "e2e.json") },
  },
];

const wanted = process.argv.slice(2);
const unknown = wanted.filter((name) => !parts.some((part) => part.name === name));
if (unknown.length > 0) {
  console.error(
    `There is no part "${unknown.join('", "')}". Parts: ${parts.map((part) => part.name).join(", ")}.`,
  );
  process.exit(2);
}
const chosen = wanted.length > 0 ? parts.filter((part) => wanted.includes(part.name)) : parts;

rmSync(results, { recursive: true, force: true });
mkdirSync(results, { recursive: true });
const env = {
  ...process.env,
  CHROMIUM_PATH: chosen.some((part) => part.name === "unit" || part.name === "e2e")
    ? findChromium()
    : "",
};

/** What parts have said that ran aside and are done. It is shown between the others. */
const unshown: string[] = [];
const running = [];
for (const part of chosen) {
  const row = measure(part);
  running.push(row);
  if (part.aside) continue;
  await row;
  process.stdout.write(unshown.splice(0).join(""));
}
const rows = await Promise.all(running);
process.stdout.write(unshown.join(""));

console.log(`\n── summary ${"─".repeat(63)}`);
const { lines, failed } = summarize(rows, Boolean(process.env.FAIL_ON_SKIP));
console.log(lines.join("\n"));
process.exitCode = failed === 0 ? 0 : 1;

/** Where a part's output is found afterwards. */
function logOf(name: string): string {
  return path.join(results, `${name}.log`);
}

async function measure(part: Part): Promise<Result> {
  const heading = `\n── ${part.name} ${"─".repeat(Math.max(2, 70 - part.name.length))}\n`;
  const started = performance.now();
  if (!part.aside) process.stdout.write(heading);
  const { exitCode, output } = await run(part);
  if (part.aside) unshown.push(`${heading}${output}`);
  return {
    ...part,
    log: path.relative(root, logOf(part.name)),
    counts: part.count(exitCode, output),
    seconds: (performance.now() - started) / 1000,
  };
}

/** Runs a part and keeps its output, also in a file. Unless the part runs aside, the output is shown as it comes. */
function run(part: Part): Promise<{ exitCode: number; output: string }> {
  return new Promise((resolve) => {
    const [command = node, ...args] = part.command;
    const child = spawn(command, args, {
      cwd: root,
      env: { ...env, ...part.env },
      stdio: ["ignore", "pipe", "pipe"],
    });
    if (part.aside && child.pid !== undefined)
      setPriority(child.pid, Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
    let output = "";
    const end = (exitCode: number) => {
      writeFileSync(logOf(part.name), output);
      resolve({ exitCode, output });
    };
    for (const [stream, sink] of [
      [child.stdout, process.stdout],
      [child.stderr, process.stderr],
    ] as const) {
      stream.setEncoding("utf8").on("data", (text: string) => {
        output += text;
        if (!part.aside) sink.write(text);
      });
    }
    child.on("error", (error) => {
      output += `\n${error.message}\n`;
      end(1);
    });
    child.on("close", (code) => end(code ?? 1));
  });
}
