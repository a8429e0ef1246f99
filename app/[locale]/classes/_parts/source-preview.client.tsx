"use client";

/** Shows the warnings that assignments would get, while the instructor is still choosing. */
import { type ReactNode, useEffect, useRef, useState } from "react";
import type { Text } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import { fieldsOf, send } from "./forms.client";
import { SourceWarnings } from "./source-warnings";

interface Props {
  locale: Locale;
  /** The URL of the action `preview-assignments`. */
  url: string;
}

/** In ms. Typing a date changes its field several times. */
const typingPause = 250;

export function SourcePreview({
  locale,
  url,
  assignments,
}: Props & { assignments: readonly object[] }): ReactNode {
  const [warnings, setWarnings] = useState<readonly Text[]>([]);
  const request = JSON.stringify({ assignments });
  useEffect(() => {
    let isCurrent = true;
    async function preview(): Promise<void> {
      // Terms that are incomplete or invalid get no warnings. Saving them shows the error.
      const { value } = await send<{ warnings: Text[] }>(locale, url, JSON.parse(request));
      if (isCurrent) setWarnings(value?.warnings ?? []);
    }
    const timer = setTimeout(() => void preview(), typingPause);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [locale, url, request]);
  return <SourceWarnings locale={locale} warnings={warnings} role="status" />;
}

/** Follows the fields of the form around it. `values` are sent along with them. */
export function FormSourcePreview({ values, ...props }: Props & { values: object }): ReactNode {
  const marker = useRef<HTMLSpanElement>(null);
  const [fields, setFields] = useState<{ bySection?: object[] }>();
  useEffect(() => {
    const form = marker.current?.closest("form");
    if (!form) return;
    let frame = 0;
    // A change can add or remove other fields, so the form is read after it has been rendered.
    const read = () => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => setFields(fieldsOf(form)));
    };
    read();
    form.addEventListener("input", read);
    return () => {
      cancelAnimationFrame(frame);
      form.removeEventListener("input", read);
    };
  }, []);

  const { bySection, ...terms } = fields ?? {};
  const assignments = bySection?.map((dates) => ({ ...terms, ...dates, ...values }));
  return (
    <>
      <span ref={marker} hidden />
      {assignments && <SourcePreview {...props} assignments={assignments} />}
    </>
  );
}
