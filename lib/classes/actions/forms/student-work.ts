/** The forms that change one student's due date or score in an assignment. */
import type * as z from "zod";
import * as messages from "@/lib/i18n/messages/classes";
import { Problem } from "@/lib/i18n/problem";
import { toLocalTime } from "../../basics/time";
import { requireEditable, requireStudent, type Scope } from "../../model/access";
import type { Fields } from "../../model/edits";
import { loadGradebook, workOf } from "../../scoring/gradebook";
import type { Result } from "../../scoring/result";
import type { extendSchema } from "../extensions";
import { type EditForm, formatTime } from "./edit-form";

interface WorkKey {
  readonly assignmentId: string;
  readonly memberId: string;
}

async function loadResult(scope: Scope, { assignmentId, memberId }: WorkKey): Promise<Result> {
  const classRow = await requireEditable(scope);
  const { student } = await requireStudent(scope, { id: memberId });
  const book = await loadGradebook(scope, classRow, student);
  const work = workOf(book, book.rows[0]).find(({ assignment }) => assignment.id === assignmentId);
  if (!work) throw new Problem("not-found");
  return work.result;
}

export function toExtensionFields({ dueAt }: Result, timeZone: string): Fields {
  return { due: dueAt === null ? "" : toLocalTime(dueAt, timeZone) };
}

export const extensionForm: EditForm<z.infer<typeof extendSchema>> = {
  async load(scope, key) {
    const { timeZone } = await requireEditable(scope);
    return toExtensionFields(await loadResult(scope, key), timeZone);
  },
  read: ({ due }) => ({ due }),
  write: (input) => input,
  describe: (name, stored, locale) => [messages[locale].work.due, formatTime(stored[name])],
};

/** The field is empty while the score comes from the student's work, which is nobody's edit. */
export function toAdjustmentFields({ basis, status, score }: Result): Fields {
  if (basis === "excused") return { adjustment: basis };
  return { adjustment: basis === "override" || status === "marked" ? String(score) : "" };
}

/** The form of an override or an excuse. Each is a new decision, so it always counts as edited. */
export function createAdjustmentForm<Input extends WorkKey>(): EditForm<Input> {
  return {
    load: async (scope, key) => toAdjustmentFields(await loadResult(scope, key)),
    read: () => ({ adjustment: "new" }),
    write: (input) => input,
    describe(name, stored, locale) {
      const { work, status } = messages[locale];
      return [work.score, stored[name] === "excused" ? status.excused : stored[name]];
    },
  };
}
