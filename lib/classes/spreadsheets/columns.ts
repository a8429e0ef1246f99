/**
 * Guesses which columns of a table have the students' names, e-mail addresses, IDs and sections. It
 * goes by the headings, in English, Chinese and German, and by the cells' content.
 */
import { isEmail } from "../basics/person";

export const columnKinds = [
  "ignore",
  "name",
  "givenName",
  "familyName",
  "email",
  "studentNumber",
  "section",
] as const;
export type ColumnKind = (typeof columnKinds)[number];

/** Whether such a column tells students apart, which a name does not. */
export const isIdentifyingColumn = (kind: ColumnKind): boolean =>
  kind === "email" || kind === "studentNumber";

type Row = readonly string[];

/** The number of rows that are searched for the header, which can follow titles and notes. */
export const sampleRows = 40;

const username = /^(user(name)?|(sis)?login(id)?|netid|用户名|[账帐]号)$/;
const role = /^(student|学生)$/;

/**
 * The patterns of known headings. For each kind, an earlier pattern wins. For example, a learning
 * management system exports its internal "ID" next to the school's student ID, which we prefer.
 */
const headings: readonly (readonly [ColumnKind, RegExp])[] = [
  [
    "studentNumber",
    /^((student)?sis(user)?id|idnumber|orgdefinedid|matrikelnummer|(学生)?学号(工号)?|學號|学工号|学籍号)$/,
  ],
  ["studentNumber", /^(student(id|no|number)|学生(id|编号)|學生id)$/],
  ["studentNumber", /^(s?id|userid|identifier|工号)$/],
  [
    "email",
    /^((student|school)?e?mail(address|adresse)?|(学生|电子)?邮[箱件](地址)?|電子郵件|(電子)?信箱)$/,
  ],
  ["givenName", /^(first(name)?|givennames?|vorname|名)$/],
  ["familyName", /^(last(name)?|familyname|surname|nachname|姓氏?)$/],
  ["name", /^((full|student|display|sortable)?name|(学生|學生|学员|真实)?姓名)$/],
  ["name", /^(student|学生|名字)$/],
  ["section", /^(sections?(name)?|(教学|行政)?班级?(名称)?|班級)$/],
  ["section", /^(groups?|class|[分小]组)$/],
];

/**
 * Returns a heading in lowercase, without spaces, punctuation or text in parentheses. For a
 * bilingual heading, such as "学号 Student ID", it also returns each language's half.
 */
function listSpellings(cell: string): string[] {
  const word = cell
    .slice(0, 80)
    .toLowerCase()
    .replace(/\(.*\)|[^\p{L}\p{N}]/gu, "");
  const halves = word.match(/\p{Script=Han}+|\P{Script=Han}+/gu) ?? [];
  if (halves.length !== 2) return [word];
  const chinese = halves.find((half) => /\p{Script=Han}/u.test(half)) ?? "";
  const isKnown = headings.some(([, heading]) => heading.test(chinese));
  // "课程 ID" is one heading, not a translation of "ID".
  if (halves.includes("id") && !isKnown) return [word];
  return [word, ...halves];
}

/** "Student" can be a heading, or a value in a column of roles. */
export const isRole = (cell: string): boolean =>
  listSpellings(cell).some((word) => role.test(word));

/** What each cell would mean if this row were the header. */
export function columnsByHeading(row: Row): ColumnKind[] {
  const columns = row.map((): ColumnKind => "ignore");
  // A row with an e-mail address is a person, even if another cell says "Student".
  if (row.some(isEmail)) return columns;
  const words = row.map(listSpellings);
  for (const [kind, heading] of headings) {
    const index = words.findIndex(
      (each, at) => columns[at] === "ignore" && each.some((word) => heading.test(word)),
    );
    if (index >= 0 && !columns.includes(kind)) columns[index] = kind;
  }
  // A row with a student ID is also a person, if its only known heading is a word such as
  // "Student".
  const isPerson =
    knownCount(columns) === 1 && row.some(looksLikeStudentNumber) && row.some(isRole);
  if (isPerson) return columns.fill("ignore");
  return markRepeatedLists(row, completeNameHalves(columns));
}

/**
 * If there is a column for only the given name or only the family name, then a column headed "Name"
 * or "名字" holds the other one.
 */
