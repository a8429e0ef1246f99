/** A student's short journey: read, search, run a lab, submit it, and play a mission to its end. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, type Locator, type Page, test } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import { sourceWords } from "@/cluster/ui/source/words";
import lab from "@/labs/workqueue/lab";
import { builtFile } from "@/lib/content/files/built-files";
import type { MissionParts } from "@/lib/contract/mission";
import { answerFor, variantOf } from "@/lib/contract/mission-variant";
import { messages } from "@/lib/i18n/messages";
import * as sources from "@/lib/i18n/messages/mission-sources";
import * as withheld from "@/lib/i18n/messages/withheld";
import type { Site } from "./site";
import type { Configuration } from "./table";
import { press } from "../e2e/helpers/controls";
import { hydrated } from "../e2e/helpers/hydrated";
import { referenceOf, writeFiles } from "../e2e/helpers/lab";
import { preferPlainEditor } from "../e2e/helpers/plain-editor";
import { fillSignUp } from "../e2e/helpers/sign-up";
import { runCommand } from "../e2e/helpers/terminal";
import { watchForProblems } from "../e2e/helpers/watch-for-problems";

/** The first has its bug in the journey's lab, and the second has no bug. */
const bugMission = "scaling-ignored";
const plainMission = "pods-come-back";
const seed = 1;
const heading = { en: "When does a key stop being dirty", zh: "key 什么时候不再是脏的" };

const reference = referenceOf(lab.id);

export class Journey {
  readonly #page: Page;
  readonly #site: Site;
  readonly #given: Configuration;
  readonly #words: typeof messages.en;
  readonly #isExport: boolean;

  constructor(page: Page, site: Site, configuration: Configuration) {
    this.#page = page;
    this.#site = site;
    this.#given = configuration;
    this.#words = messages[configuration.locale];
    this.#isExport = configuration.form === "export";
  }

