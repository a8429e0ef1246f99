import { expect, type Page } from "@playwright/test";
import { assignedWords } from "@/cluster/ui/assigned/words";
import { consoleWords } from "@/cluster/ui/common/words";
import { diagnosisWords } from "@/cluster/ui/mission-page/diagnosis/words";
import { examWords } from "@/cluster/ui/exam/words";
import type { ExamResults, ExamPaper } from "@/lib/contract/exam";
import type { PossibleCause } from "@/lib/contract/mission-diagnosis";
import { variantOf } from "@/lib/contract/mission-variant";
import { en as words } from "@/lib/i18n/messages/class-exams";
import { en as missions } from "@/lib/i18n/messages/class-missions";
import { en as t } from "@/lib/i18n/messages/classes";
import { post } from "./helpers/api";
import { expectAccessible, expectAccessibleFromTop } from "./helpers/axe";
import { inMinutes } from "./helpers/classroom";
import { button, confirmDialog, follow, openDialog, press, rowOf } from "./helpers/controls";
import { createTestWithServerPerFile } from "./helpers/server-per-file";
import { runCommand } from "./helpers/terminal";
import { expectWholeNumbersBelow } from "./helpers/whole-numbers";

const test = createTestWithServerPerFile();
const sitting = examWords.en;
const diagnosis = diagnosisWords.en;
const { setup, students } = words;
const title = "Midterm";
const missionTitle = "Connection refused";
const laptop = { width: 1366, height: 768 };
const field = (page: Page, label: string) => page.getByLabel(label, { exact: true });

test.use({ viewport: laptop });

/** Fixes the mission `connection-refused` in the open task, and names its cause with evidence. */
async function solveFirstTask(student: Page, api: string): Promise<PossibleCause> {
  await runCommand(student, "kubectl describe services", "Events:");

  const [task] = (await post<ExamPaper>(student.request, api, {})).tasks;
  if (task?.kind !== "mission") throw new Error("The first task is not a mission.");
  const { seed } = await post<{ seed: number }>(student.request, `${api}/tasks/${task.id}`, {});
  const { causes, values, possibleCauses } = variantOf(task.mission, seed);
  const cause = possibleCauses!.find(({ id }) => id === causes[0])!;
  await runCommand(
    student,
    `kubectl patch service ${values.app} --type=merge -p '{"spec":{"selector":{"team":"${values.team}"},"ports":[{"port":80,"targetPort":8080}]}}'`,
  );
  await expect(student.getByText(diagnosis.missing)).toBeVisible();
  await student.reload();
  await expect(student.getByText(diagnosis.missing)).toBeVisible();

  const panel = student.getByRole("region", { name: diagnosis.title });
  await panel.getByRole("radio", { name: cause.label.en }).press("Space");
  const search = panel.getByLabel(diagnosis.search);
  await search.fill(cause.id === "selector" ? "team=" : "TargetPort");
  await search.press("Tab");
  await expect(panel.getByRole("combobox")).toBeFocused();
  const lines = panel.getByRole("radiogroup", { name: diagnosis.lines });
  await lines.getByRole("radio", { name: new RegExp(cause.evidence!) }).press("Space");
  await expectAccessible(panel);
  await button(panel, diagnosis.handIn).press("Enter");
  await expect(panel.getByRole("heading")).toBeFocused();
  await expect(student.getByText(consoleWords.en.missions.passed)).toBeVisible();
  await expect(student.getByText(sitting.saved, { exact: true })).toBeVisible();
  return cause;
}

