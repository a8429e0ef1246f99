"use client";

import { useRouter } from "next/navigation";
import { type FocusEvent, type KeyboardEvent, useEffect, useId, useRef } from "react";
import { flushSync } from "react-dom";
import { registerSaver } from "@/lib/browser/savers";
import type { MarkResponse } from "@/lib/classes/actions/marks";
import { type Criterion, maxCommentLength, pointsOfRubric } from "@/lib/classes/basics/rubric";
import type { SheetCell } from "@/lib/classes/reports/marking-sheet";
import type { Locale } from "@/lib/i18n/locales";
import * as forms from "@/lib/i18n/messages/class-forms";
import * as marking from "@/lib/i18n/messages/class-marking";
import { Button } from "@/lib/ui/primitives/button";
import { isComposing } from "@/lib/ui/primitives/composing";
import field from "@/lib/ui/primitives/field.module.css";
import { Link } from "@/lib/ui/primitives/link";
import { numberError, NumberInput } from "@/lib/ui/primitives/number-input";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import { ActionDialog, send } from "../../../../_parts/forms.client";
import {
  type Fields,
  fieldsOf,
  firstInvalid,
  isFromOtherRubric,
  isSame,
  rangeOf,
  type RowState,
} from "./row-state";
import styles from "./sheet.module.css";

export interface SheetColumn {
  readonly locale: Locale;
  readonly assignmentId: string;
  readonly rubric: readonly Criterion[];
  /** The key under which the browser keeps the unsaved rows. */
  readonly draftKey: string;
  readonly markUrl: string;
  readonly undoUrl: string;
  /** From message files that the browser does not load. */
  readonly words: Readonly<Record<"undo" | "excused" | "deletedAccount", string>>;
}

export interface SheetStudent {
  readonly id: string;
  readonly name: string;
  readonly note: string;
  readonly href: string;
  readonly cell: SheetCell;
}

interface Props {
  column: SheetColumn;
  student: SheetStudent;
  state: RowState;
  onChange: (state: RowState) => void;
}

/** Moves the focus to the first field of the next or the previous row that has fields. */
function focusNeighbor(row: Element, direction: 1 | -1): void {
  const rows = [...(row.parentElement?.children ?? [])].filter((it) => it.querySelector("input"));
  rows[rows.indexOf(row) + direction]?.querySelector("input")?.focus();
}

