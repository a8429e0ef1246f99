import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, type Page } from "@playwright/test";
import { parse } from "yaml";
import { consoleWords } from "@/cluster/ui/common/words";
import { timelineWords } from "@/cluster/ui/timeline/words";
import { openerWords } from "@/cluster/ui/why/opener-words";
import { mostBranches } from "@/lib/contract/saved-attempt";
import { root } from "@/scripts/launcher/root.mjs";
import { button } from "../helpers/controls";
import { test } from "../helpers/fixtures";
import { commandLine, pauseCluster, runCommand, screenOf } from "../helpers/terminal";
import { stepThrough } from "./trace";
import { type Actions, chosenWalks, pick, pickVisible, walk } from "./walk";

const words = consoleWords.en;
const timeline = timelineWords.en;

const commands = [
  "kubectl get pods -A -o wide",
  "kubectl create deployment walk --image=web",
  "kubectl scale deployment --all --replicas=3",
  "kubectl delete pods --all --wait=false",
  "kubectl cordon n1",
  "kubectl get nothing",
  "sleep 10",
];

/**
 * A student at a cluster. Each command appends its number to a shell variable, which therefore
 * tells which commands the cluster on the page has run.
 */
class ClusterWalker {
  /** The variable's value in the original run, and then in each branch. */
  histories = [""];
  /** The index of the run on the page. */
  shown = 0;
  readonly page: Page;
  readonly isMission: boolean;
  #count = 0;

  constructor(page: Page, isMission: boolean) {
    this.page = page;
    this.isMission = isMission;
  }

  get slider() {
    return this.page.getByRole("slider", { name: timeline.slider });
  }

  async run(command: string): Promise<void> {
    const number = ++this.#count;
    const isInPast = (await this.slider.getAttribute("aria-valuetext")) !== timeline.now;
    const printed = new RegExp(`\\[([\\d,]*)\\] before ${number}\\.`);
    const line = `${command}; echo "[$ran] before ${number}."; ran="$ran""${number},"`;
    await runCommand(this.page, line, printed);
    const history = printed.exec((await screenOf(this.page).textContent())!)![1]!;
    const parent = this.histories[this.shown]!;
    expect(history).toBe(isInPast ? parent.slice(0, history.length) : parent);
    if (isInPast) this.shown = this.histories.length;
    this.histories[this.shown] = `${history}${number},`;
  }

  /** The page comes back with the original run, whose last command the Up key recalls. */
  async resumeAfter(leaveAndReturn: () => Promise<unknown>): Promise<void> {
    await leaveAndReturn();
    await pauseCluster(this.page);
    this.shown = 0;
    const last = this.histories[0]!.split(",").at(-2);
    await commandLine(this.page).press("ArrowUp");
    await expect(commandLine(this.page)).toHaveValue(last ? new RegExp(`before ${last}\\.`) : "");
  }

  async rewind(choice: number): Promise<void> {
    await this.slider.press(pick(["Home", "PageUp"], choice));
    await this.reveal();
    await expect(this.slider).not.toHaveAttribute("aria-valuetext", timeline.now);
  }

  /** In an unsolved mission, a tool that could give the cause away asks first. */
  async reveal(): Promise<void> {
    const anyway = button(this.page, "Show it anyway");
    if (await anyway.isVisible()) await anyway.click();
    await expect(anyway).toHaveCount(0);
  }

  async closeDialog(): Promise<void> {
    const dialog = this.page.getByRole("dialog");
    await button(dialog, "Close").first().click();
    await expect(dialog).toHaveCount(0);
  }

  async check(): Promise<void> {
    const { page, histories, shown } = this;
    await expect(page.getByRole("timer", { name: words.clock.label })).toHaveText(/\d:\d\d/);
    const { late, broken, threw } = words.failure;
    for (const text of [late, broken, threw]) await expect(page.getByText(text)).toHaveCount(0);
    await expect(runsOf(page)).toHaveCount(histories.length > 1 ? histories.length : 0);
    if (histories.length > 1)
      await expect(runsOf(page).nth(shown)).toHaveAttribute("aria-pressed", "true");
  }
}

const runsOf = (page: Page) => page.getByRole("group", { name: timeline.runs }).getByRole("button");

