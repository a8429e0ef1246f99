import { expect } from "@playwright/test";
import { en as forms } from "@/lib/i18n/messages/class-forms";
import { en as skips } from "@/lib/i18n/messages/class-skips";
import { en as t } from "@/lib/i18n/messages/classes";
import { inMinutes } from "./helpers/classroom";
import { confirmDialog, openDialog, press } from "./helpers/controls";
import { testWithOwnServer } from "./helpers/fixtures";

testWithOwnServer(
  "a later due date first names the students who could hand in the opened solution",
  async ({ page: teacher, classroom, newPage }) => {
    const ada = await newPage();
    await classroom.enroll(ada.request, "Ada");
    const terms = { due: inMinutes(-5), withholdReference: true, latePenalty: 100 };
    await classroom.act("assign", { item: "lab:workqueue", ...terms });

    await teacher.goto(`/en${classroom.path}/assignments`);
    await openDialog(teacher, `${t.edit} · Build the work queue`);
    await teacher.getByLabel(t.work.due).fill(inMinutes(1440));
    await press(teacher, t.save);
    const question = teacher.getByRole("dialog").getByRole("alert");
    await expect(question).toContainText("Ada");
    expect(await question.innerText()).toContain(skips.reopenedLab(["Ada"], 0));
    await expect(question).toContainText(forms.scoreTrend(0, 0, 1));
    await confirmDialog(teacher, forms.anyway);
  },
);
