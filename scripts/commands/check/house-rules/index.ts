/** The rules for the code and the texts of a built-in lab, which other labs need not follow. */
import path from "node:path";
import { readText } from "@/lib/files";
import { listScripts } from "@/lib/grader/publish/vitest/folder";
import { locales } from "@/lib/i18n/locales";
import type { LabSources } from "@/lib/lab-folder/sources";
import { readTradeOffs, tradeOffsFile } from "@/lib/lab-folder/trade-offs";
import { plainMarkdown } from "@/lib/student-folder/markdown";
import { houseRule, type Finding } from "../../../shared/checks/finding";
import { findUnknownNames } from "./hint-names";
import { findUntranslatedLines } from "./languages";
import { findSwappedParameters } from "./parameters";
import { findComparisonsByPosition } from "./positions";

type Lab = Pick<LabSources, "folder" | "starter" | "solution">;

/** Matches a tag, a button or a shortcut that only the lab's page has. */
const pageMarkup = /<\/?(?:kbd|Figure|Callout|Term)\b|\*\*(?:Run|运行)\*\*|⌘|\ue000/;

export function houseFindings(lab: Lab): Finding[] {
  return [
    rule("the hints introduce the names that their listings use", checkHints(lab)),
    rule("the starter has its parameters in the reference's order", checkParameters(lab)),
    rule("the texts also fit a student's own editor", checkPlainTexts(lab)),
    rule("the trade-offs name a file of the reference", checkTradeOffs(lab)),
    ...testCodeFindings(lab.folder),
  ];
}

export function testCodeFindings(folder: string): Finding[] {
  const files = listScripts(folder).filter((file) => /(?<!\.test)\.ts$/.test(file));
  const search = (find: (file: string, code: string) => number[], advice: string): string[] =>
    files.flatMap((file) =>
      find(file, read(folder, file)).map((line) => `${file}:${line}: ${advice}`),
    );

  return [
    rule(
      "no visible test makes a student match values by position",
      search(findComparisonsByPosition, "name each case with expectEach"),
    ),
    rule(
      "titles and failure messages are in both languages",
      search(findUntranslatedLines, "write { en: …, zh: … }"),
    ),
  ];
}

function rule(what: string, problems: readonly string[]): Finding {
  return houseRule(what, problems.join("\n    "));
}

function read(folder: string, file: string): string {
  return readText(path.join(folder, file)) ?? "";
}

function checkHints({ folder, starter }: Lab): string[] {
  return locales.flatMap((locale) => {
    const file = `hints/${locale}.mdx`;
    const names = findUnknownNames(read(folder, file), starter);
    return names.map((name) => `${file} uses ${name}, which the starter lacks. Show or explain it`);
  });
}

function checkParameters({ starter, solution }: Lab): string[] {
  return Object.entries(starter).flatMap(([file, code]) =>
    findSwappedParameters(code, solution[file] ?? "").map(
      (name) => `reorder those of ${name} in starter/${file}`,
    ),
  );
}

function checkPlainTexts({ folder }: Lab): string[] {
  return locales.flatMap((locale) =>
    [`instructions/${locale}.mdx`, `hints/${locale}.mdx`].flatMap((file) => {
      const found = pageMarkup.exec(plainMarkdown(read(folder, file), locale, ""))?.[0];
      return found ? [`${file} has ${found}, which only the lab's page has. Reword it`] : [];
    }),
  );
}

function checkTradeOffs({ folder, solution }: Lab): string[] {
  const text = JSON.stringify(readTradeOffs(folder)?.reference ?? "");
  const named = /`(\w+\.ts)`/.exec(text)?.[1];
  return named && named in solution
    ? []
    : [`name one in backticks, under \`reference\` in ${tradeOffsFile}`];
}
