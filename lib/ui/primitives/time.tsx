"use client";

import { useHydrated } from "./use-hydrated";

/** A moment by the reader's own clock. The server does not know their zone: what it writes says UTC, until the page has come alive. */
export function Time({
  at,
  language,
  className,
}: {
  /** Ms since the epoch. */
  at: number;
  language: string;
  className?: string;
}) {
  const here = useHydrated();
  const format = new Intl.DateTimeFormat(language, {
    dateStyle: "medium",
    timeStyle: "short",
    ...(!here && { timeZone: "UTC" }),
  });
  return (
    <time className={className} dateTime={new Date(at).toISOString()}>
      {format.format(at)}
      {!here && " UTC"}
    </time>
  );
}
