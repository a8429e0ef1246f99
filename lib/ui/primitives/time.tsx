"use client";

import { useHydrated } from "./use-hydrated";

/**
 * A time in the reader's time zone. The server does not know that zone, so it shows UTC until
 * hydration.
 */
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
  const isHydrated = useHydrated();
  const format = new Intl.DateTimeFormat(language, {
    dateStyle: "medium",
    timeStyle: "short",
    ...(!isHydrated && { timeZone: "UTC" }),
  });
  return (
    <time className={className} dateTime={new Date(at).toISOString()}>
      {format.format(at)}
      {!isHydrated && " UTC"}
    </time>
  );
}
