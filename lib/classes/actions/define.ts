/**
 * Turns a function into an action: it parses the request, and records the change in the history.
 */
import * as z from "zod";
import { replaceTransactions } from "@/lib/db/snapshot";
import { describeAction, type DescribeOptions } from "../history/describe";
import type { ChangeKind } from "../history/entries";
import { recordScores } from "../history/record";
import { readRequest } from "../history/request";
import { requireStaff, type Scope } from "../model/access";
import { type Edit, includeOwnSaves, mergeEdit, readEdit } from "../model/edits";
import { refuseUnconfirmedEdit } from "./ask-first";
import type { EditForm } from "./forms/edit-form";

/**
 * How an action enters the history:
 * - a kind of entry: the history adds that entry, with the values and scores that changed
 * - `own-entry`: the action adds its entry, and the history adds the scores that changed
 * - `own-entry-and-scores`: the action adds both, because it works in batches or waits for a grader
 * - `none`: it is not recorded, so it must not be able to change a score
 */
type Recording = ChangeKind | "own-entry" | "own-entry-and-scores" | "none";

/** The values that a page sends with a form, besides the fields that the user fills in. */
type PageValues = { readonly examId?: string | undefined };

interface Options<Input> extends DescribeOptions {
  readonly history: Recording;
  /**
   * Set if the action edits stored values, so that an older form cannot undo a newer edit. The
   * action must be recorded, because that locks the class. If its form has nothing to change, it
   * does not run, and returns nothing.
   */
  readonly form?: EditForm<NoInfer<Input>>;
  /** Whether its form asks for an optional reason. By default it does if the action is recorded. */
  readonly asksReason?: boolean | ((values: PageValues) => boolean);
  /**
   * Whether a request may send `askFirst: true`. The action then fails if it has side effects
   * that the user should confirm first. See ./ask-first.ts.
   */
  readonly canAskFirst?: boolean;
  /** Set if the action does slow work, such as reading a file, before its one transaction. */
  readonly isSlowToPrepare?: boolean;
  /** Runs after the action's transaction, when other requests can see the change. */
  readonly afterCommit?: (scope: Scope) => Promise<void>;
}

type Run<Input, Output> = (scope: Scope, input: Input) => Promise<Output>;

export interface Action<Output = unknown> extends Run<unknown, Output> {
  readonly asksReason: (values: PageValues) => boolean;
}

const askFirstSchema = z.object({ askFirst: z.literal(true) });

export function defineAction<Input, Output>(
  schema: z.ZodType<Input>,
  run: Run<Input, Output>,
  options: Options<Input>,
): Action<Output> {
  const { history, form, asksReason = history !== "none" } = options;

  async function merge(scope: Scope, editForm: EditForm<Input>, input: Input, edit: Edit) {
    const stored = await editForm.load(scope, input);
    const unanswered = (edit.unanswered ?? []).flatMap((each) => schema.safeParse(each).data ?? []);
    return mergeEdit(editForm, input, includeOwnSaves(editForm, edit, unanswered, stored), stored);
  }

  async function runAction(scope: Scope, body: unknown): Promise<Output> {
    if (history === "none" || history === "own-entry-and-scores")
      return run(scope, schema.parse(body));

    const { id: classId } = await requireStaff(scope);
    const input = schema.parse(body);
    const edit = form && readEdit(body);
    const request = await readRequest(scope, input, body);
    const asksFirst = options.canAskFirst && askFirstSchema.safeParse(body).success;
    const affected = {
      classId,
      memberIds: request.memberIds,
      items: request.items,
      examId: request.examId,
      check: asksFirst ? refuseUnconfirmedEdit : undefined,
    };
    /** Makes a change in one transaction, together with its entry and the scores that it moved. */
    const record = <Value>(change: Run<Input, Value>): Promise<Value> =>
      recordScores(scope, affected, async (inside) => {
        const merged = edit ? await merge(inside, form, input, edit) : input;
        if (merged === undefined) return undefined as Value;
        if (history === "own-entry") return change(inside, merged);
        return describeAction(inside, history, request, options, () => change(inside, merged));
      });
    if (!options.isSlowToPrepare) return record(run);
    // The action gets a database client whose `$transaction` goes through `record`, which locks the
    // class. So the class is locked only during that transaction, and not during the slow work.
    const db = replaceTransactions(scope.db, (work) => record((inside) => work(inside.db)));
    return run({ ...scope, db }, input);
  }

  async function action(scope: Scope, body: unknown): Promise<Output> {
    const output = await runAction(scope, body);
    await options.afterCommit?.(scope);
    return output;
  }

  return Object.assign(action, {
    asksReason: typeof asksReason === "boolean" ? () => asksReason : asksReason,
  });
}
