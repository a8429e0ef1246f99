import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import workqueue from "@/labs/workqueue/lab";
import { en as plan } from "@/lib/i18n/messages/class-plan";
import { en as t } from "@/lib/i18n/messages/class-syllabus";
import { expectAccessibleFromTop } from "./helpers/axe";
import { press } from "./helpers/controls";
import { testWithOwnServer as test } from "./helpers/fixtures";

const title = workqueue.title.en;

test("an instructor adapts the sample syllabus in a file, and assigns it", async ({
  page,
  classroom,
}) => {
  const points = page.getByLabel(`${plan.points} · ${title}`, { exact: true });
  const refusal = page.getByRole("alert").filter({ hasText: t.refused("fall.yaml") });
  async function upload(text: string): Promise<void> {
    const input = page.getByLabel(t.load);
    await expect(input).toBeEnabled();
    await input.setInputFiles({
      name: "fall.yaml",
      mimeType: "text/yaml",
      buffer: Buffer.from(text),
    });
  }
  await page.goto(`/en${classroom.path}/plan`);

  const saved = await test.step("the sample is edited and saved", async () => {
    await page.getByLabel(plan.source).selectOption({ label: t.option(t.sample, 12) });
    await expect(page.getByRole("rowheader", { name: /^Week \d+ · / })).toHaveCount(12);
    await expect(page.getByText(t.missing)).toHaveCount(0);
    await points.fill("77");
    const [download] = await Promise.all([page.waitForEvent("download"), press(page, t.save)]);
    return readFileSync(await download.path(), "utf8");
  });

  await test.step("a bad file is refused with its line, and an unknown id is named", async () => {
    await page.reload();
    await upload(saved.replace("topic:", "topik:"));
    await expect(refusal).toContainText("Line 2: There is no field “topik”");
    await upload(saved.replace("lesson: etcd", "lesson: etdc"));
    await expect(page.getByText("Week 2: lesson “etdc” (did you mean “etcd”?)")).toBeVisible();
    await expect(refusal).toHaveCount(0);
    await expectAccessibleFromTop(page);
  });

  await test.step("the corrected file becomes the term's assignments", async () => {
    await upload(saved);
    await expect(page.getByText(t.missing)).toHaveCount(0);
    await expect(points).toHaveValue("77");
    await page.getByLabel(plan.start).fill("2099-01-05");
    await page.getByRole("button", { name: /^Create \d+ assignments$/ }).click();
    await expect(page).toHaveURL(/\/assignments$/);
    const row = page.getByRole("row").filter({ hasText: title }).filter({ hasText: "77" });
    await expect(row).toContainText("Feb 1, 2099");
  });
});
