/** The form of an exam. The field `times` lists the sections, and has a part for each. */
import { sum } from "d3-array";
import { groupTasks } from "@/lib/contract/exam-pools";
import type { LateRule } from "@/lib/contract/late-rule";
import * as messages from "@/lib/i18n/messages/class-exams";
import * as problemSets from "@/lib/i18n/messages/class-problem-sets";
import * as forms from "@/lib/i18n/messages/class-forms";
import { Problem } from "@/lib/i18n/problem";
import { toLocalTime } from "../../basics/time";
import { requireEditable, type Scope } from "../../model/access";
import { assignmentsOfExam, loadAssignments } from "../../model/assignments";
import { type Fields, splitName } from "../../model/edits";
import { requireExam } from "../../model/exam";
import { computeExamClock } from "../../model/exam-clock";
import type { ExamInput } from "../exams";
import {
  type EditForm,
  formatWindow,
  joinWindow,
  labelSection,
  parseField,
  splitWindow,
} from "./edit-form";

export type ExamValues = Omit<ExamInput, "examId" | "reason" | "solutions">;

/** Joins the single questions of a problem set again, which `saveExam` has split into tasks. */
function joinSingleQuestions(pools: ExamValues["tasks"]): ExamValues["tasks"] {
  const joined: ExamValues["tasks"] = [];
  const asksAll = ({ count, pool }: ExamValues["tasks"][number]) => count === pool.length;
  for (const next of pools) {
    const last = joined.at(-1);
    const pool = [...new Set([...(last?.pool ?? []), ...next.pool])];
    const isAlike = last?.points === next.points && asksAll(last) && asksAll(next);
    if (isAlike && pool.length === last.pool.length + next.pool.length)
      joined[joined.length - 1] = { ...last, pool, count: pool.length };
    else joined.push(next);
  }
  return joined;
}

/** Loads an exam as the values of the request that would leave it unchanged. */
export async function loadExamValues(scope: Scope, examId: string): Promise<ExamValues> {
  const { id: classId, timeZone } = await requireEditable(scope);
  const exam = await requireExam(scope.db, classId, examId);
  const assignments = assignmentsOfExam(await loadAssignments(scope, classId), examId);
  const times = assignments.map((assignment) => {
    if (assignment.kind === "problem-set") {
      const format = (at: number | null) => (at === null ? "" : toLocalTime(at, timeZone));
      const { section, opensAt, dueAt } = assignment;
      return { section, opens: format(opensAt), closes: format(dueAt) };
    }

    const clock = computeExamClock(assignment, undefined);
    return {
      section: assignment.section,
      opens: toLocalTime(clock.opensAt, timeZone),
      closes: clock.hasOwnClock ? toLocalTime(clock.closesAt, timeZone) : "",
    };
  });
  const tasks = groupTasks(exam.tasks).map((group) => {
    const [{ kind, points, pool }] = group;
    return { kind, count: group.length, points, pool };
  });
  const { timeLimit, lateDays, latePenalty = 100 } = assignments[0] ?? {};
  const values = { title: exam.title, needsRoomCode: exam.roomSecret !== null, times };
  if (exam.tries === null) return { ...values, timeLimit: timeLimit ?? 0, tasks };

  const problemSet = { tries: exam.tries, lateDays: lateDays ?? 0, latePenalty };
  return { ...values, problemSet, tasks: joinSingleQuestions(tasks) };
}

export function toExamFields({ times, tasks, problemSet, ...values }: ExamValues): Fields {
  return {
    title: values.title,
    ...(problemSet
      ? {
          tries: String(problemSet.tries),
          late: JSON.stringify(problemSet, ["lateDays", "latePenalty"]),
        }
      : { timeLimit: String(values.timeLimit) }),
    needsRoomCode: String(values.needsRoomCode),
    tasks: JSON.stringify(tasks, ["kind", "count", "points", "pool"]),
    times: JSON.stringify(times.map(({ section }) => section).sort()),
    ...Object.fromEntries(times.map((time) => [`times ${time.section}`, joinWindow(time)])),
  };
}

function parseFields(fields: Fields): ExamValues {
  const sections = parseField<string[]>(fields, "times");
  return {
    title: fields["title"]!,
    ...(fields["tries"]
      ? { problemSet: { ...parseField<LateRule>(fields, "late"), tries: Number(fields["tries"]) } }
      : { timeLimit: Number(fields["timeLimit"]) }),
    needsRoomCode: fields["needsRoomCode"] === "true",
    tasks: parseField<ExamValues["tasks"]>(fields, "tasks"),
    times: sections.map((section) => ({ section, ...splitWindow(fields[`times ${section}`]) })),
  };
}

export const examForm: EditForm<ExamInput> = {
  async load(scope, { examId }) {
    if (examId === undefined) throw new Problem("not-found");
    return toExamFields(await loadExamValues(scope, examId));
  },
  read: toExamFields,
  write: (input, fields) => ({ ...input, ...parseFields(fields) }),
  describe(name, stored, locale) {
    const { needsRoomCode, tasks, times, problemSet } = parseFields(stored);
    const { setup, size } = (problemSet ? problemSets : messages)[locale];
    const { conflict } = forms[locale];
    const { terms } = problemSets[locale];
    switch (name) {
      case "title":
        return [setup.name, stored[name]];
      case "timeLimit":
        return [setup.timeLimit, stored[name]];
      case "tries":
        return [terms.tries, stored[name]];
      case "late":
        return [terms.late, terms.describeLate(problemSet!)];
      case "needsRoomCode":
        return [setup.needsRoomCode, conflict.flag(needsRoomCode)];
      case "tasks": {
        const asked = sum(tasks, ({ count = 1 }) => count);
        const points = sum(tasks, (task) => (task.count ?? 1) * task.points);
        return [conflict.tasks, size(asked, points)];
      }
      case "times": {
        const windows = times.map((time) => `${time.section} ${formatWindow(joinWindow(time))}`);
        return [setup.opens, windows.join(", ").trim()];
      }
      default:
        return [labelSection(setup.opens, splitName(name)[1]), formatWindow(stored[name])];
    }
  },
};
