import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { assignedWords } from "@/cluster/ui/assigned/words";
import { consoleWords } from "@/cluster/ui/common/words";
import { sourceWords } from "@/cluster/ui/source/words";
import lab from "@/labs/workqueue/lab";
import { en as t } from "@/lib/i18n/messages/classes";
import { en as sources } from "@/lib/i18n/messages/mission-sources";
import { en as withheld } from "@/lib/i18n/messages/withheld";
import { en as items } from "@/lib/i18n/messages/work-items";
import { submit } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { confirmDialog, openDialog, press } from "./helpers/controls";
import { testWithOwnServer as test } from "./helpers/fixtures";
import { referenceOf } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";
import { saveWorkFile } from "./helpers/work-file";

const source = sourceWords.en;
const reference = referenceOf(lab.id);

test.use({ settings: { REFERENCES: "after-pass" } });

test("everybody is told that a mission's source is withheld, until the student can fix it", async ({
  page: teacher,
  classroom,
  newPage,
}) => {
  const student = await newPage();
  const dialog = teacher.getByRole("dialog");
  const notice = student.getByRole("alert").filter({ hasText: source.withheld });
  await classroom.enroll(student.request, "Ada");

  await test.step("the admin's settings and the assignments warn", async () => {
    await teacher.goto("/en/admin/settings");
    await expect(teacher.getByText(/only after a pass.*Scaling has no effect/)).toBeVisible();
    await classroom.act("assign", { item: "lab:workqueue", withholdReference: true });
    await teacher.goto(`/en${classroom.path}/assignments`);
    await openDialog(teacher, t.assignments.add);
    await expect(dialog).not.toContainText(/exam/i);
    await dialog.getByLabel(t.assignments.item).selectOption("mission:scaling-ignored");
    await expectAccessibleInBothThemes(teacher);
    await confirmDialog(teacher, t.assignments.submit);
    await expect(teacher.getByText(sources.staff.afterPass)).toBeVisible();
  });

  await test.step("the student is told at the start", async () => {
    await preferPlainEditor(student);
    await student.goto(`/en${classroom.path}/missions/scaling-ignored`);
    await expect(notice).toContainText(withheld.lab.afterPass);
  });

  async function openSource() {
    await student.getByRole("tab", { name: consoleWords.en.tabs.source }).click();
    const panel = student.getByRole("region", { name: source.title });
    await panel.getByRole("combobox", { name: source.part, exact: true }).selectOption(lab.id);
    await panel.getByRole("combobox", { name: source.file }).selectOption("queue.ts");
    return panel.getByLabel(source.editor("queue.ts"));
  }

  await test.step("the student passes the lab, and their edits are kept or said not to be", async () => {
    await submit(student.request, reference);
    await student.evaluate(() => dispatchEvent(new Event("focus")));
    await expect(notice).toHaveCount(0);
    await student.evaluate(() => {
      const { put } = IDBObjectStore.prototype;
      IDBObjectStore.prototype.put = function (value: { text?: string }, key) {
        if (value.text === "// too much") throw new DOMException("", "QuotaExceededError");
        return put.call(this, value, key);
      };
    });
    const editor = await openSource();
    await editor.fill("// too much");
    await expect(student.getByText(items.unsaved.full)).toBeVisible();
    await editor.fill("// not deployed");
    await expect(student.getByText(items.unsaved.full)).toHaveCount(0);
    expect(readFileSync(await saveWorkFile(student), "utf8")).toContain("// not deployed");
  });

  await test.step("the student comes back, and completes the mission", async () => {
    await student.goto(`/en${classroom.path}/missions/scaling-ignored`);
    const editor = await openSource();
    await expect(editor).toHaveValue("// not deployed");
    await editor.fill(reference["queue.ts"]!);
    await press(student, source.deploy);
    await expect(student.getByText(assignedWords.en.outcomes.passed)).toBeVisible();
  });
});
