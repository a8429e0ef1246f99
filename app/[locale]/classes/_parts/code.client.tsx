"use client";

import { Fragment, type ReactNode, useState } from "react";
import * as messages from "@/lib/i18n/messages/class-forms";
import type { en } from "@/lib/i18n/messages/classes";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import progress from "@/lib/ui/progress/progress.module.css";
import styles from "./code.module.css";
import { CommentInput, NumberField } from "./fields.client";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import { ActionForm, type ActionFormProps } from "./forms.client";

/** A file of nothing but line breaks must not become 200,000 elements. The rest shares the last row. */
const maxRows = 3000;

interface CodeFileProps {
  path: string;
  text: string;
  open: boolean;
  marked?: readonly number[];
  /** Shown below their lines. */
  notes?: readonly { line: number; content: ReactNode }[];
  /** Lets the reader comment on a line. */
  commenting?: Pick<ActionFormProps, "locale" | "url" | "values"> & {
    words: typeof en.attempt.form;
    description: string;
  };
}

export function CodeFile({ path, text, open, marked, notes, commenting }: CodeFileProps) {
  const [chosen, choose] = useState<number>();
  const hydrated = useHydrated();
  const rows = text.replace(/\n$/, "").split("\n");
  if (rows.length > maxRows) rows.push(rows.splice(maxRows - 1).join("\n"));
  const marks = new Set(marked);
  return (
    <details className={progress.file} open={open}>
      <summary>
        <code translate="no">{path}</code>
      </summary>
      {commenting && (
        <div className={styles.tools}>
          <Dialog
            title={`${commenting.words.add} · ${path}`}
            description={commenting.description}
            closeLabel={messages[commenting.locale].close}
            open={chosen !== undefined}
            onOpenChange={(opening) => choose(opening ? 1 : undefined)}
            trigger={
              <Button size="small" disabled={!hydrated}>
                {commenting.words.add}
              </Button>
            }
          >
            <ActionForm
              {...commenting}
              submit={commenting.words.send}
              onDone={() => choose(undefined)}
            >
              <NumberField
                key={chosen}
                name="line"
                label={commenting.words.line}
                min={1}
                max={rows.length}
                defaultValue={chosen}
                required
              />
              <CommentInput label={commenting.words.text} />
            </ActionForm>
          </Dialog>
          {commenting.words.hint}
        </div>
      )}
      <div className={styles.lines}>
        {rows.map((row, index) => (
          <Fragment key={index}>
            <div className={styles.line} translate="no">
              {commenting ? (
                // Hundreds of tab stops would trap the keyboard, which has the button above.
                <button
                  type="button"
                  tabIndex={-1}
                  disabled={!hydrated}
                  className={styles.number}
                  onClick={() => choose(index + 1)}
                >
                  {index + 1}
                </button>
              ) : (
                <span className={styles.number}>{index + 1}</span>
              )}
              <code>{marks.has(index + 1) ? <mark>{row}</mark> : row}</code>
            </div>
            {notes
              ?.filter(({ line }) => Math.min(line, rows.length) === index + 1)
              .map(({ content }) => content)}
          </Fragment>
        ))}
      </div>
    </details>
  );
}
