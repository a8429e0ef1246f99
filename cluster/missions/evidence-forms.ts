/**
 * kubectl prints one fact in many forms, and an author's pattern is written for one of them. These
 * functions spell kubectl's data in all forms, so that the pattern finds the fact in any output.
 */
import type { Probe } from "@reconcile/api";
import { longestEvidence } from "@/lib/contract/mission-diagnosis";
import type { PrintedRow } from "@/cluster/tools/kubectl/command";
import { probeText } from "@/cluster/tools/kubectl/describe/pods";
import { isMap } from "@/labs/world/patch/strategic";

/** A field of an object that shows a cause. */
export interface Field {
  /** Finds its name followed by its value, as YAML, JSON and `describe` print them. */
  readonly withName: RegExp;
  /** Finds its value alone. A map, and a list that has items, have none. */
  readonly value: RegExp | undefined;
  /** Finds it in the path of a command that prints values without their names. */
  readonly inPath: RegExp;
  /** Whether no other field of its object has this value, so that the value alone points to it. */
  readonly isDistinct: boolean;
}

/** A value in an object, with its place in the object's compact JSON. */
interface Entry {
  /** For an item of a list, the name of the list. */
  readonly key: string;
  readonly isItem: boolean;
  readonly value: unknown;
  readonly start: number;
  end: number;
}

/** The labels in `describe` and in tables that are not the field's name with spaces. */
const labels = new Map([
  ["initialDelaySeconds", "delay"],
  ["timeoutSeconds", "timeout"],
  ["periodSeconds", "period"],
  ["successThreshold", "#success"],
  ["failureThreshold", "#failure"],
  ["minReplicas", "MinPods"],
  ["maxReplicas", "MaxPods"],
  ["disruptionsAllowed", "Allowed disruptions"],
  ["currentHealthy", "Current"],
  ["desiredHealthy", "Desired"],
  ["expectedPods", "Total"],
  ["claimRef", "Claim"],
]);

/** A longer match in an object's JSON comes from a `.*` that has run across unrelated fields. */
const longestJsonMatch = 120;

/** Only this many characters of a value are searched for. */
const longestValue = 200;

const escapeRegExp = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
const splitCamelCase = (key: string): string => key.replace(/([a-z])([A-Z])/g, "$1 $2");

/** A regular expression for the text, whether or not JSON or YAML has escaped its characters. */
const withAnyEscapes = (text: string): string =>
  escapeRegExp(text).replace(/\\\\|["'<>&]/g, (sign) => {
    if (sign === "'") return "''?";
    const code = `\\\\u00${sign.charCodeAt(0).toString(16)}`;
    return "<>&".includes(sign) ? `(${sign}|${code})` : `\\\\?${sign}`;
  });

/** Undefined for a value that takes several lines of YAML. */
function textOf(value: unknown): string | undefined {
  if (typeof value !== "object" || value === null) return String(value);
  return Object.keys(value).length === 0 ? JSON.stringify(value) : undefined;
}

function spellingsOf({ key, isItem, value }: Pick<Entry, "key" | "isItem" | "value">): string[] {
  const text = textOf(value);
  if (text === undefined) return isItem ? [] : [`${key}:`, `"${key}":`];
  const json = JSON.stringify(value);
  if (isItem) return [`- ${text}`, `- ${json}`, json, `${json},`];
  const words = splitCamelCase(key);
  const described = [key, words, words.toLowerCase()].map(capitalize);
  return [
    ...[`${key}: ${text}`, `${key}: ${json}`].flatMap((line) => [line, `- ${line}`]),
    `"${key}": ${json}`,
    `"${key}": ${json},`,
    `${labels.get(key) ?? key}=${text}`,
    ...described.map((label) => `${label}: ${text}`),
  ];
}

/** The lines in which `describe` sums up a map. */
function summariesOf({ key, value }: Entry): string[] {
  if (!isMap(value)) return [];
  const [, probe] = /^(liveness|readiness|startup)Probe$/.exec(key) ?? [];
  if (probe) return [`${capitalize(probe)}: ${probeText(value as Probe)}`];
  const { name, value: text } = value;
  const isVariable = typeof name === "string" && typeof text === "string";
  return isVariable ? [`${name}:  ${text}`, `${name}=${text}`] : [];
}

/** The object as `-o jsonpath` prints it, and all the values in it. */
function flatten(object: unknown): { json: string; entries: Entry[] } {
  const entries: Entry[] = [];
  let json = "";
  function add(key: string, value: unknown, isItem: boolean): void {
    const entry = { key, isItem, value, start: json.length, end: 0 };
    entries.push(entry);
    if (Array.isArray(value)) {
      json += "[";
      for (const [i, item] of value.entries()) {
        if (i > 0) json += ",";
        add(key, item, true);
      }
      json += "]";
    } else if (isMap(value)) {
      json += "{";
      const names = Object.keys(value).filter((name) => name !== "managedFields");
      for (const [i, name] of names.sort().entries()) {
        json += `${i > 0 ? "," : ""}${JSON.stringify(name)}:`;
        add(name, value[name], false);
      }
      json += "}";
    } else json += JSON.stringify(value);
    entry.end = json.length;
  }
  add("", object, true);
  return { json, entries };
}

