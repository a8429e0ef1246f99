"use client";

import type { ReactNode } from "react";
import * as attempts from "@/lib/i18n/messages/class-attempt";
import * as messages from "@/lib/i18n/messages/class-help";
import { Choice, CommentInput } from "./fields.client";
import { ActionDialog, type ActionFormProps } from "./forms.client";

interface Props extends Pick<ActionFormProps, "locale" | "url" | "values" | "children"> {
  readonly label?: string;
  /** The subject of the table row that contains the button. */
  readonly subject?: string;
  readonly text?: string;
  /** Offers to keep the note to this way of failing. */
  readonly fingerprint?: string;
}

/** Writes or edits a note to the class. */
export function NoteDialog({ label, text, fingerprint, children, ...action }: Props): ReactNode {
  const { locale } = action;
  const words = messages[locale].notes;
  return (
    <ActionDialog
      {...action}
      label={label ?? words.add}
      description={words.readers}
      submit={words.save}
      look={{ kind: "secondary", size: "small" }}
    >
      {children}
      {fingerprint && (
        <Choice
          name="fingerprint"
          label={words.scope}
          options={[
            { value: fingerprint, label: words.scopes.failure },
            { value: "", label: words.scopes.test },
          ]}
        />
      )}
      <CommentInput
        label={words.text}
        hint={attempts[locale].attempt.form.codeHint}
        defaultValue={text}
      />
    </ActionDialog>
  );
}
