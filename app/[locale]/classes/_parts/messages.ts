import { listShares } from "@/lib/classes/model/assigned-stages";
import type { Assignment } from "@/lib/classes/model/assignments";
import type { Catalog, CatalogLab } from "@/lib/classes/model/catalog";
import type { Locale } from "@/lib/i18n/locales";
import * as classes from "@/lib/i18n/messages/classes";
import * as grading from "@/lib/i18n/messages/grading";
import * as tracks from "@/lib/i18n/messages/tracks";

/** A format is slow to create, and holds memory outside the heap until it is collected. */
const formats = new Map<string, Intl.DateTimeFormat>();

function formatOf(locale: Locale, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = JSON.stringify([locale, options]);
  if (!formats.has(key)) formats.set(key, new Intl.DateTimeFormat(locale, options));
  return formats.get(key)!;
}

/** Formats times in a class's zone, so that everyone in it reads the same due date. */
export function clockOf(locale: Locale, timeZone: string, namesZone = false) {
  const options = {
    timeZone,
    month: "short",
    day: "numeric",
    hour: "numeric",
    minute: "2-digit",
    timeZoneName: namesZone ? "short" : undefined,
  } as const;
  const near = formatOf(locale, options);
  const far = formatOf(locale, { ...options, year: "numeric" });
  const nearMs = 150 * 24 * 60 * 60_000;
  return (at: number | Date | null) =>
    at === null ? "–" : (Math.abs(Number(at) - Date.now()) < nearMs ? near : far).format(at);
}

export function duration(locale: Locale, ms: number): string {
  const hours = ms / 3_600_000;
  const [value, unit] =
    hours >= 48 ? [hours / 24, "day"] : hours >= 2 ? [hours, "hour"] : [hours * 60, "minute"];
  return Math.max(1, Math.round(value)).toLocaleString(locale, {
    style: "unit",
    unit,
    unitDisplay: "long",
  });
}

/** Totals are already rounded to hundredths. With fewer decimals, 89.946% would become 90%. */
export const percentText = (percent: number | null): string =>
  percent === null ? "–" : `${Math.round(percent * 100) / 100}%`;

export function lateRule(locale: Locale, percent: number): string {
  const { noPenalty, noCredit, penalty } = classes[locale].work;
  return percent === 0 ? noPenalty : percent === 100 ? noCredit : penalty(percent);
}

/** The rule of partial credit, if a share of the points needs more than one of today's stages. */
export function describeShares(
  catalog: Catalog,
  assignment: Assignment,
  locale: Locale,
): string | undefined {
  const shares = listShares(catalog, assignment);
  if (shares.every((numbers) => numbers.length === 1)) return undefined;
  return classes[locale].work.shares(shares.map(tracks[locale].stages));
}

export function blockerTitle(locale: Locale, lab: CatalogLab | undefined, blocker: string): string {
  const stop = Object.entries(grading[locale].stop).find(([code]) => blocker === `stop:${code}`);
  return stop?.[1].title ?? lab?.tests.find(({ id }) => id === blocker)?.title[locale] ?? blocker;
}

export function nameSections(locale: Locale, assignments: readonly Assignment[]): string {
  const sections = assignments.map(({ section }) => section);
  return new Intl.ListFormat(locale, { style: "narrow" }).format(sections);
}