export function SheetRow({ column, student, state, onChange }: Props) {
  const { locale, rubric, assignmentId } = column;
  const { cell } = student;
  const { draft, isSaving, error } = state;
  const words = marking[locale].sheet;
  const router = useRouter();
  const hydrated = useHydrated();
  const statusId = useId();
  const saved = fieldsOf(rubric, cell);
  const fields = draft ?? saved;
  const invalidIndex = firstInvalid(rubric, fields);
  const discard = () => onChange({ received: cell });

  function edit(change: Partial<Fields>): void {
    const next = { ...fields, ...change, version: draft?.version ?? cell.version };
    onChange({ received: cell, draft: next });
  }

  const saving = useRef(Promise.resolve());

  function save(): Promise<void> {
    if (!isSaving) saving.current = sendDraft();
    return saving.current;
  }

  async function sendDraft(): Promise<void> {
    if (!draft) return;
    if (isSame(draft, saved) && !isFromOtherRubric(rubric, cell)) return discard();

    const invalidCriterion = rubric[invalidIndex];
    if (invalidCriterion) {
      const reason = numberError(
        draft.scores[invalidIndex] ?? "",
        rangeOf(invalidCriterion.points),
        locale,
      );
      return onChange({ ...state, error: words.invalid(invalidCriterion.name, reason) });
    }

    // Enter also moves the focus, and the blur that follows must see that the row is being saved.
    flushSync(() => onChange({ received: cell, draft, isSaving: true }));
    const { value, error: failure } = await send<MarkResponse>(locale, column.markUrl, {
      assignmentId,
      memberId: student.id,
      marks: rubric.map((criterion, index) => ({ ...criterion, score: draft.scores[index] })),
      comment: draft.comment,
      version: draft.version,
    });
    if (!value) return onChange({ received: cell, draft, error: failure });

    const { cell: received, isConflict } = value;
    if (isConflict && received.isEditable) {
      const retry = { ...draft, version: received.version };
      onChange({ received, draft: retry, error: words.conflict, isConflict });
    } else flushSync(() => onChange({ received }));
    // After Back, the page that is now open may have loaded without this score.
    router.refresh();
  }

  // Without the marker's decision, a row must not replace another person's score or use an old draft.
  const needsDecision = state.isConflict || state.isRestored;
  const autoSave = useRef<() => void>(undefined);
  useEffect(() => {
    autoSave.current = needsDecision ? undefined : () => void save();
  });

  useEffect(() => {
    const saveNow = () => autoSave.current?.();
    if (error) window.addEventListener("online", saveNow);
    return () => window.removeEventListener("online", saveNow);
  }, [error]);

  const hasDraft = draft !== undefined;

  useEffect(() => {
    if (!hasDraft) return undefined;
    async function sendRow(): Promise<boolean> {
      autoSave.current?.();
      await saving.current;
      // A row that has failed stays registered, so it still holds work.
      return true;
    }
    return registerSaver({ send: sendRow, holdsWork: () => true, survivesLinks: true });
  }, [hasDraft]);

  // The Back button removes the row without a blur. Saving has to wait until React has committed.
  useEffect(() => () => queueMicrotask(() => autoSave.current?.()), []);

  function onKeyDown(event: KeyboardEvent<HTMLInputElement>): void {
    const row = event.currentTarget.closest("tr");
    if (!row || isComposing(event)) return;
    if (event.key === "Escape" && !isSaving) discard();
    if (event.key !== "Enter") return;
    event.preventDefault();
    void save();
    if (draft && invalidIndex >= 0 && !isSame(draft, saved))
      row.querySelectorAll("input")[invalidIndex]?.focus();
    else focusNeighbor(row, event.shiftKey ? -1 : 1);
  }

  function onBlur({ currentTarget, relatedTarget }: FocusEvent<HTMLInputElement>): void {
    const staysInRow =
      relatedTarget instanceof HTMLInputElement &&
      relatedTarget.closest("tr") === currentTarget.closest("tr");
    if (!staysInRow && !needsDecision) void save();
  }

  const input = {
    className: field.control,
    autoComplete: "off",
    enterKeyHint: "next",
    readOnly: !hydrated || isSaving,
    "aria-describedby": error ? statusId : undefined,
    onKeyDown,
    onBlur,
  } as const;

  return (
    <tr>
      <th scope="row">
        <Link href={student.href}>{student.name}</Link>
        <small>{student.note}</small>
      </th>
      {rubric.map(({ name, points }, index) => (
        <td key={name} className={styles.score} data-label={`${name} (${points})`}>
          {cell.isEditable ? (
            <NumberInput
              {...input}
              {...rangeOf(points)}
              aria-label={words.field(name, points, student.name)}
              aria-invalid={error !== undefined && index === invalidIndex}
              value={fields.scores[index]}
              onFocus={({ target }) => target.select()}
              onChange={({ target }) => edit({ scores: fields.scores.with(index, target.value) })}
            />
          ) : (
            saved.scores[index] || "–"
          )}
        </td>
      ))}
      <td className={styles.comment} data-label={words.comment}>
        {cell.isEditable ? (
          <input
            {...input}
            aria-label={`${words.comment} · ${student.name}`}
            maxLength={maxCommentLength}
            value={fields.comment}
            onChange={({ target }) => edit({ comment: target.value })}
          />
        ) : (
          saved.comment
        )}
      </td>
      <td className={styles.total}>
        {cell.entry?.score === null
          ? column.words.excused
          : `${cell.entry?.score ?? "–"}/${pointsOfRubric(rubric)}`}
      </td>
      <td id={statusId} className={styles.state}>
        <RowStatus column={column} student={student} state={state} />
        {needsDecision && (
          <div className={styles.choice}>
            <Button size="small" onClick={() => void save()}>
              {state.isConflict ? forms[locale].conflict.mine : words.saveRestored}
            </Button>
            <Button size="small" onClick={discard}>
              {state.isConflict ? forms[locale].conflict.theirs : words.discardRestored}
            </Button>
          </div>
        )}
      </td>
    </tr>
  );
}

function RowStatus({ column, student, state }: Omit<Props, "onChange">) {
  const { locale, rubric } = column;
  const { entry } = student.cell;
  const words = marking[locale].sheet;
  if (state.error) {
    return (
      <span role="alert" className={styles.error}>
        {state.error}
      </span>
    );
  }
  if (state.draft) return state.isSaving ? words.saving : words.unsaved;
  if (!entry) return null;
  return (
    <>
      {words.by(entry.author ?? column.words.deletedAccount)}{" "}
      {entry.canUndo && (
        <ActionDialog
          locale={locale}
          url={column.undoUrl}
          values={{ adjustmentId: entry.id }}
          label={column.words.undo}
          subject={student.name}
          description={words.undoText}
        />
      )}
      {isFromOtherRubric(rubric, student.cell) && <small>{words.earlierRubric}</small>}
    </>
  );
}
