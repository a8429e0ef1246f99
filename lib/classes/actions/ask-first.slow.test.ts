import { expect, it } from "vitest";
import { onOneDatabase } from "@/tests/helpers/databases";
import { createClass } from "@/tests/helpers/score-history";
import { wait } from "@/tests/helpers/wait";
import { answer, examOf, inMinutes, sit } from "../testing/exams";
import { openExamResults } from "../work/exam-results";
import { actions } from ".";

onOneDatabase("an edit that asks first", (databases) => {
  it("does not reopen an exam once a student has read its solutions", async () => {
    const { teacher, ada } = await createClass(await databases.fresh());
    const { examId, settings } = await examOf(teacher, { solutions: "after-close" });
    await answer(ada, examId, await sit(ada, examId), 2, true);
    wait(90);
    const edit = (changes: object) =>
      actions["save-exam"](teacher, { ...settings, examId, askFirst: true, ...changes });

    await openExamResults(ada, examId);
    await edit({ title: "Renamed" });
    await expect(edit({ times: [{ opens: inMinutes(0) }] })).rejects.toThrow(
      "already read this exam’s solutions",
    );
  });
});