test("an instructor sets up an exam, supervises it, reads the results and drops a task", async ({
  page: teacher,
  request: absentee,
  classroom,
  newPage,
}) => {
  const student = await newPage();
  const base = classroom.path;
  const examHeading = teacher.getByRole("heading", { name: title, exact: true });
  const ada = rowOf(teacher, "Ada");
  async function saveWithOpening(minutes: number): Promise<void> {
    await field(teacher, setup.opens).fill(inMinutes(minutes));
    await press(teacher, t.save);
    await expect(examHeading).toBeVisible();
  }
  await classroom.enroll(student.request, "Ada");
  await classroom.enroll(absentee, "Linus");

  await test.step("it takes at most ten actions from the class's page", async () => {
    await teacher.goto(`/en${base}`);
    const actions = [
      () => follow(teacher, t.nav.assignments),
      () => follow(teacher, setup.title),
      () => field(teacher, setup.name).fill(title),
      () => field(teacher, setup.opens).fill(inMinutes(60)),
      () => teacher.getByLabel(setup.closes).fill(inMinutes(240)),
      () => teacher.getByRole("checkbox", { name: /^The node \d/ }).check(),
      () => press(teacher, setup.submit),
    ];
    for (const action of actions) await action();
    await expect(examHeading).toBeVisible();
    await expect(teacher.getByText(words.size(4, 100))).toBeVisible();
    await expect(teacher.getByText(words.times.ownClock)).toBeVisible();
    expect(actions.length).toBeLessThanOrEqual(10);
  });
  const examUrl = teacher.url();
  const api = new URL(examUrl).pathname.replace(/^\/en/, "/api");

  await test.step("the instructor tries it before it opens, and then narrows a pool", async () => {
    await follow(teacher, words.trial);
    await press(teacher, sitting.start);
    const tasks = teacher.getByRole("navigation", { name: sitting.tasks });
    await expect(tasks.getByRole("button")).toHaveCount(4);
    await student.goto(`/en${base}`);
    await follow(student, title);
    await expect(student.getByText(sitting.notOpen)).toBeVisible();

    await teacher.goto(`${examUrl}/edit`);
    const first = teacher.getByRole("group", { name: words.task(1) });
    await expect(first.getByLabel(setup.pointsEach)).toBeEnabled();
    await first.locator("summary").click();
    await expect(first.getByLabel(setup.search)).toBeVisible();
    for (const entry of await first.getByRole("checkbox").all()) await entry.uncheck();
    await expect(first.getByText(setup.emptyPool)).toBeVisible();
    await first.getByRole("checkbox", { name: missionTitle }).check();
    await expectAccessibleFromTop(teacher);
    await teacher.getByLabel(setup.closes).fill("");
    await saveWithOpening(0);
    await expect(teacher.getByText(words.times.sharedClock)).toBeVisible();
  });

  await test.step("the student starts with the projected room code", async () => {
    await expect(ada).toContainText(students.attendance.absent);
    const opening = teacher.context().waitForEvent("page");
    await follow(teacher, `${words.code.project} · ${words.times.everyone}`);
    const projector = await opening;
    const code = await projector.getByText(/^[0-9A-Z]{6}$/).innerText();
    await expect(projector.getByRole("main")).not.toContainText("Linus");
    await expect(teacher.getByText(code)).toHaveCount(0);
    await projector.close();
    expect(await (await student.request.get(examUrl)).text()).not.toContain(code);
    await student.getByLabel(sitting.roomCode).fill(code);
    await press(student, sitting.start);
    await expect(ada).toContainText(students.attendance.working);
    await expect(student.getByText(missionTitle, { exact: true })).toHaveCount(0);
  });

  await test.step("the staff's pages are closed to the student", async () => {
    const hrefOf = async (name: string) =>
      (await teacher.getByRole("link", { name }).getAttribute("href"))!;
    const own = await student.request.get(await hrefOf(`${words.results.paper} · Ada`));
    expect(await own.text()).not.toContain(missionTitle);
    const urls = [
      `/en${base}/exams/new`,
      `${examUrl}/edit`,
      await hrefOf(`${words.tasks.results} · ${words.task(1)}`),
    ];
    for (const url of urls) expect((await student.request.get(url)).status(), url).toBe(404);
  });

  const cause =
    await test.step("on a phone, a fix waits for its cause, which is named by keyboard", async () => {
      await student.setViewportSize({ width: 390, height: 844 });
      const named = await solveFirstTask(student, api);
      await student.setViewportSize(laptop);
      return named;
    });

  await test.step("an answer from a closed page is sent with the next visit to any page", async () => {
    const url = student.url();
    const tasks = student.getByRole("navigation", { name: sitting.tasks });
    const answers = async () =>
      Object.keys((await (await student.request.get(api)).json()).answers);
    await student.goto("about:blank");
    // A page that navigates away while Playwright keeps it offline can still send a request.
    const tab = await student.context().newPage();
    await tab.route(`**${api}`, (route) =>
      route.request().method() === "PUT" ? route.abort() : route.continue(),
    );
    await tab.goto(url);
    await tab.getByRole("button", { name: sitting.task(3) }).click();
    await tab.getByRole("radio").last().check();
    await expect(tab.getByText(sitting.offline)).toBeVisible();
    await tab.close();
    expect(await answers()).toEqual([]);
    await student.goto("/en/about");
    await expect.poll(answers).toHaveLength(1);
    await student.goto(url);
    await expect(tasks).toBeVisible();
  });

  await test.step("the instructor sees that the student is offline, and gives extra time", async () => {
    await student.context().setOffline(true);
    const tasks = student.getByRole("navigation", { name: sitting.tasks });
    await tasks.getByRole("button", { name: sitting.task(3) }).click();
    await student.getByRole("radio").first().check();
    await expect(ada).toContainText(students.attendance.offline);
    await expectAccessibleFromTop(teacher);
    await follow(teacher, `${students.attendance.offline} · 1`);
    await expect(rowOf(teacher, "Linus")).toHaveCount(0);
    await openDialog(teacher, `${missions.extraTime} · Ada`);
    await teacher.getByLabel(missions.extraMinutes).fill("60");
    await confirmDialog(teacher, t.save);
    await expect(ada).toContainText(missions.extra(60));
    await follow(teacher, `${t.table.everyone} · 2`);

    await student.context().setOffline(false);
    const timer = student.getByRole("timer", { name: assignedWords.en.timeLeft });
    await expect(timer).toHaveText(/^1\d\d:\d\d$/);
    await press(student, sitting.handIn);
    await press(student, sitting.handInNow);
    await expect(student.getByText(sitting.allReceived)).toBeVisible();
    await expect(ada).toContainText(students.handedIn);
  });

  await test.step("the tasks are locked, but the times can change", async () => {
    await follow(teacher, t.edit);
    await expect(teacher.getByText(setup.locked)).toBeVisible();
    // With the extra time, Ada's exam closes at the end of this minute.
    await saveWithOpening(-120);
  });

  await test.step("a task's results have the named cause and the replay", async () => {
    await follow(teacher, `${words.tasks.results} · ${words.task(1)}`);
    await expect(ada).toContainText("40/40");
    await expect(ada.getByRole("cell").nth(0)).toContainText(cause.label.en);
    await expect(ada.getByRole("cell").nth(1)).toContainText(cause.label.en);
    await expect(ada).toContainText(diagnosis.verdicts.shown);
    await expectAccessibleFromTop(teacher);
    await follow(teacher, `${missions.replay} · Ada`);
    await expect(
      teacher.locator("summary", { hasText: "kubectl describe services" }).first(),
    ).toBeVisible();
    await follow(teacher, title);
    await follow(teacher, `${words.results.paper} · Ada`);
    const question = teacher.getByRole("region", { name: words.task(3), exact: true });
    await expect(question.getByRole("radio").first()).toBeChecked();
    await follow(teacher, title);
  });

  await test.step("dropping a task lowers the maximum for the student and in the gradebook", async () => {
    await openDialog(teacher, words.solutions.release);
    await confirmDialog(teacher, words.solutions.release);
    await expect(rowOf(teacher, missionTitle)).toContainText("100%");
    await expect(student.getByText(/^\d+ of 100 points$/)).toBeVisible();
    const review = (await (await student.request.get(`${api}/review`)).json()) as ExamResults;
    const question = review.tasks[2];
    const score = question?.kind === "question" && question.solution.answer === "a" ? 50 : 40;
    await expect(ada).toContainText(`${score}/100`);
    await openDialog(teacher, `${words.tasks.drop} · ${words.task(2)}`);
    await confirmDialog(teacher, words.tasks.drop);
    await expect(rowOf(teacher, words.task(2))).toContainText(words.tasks.dropped);
    await expect(ada).toContainText(`${score}/60`);
    await student.reload();
    await expect(student.getByText(sitting.score(score, 60))).toBeVisible();
    await follow(teacher, t.nav.gradebook);
    const cell = teacher.getByRole("link", { name: `${t.status.done} · ${score}/60` });
    await expect(cell).toBeVisible();
  });

  await test.step("one task's score is set", async () => {
    await teacher.goto(examUrl);
    await follow(teacher, `${words.tasks.results} · ${words.task(1)}`);
    await openDialog(teacher, `${words.taskScore.set} · Ada · ${words.task(1)}`);
    await teacher.getByRole("dialog").getByLabel(t.work.score).fill("32,5");
    await confirmDialog(teacher, t.save);
    await expect(ada).toContainText(`32.5/40 · ${words.taskScore.isSet}`);
  });

  await test.step("no table cuts a number on a phone", async () => {
    const tab = await teacher.context().newPage();
    const { pathname } = new URL(examUrl);
    const kinds = await expectWholeNumbersBelow(tab, pathname.replace(/^\/en/, ""));
    expect(kinds).toEqual(expect.arrayContaining(["", "/tasks/*"]));
    await tab.close();
  });

  await test.step("the student who missed it gets a make-up with its own room code", async () => {
    await teacher.goto(examUrl);
    const linus = rowOf(teacher, "Linus");
    await expect(linus).toContainText(students.attendance.missed);
    const closes = inMinutes(120);
    await openDialog(teacher, `${words.makeUp.title} · Linus`);
    await field(teacher, setup.opens).fill(inMinutes(0));
    await teacher.getByLabel(setup.closes).fill(closes);
    await confirmDialog(teacher, t.save);
    const roomCode = await linus.locator("code").innerText();
    await openDialog(teacher, `${missions.extraTime} · Linus`);
    await teacher.getByLabel(missions.extraMinutes).fill("15");
    await confirmDialog(teacher, t.save);
    // The extra time must not move the closing time that the form would save again.
    await openDialog(teacher, `${words.makeUp.title} · Linus`);
    await expect(teacher.getByLabel(setup.closes)).toHaveValue(closes);
    await teacher.keyboard.press("Escape");
    const paper = await post<ExamPaper>(absentee, api, { roomCode });
    expect(paper.standing).toMatchObject({ kind: "make-up", taskCount: 3, points: 60 });
    await expect(linus).toContainText(students.attendance.working);
  });
});

