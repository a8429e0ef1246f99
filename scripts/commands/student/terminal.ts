import type { LabManifest } from "@/lib/contract/lab";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { isDone, stagesOf, touchedStages } from "@/lib/contract/stages";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import { exitCodes, printReport } from "../grade/print";
import { UsageError, wordsOf } from "../grade/messages";
import { message, Refusal } from "./messages";

/** The commands' output. With `json`, standard output holds reports and nothing else. */
export class Terminal {
  readonly lang: Locale;
  readonly #json: boolean;

  constructor(lang: Locale, json: boolean) {
    this.lang = lang;
    this.#json = json;
  }

  say(text: Text): void {
    (this.#json ? console.error : console.log)(text[this.lang]);
  }

  /** @param files what was graded, where it is known */
  report(report: Report, lab: LabManifest, files?: SourceFiles): void {
    const { lang } = this;
    const color = process.stdout.isTTY && !process.env.NO_COLOR;
    console.log(
      this.#json
        ? JSON.stringify(report)
        : printReport(byStage(report, lab, files), lab, { words: wordsOf(lang), lang, color }),
    );
    process.exitCode = exitCodes[report.verdict];
  }

  problem(error: unknown): void {
    const { code: reason, path } = error as NodeJS.ErrnoException;
    if (error instanceof Refusal) console.error(error.text[this.lang]);
    else if (error instanceof UsageError) console.error(error.inWords(wordsOf(this.lang)));
    else if (reason && path) console.error(message("cannotWrite", { path, reason })[this.lang]);
    else console.error(wordsOf(this.lang).cli.crashed, error);
    process.exitCode = exitCodes.error;
  }
}

/** As on the page, tests of stages that the student has not begun do not show as failures. */
function byStage(report: Report, lab: LabManifest, files?: SourceFiles): Report {
  const touched = files && touchedStages(lab, files);
  const results = lab.groups.map(({ id }) => ({
    id,
    tests: report.tests.filter((test) => test.group === id).map((test) => test.status),
    untouched: touched?.has(id) === false,
  }));
  const { states } = stagesOf(
    results,
    results.filter(isDone).map(({ id }) => id),
  );
  const tests = report.tests.map((test) =>
    states.get(test.group) === "not-begun" ? { ...test, status: "not-run" as const } : test,
  );
  return { ...report, tests };
}
