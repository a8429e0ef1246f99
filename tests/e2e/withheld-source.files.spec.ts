import { expect } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import { en as words } from "@/lib/i18n/messages/withheld";
import { testWithOwnServer } from "./helpers/fixtures";
import { hydrated } from "./helpers/hydrated";
import { preferPlainEditor } from "./helpers/plain-editor";

testWithOwnServer(
  "a later lab hides the files of a withheld reference",
  async ({ classroom, newPage }) => {
    const student = await newPage();
    await classroom.enroll(student.request, "Ada");
    await preferPlainEditor(student);
    const option = (name: string) => student.getByRole("option", { name });
    const code = student.getByRole("textbox", { name: /votes\.ts/ });
    async function openList(): Promise<void> {
      const button = student.getByLabel(messages.en.workspace.files.label, { exact: true });
      await hydrated(button);
      await button.click();
    }

    await student.goto("/en/labs/raft-log");
    await expect(student.getByRole("textbox", { name: /log\.ts/ })).toBeVisible();
    await openList();
    await option("votes.ts").click();
    await expect(code).toBeVisible();

    await classroom.act("assign", { item: "lab:raft-election", withholdReference: true });
    await student.reload();
    await expect(student.getByText(words.files)).toBeVisible();
    await expect(code).toHaveCount(0);
    await openList();
    await expect(option("server.ts")).toBeVisible();
    await expect(option("votes.ts")).toHaveCount(0);
  },
);