test("a class of labs gets an exam of questions, which the instructor searches, previews and picks", async ({
  page: teacher,
  classroom,
  newPage,
}) => {
  const student = await newPage();
  await classroom.enroll(student.request, "Ada");
  const assignments = [
    { item: "lab:workqueue", due: inMinutes(-120) },
    { item: "lab:admission-chain:chain,matching,policy" },
    { item: "mission:deploy", due: inMinutes(600) },
  ];
  await classroom.act("assign-many", { assignments });
  const pools = teacher.getByRole("main").locator("summary");
  const search = teacher.getByLabel(setup.search);
  const dialog = teacher.getByRole("dialog");
  const prompt = /^A validating webhook for secrets/;
  const answer = "It works, as long as authorization allows it.";

  await test.step("it starts with questions on each lesson that is done", async () => {
    const response = await teacher.goto(`/en${classroom.path}/exams/new`);
    expect(await response!.text()).not.toContain(answer);
    await field(teacher, setup.opens).fill(inMinutes(0));
    await teacher.getByLabel(setup.needsRoomCode).uncheck();
    await expect(teacher.getByText(setup.noMissions)).toBeVisible();
    await expect(pools).toHaveText([/admission/i, /work queue/i]);
    await expect(teacher.getByText(setup.duration(21))).toBeVisible();
  });

  await test.step("a quiz's question is found by its Chinese text, and picked in its preview", async () => {
    await press(teacher, setup.removeAll);
    await press(teacher, setup.add.question);
    await pools.click();
    // The new pool starts with both lessons' generated questions, of which only one stays.
    await expect(teacher.getByRole("checkbox", { name: /^Idle workers/ })).toBeChecked();
    for (const all of await teacher.getByLabel(/^All of “/).all()) {
      await all.check();
      await all.uncheck();
    }
    await teacher.getByRole("checkbox", { name: /^Idle workers/ }).check();
    await search.fill("准入控制 验证型webhook 一律拒绝");
    await search.press("Enter");
    await expect(teacher.getByText(setup.matches(1))).toBeVisible();
    const preview = teacher.getByRole("button", { name: setup.preview.open });
    await preview.press("Enter");
    await expect(dialog.getByRole("radio", { name: answer })).toBeChecked();
    await expectAccessible(dialog);
    await dialog.getByLabel(setup.preview.select).check();
    await teacher.keyboard.press("Escape");
    await expect(preview).toBeFocused();
  });

  await test.step("a generated question is found by a sample, and another search keeps the pick", async () => {
    await search.fill("idle workers until it blocks");
    await teacher.getByRole("button", { name: `${setup.preview.open} · Idle workers` }).click();
    const sample = await dialog.getByRole("table").innerText();
    await button(dialog, setup.preview.another).click();
    await expect(dialog.getByRole("table")).not.toHaveText(sample, { useInnerText: true });
    await teacher.keyboard.press("Escape");
    await teacher.getByLabel(/^All found in/).uncheck();
    await search.clear();
    await expect(teacher.getByRole("checkbox", { name: prompt })).toBeChecked();
    await expect(pools).toContainText(setup.pool(1, 1));
    await expectAccessibleFromTop(teacher);
    await press(teacher, setup.submit);
    await expect(teacher.getByText(words.times.sharedClock)).toBeVisible();
  });

  await test.step("the student gets that question", async () => {
    await student.goto(teacher.url());
    await press(student, sitting.start);
    const question = student.getByRole("group", { name: prompt });
    await question.getByRole("radio", { name: answer }).check();
    await expect(student.getByText(sitting.saved, { exact: true })).toBeVisible();
  });
});

