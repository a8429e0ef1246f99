import type { ReactNode } from "react";
import { loadRepairFields } from "@/lib/classes/actions/forms/repair";
import type { Fields } from "@/lib/classes/model/edits";
import { shortenPrompt } from "@/lib/classes/model/question-names";
import type { WordingTally } from "@/lib/classes/reports/answer-tally";
import { isFixedQuestion } from "@/lib/contract/exam-pools";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-exams";
import { renderQuestionText } from "@/lib/ui/question-generators/markup";
import type { ButtonLook } from "@/lib/ui/primitives/button-class";
import styles from "./classes.module.css";
import { ActionDialog } from "./forms.client";
import type { ClassPage } from "./open-page";
import { RepairFields, type TickableWording } from "./repair-fields.client";

export type RepairChoice = keyof typeof messages.en.correction.choices;

interface Props {
  page: ClassPage;
  entry: { examId: string; taskId?: string; source: string; notice?: string };
  /** The current repair. The dialog loads it if the page has not. */
  stored?: Fields;
  /** The text of a quiz's question, or a generator's title. Other entries are named by their id. */
  prompt: string | undefined;
  /** The first one is preselected. */
  choices: readonly RepairChoice[];
  /** The options of a quiz's question, of which the instructor can tick the right ones. */
  wordings?: readonly WordingTally[] | undefined;
  look?: ButtonLook;
}

function renderWording(
  { prompt, several, options }: WordingTally,
  locale: Locale,
): TickableWording {
  return {
    prompt: renderQuestionText(prompt, locale),
    several,
    options: options.map(({ id, text, chosen, verdict }) => ({
      id,
      text: renderQuestionText(text, locale),
      note: messages[locale].correction.chosenBy(chosen),
      isRight: verdict === "right" || verdict === "mixed",
    })),
  };
}

/** The button that repairs a question or a mission for everybody who drew it in an exam. */
export async function RepairDialog({
  page,
  entry,
  stored,
  prompt,
  choices,
  wordings = [],
  look,
}: Props): Promise<ReactNode> {
  const words = messages[page.locale].correction;
  if (!page.editable) return null;
  const withOptions = wordings.filter((wording) => !wording.number);
  const number = wordings.find((wording) => wording.number)?.number;
  return (
    <ActionDialog
      {...page.action("correct-entry", entry)}
      stored={stored ?? (await loadRepairFields(page.scope, entry))}
      label={words.correct}
      subject={prompt ? shortenPrompt(prompt) : entry.source}
      description={words.text}
      submit={page.t.save}
      look={look}
    >
      <RepairFields
        choices={choices.map((value) => ({ value, label: words.choices[value] }))}
        wordings={withOptions.map((wording) => renderWording(wording, page.locale))}
        number={
          number && {
            unit: number.unit?.[page.locale],
            answer: number.key?.answer ?? "",
            tolerance: String(number.key?.number?.tolerance ?? ""),
          }
        }
        isRepaired={choices.includes("none")}
        words={words.fields}
      />
      {!isFixedQuestion(entry.source) && choices.indexOf("new-key") > 0 && (
        <p className={styles.note}>{words.keyHint}</p>
      )}
    </ActionDialog>
  );
}
