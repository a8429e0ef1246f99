import { expect } from "@playwright/test";
import { en as references } from "@/lib/i18n/messages/class-references";
import { en as withheld } from "@/lib/i18n/messages/withheld";
import { en as workspace } from "@/lib/i18n/messages/workspace";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { inMinutes } from "./helpers/classroom";
import { confirmDialog, openDialog, press } from "./helpers/controls";
import { testWithOwnServer } from "./helpers/fixtures";
import { preferPlainEditor } from "./helpers/plain-editor";

const { release } = references;

testWithOwnServer(
  "a student is told what opens a solution, and gets it when the instructor releases it",
  async ({ page: teacher, classroom, newPage }) => {
    const ada = await newPage();
    await classroom.enroll(ada.request, "Ada");
    const terms = { due: inMinutes(-5), withholdReference: true };
    await classroom.act("assign", { item: "lab:workqueue", ...terms, latePenalty: 10 });
    await classroom.act("assign", { item: "lab:informer", ...terms, latePenalty: 100 });

    await preferPlainEditor(ada);
    await ada.goto("/en/labs/workqueue");
    async function viewSolution(): Promise<void> {
      await press(ada, workspace.tools.more);
      await ada.getByRole("menuitem", { name: workspace.tools.solution }).click();
    }
    await viewSolution();
    await expect(ada.getByRole("dialog")).toContainText(withheld.lab.ownClass);
    await ada.keyboard.press("Escape");

    await teacher.goto(`/en${classroom.path}/assignments`);
    await expect(teacher.getByText(release.pending(2))).toBeVisible();
    await openDialog(teacher, release.title);
    await expect(teacher.getByLabel(release.nobodyEarning)).toBeChecked();
    await expect(teacher.getByLabel(release.stillEarning("Ada"))).not.toBeChecked();
    await expectAccessibleInBothThemes(teacher);
    await teacher.getByLabel(release.stillEarning("Ada")).check();
    await confirmDialog(teacher, release.label);
    await expect(teacher.getByText(release.released)).toHaveCount(2);

    await viewSolution();
    await press(ada, workspace.solution.show);
    await expect(ada.getByRole("dialog")).toContainText("this.processing.delete(item);");
  },
);
