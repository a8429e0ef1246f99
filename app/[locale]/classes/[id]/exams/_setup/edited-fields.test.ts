import { expect, it } from "vitest";
import type { ExamFormState } from "./draft";
import { applyEdits, listEdits } from "./edited-fields";

const at = (section: string, opens: string) => ({ section, opens, closes: "" });
const exam: ExamFormState = {
  title: "Midterm",
  timeLimit: "60",
  needsRoomCode: false,
  times: [at("A", "Monday"), at("B", "Tuesday")],
  tasks: [{ kind: "question", points: "2", pool: ["q1"] }],
};

/** The draft after one change, as it comes back from the browser's storage. */
function storeChange(change: Partial<ExamFormState>): Record<string, unknown> {
  return JSON.parse(JSON.stringify(Object.fromEntries(listEdits(exam, {}, change))));
}

it("restores one section's time, and shows today's values for the rest", () => {
  const fields = storeChange({ times: [at("A", "Friday"), at("B", "Tuesday")] });
  const today = { ...exam, title: "Final", times: [at("A", "Monday"), at("B", "Sunday")] };
  expect(applyEdits(today, fields)).toEqual({
    ...today,
    times: [at("A", "Friday"), at("B", "Sunday")],
  });
});

it.each([{ times: [at("", "Monday")] }, { tasks: undefined }])("restores %j", (change) => {
  expect(applyEdits(exam, storeChange(change))).toEqual({ ...exam, ...change });
});
