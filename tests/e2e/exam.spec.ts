import { expect } from "@playwright/test";
import { assignedWords } from "@/cluster/ui/assigned/words";
import { attemptWords } from "@/cluster/ui/attempts/words";
import { consoleWords } from "@/cluster/ui/common/words";
import { examWords } from "@/cluster/ui/exam/words";
import { timelineWords } from "@/cluster/ui/timeline/words";
import { openerWords } from "@/cluster/ui/why/opener-words";
import { en as refusals } from "@/lib/i18n/messages/exam-refusals";
import { en as withheld } from "@/lib/i18n/messages/withheld";
import { en as exams } from "@/lib/i18n/messages/class-exams";
import { en as forms } from "@/lib/i18n/messages/class-forms";
import { en as missions } from "@/lib/i18n/messages/class-missions";
import { en as plan } from "@/lib/i18n/messages/class-plan";
import { en as t } from "@/lib/i18n/messages/classes";
import { expectAccessible } from "./helpers/axe";
import { inMinutes } from "./helpers/classroom";
import { confirmDialog, follow, openDialog, press } from "./helpers/controls";
import { testWithOwnServer as test } from "./helpers/fixtures";
import { commandLine, pauseCluster, runCommand, screenOf } from "./helpers/terminal";

const words = assignedWords.en;
const sitting = examWords.en;
const title = "Deploy and expose";

test.use({ viewport: { width: 1366, height: 768 } });

