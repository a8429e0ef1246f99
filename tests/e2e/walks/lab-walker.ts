import { expect, type Locator, type Page } from "@playwright/test";
import type { LabManifest } from "@/lib/contract/lab";
import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import type { TrustedGrader } from "@/lib/grader/trusted/grader";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import type { PaneName } from "@/lib/ui/workspace/context";
import type { MonacoApi } from "@/lib/ui/workspace/editor/themes";
import { button } from "../helpers/controls";
import { paste } from "../helpers/lab";
import { findRanMarks } from "../helpers/values";
import { mayNotEnd, type Program } from "./programs";

/** Each test's status by id, or "stopped" for a program that does not get to the end of its tests. */
type TestStatuses = Readonly<Record<string, string>> | "stopped";

/** A student in a lab's workspace, and what the page must show after their steps. */
export class LabWalker {
  locale: Locale = "en";
  /** The files that the student has written. The others are still the starter's. */
  typed: SourceFiles = {};
  program: Program | undefined;
  /** The files of the latest run that finished, and of the latest submission. */
  ran: SourceFiles | undefined;
  submitted: SourceFiles | undefined;
  /** Every text that a file has had. */
  readonly texts: Set<string>;
  readonly page: Page;
  readonly lab: LabManifest;
  readonly results: Locator;
  readonly #grader: TrustedGrader;
  readonly #isPlain: boolean;
  readonly #outcomes = new Map<string, TestStatuses>();

  constructor(page: Page, lab: LabManifest, grader: TrustedGrader, isPlain: boolean) {
    this.page = page;
    this.lab = lab;
    this.results = page.locator("#workspace-results");
    this.texts = new Set(Object.values(lab.starter));
    this.#grader = grader;
    this.#isPlain = isPlain;
  }

  get words(): typeof messages.en.workspace {
    return messages[this.locale].workspace;
  }

  /** The editable files as they must be now. */
  get files(): SourceFiles {
    const { files, starter } = this.lab;
    return Object.fromEntries(
      files.flatMap(({ path, readonly }) =>
        readonly ? [] : [[path, this.typed[path] ?? starter[path]!]],
      ),
    );
  }

  async waitForEditor(): Promise<void> {
    const editor = `#workspace-editor ${this.#isPlain ? "textarea" : ".monaco-editor"}`;
    await this.page.locator(editor).first().waitFor({ state: "attached" });
  }

  /** Uses the skip link, which works in every layout. */
  async show(pane: PaneName): Promise<void> {
    await this.page.locator(`a[href="#workspace-${pane}"]`).press("Enter");
  }

  async openFile(path: string): Promise<void> {
    const { page } = this;
    await this.show("editor");
    await page.getByRole("combobox", { name: this.words.files.label, exact: true }).click();
    await page.getByRole("option", { name: new RegExp(`^${path}`) }).click();
    await expect(page.getByRole("dialog")).toHaveCount(0);
  }

