/** Lists the actions that can move a score or a total, and adds each to the history. */
import * as z from "zod";
import { replaceTransactions } from "@/lib/db/snapshot";
import { requireStaff, type Scope } from "../model/access";
import { examDecisions } from "../history/exam-entries";
import { refuseSideEffects } from "../scoring/side-effects";
import { describeAction } from "../history/describe";
import { recordScores } from "../history/record";
import { readRequest } from "../history/request";

const creations = ["assign", "assign-many", "add-column"] as const;
/** The forms of these actions have their own field for a reason or a comment. */
const adjustments = ["override", "excuse", "mark"] as const;
const edits = [
  "update",
  "update-assignment",
  "update-column",
  "unassign",
  "adopt-lab",
  "keep-stages",
  "extend",
  "extend-many",
  "undo-adjustment",
  "import-marks",
  "set-categories",
  "update-member",
  "remove-member",
  "reinstate",
  "archive",
] as const;
/** These actions work in batches or wait for a grader, so they add their own entries. */
const selfRecording = ["import-roster", "regrade", "verify-again"];
/** These actions read a file or run generators, and then write everything in one transaction. */
const slowToPrepare = ["import-marks", "correct-entry"];

/** Whether the form of an action, with these fixed values, asks for an optional reason. */
export function takesReason(name: string, values: { examId?: string } = {}): boolean {
  if (name === "save-exam") return values.examId !== undefined;
  return [...edits, ...selfRecording, ...examDecisions].includes(name);
}

export interface Action<Output = unknown> {
  (scope: Scope, body: unknown): Promise<Output>;
  readonly schema: z.ZodType;
  /** With `askFirst: true`, the action is refused if it would affect an existing score. */
  readonly hasSideEffects?: boolean;
}

const askFirstSchema = z.object({ askFirst: z.literal(true) });

function recordAction(name: string, action: Action): Action {
  const kind = [...creations, ...adjustments, ...edits].find((each) => each === name);
  if (!kind && !examDecisions.has(name)) return action;

  async function run(scope: Scope, body: unknown): Promise<unknown> {
    const { id: classId } = await requireStaff(scope);
    const request = await readRequest(scope, action.schema, body);
    const { memberIds, items, examId } = request;
    const asksFirst = action.hasSideEffects && askFirstSchema.safeParse(body).success;
    const check = asksFirst ? refuseSideEffects : undefined;
    // A new column has no scores.
    const options = {
      classId,
      memberIds,
      items: name === "add-column" ? [] : items,
      examId,
      check,
    };
    // An exam's decision adds its own entry.
    const record = (change: (inside: Scope) => Promise<unknown>) =>
      recordScores(scope, options, (inside) =>
        kind ? describeAction(inside, kind, request, () => change(inside)) : change(inside),
      );
    if (!slowToPrepare.includes(name)) return record((inside) => action(inside, body));
    const db = replaceTransactions(scope.db, (work) => record((inside) => work(inside.db)));
    return action({ ...scope, db }, body);
  }
  return Object.assign(run, { schema: action.schema });
}

export function withHistory<Actions extends Record<string, Action>>(actions: Actions): Actions {
  const recorded = Object.entries(actions).map(([name, run]) => [name, recordAction(name, run)]);
  return Object.fromEntries(recorded) as Actions;
}
