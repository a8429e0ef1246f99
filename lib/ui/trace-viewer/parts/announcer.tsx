"use client";
import { useEffect, useRef, useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { punctuation } from "@/lib/i18n/punctuation";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import type { TraceLens } from "../lens";
import type { TraceModel } from "../model/trace-model";
import { ms } from "../words/format";
import { describeEvent } from "../words/describe-event";

interface AnnouncerProps {
  readonly model: TraceModel;
  readonly at: number;
  /** Set while the run is playing. Only the event at which it stops is announced. */
  readonly quiet: boolean;
  readonly locale: Locale;
  readonly lens: TraceLens | undefined;
  readonly until?: number;
}

/**
 * Announces the chosen event to screen readers, once it has stayed the same for a moment. It is
 * silent while the lanes have the focus, because their slider value says the same.
 */
export function Announcer({ model, at, quiet, locale, lens, until }: AnnouncerProps) {
  const [announcement, setAnnouncement] = useState("");
  const initialEvent = useRef(at);
  useEffect(() => {
    if (quiet || at === initialEvent.current || document.activeElement?.role === "slider") return;
    const timer = setTimeout(() => {
      initialEvent.current = -1;
      setAnnouncement(
        model.size === 0
          ? ""
          : `${ms(model.time[at]!, locale)}${punctuation[locale].colon}${describeEvent(model, at, locale, lens, until)}`,
      );
    }, 250);
    return () => clearTimeout(timer);
  }, [model, at, quiet, locale, lens, until]);
  return <VisuallyHidden role="status">{announcement}</VisuallyHidden>;
}
