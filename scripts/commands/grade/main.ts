import type { Locale } from "@/lib/i18n/locales";
import { limits } from "@/lib/grader/compile/limits";
import { hasAttempted, withOpenProblem } from "@/lib/contract/open-problem";
import { gradeLab } from "@/lib/grader/server/grade-lab";
import { createGraderPool } from "@/lib/grader/server/pool";
import { onlyLanguage } from "../../build-tools/project";
import { language } from "../../cli/language";
import { typedPath } from "../../shared/typed-path";
import { printJsonError } from "./json-error";
import { labIds } from "@/lib/lab-folder/sources";
import { readSubmission } from "../../shared/grading/files";
import {
  BuildFailed,
  canBuild,
  ensureLabsBuilt,
  readManifest,
  root,
} from "../../shared/built-labs";
import { exitCodes, printReport } from "../../shared/grading/print";
import { defaultSeed, UsageError, wordsOf } from "../../shared/grading/messages";

interface Options {
  readonly json?: boolean;
  readonly seed?: number;
  readonly lang?: Locale;
}
type Request = Options & { readonly lang: Locale; readonly lab: string; readonly paths: string[] };

export default async function main(lab: string, paths: string[], options: Options): Promise<void> {
  const given = {
    ...options,
    lab,
    paths,
    lang: options.lang ?? (await onlyLanguage()) ?? language,
  };
  try {
    process.exitCode = await grade(given);
  } catch (error) {
    process.exitCode = 2;
    printError(error, given);
  }
}

async function grade(given: Request): Promise<number> {
  const { json, lang } = given;
  const labs = labIds(root);
  if (!labs.includes(given.lab))
    throw new UsageError("unknownLab", { lab: given.lab, labs: labs.join(", ") });
  await ensureLabsBuilt([given.lab], () => {
    if (!json) process.stderr.write(`${wordsOf(lang).cli.building}\n`);
  });
  const manifest = readManifest(given.lab);
  if (!manifest) throw new UsageError("unknownLab", { lab: given.lab, labs: labs.join(", ") });
  const files = readSubmission(manifest, given.paths, limits.fileBytes, typedPath());
  // An author's installation has the hidden tests' source anyway. A student's package does not.
  const pool = createGraderPool({ size: 1, buildDir: `${root}/build`, revealHidden: canBuild });
  try {
    const request = { lab: given.lab, files, seed: given.seed ?? defaultSeed };
    let report = await gradeLab(pool, manifest, request);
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

/** Prints an error's message: as JSON on standard output with `--json`, and otherwise on standard error. */
function printError(error: unknown, { json, lang }: Request): void {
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
  if (json) printJsonError(code, message);
  else console.error(message);
}
