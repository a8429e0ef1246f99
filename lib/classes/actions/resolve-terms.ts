/** Turns the fields of an assignment's form into the values to store. */
import { Problem } from "@/lib/i18n/problem";
import { minuteMs, parseEditedTime } from "../basics/time";
import { parseItem } from "../model/item";
import {
  type FormTerm,
  type FormValues,
  kindsWithTerm,
  type TermsInput,
} from "../model/terms-form";

/** A new assignment's values for the fields that its request leaves out. */
export function getDefaultTerms(points: number): FormValues {
  return {
    opensAt: null,
    dueAt: null,
    points,
    latePenalty: 0,
    timeLimit: null,
    partialCredit: false,
    withholdReference: true,
  };
}

/**
 * Checks a request, and returns the assignment's new values. Throws if they contradict each other.
 * @param current the stored values, or the defaults. An optional field that is left out keeps them
 */
export function resolveTerms(
  input: TermsInput,
  current: FormValues & { readonly item: string },
  timeZone: string,
): FormValues {
  const { kind } = parseItem(current.item);
  if (kind === "exam" || kind === "problem-set") throw new Problem("exam-has-own-page");
  const applies = (name: FormTerm): boolean => kindsWithTerm(name).includes(kind);

  const opensAt = resolveTime(input.opens, current.opensAt, timeZone);
  const timeLimit = resolveTimeLimit(input.timeLimit, current.timeLimit);
  const points = input.points === "" ? current.points : input.points;
  const partialCredit = input.partialCredit ?? current.partialCredit;
  const withholdReference = input.withholdReference ?? current.withholdReference;
  const common = {
    opensAt,
    timeLimit,
    points: applies("points") ? points : 0,
    partialCredit: applies("partialCredit") && partialCredit,
    withholdReference: applies("withholdReference") && withholdReference,
  };

  if (timeLimit !== null) {
    if (!applies("timeLimit") || opensAt === null) throw new Problem("time-limit-invalid");
    // The work is due when the time is up, and late work earns nothing.
    const dueAt = new Date(opensAt.getTime() + timeLimit * minuteMs);
    return { ...common, dueAt, latePenalty: 100 };
  }
  const dueAt = resolveTime(input.due, current.dueAt, timeZone);
  if (opensAt !== null && dueAt !== null && opensAt >= dueAt) throw new Problem("opens-late");
  return { ...common, dueAt, latePenalty: input.latePenalty };
}

/** A missing field keeps the current limit, and an empty one removes it. */
function resolveTimeLimit(typed: TermsInput["timeLimit"], current: number | null): number | null {
  if (typed === "") return null;
  return typed ?? current;
}

/** A missing field keeps the current time, and an empty one removes it. */
export function resolveTime(
  text: string | undefined,
  current: Date | null,
  zone: string,
): Date | null {
  if (text === undefined) return current;
  if (text === "") return null;
  return parseEditedTime(text, current?.getTime(), zone);
}