async function command(student: ClusterWalker, choice: number): Promise<string> {
  await student.run(pick(commands, choice));
  return pick(commands, choice);
}

const actions: Actions<ClusterWalker> = {
  command: [5, command],
  "pause or resume": [
    1,
    ({ page }) => button(page, words.clock.pause).or(button(page, words.clock.run)).click(),
  ],
  why: [
    2,
    async (student, choice) => {
      const { page } = student;
      await page.getByRole("tab", { name: words.tabs.cluster }).click();
      const object = await pickVisible(page.locator("button[title^='why ']"), choice);
      if (!object) return false;
      // A pod can leave the drawing at any time, so the walk doesn't wait for it to hold still.
      const [question] = await object.evaluateAll((found: HTMLElement[]) =>
        found.map((one) => (one.click(), one.title)),
      );
      if (!question) return false;
      await student.reveal();
      await student.closeDialog();
      await student.run(question);
      const picture = button(page, openerWords.en.picture);
      if (await picture.isVisible()) await picture.click().then(() => student.closeDialog());
      return question;
    },
  ],
  "open the trace": [
    1,
    async (student, choice) => {
      await button(student.page, words.trace.open).click();
      const keys = await stepThrough(student.page.locator("[role=slider][data-compact]"), choice);
      await student.closeDialog();
      return keys;
    },
  ],
  "rewind and return": [
    1,
    async (student, choice) => {
      if (!student.histories[student.shown]) return false;
      await student.rewind(choice);
      await button(student.page, timeline.backToNow).click();
    },
  ],
  branch: [
    2,
    async (student, choice) => {
      const { histories, shown } = student;
      if (!histories[shown] || histories.length > mostBranches) return false;
      await student.rewind(choice);
      return command(student, choice);
    },
  ],
  "show another run": [
    2,
    async (student, choice) => {
      if (student.histories.length === 1) return false;
      student.shown = choice % student.histories.length;
      await runsOf(student.page).nth(student.shown).click();
      await student.reveal();
      return `${student.shown}`;
    },
  ],
  "start over": [
    1,
    async (student) => {
      const { page, isMission } = student;
      if (student.shown > 0) await runsOf(page).first().click();
      await button(page, isMission ? words.missions.again : words.reset)
        .first()
        .click();
      Object.assign(student, { histories: [""], shown: 0 });
    },
  ],
  reload: [1, (student) => student.resumeAfter(() => student.page.reload())],
  "leave and go back": [
    1,
    (student) =>
      student.resumeAfter(async () => {
        const { page } = student;
        await page.getByRole("link", { name: words.missions.all }).first().click();
        await page.waitForURL("**/missions");
        await page.goBack();
      }),
  ],
  "change the language twice": [
    1,
    (student) =>
      student.resumeAfter(async () => {
        const { page } = student;
        await page.getByRole("banner").getByRole("link", { name: "中文" }).click();
        await expect(page.getByRole("timer", { name: consoleWords.zh.clock.label })).toHaveText(
          /\d:\d\d/,
        );
        await page.getByRole("banner").getByRole("link", { name: "English" }).click();
      }),
  ],
};

const content = path.join(root, "content");

/** A try-it has no page of its own. */
function hasPage(file: string): boolean {
  const { kind } = parse(readFileSync(path.join(content, file), "utf8")) as { kind?: string };
  return kind !== "try-it";
}

const missions = readdirSync(content, { recursive: true, encoding: "utf8" })
  .filter((file) => path.basename(file) === "mission.yaml" && hasPage(file))
  .map((file) => path.basename(path.dirname(file)))
  .sort();

const fixed = { cluster: 1, "connection-refused": 2 };

for (const [id, seed] of chosenWalks(fixed, ["cluster", ...missions])) {
  test(`a random walk at the terminal of ${id}, seed ${seed}`, ({ newPage }) =>
    walk({
      seed,
      length: id === "cluster" ? 18 : 13,
      actions,
      newPage: () => newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: "reduce" }),
      async open(page) {
        const isMission = id !== "cluster";
        await page.addInitScript(
          () => window === top && localStorage.setItem("reconcile.all-controls", "true"),
        );
        await page.goto(isMission ? `/en/missions/${id}?seed=${seed}` : "/en/labs/cluster");
        await pauseCluster(page);
        return new ClusterWalker(page, isMission);
      },
    }));
}
