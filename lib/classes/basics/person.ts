/** Cleans and compares the names, e-mail addresses and student IDs of a roster. */
import { group } from "d3-array";
import * as z from "zod";
import { clip, maxNameLength, visibleText } from "@/lib/i18n/names";

/** A row of a roster. A field that is not known is empty. */
export interface Person {
  readonly name: string;
  readonly email: string;
  readonly studentNumber: string;
  readonly section: string;
}

const email = z.email();
export const isEmail = (text: string) =>
  text.length <= 254 && text.includes("@") && email.safeParse(text).success;

/**
 * Cleans a typed student ID in the same way as a roster's cell, so that the two can be compared.
 */
export const cleanStudentNumber = (typed: string): string =>
  clip(visibleText(typed.normalize("NFKC")), maxNameLength);

/** The name of a student whose row has none. */
export const makeStandInName = (person: Pick<Person, "email" | "studentNumber">): string =>
  person.email.split("@")[0] || person.studentNumber;

const isChinese = (text: string) => /^[\p{Script=Han}\s·]+$/u.test(text);

export function joinName(given: string, family: string): string {
  return isChinese(family + given) ? family + given : `${given} ${family}`.trim();
}

/** Turns "Lovelace, Ada" around, and removes the space that pads a two-character Chinese name. */
export function tidyName(name: string): string {
  const [family = "", given = "", ...more] = name.split(",").map((part) => part.trim());
  const hasTwoParts = given !== "" && more.length === 0;
  // A name such as "Martin King, Jr." has a comma too, but is already in order.
  const endsWithSuffix = /^(jr|sr|ii|iii|iv)\.?$/i.test(given);
  if (hasTwoParts && !endsWithSuffix) return joinName(given, family);
  return isChinese(name) ? name.replace(/\s/g, "") : name;
}

/** Equal for two spellings of a name that differ only in case, accents or word order. */
export function nameKey(name: string): string {
  const plain = tidyName(name.normalize("NFKD")).replace(/\p{M}/gu, "").toLowerCase();
  return plain
    .split(/[^\p{L}\p{N}]+/u)
    .sort()
    .join("");
}

/** Spreadsheets drop an ID's leading zeros, so IDs are compared without them. */
export const numberKey = (studentNumber: string): string =>
  studentNumber.replace(/^0+(?=\d+$)/, "").toLowerCase();

export const emailKeyOf = (person: Pick<Person, "email">): string => person.email.toLowerCase();

export const numberKeyOf = (person: Pick<Person, "studentNumber">): string =>
  numberKey(person.studentNumber);

type Finder<Details, Found> = (person: Details) => readonly Found[];

/** Finds the people who share one detail with somebody. An empty detail finds nobody. */
export function indexPeople<Details, Found extends Details>(
  people: readonly Found[],
  getKey: (person: Details) => string,
): Finder<Details, Found> {
  const index = group(people, (person) => getKey(person));
  index.delete("");
  return (person) => index.get(getKey(person)) ?? [];
}

export function createPersonIndex<Found extends Person>(
  people: readonly Found[],
): Record<"byEmail" | "byNumber" | "byName", Finder<Person, Found>> {
  return {
    byEmail: indexPeople(people, emailKeyOf),
    byNumber: indexPeople(people, numberKeyOf),
    byName: indexPeople(people, ({ name }: Person) => nameKey(name)),
  };
}