test("the first track's labs fill an hour, and the results name the questions and the mistakes", async ({
  page: teacher,
  request: student,
  classroom,
}) => {
  await classroom.enroll(student, "Ada");
  const labs = [
    "reconcile-loop",
    "workqueue",
    "informer:reflector,failures",
    "scheduler",
    "admission-chain",
    "raft-election",
    "raft-log",
  ];
  const done = labs.map((lab) => ({ item: `lab:${lab}`, due: inMinutes(-600) }));
  const later = { item: "lab:informer:queue,store", due: inMinutes(600) };
  await classroom.act("assign-many", { assignments: [...done, later] });

  await teacher.goto(`/en${classroom.path}/exams/new`);
  await field(teacher, setup.opens).fill(inMinutes(0));
  await teacher.getByLabel(setup.needsRoomCode).uncheck();
  await expect(teacher.getByText(`${words.size(20, 200)} · ${setup.duration(60)}`)).toBeVisible();
  await press(teacher, setup.submit);
  await expect(teacher.getByText(words.times.sharedClock)).toBeVisible();

  const examUrl = teacher.url();
  const api = examUrl.replace("/en/", "/api/");
  const { tasks, standing } = await post<ExamPaper>(student, api, {});
  const answers = tasks.map(({ id }) => ({ taskId: id, option: "a", answeredAt: Date.now() }));
  await expect(
    await student.put(api, { data: { sittingId: standing.sittingId, answers } }),
  ).toBeOK();
  await teacher.goto(`${examUrl}/edit`);
  await field(teacher, setup.opens).fill(inMinutes(-120));
  await press(teacher, t.save);

  const results = teacher.getByRole("table").filter({ hasText: words.results.choices });
  await expect(results).toContainText("Reconciling after missed events");
  await expect(results).not.toContainText("next-reconcile");
  await expect(results).toContainText(words.results.commonMistakes);
  await expectAccessibleFromTop(teacher);
});

