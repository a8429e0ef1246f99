"use client";

import type { ReactNode } from "react";
import { languageTag, type Locale } from "@/lib/i18n/locales";
import * as words from "@/lib/i18n/messages/guest-work";
import type { GuestWork } from "@/lib/progress/client/guest-question";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";

interface Props {
  readonly locale: Locale;
  readonly work: GuestWork;
  /** Gets undefined if the dialog is closed without an answer. */
  readonly onAnswer: (isOwn: boolean | undefined) => void;
}

const counted = ["labs", "lessons", "answers", "attempts"] as const;

/** Shows only counts, because the work may be somebody else's. */
function GuestWorkDialog({ locale, work, onAnswer }: Props): ReactNode {
  const text = words[locale];
  const time = new Intl.DateTimeFormat(languageTag[locale], {
    dateStyle: "long",
    timeStyle: "short",
  });

  return (
    <Dialog
      open
      onOpenChange={() => onAnswer(undefined)}
      title={text.title}
      description={text.lead}
      closeLabel={text.close}
      actions={
        <>
          <Button onClick={() => onAnswer(false)}>{text.no}</Button>
          <Button onClick={() => onAnswer(true)}>{text.yes}</Button>
        </>
      }
    >
      <ul>
        {counted.map((kind) => work[kind] > 0 && <li key={kind}>{text[kind](work[kind])}</li>)}
        {work.hasMore && <li>{text.more}</li>}
      </ul>
      {work.changedAt > 0 && <p>{text.changedAt(time.format(work.changedAt))}</p>}
      <p>{text.effect}</p>
    </Dialog>
  );
}

/** Passes the dialog to `show`, and null once the question is answered or withdrawn. */
export function askInDialog(
  { locale, work }: Omit<Props, "onAnswer">,
  withdrawn: AbortSignal,
  show: (dialog: ReactNode) => void,
): Promise<boolean | undefined> {
  return new Promise<boolean | undefined>((resolve) => {
    if (withdrawn.aborted) return resolve(undefined);
    withdrawn.addEventListener("abort", () => resolve(undefined));
    show(<GuestWorkDialog locale={locale} work={work} onAnswer={resolve} />);
  }).finally(() => show(null));
}
