"use client";

import { Fragment, type ReactNode, useState } from "react";
import * as messages from "@/lib/i18n/messages/class-forms";
import type { en } from "@/lib/i18n/messages/classes";
import type { CodeLine } from "@/lib/site/highlighting/tokens";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import progress from "@/lib/ui/progress/progress.module.css";
import { CodeTokens } from "./code-tokens";
import styles from "./code.module.css";
import { CommentInput, NumberField } from "./fields.client";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import { ActionForm, type ActionFormProps } from "./forms.client";

export interface CodeLinesProps {
  path: string;
  lines: readonly CodeLine[];
  open: boolean;
  marked?: readonly number[];
  /** The id of the first marked line, for a link to it. */
  markId?: string;
  /** Shown below their lines. */
  notes?: readonly { line: number; content: ReactNode }[];
  /** Lets the reader comment on a line. */
  commenting?: Pick<ActionFormProps, "locale" | "url" | "values"> & {
    words: typeof en.attempt.form;
    description: string;
  };
}

export function CodeLines({
  path,
  lines,
  open,
  marked,
  markId,
  notes,
  commenting,
}: CodeLinesProps) {
  const [chosen, choose] = useState<number>();
  const hydrated = useHydrated();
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
                max={lines.length}
                defaultValue={chosen}
                required
              />
              <CommentInput label={commenting.words.text} hint={commenting.words.codeHint} />
            </ActionForm>
          </Dialog>
          {commenting.words.hint}
        </div>
      )}
      <div className={styles.lines}>
        {lines.map((tokens, index) => (
          <Fragment key={index}>
            <div
              id={index + 1 === marked?.[0] ? markId : undefined}
              className={styles.line}
              translate="no"
            >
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
              <CodeTokens line={tokens} isMarked={marks.has(index + 1)} />
            </div>
            {notes
              ?.filter(({ line }) => Math.min(line, lines.length) === index + 1)
              .map(({ content }) => content)}
          </Fragment>
        ))}
      </div>
    </details>
  );
}
