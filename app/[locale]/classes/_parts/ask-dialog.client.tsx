"use client";

import type { ReactNode } from "react";
import * as attempts from "@/lib/i18n/messages/class-attempt";
import * as forms from "@/lib/i18n/messages/class-forms";
import * as messages from "@/lib/i18n/messages/class-help";
import * as labels from "@/lib/i18n/messages/class-help-labels";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { MessageForm } from "./comment-form.client";
import type { ActionFormProps } from "./forms.client";

export type AskTarget = Pick<ActionFormProps, "locale" | "url" | "values">;

/** Asks the class's staff about a mission, or about a question of a problem set. */
export function AskDialog({
  about,
  ...target
}: AskTarget & { readonly about: "mission" | "task" }): ReactNode {
  const { locale, url, values } = target;
  const words = messages[locale].ask;
  return (
    <Dialog
      title={words.title}
      description={words.sends[about]}
      closeLabel={forms[locale].close}
      trigger={<Button size="small">{labels[locale].ask}</Button>}
    >
      <MessageForm
        locale={locale}
        url={url}
        values={values ?? {}}
        keepsPage
        textKey={JSON.stringify(values)}
        label={words.label}
        hint={attempts[locale].attempt.form.codeHint}
        submit={words.send}
        doneText={words.sent}
      />
    </Dialog>
  );
}