  async run(): Promise<void> {
    const { pathname } = new URL(`${this.#site.url}/`);
    await preferPlainEditor(this.#page, {}, pathname === "/" ? "" : `${pathname}:`);
    // A server answers these requests with a refusal or a 404 by design.
    const expected = this.#isExport
      ? undefined
      : /\/solution(\?check)?$|\/api\/(submissions|drafts\/)/;
    const problems = watchForProblems(this.#page, `${this.#site.url}/`, expected);

    await test.step("the host is told what the policy means", () => this.#checkAdvice());
    await test.step("arrive", () => this.#arrive());
    await test.step("read and search", () => this.#readAndSearch());
    await test.step("run the lab", () => this.#runLab());
    await test.step("submit", () => this.#submit());
    await test.step("play a mission", () => this.#playMission());
    if (this.#given.visitor === "guest" && !this.#isExport)
      await test.step("the guest's work joins an account", () => this.#join());
    expect(problems).toEqual([]);
  }

  #url(page = ""): string {
    return `${this.#site.url}/${this.#given.locale}${page}${this.#isExport ? "/" : ""}`;
  }

  #link(page: string): Locator {
    const links = this.#page.locator(`main a[href$="${page}${this.#isExport ? "/" : ""}"]`);
    return links.filter({ visible: true }).first();
  }

  #sees(text: string): Promise<void> {
    return expect(this.#page.getByText(text).first()).toBeVisible();
  }

  #missionPart<P extends keyof MissionParts>(id: string, part: P): MissionParts[P] {
    const file = path.join(this.#site.built, builtFile.missionPart(id, part));
    return JSON.parse(readFileSync(file, "utf8")) as MissionParts[P];
  }

  /** Why the visitor cannot open the lab's reference, if they cannot. */
  #refusal(hasPassed: boolean): string | undefined {
    const { references, locale, visitor } = this.#given;
    const words = withheld[locale];
    if (references === "always") return undefined;
    if (references === "never" || this.#isExport) return words.lab.never;
    if (hasPassed) return undefined;
    return visitor === "member" ? words.lab.afterPass : words.signIn(words.lab.afterPass);
  }

  async #checkAdvice(): Promise<void> {
    const { references, languages, locale } = this.#given;
    const { title } = this.#missionPart(bugMission, "mission");
    await expect
      .poll(() => this.#site.output().includes(title[languages === "one" ? locale : "en"]))
      .toBe(references !== "always");
  }

  async #arrive(): Promise<void> {
    const page = this.#page;
    const { signIn, visitor, locale, languages, scheme } = this.#given;
    await page.goto(`${this.#site.url}/`);
    await expect(page).toHaveURL(
      signIn === "required" ? `${this.#url("/sign-in")}?next=%2F` : this.#url(),
    );
    expect(await page.evaluate(() => isSecureContext)).toBe(scheme === "https");
    if (visitor === "member") {
      await page.goto(`${this.#url("/sign-up")}?next=/${locale}`);
      await fillSignUp(page, locale);
      await expect(page).toHaveURL(this.#url());
    }
    await expect(page.getByRole("link", { name: this.#words.site.otherLanguage })).toHaveCount(
      languages === "two" ? 1 : 0,
    );
  }

  async #readAndSearch(): Promise<void> {
    const page = this.#page;
    await this.#link("/course").click();
    await expect(page).toHaveURL(this.#url("/course"));
    await this.#link("/learn/why-kubernetes").click();
    await expect(page).toHaveURL(this.#url("/learn/why-kubernetes"));
    await expect(page.locator("article h2").first()).toBeVisible();
    await hydrated(page.getByRole("button", { name: this.#words.site.search }));
    await page.keyboard.press("/");
    await page.keyboard.insertText(heading[this.#given.locale]);
    await page.locator('[role="option"][href$="#three-structures"]').click();
    await expect(page).toHaveURL(`${this.#url("/learn/workqueue")}#three-structures`);
    await expect(page.locator("#three-structures")).toBeInViewport();
  }

  async #runLab(): Promise<void> {
    const page = this.#page;
    const { tools, solution, run, results } = this.#words.workspace;
    await this.#link("/labs/workqueue").click();
    await expect(page.getByRole("textbox").first()).toBeVisible();

    await press(page, tools.more);
    await page.getByRole("menuitem", { name: tools.solution }).click();
    const refusal = this.#refusal(false);
    if (!refusal) {
      if (this.#given.visitor === "member") await this.#sees(solution.recorded);
      await press(page, solution.show);
    }
    await expect(page.getByRole("dialog")).toContainText(
      refusal ?? "this.processing.delete(item);",
    );
    await page.keyboard.press("Escape");
    await expect(page.getByRole("dialog")).toHaveCount(0);

    await writeFiles(page, reference);
    await press(page, run.run);
    await this.#sees(results.allPassed);
  }

  async #submit(): Promise<void> {
    const { submit } = this.#words.workspace;
    const button = this.#page.getByRole("button", { name: submit.submit, exact: true });
    if (this.#isExport) return expect(button).toHaveCount(0);
    await button.first().click();
    await this.#sees(this.#given.visitor === "member" ? submit.passed : submit.guestTitle);
  }

  async #playMission(): Promise<void> {
    const page = this.#page;
    const { locale, visitor } = this.#given;
    const words = consoleWords[locale];
    const refusal = this.#refusal(visitor === "member");
    const notice = page.getByRole("alert").filter({ hasText: sourceWords[locale].withheld });
    await this.#openMission(bugMission);
    if (refusal) {
      const isFinal = refusal === withheld[locale].lab.never;
      await expect(notice).toContainText(isFinal ? sources[locale].student.never : refusal);
      await this.#openMission(plainMission);
      const variant = variantOf(this.#missionPart(plainMission, "mission"), seed);
      for (const line of answerFor(this.#missionPart(plainMission, "answer"), variant).solution)
        await runCommand(page, line);
    } else await this.#fixBug();
    await runCommand(page, "sleep 30");
    await this.#sees(words.missions.passed);
    await expect(notice).toHaveCount(0);
    if (!this.#isExport)
      await this.#sees(words.verification[visitor === "member" ? "passed" : "guest"]);
  }

  async #openMission(id: string): Promise<void> {
    await this.#page.goto(`${this.#url(`/missions/${id}`)}?seed=${seed}`);
    await expect(this.#page.getByRole("timer")).toHaveText(/\d:\d\d/);
  }

  async #fixBug(): Promise<void> {
    const page = this.#page;
    const { locale, references } = this.#given;
    const words = sourceWords[locale];
    await page.getByRole("tab", { name: consoleWords[locale].tabs.source }).click();
    const panel = page.getByRole("region", { name: words.title });
    async function open(part: string, file: string): Promise<Locator> {
      await panel.getByRole("combobox", { name: words.part, exact: true }).selectOption(part);
      await panel.getByRole("combobox", { name: words.file }).selectOption(file);
      return panel.getByRole("textbox", { name: words.editor(file) });
    }
    // The remix leaves this lab out, but the student may still suspect its part.
    if (references === "always")
      await expect(await open("kube-proxy", "balancer.ts")).toBeVisible();
    await (await open(lab.id, "queue.ts")).fill(reference["queue.ts"]!);
    await press(page, words.deploy);
    await this.#sees(words.deployed);
  }

  async #join(): Promise<void> {
    const { locale } = this.#given;
    await this.#page.goto(`${this.#url("/sign-up")}?next=/${locale}/labs/${lab.id}`);
    await fillSignUp(this.#page, locale, { ownsGuestWork: true });
    await this.#sees(this.#words.workspace.save.server);
    await press(this.#page, this.#words.workspace.submit.submit);
    await this.#sees(this.#words.workspace.submit.passed);
    const { map, verified } = this.#words.progress;
    await this.#page.goto(this.#url("/progress"));
    await expect(this.#page.getByRole("link", { name: `${map.built}, ${verified}` })).toBeVisible();
  }
}