function completeNameHalves(columns: ColumnKind[]): ColumnKind[] {
  const hasGivenName = columns.includes("givenName");
  const hasFamilyName = columns.includes("familyName");
  if (hasGivenName === hasFamilyName) return columns;
  const missingHalf = hasGivenName ? "familyName" : "givenName";
  return columns.map((kind) => (kind === "name" ? missingHalf : kind));
}

/**
 * Printed lists put several lists side by side. Then a repeated heading has the kind of its first
 * column.
 */
function markRepeatedLists(header: Row, columns: ColumnKind[]): ColumnKind[] {
  const labels = header.map((cell) => cell.toLowerCase().replace(/\s/g, ""));
  const repeated = labels.map((label) => columns[labels.indexOf(label)] ?? "ignore");
  return listCount(repeated) > 1 ? repeated : columns;
}

/**
 * Returns the number of lists side by side, which is the number of students in a row. Each list has
 * its own columns for names, IDs and e-mail addresses, so the rarest of those kinds gives the
 * count.
 */
export function listCount(columns: readonly ColumnKind[]): number {
  const counts = columnKinds
    .filter((kind) => kind !== "ignore" && kind !== "section")
    .map((kind) => columns.filter((each) => each === kind).length)
    .filter((count) => count > 0);
  return counts.length > 0 ? Math.min(...counts) : 1;
}

export const knownCount = (columns: readonly ColumnKind[]): number =>
  new Set(columns.filter((kind) => kind !== "ignore")).size;

/** Matches an ID such as 20270101 or s1234567: at least four digits, perhaps with a few letters. */
export const looksLikeNumber = (cell: string): boolean => /^#?[a-z]{0,4}\d{4,}[a-z]?$/i.test(cell);
/** Like `looksLikeNumber`, but it needs six characters, so that a year does not match. */
export const looksLikeStudentNumber = (cell: string): boolean =>
  looksLikeNumber(cell) && cell.length > 5;
const looksLikeName = (cell: string) => /^\p{L}[\p{L}\p{M}\s.,'’·-]+$/u.test(cell);
/**
 * Stricter than `looksLikeName`, so that remarks do not match. It needs two or three Chinese
 * characters, or two or three capitalized words.
 */
const looksLikeFullName = (cell: string) =>
  /^(\p{Script=Han} ?\p{Script=Han}{1,2}|\p{Lu}[\p{Ll}'’-]+,?( \p{Lu}[\p{Ll}'’-]+){1,2})$/u.test(
    cell,
  );

const valuesOf = (rows: readonly Row[], at: number) =>
  rows.map((row) => row[at] ?? "").filter(Boolean);
const mostFit = (values: readonly string[], fits: (cell: string) => boolean) =>
  values.length > 0 && values.filter(fits).length * 2 >= values.length;
/** Whether most values are distinct, as names and IDs are. Roles, departments and years repeat. */
const isVaried = (values: readonly string[]) => new Set(values).size * 2 > values.length;

/** For a file without a header: what most cells of each column look like. */
function columnsByContent(rows: readonly Row[]): ColumnKind[] {
  const width = Math.max(0, ...rows.map((row) => row.length));
  const values = Array.from({ length: width }, (_, at) => valuesOf(rows, at));
  /** The indexes of the columns in which a third of the rows have a value, and most values fit. */
  function findColumns(fits: (cell: string) => boolean): number[] {
    return values.flatMap((each, at) => {
      const isFilled = each.length * 3 >= rows.length;
      return isFilled && mostFit(each, fits) ? [at] : [];
    });
  }
  const emails = findColumns(isEmail);
  const numbers = findColumns(looksLikeNumber);
  const names = findColumns((cell) => looksLikeName(cell) && !looksLikeNumber(cell));
  const fullNames = findColumns(looksLikeFullName).filter((at) => isVaried(values[at]!));

  // Several columns of names mean several lists side by side, if there are as many columns of IDs
  // or e-mail addresses, or none at all.
  const keys = Math.max(emails.length, numbers.length);
  const sideBySide = fullNames.length > 1 && (keys === 0 || keys === fullNames.length);
  const lists = sideBySide ? fullNames.length : 1;

  const columns = values.map((): ColumnKind => "ignore");
  function mark(indexes: readonly number[], kind: ColumnKind): void {
    for (const at of indexes.slice(0, lists)) columns[at] = kind;
  }
  mark(sideBySide ? fullNames : names, "name");
  mark(numbers, "studentNumber");
  mark(emails, "email");
  if (sideBySide) return columns;

  const [first, second] = names;
  const areAdjacent = first !== undefined && second === first + 1;
  if (areAdjacent && areNameHalves(values[first]!, values[first + 1]!)) {
    // Lists are sorted by family name, so it usually comes first. The instructor can swap them.
    columns[first] = "familyName";
    columns[first + 1] = "givenName";
  }
  return columns;
}

