import { expect } from "@playwright/test";
import { declarationsNote } from "@/lib/contract/borrowed-files";
import { messages } from "@/lib/i18n/messages";
import { testWithOwnServer } from "./helpers/fixtures";
import { hydrated } from "./helpers/hydrated";
import { referenceOf } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";

testWithOwnServer(
  "a later lab shows the source of a borrowed file, or its declarations while that is withheld",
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
    await expect(code).toHaveValue(referenceOf("raft-election")["votes.ts"]!);

    await classroom.act("assign", { item: "lab:raft-election", withholdReference: true });
    await Promise.all([student.waitForResponse(/borrowed\.json/), student.reload()]);
    await expect(code).toHaveValue(/^export declare /m);
    expect(await code.inputValue()).toContain(declarationsNote.en);
  },
);
