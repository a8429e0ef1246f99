"use client";

import type { ReactNode } from "react";
import { languageTag, type Locale } from "@/lib/i18n/locales";
import * as words from "@/lib/i18n/messages/guest-work";
import type { GuestQuestion } from "@/lib/progress/client/guest-question";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { listGuestWork } from "./list-guest-work";

interface Props extends GuestQuestion {
  readonly locale: Locale;
}

export function GuestWorkDialog({ locale, work, answer }: Props): ReactNode {
  const text = words[locale];
  const time = new Intl.DateTimeFormat(languageTag[locale], {
    dateStyle: "long",
    timeStyle: "short",
  });

  return (
    <Dialog
      open
      onOpenChange={() => answer(undefined)}
      title={text.title}
      description={text.lead}
      closeLabel={text.close}
      actions={
        <>
          <Button onClick={() => answer(false)}>{text.no}</Button>
          <Button onClick={() => answer(true)}>{text.yes}</Button>
        </>
      }
    >
      <ul>
        {listGuestWork(locale, work).map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      {work.changedAt > 0 && <p>{text.changedAt(time.format(work.changedAt))}</p>}
      <p>{text.effect}</p>
    </Dialog>
  );
}
