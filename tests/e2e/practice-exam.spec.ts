import { expect, type Page } from "@playwright/test";
import { assignedWords } from "@/cluster/ui/assigned/words";
import { attemptWords } from "@/cluster/ui/attempts/words";
import { consoleWords } from "@/cluster/ui/common/words";
import { diagnosisWords } from "@/cluster/ui/mission-page/diagnosis/words";
import type { PracticeSitting } from "@/cluster/ui/exam/practice/record";
import { examWords } from "@/cluster/ui/exam/words";
import type { MissionParts } from "@/lib/contract/mission";
import { answerFor, variantOf } from "@/lib/contract/mission-variant";
import { messages } from "@/lib/i18n/messages";
import * as partFailure from "@/lib/i18n/messages/part-failure";
import { expectAccessibleFromTop, expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { readLessonDaysAgo } from "./helpers/generated-question";
import { hydrated } from "./helpers/hydrated";
import { commandLine, runCommand, screenOf } from "./helpers/terminal";
import { watchForProblems } from "./helpers/watch-for-problems";
import { loadWorkFile, saveWorkFile } from "./helpers/work-file";

const [words, diagnosis, { missions, terminal }] = [
  examWords.en,
  diagnosisWords.en,
  consoleWords.en,
] as const;

const taskButton = (page: Page, number: number) =>
  page
    .getByRole("navigation", { name: words.tasks })
    .getByRole("button", { name: words.task(number) });
const screen = (page: Page) => screenOf(page).filter({ visible: true });
const timeLeft = (page: Page) => page.getByRole("timer", { name: assignedWords.en.timeLeft });

/** The test's answer key. A learner could read it in the same way. */
async function storedSitting(page: Page): Promise<PracticeSitting> {
  const read = () =>
    page.evaluate(
      () =>
        new Promise<string | undefined>((resolve) => {
          const opening = indexedDB.open("reconcile-items-guest");
          opening.onsuccess = () => {
            const all = opening.result.transaction("items").objectStore("items").getAll();
            all.onsuccess = () =>
              resolve(
                all.result.find(({ key, text }) => text && key.startsWith("practice/"))?.text,
              );
            opening.result.close();
          };
        }),
    );
  await expect.poll(read).toBeDefined();
  return JSON.parse((await read())!) as PracticeSitting;
}

/** The task that has the mission "Connection refused", with its variant's cause and commands. */
async function refusedConnection(page: Page, { tasks }: PracticeSitting) {
  const id = "connection-refused";
  const part = async <P extends keyof MissionParts>(name: P) =>
    (await (await page.request.get(`/en/missions/${id}/${name}.json`)).json()) as MissionParts[P];
  const index = tasks.findIndex(({ source }) => source === id);
  expect(index, "the exam draws the missions of the lesson that was read").not.toBe(-1);
  const variant = variantOf(await part("mission"), tasks[index]!.seed);
  const cause = variant.possibleCauses!.find((each) => each.id === variant.causes[0])!;
  return {
    number: index + 1,
    title: variant.title.en,
    label: cause.label.en,
    evidence: new RegExp(cause.evidence!),
    look: `kubectl describe service ${variant.values.app}`,
    fix: answerFor(await part("answer"), variant).solution.at(-1)!,
  };
}

test("a learner takes a practice exam, and gets its score and debriefs", async ({
  page,
  context,
  baseURL,
  newPage,
}) => {
  const problems = watchForProblems(page, baseURL ?? "");
  await page.setViewportSize({ width: 1366, height: 768 });
  await readLessonDaysAgo(page, "/en/learn/service");

  await test.step("the missions page leads to the exam, whose clock starts on request", async () => {
    await page.goto("/en/missions");
    await page.getByRole("link", { name: words.practice.invitation }).click();
    await expect(page.getByText(words.facts(5, 26, 30))).toBeVisible();
    await expectAccessibleInBothThemes(page);
    await button(page, words.start).click();
    await expect(timeLeft(page)).toHaveText(/^(30|2\d):\d\d$/);
  });
  const sitting = await storedSitting(page);
  const incident = await refusedConnection(page, sitting);
  const mission = taskButton(page, incident.number);
  /** @param number of a task that is a question */
  function answer(number: number, isRight: boolean): Promise<void> {
    const task = sitting.tasks[number - 1]!;
    if (task.kind !== "question") throw new Error(`Task ${number} is not a question.`);
    if (task.question.number) {
      const typed = `${Number(task.solution.answer) + (isRight ? 0 : 1)}`;
      return page.getByRole("textbox", { name: messages.en.lesson.quiz.typed }).fill(typed);
    }

    const { id } = task.question.options.find(
      (one) => (one.id === task.solution.answer) === isRight,
    )!;
    return page.locator(`input[type=radio][value=${id}]:visible`).check();
  }

  await test.step("a mission shows only its symptoms", async () => {
    await mission.click();
    await runCommand(page, incident.look);
    await expect(screen(page)).toContainText("TargetPort");
    await expect(mission).toContainText(words.progress.undiagnosed);
    await expect(page.getByText(incident.title, { exact: true })).toHaveCount(0);
    for (const name of [missions.hint, missions.solution])
      await expect(button(page, name)).toHaveCount(0);
    await expect(page.getByRole("link", { name: missions.lesson })).toHaveCount(0);
    await expectAccessibleInBothThemes(page);
  });

  await test.step("switching tasks keeps the output and a half-typed command", async () => {
    await commandLine(page).fill("kubectl get po");
    await taskButton(page, 3).click();
    await answer(3, true);
    await button(page, words.next).click();
    await answer(4, false);
    await expect(taskButton(page, 4)).toContainText(words.progress.done);
    await taskButton(page, 3 - incident.number).click();
    await expect(screen(page)).toContainText(terminal.welcome.slice(0, 12));
    await expect(screen(page)).not.toContainText("TargetPort");
    await mission.click();
    await expect(screen(page)).toContainText("TargetPort");
    await expect(commandLine(page)).toHaveValue("kubectl get po");
    const ids = await page.locator("[id]").evaluateAll((all) => all.map(({ id }) => id));
    expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
  });

  await test.step("a reload continues in the same task, with the same deadline", async () => {
    await page.reload();
    await expect(mission).toHaveAttribute("aria-current", "step");
    await expect(screen(page)).toContainText("TargetPort");
    await expect(commandLine(page)).toHaveValue("kubectl get po");
    await expect(taskButton(page, 3)).toContainText(words.progress.done);
    expect(await storedSitting(page)).toMatchObject({ id: sitting.id, endsAt: sitting.endsAt });
  });

  await test.step("the learner names the cause, which stops a second tab", async () => {
    const second = await context.newPage();
    await second.goto(page.url());
    await taskButton(second, incident.number).click();
    await expect(screen(second)).toContainText("TargetPort");
    await page.bringToFront();
    await button(page, diagnosis.open).click();
    await page.getByRole("radio", { name: incident.label }).check();
    await page.getByRole("radio", { name: incident.evidence }).first().check();
    await button(page, diagnosis.save).click();
    await expect(mission).toContainText(words.progress.unfinished);
    await expect(second.getByText(attemptWords.en.stops["other-tab"])).toBeVisible();
    await second.close();
  });

  await test.step("after the fix, the learner confirms the saved diagnosis", async () => {
    await runCommand(page, `${incident.fix}; sleep 20`);
    await expect(page.getByText(diagnosis.missing)).toBeVisible();
    await expect(mission).toContainText(words.progress.unfinished);
    await page.reload();
    await expect(page.getByRole("radio", { name: incident.label })).toBeChecked();
    await button(page, diagnosis.handIn).click();
    await expect(mission).toContainText(words.progress.done);
  });

  await test.step("handing in shows what is left, also on a phone", async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(timeLeft(page)).toBeInViewport();
    await button(page, words.handIn).click();
    await expect(page.getByRole("dialog")).toContainText(words.someLeft(2));
    await button(page, words.handInNow).click();
    await expect(page.getByText(words.handedIn)).toBeVisible();
  });

  await test.step("the results fit the phone", async () => {
    await expect(page.getByText(words.score(12, 26))).toBeVisible();
    await expect(page.getByRole("heading", { name: missions.debrief })).toHaveCount(2);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
      390,
    );
    await expectAccessibleFromTop(page);
  });

  await test.step("the stored exam goes to another browser in the work file, where each task is explained", async () => {
    const tab = await context.newPage();
    const file = await saveWorkFile(tab);
    const other = await newPage();
    await other.goto("/en/progress");
    await loadWorkFile(other, file);
    await expect(other.getByText("The file was loaded.")).toBeVisible();
    await tab.close();
    await other.goto("/en/practice-exam");
    await expect(other.getByText(words.score(12, 26))).toBeVisible();
    const result = (number: number) => other.getByRole("region", { name: words.task(number) });
    await expect(result(incident.number)).toContainText(incident.title);
    await expect(result(incident.number)).toContainText(words.score(10, 10));
    await expect(result(incident.number)).toContainText(diagnosis.verdicts.shown);
    await expect(other.getByRole("heading", { name: missions.debrief })).toHaveCount(2);
    await expect(result(3)).toContainText(words.score(2, 2));
    await expect(result(4)).toContainText(words.score(0, 2));
    await expect(result(5)).toContainText(words.states.unanswered);
    await other.close();
  });

  await test.step("the next exam starts empty, and ends by itself", async () => {
    await button(page, words.practice.again).click();
    await button(page, words.start).click();
    await expect(mission).toContainText(words.progress.untouched);
    await page.clock.setSystemTime((await storedSitting(page)).endsAt + 1_000);
    await expect(page.getByText(words.timeUp)).toBeVisible();
    await expect(page.getByText(words.score(0, 26))).toBeVisible();
  });
  expect(problems).toEqual([]);
});

test("a panel that cannot be loaded leaves the task and its output", async ({ page, context }) => {
  await page.goto("/en/practice-exam");
  await hydrated(button(page, words.start));
  await button(page, words.start).click();
  await runCommand(page, "kubectl get namespaces");
  await expect(screen(page)).toContainText("kube-system");
  await context.setOffline(true);
  await button(page, consoleWords.en.trace.open).click();
  await expect(page.getByText(partFailure.en.notLoaded)).toBeVisible();
  await button(page, consoleWords.en.trace.close).click();
  await expect(timeLeft(page)).toBeVisible();
  await expect(screen(page)).toContainText("kube-system");
});