/** Whether the values of two columns look like family names and given names. */
function areNameHalves(left: readonly string[], right: readonly string[]): boolean {
  const isLatinWord = (cell: string) => /^[\p{Script=Latin}\p{M}'’-]+$/u.test(cell);
  return mostFit(left, isLatinWord) && mostFit(right, isLatinWord) && isVaried(right);
}

/** The headings of other long numbers: phone numbers and national IDs. */
const otherNumber = /phone|mobile|tel|电话|手机|身份证/;

/**
 * Guesses the columns' kinds from the header, and then corrects the guess from the cells below it.
 */
function guessColumnsWithHeader(header: Row, body: readonly Row[]): ColumnKind[] {
  const columns = columnsByHeading(header);
  if (listCount(columns) > 1) return columns;

  /** If no column has this kind yet, the first unused one that fits gets it. */
  function assignKind(
    kind: ColumnKind,
    fits: (values: string[], heading: string) => boolean,
  ): void {
    if (columns.includes(kind)) return;
    const at = columns.findIndex((taken, index) => {
      if (taken !== "ignore") return false;
      const values = valuesOf(body, index);
      const [heading = ""] = listSpellings(header[index] ?? "");
      return values.length > 0 && fits(values, heading);
    });
    if (at >= 0) columns[at] = kind;
  }

  for (const [at, kind] of columns.entries()) {
    const values = valuesOf(body, at);
    const isEmptyKey = isIdentifyingColumn(kind) && values.length === 0;
    const hasEmailsAsIds = kind === "studentNumber" && values.every(isEmail);
    if (isEmptyKey || hasEmailsAsIds) columns[at] = "ignore";
  }
  assignKind("email", (values) => mostFit(values, isEmail));
  if (!columns.some(isIdentifyingColumn)) {
    assignKind("studentNumber", (_, heading) => username.test(heading));
    assignKind(
      "studentNumber",
      (values, heading) =>
        mostFit(values, looksLikeNumber) && isVaried(values) && !otherNumber.test(heading),
    );
  }
  if (!columns.includes("givenName") && !columns.includes("familyName"))
    assignKind("name", (values) => mostFit(values, looksLikeFullName) && isVaried(values));
  return columns;
}

export interface Layout {
  /** The index of the header row, or -1 if there is none. */
  readonly header: number;
  readonly columns: readonly ColumnKind[];
  /** Higher if more columns were recognized. It is used to choose a text file's delimiter. */
  readonly score: number;
}

export function guessLayout(rows: readonly Row[]): Layout {
  // A known heading scores ten times as much as a column that is guessed from its content.
  const scores = rows.slice(0, sampleRows).map((row) => knownCount(columnsByHeading(row)) * 10);
  const score = Math.max(0, ...scores);
  const header = score > 0 ? scores.indexOf(score) : -1;
  const body = rows.slice(header + 1).filter((row) => row.some(Boolean));
  if (score > 0) return { header, score, columns: guessColumnsWithHeader(rows[header]!, body) };
  const columns = columnsByContent(body);
  return { header, columns, score: knownCount(columns) };
}

/** How many cells of a column look like a student's name, ID or e-mail address. */
export function countLookalikes(rows: readonly Row[], at: number): number {
  const values = valuesOf(rows, at);
  const counts = new Map<string, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  const unique = values.filter((cell) => counts.get(cell) === 1);
  return unique.filter((cell) => isEmail(cell) || looksLikeNumber(cell) || looksLikeFullName(cell))
    .length;
}