/**
 * @param isSummed whether the field counts only as part of a summary. Its label or its value in
 * another line of `describe` is then no evidence.
 */
function fieldOf(
  { key, isItem, value }: Entry,
  entries: readonly Entry[],
  isSummed: boolean,
): Field {
  const text = textOf(value) ?? "";
  const start = text.split("\n")[0]!.slice(0, longestValue);
  // `describe` adds the unit to a number of seconds.
  const unit = key.endsWith("Seconds") ? "s?" : "";
  // A complete value must end here, so that `80` does not match `8080` or `80.5`.
  const source = withAnyEscapes(start) + unit + (start === text ? "(?![\\w-]|[.:]\\w)" : "");
  const names = isSummed ? [key] : [splitCamelCase(key), labels.get(key) ?? []].flat();
  const name = `(?<![\\w-])(${names.map((one) => escapeRegExp(one).replaceAll(" ", "[ -]?")).join("|")})`;
  const withName = start ? `${name}\\W+${source}` : `${name}"?:`;
  return {
    withName: new RegExp(
      isItem ? `${withName}|^(- )?"?${source}"?,?$` : withName,
      isSummed ? "" : "i",
    ),
    value: start ? new RegExp(`(?<![\\w.-])${source}`) : undefined,
    // JSONPath escapes the dots in a name, and jq quotes the name.
    inPath: new RegExp(`(\\."?|\\[["'])${key.split(".").map(escapeRegExp).join("\\\\*\\.")}\\b`),
    isDistinct:
      !isSummed &&
      typeof value !== "boolean" &&
      start.length > 1 &&
      entries.filter((other) => textOf(other.value) === text).length === 1,
  };
}

/** The fields of an object that the pattern matches in any of their forms. */
export function matchingFields(object: unknown, pattern: RegExp): Field[] {
  const { json, entries } = flatten(object);
  const matches = (line: string): boolean => pattern.test(line);
  const summarizedMaps = entries.filter((entry) => summariesOf(entry).some(matches));
  const inJson = [...json.matchAll(new RegExp(pattern, "g"))]
    .filter(([text]) => text.length <= longestJsonMatch)
    .map(({ index, 0: text }) => ({ start: index, end: index + text.length }));
  const { kind, metadata } = object as { kind?: string; metadata?: { name?: string } };
  function isMatched(entry: Entry): boolean {
    const { start, end, value } = entry;
    if (spellingsOf(entry).some(matches)) return true;
    // A reference may repeat the object's own kind or name, whose lines say nothing about a cause.
    if (textOf(value) === undefined || value === kind || value === metadata?.name) return false;
    return inJson.some((match) => match.start < end && start < match.end);
  }
  return entries.flatMap((entry) => {
    const { start, end, value, isItem } = entry;
    if (isItem && textOf(value) === undefined) return [];
    if (isMatched(entry)) return fieldOf(entry, entries, false);
    const isSummed = summarizedMaps.some((map) => map.start <= start && end <= map.end);
    return isSummed ? fieldOf(entry, entries, true) : [];
  });
}

/** The row as `-A`, `-o wide` and `get all` print it or leave it, and each of its cells as a field. */
export function spellingsOfRow({ kind, namespace, columns }: PrintedRow): string[] {
  const narrow = columns.filter(({ isWide }) => !isWide);
  const rows = [narrow, columns].flatMap((shown) =>
    ["", `${kind}/`].map((prefix) =>
      shown.map(({ cell, isName }) => (isName ? prefix + cell : cell)).join("   "),
    ),
  );
  const fields = columns.flatMap(({ name, cell }) => {
    const joined = name.replaceAll(" ", "");
    const [labeled] = [...labels].find(([, label]) => label === joined) ?? [];
    const key = labeled ?? joined.charAt(0).toLowerCase() + joined.slice(1);
    const value = cell === "True" ? true : cell === "False" ? false : cell;
    return spellingsOf({ key, isItem: false, value });
  });
  return [...rows, ...rows.map((row) => `${namespace}   ${row}`), ...fields].map((line) =>
    line.trim(),
  );
}

/** A line of `kubectl logs` without the additions of `--prefix` and `--timestamps`. */
export const withoutLogPrefix = (line: string): string =>
  line.replace(/^(\[pod\/\S+\] )?(\d{4}-\d\d-\d\dT\S+Z )?/, "");

/** Removes the padding of a line, and the details that only some releases print. */
function normalizeLine(line: string): string {
  const text = line.replace(/\(x\d+ over \w+\)|\(simulated[:)].*|\s/g, "");
  return text.startsWith("Endpoints:") ? text.replace(/(\.\d+):\d+/g, "$1") : text;
}

/** Whether a line that a student chose, perhaps in an earlier release, is this printed one. */
export function isSameLine(chosen: string, printed: string): boolean {
  // A long line is cut off, and loses more of its end if its columns have become wider.
  const isCut = printed.length >= longestEvidence - 1;
  const text = normalizeLine(chosen);
  return isCut ? text.startsWith(normalizeLine(printed)) : text === normalizeLine(printed);
}
