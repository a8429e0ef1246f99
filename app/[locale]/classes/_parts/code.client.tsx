"use client";

import { Fragment, type KeyboardEvent, type ReactNode } from "react";
import { fill } from "@/lib/i18n/fill";
import type { en } from "@/lib/i18n/messages/classes";
import type { CodeLine } from "@/lib/site/highlighting/tokens";
import progress from "@/lib/ui/progress/progress.module.css";
import { foldLines } from "./code-folds";
import { CodeTokens } from "./code-tokens";
import styles from "./code.module.css";
import { type CommentFormProps, useCommentForm } from "./comment-form.client";

export interface CodeLinesProps {
  path: string;
  lines: readonly CodeLine[];
  open: boolean;
  marked?: readonly number[];
  /** The id of the first marked line, for a link to it. */
  markId?: string;
  /** The lines that the student wrote. They get a sign, and the code far from them is folded. */
  own?: {
    lines: readonly number[];
    /** Shown beside the file's name. */
    summary: string;
    warning: string | undefined;
    words: typeof en.attempt.own;
  };
  /** Shown below their lines. */
  notes?: readonly { line: number; content: ReactNode }[];
  /** Lets the reader comment on a line. Its `label` has the placeholder `{line}`. */
  commenting?: Omit<CommentFormProps, "textKey">;
}

export function CodeLines(props: CodeLinesProps): ReactNode {
  const { path, lines, open, marked = [], markId, own, notes = [], commenting } = props;
  const marks = new Set(marked);
  const ownLines = new Set(own?.lines);
  const wanted = own ? [...marked, ...own.lines] : [];
  const tabStop = Math.min(wanted[0] ?? 1, lines.length);
  const listNotes = (number: number) =>
    notes.filter(({ line }) => Math.min(line, lines.length) === number);

  function renderLine(number: number): ReactNode {
    const isOwn = ownLines.has(number);
    const line = { id: number === marked[0] ? markId : undefined, isOwn };
    const code = (
      <>
        {own && <OwnSign label={isOwn ? own.words.sign : undefined} />}
        <CodeTokens line={lines[number - 1] ?? []} isMarked={marks.has(number)} />
      </>
    );

    return (
      <Fragment key={number}>
        {commenting ? (
          <CommentableLine
            {...line}
            number={number}
            isTabStop={number === tabStop}
            commenting={commenting}
          >
            {code}
          </CommentableLine>
        ) : (
          <Line {...line}>
            <span className={styles.number}>{number}</span>
            {code}
          </Line>
        )}
        {listNotes(number).map(({ content }) => content)}
      </Fragment>
    );
  }

  return (
    <details className={progress.file} open={open}>
      <summary>
        <code translate="no">{path}</code>{" "}
        {own && <span className={styles.count}>{own.summary}</span>}
      </summary>
      {own?.warning && <p className={styles.tools}>{own.warning}</p>}
      <div className={styles.lines} data-lines>
        {foldLines(lines.length, wanted).map(({ first, last, isFolded }) => {
          const numbers = Array.from({ length: last - first + 1 }, (_, index) => first + index);
          if (!own || !isFolded) return <div key={first}>{numbers.map(renderLine)}</div>;
          const hasNotes = numbers.some((number) => listNotes(number).length > 0);
          return (
            <details key={first} className={styles.fold} open={hasNotes}>
              <summary data-stop onKeyDown={moveFocus}>
                {fill(own.words.fold, { first, last })}
              </summary>
              {numbers.map(renderLine)}
            </details>
          );
        })}
      </div>
    </details>
  );
}

/** A line without a label gets an empty column, so that the code stays aligned. */
function OwnSign({ label }: { label: string | undefined }): ReactNode {
  if (label === undefined) return <span className={styles.sign} />;
  return (
    <span role="img" aria-label={label} className={styles.sign}>
      +
    </span>
  );
}

interface LineProps {
  id: string | undefined;
  isOwn: boolean;
  children: ReactNode;
}

function Line({ id, isOwn, children }: LineProps): ReactNode {
  return (
    <div id={id} className={styles.line} data-own={isOwn || undefined} translate="no">
      {children}
    </div>
  );
}

interface CommentableLineProps extends LineProps {
  number: number;
  /** Hundreds of tab stops would trap the keyboard. A file has one, and arrow keys reach the rest. */
  isTabStop: boolean;
  commenting: Omit<CommentFormProps, "textKey">;
}

function CommentableLine(props: CommentableLineProps): ReactNode {
  const { number, isTabStop, commenting, children, ...line } = props;
  const label = fill(commenting.label, { line: number });
  const values = { ...commenting.values, line: number };
  const { opener, form } = useCommentForm({
    ...commenting,
    label,
    values,
    textKey: JSON.stringify(values),
  });
  return (
    <>
      <Line {...line}>
        <button
          {...opener}
          type="button"
          data-stop
          tabIndex={isTabStop ? 0 : -1}
          aria-label={label}
          className={styles.number}
          onKeyDown={moveFocus}
        >
          {number}
        </button>
        {children}
      </Line>
      {form}
    </>
  );
}

const stepByKey: Partial<Record<string, number>> = {
  ArrowUp: -1,
  ArrowDown: 1,
  PageUp: -10,
  PageDown: 10,
};

/** Moves the focus among the visible line numbers and the folds of one file. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const step = stepByKey[event.key];
  if (step === undefined) return;
  event.preventDefault();
  const file = event.currentTarget.closest("[data-lines]")!;
  const stops = [...file.querySelectorAll<HTMLElement>("[data-stop]")];
  const visible = stops.filter((stop) => !stop.matches("details:not([open]) button"));
  const index = visible.indexOf(event.currentTarget) + step;
  visible[Math.max(0, Math.min(index, visible.length - 1))]?.focus();
}
