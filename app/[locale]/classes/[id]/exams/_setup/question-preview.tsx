import { type ReactNode, useCallback, useState } from "react";
import { isFixedQuestion } from "@/lib/contract/exam-pools";
import { messageOf } from "@/lib/contract/message-of";
import type { Locale } from "@/lib/i18n/locales";
import * as formMessages from "@/lib/i18n/messages/class-forms";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Checkbox } from "../../../_parts/fields.client";
import type { PoolEntry } from "./draft";
import { useFormWords } from "./form-kind";
import styles from "./setup.module.css";
import type { QuestionBank } from "./use-question-bank";

interface Props {
  locale: Locale;
  bank: QuestionBank;
  entry: PoolEntry;
  isSelected: boolean;
  onSelect: (isSelected: boolean) => void;
  onClose: () => void;
}

/** A dialog with a question as students get it, and with its answer. */
export function QuestionPreview(props: Props): ReactNode {
  const { locale, entry, isSelected, onSelect, onClose } = props;
  const { loadSample } = props.bank;
  const { preview, loading } = useFormWords(locale).setup;
  const [sample, setSample] = useState(0);
  const load = useCallback(async () => {
    const [{ AnsweredQuestion }, generated] = await Promise.all([
      import("@/lib/ui/question-generators/answered-question"),
      loadSample(entry.id, sample),
    ]);
    return { AnsweredQuestion, generated };
  }, [loadSample, entry.id, sample]);
  const { value, failure } = useLoaded(load);
  const isGenerated = !isFixedQuestion(entry.id);
  return (
    <Dialog
      open
      onOpenChange={onClose}
      title={entry.lessonTitle}
      description={isGenerated ? preview.generated : preview.fixed}
      closeLabel={formMessages[locale].close}
      actions={
        <div className={styles.previewActions}>
          <Checkbox checked={isSelected} onChange={onSelect}>
            {preview.select}
          </Checkbox>
          {isGenerated && <Button onClick={() => setSample(sample + 1)}>{preview.another}</Button>}
        </div>
      }
    >
      <div className={styles.preview} aria-live="polite">
        {value && (
          <value.AnsweredQuestion
            id={entry.id}
            generated={value.generated}
            answer={value.generated.solution.answer}
            locale={locale}
            hidesVerdict
          />
        )}
        {failure && <PartFailure retry={failure.retry} reason={messageOf(failure.error)} />}
        {!value && !failure && loading}
      </div>
    </Dialog>
  );
}
