import path from "node:path";
import { expect, type Page } from "@playwright/test";
import definition from "@/labs/gpus/lab";
import { dayWords } from "@/labs/gpus/view/day-words";
import { messages } from "@/lib/i18n/messages";
import { en as words } from "@/lib/i18n/messages/score";
import { labSources } from "@/lib/lab-folder/sources";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { follow, press } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { listStages } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";
import { expectWholeNumbers } from "./helpers/whole-numbers";

const { solution } = labSources(path.join(import.meta.dirname, "../../labs/gpus"), definition);
const { workspace } = messages.en;

test.use({ viewport: { width: 1366, height: 768 } });

const problemOn = (page: Page) => page.getByRole("region", { name: /^Open problem/ });
/** The total in one row of the score's table. */
const totalOn = (page: Page, design: string) =>
  problemOn(page).getByRole("row").filter({ hasText: design }).getByRole("cell").first();

test("a student scores and submits the open problem, and only the staff see the class's scores", async ({
  page: teacher,
  classroom,
  newPage,
}) => {
  const student = await newPage();
  const problem = problemOn(student);
  const editor = student.getByRole("textbox", { name: "policy.ts" });
  await classroom.act("assign", { item: "lab:gpus" });
  await classroom.enroll(student.request, "Ada");

  await test.step("the starter scores the same as the first baseline", async () => {
    await preferPlainEditor(student);
    await student.goto("/en/labs/gpus");
    await (await listStages(student)).last().click();
    await expect(student.getByRole("heading", { name: /^Open problem ·/ })).toBeVisible();
    await expect(editor).toBeVisible();
    await press(student, workspace.run.run);
    await expect(totalOn(student, words.own)).toHaveText(/^\d+\.\d$/);
    await expect(totalOn(student, "In order")).toHaveText(
      await totalOn(student, words.own).innerText(),
    );
  });

  await test.step("an impossible action is explained", async () => {
    await editor.fill("export const decide = () => [{ preempt: 7 }];");
    await press(student, workspace.run.run);
    await expect(problem).toContainText("preempted job 7");
    await expect(problem).toContainText(words.noScore);
  });

  await test.step("a better policy leads, and each row has its picture", async () => {
    await editor.fill(solution["policy.ts"]!);
    await press(student, workspace.run.run);
    await expect(problem).toContainText(/\+\d+\.\d against the best baseline/);
    await expect(problem).toContainText(words.here(1));
    await expect(problem.getByRole("img", { name: dayWords.en.gpusLabel })).toBeVisible();
    await problem.getByRole("radio", { name: "Fair share" }).check();
    await expect(problem).toContainText(dayWords.en.caption("Fair share"));
    await expectAccessibleInBothThemes(student);
  });

  const total =
    await test.step("the server scores another seed, which the browser can repeat", async () => {
      await press(student, workspace.submit.submit);
      await expect(problem).toContainText("Scored by the server");
      const seed = Number(/on seed (\d+)/.exec(await problem.innerText())?.[1]);
      const scored = await totalOn(student, words.own).innerText();
      expect(seed).toBeGreaterThan(1);
      await press(student, words.repeat);
      await expect(problem).toContainText(words.here(seed));
      await expect(totalOn(student, words.own)).toHaveText(scored);
      return scored;
    });

  await test.step("the instructor sees that score and its picture, also on a phone", async () => {
    await teacher.goto(`/en${classroom.path}/assignments`);
    await follow(teacher, words.class.title);
    await expect(teacher).toHaveURL(/\/scores$/);
    const row = teacher.getByRole("row").filter({ hasText: "Ada" });
    await expect(row.getByRole("cell").first()).toHaveText(total);
    await expectWholeNumbers(teacher);
    expect((await student.request.get(teacher.url())).status()).toBe(404);
    await row.getByRole("link", { name: "Ada" }).click();
    await teacher.setViewportSize({ width: 390, height: 844 });
    await expect(totalOn(teacher, words.own)).toHaveText(total);
    await expectWholeNumbers(teacher);
    await expectWholeNumbers(student);
    const picture = teacher.getByRole("img", { name: dayWords.en.gpusLabel });
    await expect(picture).toBeVisible();
    const { x, width } = (await picture.boundingBox())!;
    expect(x + width).toBeLessThanOrEqual(390);
  });
});