  async write(files: SourceFiles): Promise<void> {
    for (const [path, text] of Object.entries(files)) {
      if (text === this.files[path]) continue;
      await this.openFile(path);
      if (this.#isPlain) await this.page.locator("#workspace-editor textarea:visible").fill(text);
      else await paste(this.page, text);
      this.texts.add(text);
    }
    this.typed = files;
  }

  /** The editable files as the editor has them. A Chinese starter counts as the English one. */
  async read(): Promise<SourceFiles> {
    const { files, starter, translated } = this.lab;
    const paths = files.map(({ path }) => path);
    const texts = this.#isPlain
      ? await this.page
          .locator("#workspace-editor textarea")
          .evaluateAll((areas: HTMLTextAreaElement[]) => areas.map(({ value }) => value))
      : await this.page.evaluate((paths) => {
          const { editor, Uri } = (window as unknown as { monaco: MonacoApi }).monaco;
          return paths.map((path) => editor.getModel(Uri.file(path))?.getValue() ?? "");
        }, paths);
    return Object.fromEntries(
      Object.keys(this.files).map((path) => {
        const text = texts[paths.indexOf(path)]!;
        return [path, text === translated.zh[path] ? starter[path]! : text];
      }),
    );
  }

  /** @param stops presses the key for Stop at once. The run may still finish first. */
  async run(stops = false): Promise<void> {
    const { page, results, words } = this;
    // The wait below needs the notice about older code, which a current submission does not have.
    if (this.ran && sameFiles(this.submitted, this.files)) {
      await this.show("results");
      await button(results.locator("header"), words.results.showHere).click();
    }
    await button(page, words.run.run).click();
    if (stops) await page.keyboard.press("ControlOrMeta+Shift+Enter");
    await page.waitForFunction(
      (stale) =>
        document.querySelector("[aria-keyshortcuts='Control+Enter']") &&
        !document.querySelector("[data-early-result]") &&
        !document.querySelector("#workspace-results header")?.textContent.includes(stale),
      words.results.stale,
      { polling: 100 },
    );
    const { cancelled, cancelledFirst } = words.results;
    const notices = results.getByText(cancelled).or(results.getByText(cancelledFirst));
    if (!stops || (await notices.count()) === 0) this.ran = this.files;
  }

  async check(): Promise<void> {
    await expect.poll(() => this.read(), "the code is what was typed").toEqual(this.files);
    // After a reload, the stored run and the submission arrive in any order.
    await expect.poll(() => this.#wrongResults(), "the results are the latest").toEqual([]);
    if (!sameFiles(this.ran, this.files) && !sameFiles(this.submitted, this.files)) {
      const current = this.page.locator("[data-values=current]").or(findRanMarks(this.page));
      await expect(current, "no values of older code are shown as current").toHaveCount(0);
    }
  }

  /** Compares the results on the page with those that the same files get outside the browser. */
  async #wrongResults(): Promise<string[]> {
    const { ran, submitted, files, words } = this;
    if (!ran && !submitted) return [];
    const shown = await this.results.evaluate((pane) => ({
      source: pane.querySelector("header [role=group] [aria-pressed=true]")?.textContent,
      head: pane.querySelector("header")!.textContent,
      stop: pane.querySelector<HTMLElement>("[data-kind][data-tone]")?.dataset.kind,
      tests: [...pane.querySelectorAll<HTMLElement>("li[data-test]")].map(({ dataset }) => ({
        ...dataset,
      })),
    }));
    if (ran && submitted && !shown.source) return ["the run or the submission is missing"];
    if (!shown.stop && shown.tests.length === 0) return ["there are no results"];
    const graded = (!ran || shown.source === words.results.showServer ? submitted : ran)!;
    const { stale, cancelled } = words.results;
    if (graded === ran && !sameFiles(ran, files)) {
      if (!shown.head.includes(stale) && !shown.head.includes(cancelled))
        return ["the results of older code are not marked"];
    }
    if (mayNotEnd(graded) && ["time", "limit"].includes(shown.stop ?? "")) return [];
    const outcome = await this.#outcomeOf(graded);
    if (outcome === "stopped") return shown.stop ? [] : ["the run should have stopped early"];
    if (shown.stop) return [`the run stopped early: ${shown.stop}`];
    return shown.tests.flatMap(({ test = "", status }) =>
      status === "not-begun" || status === (outcome[test] ?? status) ? [] : `${test} is ${status}`,
    );
  }

  async #outcomeOf(files: SourceFiles): Promise<TestStatuses> {
    const key = JSON.stringify(files);
    if (!this.#outcomes.has(key)) {
      const only = this.lab.tests.flatMap(({ id, hidden }) => (hidden ? [] : id));
      const report = await this.#grader.grade(files, { seed: 1, only }, 120_000);
      const statuses = report?.tests.filter(({ hidden }) => !hidden) ?? [];
      const byId = Object.fromEntries(statuses.map(({ id, status }) => [id, status]));
      this.#outcomes.set(key, !report || report.stop ? "stopped" : byId);
    }
    return this.#outcomes.get(key)!;
  }
}