test("an exam of a single mission survives a reload and a dropped connection, and the instructor replays it", async ({
  page: teacher,
  classroom,
  newPage,
}) => {
  const student = await newPage();
  async function moveExam(minutes: number): Promise<void> {
    await follow(teacher, t.nav.assignments);
    await openDialog(teacher, `${t.edit} · ${title}`);
    await teacher.getByLabel(exams.setup.opens).fill(inMinutes(minutes));
    await confirmDialog(teacher, t.save);
  }
  await classroom.enroll(student.request, "Ada");
  const answer = () => student.request.get("/en/missions/deploy/answer.json");

  await test.step("the planner offers tracks and missions", async () => {
    await teacher.goto(`/en${classroom.path}/plan`);
    await teacher.getByLabel(plan.source).selectOption("");
    await teacher.getByLabel(plan.wholeCourse).check();
    await teacher.getByLabel(plan.missions).check();
    await expect(teacher.getByLabel(`${plan.points} · ${plan.mission} · ${title}`)).toHaveValue(
      "5",
    );
    const submit = teacher.getByRole("button", { name: /^Create \d+ assignments$/ });
    const whole = await submit.innerText();
    await teacher.getByLabel(plan.source).selectOption("weekend");
    await expect(submit).not.toHaveText(whole);
  });

  await test.step("a released request sets the exam, and the mission's URL leads to it", async () => {
    await classroom.act("assign", { item: "mission:deploy", opens: inMinutes(60), timeLimit: 30 });
    await follow(teacher, t.nav.assignments);
    await follow(teacher, title);
    await openDialog(teacher, `${missions.extraTime} · Ada`);
    await teacher.getByLabel(missions.extraMinutes).fill("60");
    await confirmDialog(teacher, t.save);
    await student.goto(`/en${classroom.path}`);
    await follow(student, title);
    await expect(student.getByText(sitting.notOpen)).toBeVisible();
    await moveExam(0);
    await press(student, sitting.start);
    await expect(student.getByRole("timer", { name: words.timeLeft })).toHaveText(/^[78]\d:\d\d$/);
    await expect(student.getByRole("heading", { name: title, level: 1 })).toBeVisible();
    expect(await (await answer()).text()).toBe(withheld.examAhead);
  });

  await test.step("a reload continues the attempt, which the instructor can already replay", async () => {
    await pauseCluster(student);
    const saved = student.waitForResponse(
      (response) => response.request().postData()?.includes("apply -f") ?? false,
    );
    await runCommand(student, "kubectl apply -f guestbook.yaml");
    await saved;
    await student.reload();
    await expect(screenOf(student)).toContainText("deployment.apps/guestbook created");
    for (const name of [consoleWords.en.missions.hint, consoleWords.en.missions.solution])
      await expect(student.getByRole("button", { name })).toHaveCount(0);
    await expect(student.getByRole("region", { name: timelineWords.en.title })).toHaveCount(0);
    await expectAccessible(student);
    await follow(teacher, title);
    await follow(teacher, `${exams.tasks.results} · ${exams.task(1)}`);
    await expect(teacher.getByText(exams.tasks.states.open)).toBeVisible();
    await teacher.getByRole("link", { name: `${missions.replay} · ` }).click();
    await expect(teacher.getByText(missions.states.unfinished)).toBeVisible();
    await expect(
      teacher.locator("summary", { hasText: "kubectl apply -f guestbook.yaml" }),
    ).toBeVisible();
    await press(teacher, timelineWords.en.inspect.open);
    await expect(teacher.getByRole("group", { name: timelineWords.en.past.output })).toContainText(
      "$ kubectl apply",
    );
    await teacher.getByRole("button", { name: timelineWords.en.compare.close }).click();
  });

  await test.step("a second tab takes no commands once the first has moved on", async () => {
    const second = await student.context().newPage();
    await second.goto(student.url());
    await expect(screenOf(second)).toContainText("guestbook created");
    await runCommand(student, "kubectl get nodes");
    await expect(second.getByText(attemptWords.en.stops["other-tab"])).toBeVisible();
    await second.close();
  });

  await test.step("it is finished offline, and handed in when the connection is back", async () => {
    await student.context().setOffline(true);
    await runCommand(
      student,
      "kubectl rollout status deployment/guestbook && kubectl expose deployment guestbook --port=80 --target-port=8080 && kubectl scale deployment guestbook --replicas=5 && sleep 20",
    );
    await expect(student.getByText(consoleWords.en.missions.passed)).toBeVisible();
    await expect(student.getByText(sitting.offline)).toBeVisible();
    await student.context().setOffline(false);
    await expect(student.getByText(sitting.offline)).toHaveCount(0);
  });

  await test.step("the score is in the gradebook, and leads to the replay", async () => {
    await follow(teacher, t.nav.assignments);
    await follow(teacher, title);
    // The exam's page updates by itself when the replay has passed.
    await expect(teacher.getByRole("row", { name: /^Ada/ })).toContainText("5/5");
    await follow(teacher, t.nav.gradebook);
    await teacher.getByRole("link", { name: `${t.status.done} · 5/5` }).click();
    await press(teacher, words.replay.showAll);
    await expect(teacher.getByText("service/guestbook exposed")).toBeVisible();
    await expect(teacher.getByText(words.replay.passed)).toBeVisible();
    await teacher.getByLabel("Ask why").fill("service/guestbook");
    await press(teacher, "Ask");
    await expect(teacher.getByText(/which created service\/guestbook/)).toBeVisible();
    await expectAccessible(teacher);
    await press(teacher, openerWords.en.picture);
    await expect(teacher.getByRole("dialog").getByRole("listitem")).toContainText([
      /which created service\/guestbook/,
    ]);
    await teacher.keyboard.press("Escape");
  });

  await test.step("when the exam has ended, the cluster closes and the solution can be released", async () => {
    // An earlier end makes the pass late, so the form asks first.
    await follow(teacher, t.nav.assignments);
    await openDialog(teacher, `${t.edit} · ${title}`);
    await teacher.getByLabel(exams.setup.opens).fill(inMinutes(-120));
    await teacher.getByRole("dialog").getByRole("button", { name: t.save, exact: true }).click();
    await expect(teacher.getByRole("dialog").getByRole("alert")).toContainText(
      `Ada · ${title} · 5/5`,
    );
    await confirmDialog(teacher, forms.anyway);
    await expect(student.getByText(sitting.timeUp)).toBeVisible();
    await expect(commandLine(student)).toHaveCount(0);
    expect(await (await answer()).text()).toBe(refusals.mission + refusals.withheld);
    await follow(teacher, title);
    await openDialog(teacher, exams.solutions.release);
    await confirmDialog(teacher, exams.solutions.release);
    await expect(await answer()).toBeOK();
  });
});