test("“Next task” covers no option in any window, and follows the last one", async ({
  classroom,
  newPage,
}) => {
  const student = await newPage();
  await classroom.enroll(student.request, "Ada");
  const tasks = [{ kind: "question", count: 3, points: 2, pool: ["retry-delay"] }];
  const exam = { title, timeLimit: 60, times: [{ opens: inMinutes(-1) }], tasks };
  const { id } = await classroom.act<{ id: string }>("save-exam", exam);
  await student.goto(`/en${classroom.path}/exams/${id}/sit`);
  await press(student, sitting.start);
  const next = button(student, sitting.next);
  await next.click();

  await student.getByRole("radio").first().check();

  // Two laptops, one at 200% zoom, and a phone that is upright and on its side.
  for (const [width, height] of [
    [1280, 800],
    [1366, 650],
    [683, 325],
    [390, 560],
    [560, 320],
  ] as const) {
    await student.setViewportSize({ width, height });
    await student.getByRole("heading", { level: 1 }).focus();
    const option = (await student.getByRole("radio").last().boundingBox())!;
    expect(option.y + option.height).toBeLessThan((await next.boundingBox())!.y);

    await student.getByRole("radio").first().focus();
    await student.keyboard.press("Tab");
    await student.keyboard.press("Tab");
    await expect(next).toBeFocused();
    await expect(next).toBeInViewport();
  }
});
