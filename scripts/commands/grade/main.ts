/**
 * `npm run grade -- <lab> <directory or files…> [--json] [--seed N] [--lang en|zh]`: grades in the server's sandbox.
 *
 * Exit code: 0 passed, 1 failed, 2 wrong usage or a fault of our own. With --json standard output is exactly one object: the
 * report, or, where there is none, `{ version, verdict: "error", tests: [], error: { code, message } }`. Everything else goes to standard error.
 */
import type { Locale } from "@/lib/i18n/locales";
import { limits } from "@/lib/grader/compile/limits";
import { hasAttempted, withOpenProblem } from "@/lib/contract/open-problem";
import type { Report } from "@/lib/contract/report";
import { createGraderPool } from "@/lib/grader/server/pool";
import { onlyLanguage } from "../../build-tools/project";
import { readArguments, defaultSeed, type GradeArguments } from "../../shared/grading/arguments";
import { labIds } from "@/lib/lab-folder/sources";
import { readSubmission } from "../../shared/grading/files";
import { BuildFailed, ensureLabsBuilt, canBuild, readManifest, root } from "../../shared/built-labs";
import { exitCodes, printReport } from "../../shared/grading/print";
import { terminalLocale, UsageError, wordsOf } from "../../shared/grading/messages";

const argv = process.argv.slice(2);
const json = argv.includes("--json");
// npm runs a script in the project's folder; paths are meant from where the command was typed.
const cwd = process.env.INIT_CWD ?? process.cwd();
let lang: Locale = (await onlyLanguage()) ?? terminalLocale(process.env);

try {
  const given = readArguments(argv);
  lang = given.lang ?? lang;
  if (given.help) process.stdout.write(`${usage()}\n`);
  else process.exitCode = await grade(given);
} catch (error) {
  process.exitCode = 2;
  explain(error);
}

function usage(): string {
  const text = wordsOf(lang).cli.usage;
  return canBuild ? text : text.replace("npm run grade --", "npx --no-install reconcile grade");
}

async function grade(given: GradeArguments): Promise<number> {
  const labs = labIds(root);
  if (!labs.includes(given.lab))
    throw new UsageError("unknownLab", { lab: given.lab, labs: labs.join(", ") });
  await ensureLabsBuilt([given.lab], () => {
    if (!json) process.stderr.write(`${wordsOf(lang).cli.building}\n`);
  });
  const manifest = readManifest(given.lab);
  if (!manifest) throw new UsageError("unknownLab", { lab: given.lab, labs: labs.join(", ") });
  const files = readSubmission(manifest, given.paths, limits.fileBytes, cwd);
  const pool = createGraderPool({ size: 1, buildDir: `${root}/build` });
  try {
    const request = { lab: given.lab, files, seed: given.seed ?? defaultSeed };
    let report = await pool.grade(request);
    if (hasAttempted(manifest, files))
      report = await withOpenProblem(manifest, report, (only) => pool.grade({ ...request, only }));
    const color = process.stdout.isTTY === true && !process.env.NO_COLOR;
    process.stdout.write(
      `${json ? JSON.stringify(report) : printReport(report, manifest, { words: wordsOf(lang), lang, color })}\n`,
    );
    return exitCodes[report.verdict];
  } finally {
    await pool.close();
  }
}

/** Says what went wrong; a stack trace only where it is a fault of our own, and never on standard output. */
function explain(error: unknown): void {
  const words = wordsOf(lang);
  const [code, message] =
    error instanceof UsageError
      ? [error.code, error.inWords(words)]
      : error instanceof BuildFailed
        ? ["buildFailed", `${words.cli.buildFailed}\n${error.output}`]
        : [
            "crashed",
            `${words.cli.crashed}\n${error instanceof Error ? error.message : String(error)}`,
          ];
  if (json)
    process.stdout.write(
      `${JSON.stringify({ version: 1, verdict: "error", tests: [], error: { code, message } } satisfies Pick<Report, "version" | "verdict" | "tests"> & { error: unknown })}\n`,
    );
  else process.stderr.write(`${message}\n${error instanceof UsageError ? `${usage()}\n` : ""}`);
}
