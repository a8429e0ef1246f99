import type { ReactNode } from "react";
import { shortenPrompt } from "@/lib/classes/model/question-names";
import * as messages from "@/lib/i18n/messages/class-exams";
import type { ButtonLook } from "@/lib/ui/primitives/button-class";
import styles from "./classes.module.css";
import { Choice } from "./fields.client";
import { ActionDialog } from "./forms.client";
import type { ClassPage } from "./open-page";

export type RepairChoice = keyof typeof messages.en.correction.choices;

interface Props {
  page: ClassPage;
  entry: { examId: string | undefined; taskId?: string; source: string; notice?: string };
  /** The text of a quiz's question. Other entries are named by their id. */
  prompt: string | undefined;
  /** The first one is preselected. */
  choices: readonly RepairChoice[];
  look?: ButtonLook;
}

/** The button that repairs a question or a mission for everybody who drew it in an exam. */
export function RepairDialog({ page, entry, prompt, choices, look }: Props): ReactNode {
  const words = messages[page.locale].correction;
  if (!page.editable) return null;
  return (
    <ActionDialog
      {...page.action("correct-entry", entry)}
      label={words.correct}
      subject={prompt ? shortenPrompt(prompt) : entry.source}
      description={words.text}
      submit={page.t.save}
      look={look}
    >
      <Choice
        name="correction"
        label={words.label}
        options={choices.map((value) => ({ value, label: words.choices[value] }))}
      />
      {!entry.notice && choices.indexOf("new-key") > 0 && (
        <p className={styles.note}>{words.keyHint}</p>
      )}
    </ActionDialog>
  );
}
