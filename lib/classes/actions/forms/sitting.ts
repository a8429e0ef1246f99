/** The forms that change one student's sitting of an exam. Each has a single field. */
import type * as z from "zod";
import type { TaskResult } from "@/lib/contract/exam";
import { scoreOfTasks } from "@/lib/contract/exam-tasks";
import * as exams from "@/lib/i18n/messages/class-exams";
import * as missions from "@/lib/i18n/messages/class-missions";
import * as messages from "@/lib/i18n/messages/classes";
import { minuteMs, toLocalTime } from "../../basics/time";
import { requireEditable } from "../../model/access";
import type { Fields } from "../../model/edits";
import { type ExamRow, getExamRow } from "../../reports/exam-overview";
import type { extraTimeSchema } from "../extra-time";
import type { makeUpSchema, taskScoreSchema } from "../sittings";
import { type EditForm, formatWindow, joinWindow } from "./edit-form";

export function toExtraTimeFields({ extraMinutes }: ExamRow): Fields {
  return { minutes: String(extraMinutes) };
}

export const extraTimeForm: EditForm<z.infer<typeof extraTimeSchema>> = {
  load: async (scope, key) => toExtraTimeFields(await getExamRow(scope, key)),
  read: ({ minutes }) => ({ minutes: String(minutes) }),
  write: (input) => input,
  describe: (name, stored, locale) => [missions[locale].extraMinutes, stored[name]],
};

/** The field is empty unless a make-up is planned, and has not started. */
export function toMakeUpFields({ makeUp, assignment }: ExamRow, timeZone: string): Fields {
  if (!makeUp || makeUp.hasStarted) return { window: "" };
  const hasOwnClock = makeUp.closesAt > makeUp.opensAt + Number(assignment.timeLimit) * minuteMs;
  const opens = toLocalTime(makeUp.opensAt, timeZone);
  const closes = hasOwnClock ? toLocalTime(makeUp.closesAt, timeZone) : "";
  return { window: joinWindow({ opens, closes }) };
}

export const makeUpForm: EditForm<z.infer<typeof makeUpSchema>> = {
  async load(scope, key) {
    const { timeZone } = await requireEditable(scope);
    return toMakeUpFields(await getExamRow(scope, key), timeZone);
  },
  read: (input) => ({ window: joinWindow(input) }),
  write: (input) => input,
  describe: (name, stored, locale) => [exams[locale].makeUp.title, formatWindow(stored[name])],
};

/** The field is empty while the task is graded automatically. */
export function toTaskScoreFields(task: TaskResult | undefined): Fields {
  return { score: task?.isSet ? String(scoreOfTasks([task])) : "" };
}

export const taskScoreForm: EditForm<z.infer<typeof taskScoreSchema>> = {
  async load(scope, input) {
    await requireEditable(scope);
    const { tasks } = await getExamRow(scope, input);
    return toTaskScoreFields(tasks.find(({ taskId }) => taskId === input.taskId));
  },
  read: ({ score }) => ({ score: String(score) }),
  write: (input) => input,
  describe: (name, stored, locale) => [messages[locale].work.score, stored[name]],
};
