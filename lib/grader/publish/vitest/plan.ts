/** Gives the stages and tests of a Vitest lab their ids and titles. */
import type { LabSettings } from "../../../contract/lab";
import { toText, type Text, type WrittenText } from "../../../contract/text";
import { hashTitle, toId } from "../../../contract/title-ids";
import type { ListedTest, PlannedFile } from "../../harness/vitest/suite";
import type { ExemptTest } from "../exempt-tests";
import { refuseLab, type VitestFile } from "./folder";
import { readReadme } from "./readme";

export interface ListedFile extends VitestFile {
  readonly tests: readonly ListedTest[];
}

export const joinTitles = (titles: readonly string[]): string => titles.join(" > ");

/** A missing language keeps the text of the test file. */
function translate(original: Text, written: WrittenText = original): Text {
  return typeof written === "string" ? toText(written) : { ...original, ...written };
}

/** The titles of the README's stage headings, by their numbers. Either language stands in for the other. */
export function readStageTitles(folder: string): Record<number, Text> {
  const [en = [], zh = []] = ["en", "zh"].map((language) =>
    readReadme(folder, language).stages.filter(({ title }) => title),
  );
  const entries = [...en, ...zh].map(({ number, title }) => {
    const findTitle = (sections: typeof en) =>
      sections.find((each) => each.number === number)?.title ?? title;
    return [number, { en: findTitle(en), zh: findTitle(zh) }] as const;
  });
  return Object.fromEntries(entries);
}

export function planFiles(
  folder: string,
  files: readonly ListedFile[],
  settings: LabSettings,
  exempt: readonly ExemptTest[],
): PlannedFile[] {
  checkSettings(folder, files, settings);
  const stages = files.filter(({ hidden }) => !hidden).map(({ stage }) => stage);
  const ids = new Set<string>();
  const claimId = (wanted: string): string => {
    let id = wanted;
    for (let count = 2; ids.has(id); count++) id = `${wanted}.${count}`;
    ids.add(id);
    return id;
  };
  const settingsByTitle = new Map(Object.entries(settings.tests ?? {}));
  const headings = readStageTitles(folder);
  let hiddenCount = 0;
  return files.map(({ stage, subject, hidden, tests }) => {
    const number = stages.indexOf(stage) + 1;
    const name = translate(headings[number] ?? toText(subject), settings.stageTitles?.[stage]);
    // A `describe` around the whole file would only repeat itself in every title.
    const isWrapped = tests.every(
      ({ titles }) => titles.length > 1 && titles[0] === tests[0]?.titles[0],
    );
    const planTest = ({ titles }: ListedTest) => {
      const fullTitle = joinTitles(titles);
      const testSettings = settingsByTitle.get(fullTitle);
      // Students see every id and title, and those of a hidden test may hold its values.
      const id = hidden ? `hidden-${hashTitle(fullTitle)}` : toId(fullTitle, 60);
      if (hidden) hiddenCount++;
      const title = hidden
        ? { en: `Hidden test ${hiddenCount}`, zh: `隐藏测试 ${hiddenCount}` }
        : toText(joinTitles(titles.slice(isWrapped ? 1 : 0)).trim() || subject);
      const claimed = claimId(testSettings?.id ?? `${stage}.${id}`);
      return {
        id: claimed,
        title: translate(title, testSettings?.title),
        allowsAccidents: exempt.some((test) => test.id === claimed),
      };
    };
    const title = { en: `Stage ${number}: ${name.en}`, zh: `阶段 ${number}：${name.zh}` };
    return { stage: { id: stage, title }, tests: tests.map(planTest) };
  });
}

function checkSettings(folder: string, files: readonly ListedFile[], settings: LabSettings): void {
  const known = {
    tests: files.flatMap(({ tests }) => tests.map(({ titles }) => joinTitles(titles))),
    stageTitles: files.map(({ stage }) => stage),
  };
  for (const field of ["tests", "stageTitles"] as const) {
    const unknown = Object.keys(settings[field] ?? {}).find((key) => !known[field].includes(key));
    if (unknown !== undefined) {
      refuseLab(folder, [
        `lab.ts: \`${field}\` names "${unknown}", which the test files do not have. A name looks like "${known[field][0]}".`,
      ]);
    }
  }
}
