/** Small helpers for the sentences of `why`. */
import type { Text } from "@/lib/contract/text";
import type { Change, Question } from "./explanation";

export const say = (en: string, zh: string): Text => ({ en, zh });

/** A text that is the same in both languages, such as a message of Kubernetes. */
export const verbatim = (text: string): Text => ({ en: text, zh: text });

export const joinSentences = (...texts: readonly Text[]): Text => ({
  en: texts.map(({ en }) => en).join(" "),
  zh: texts.map(({ zh }) => zh).join(""),
});

export const shortenText = (text: string, most: number): string =>
  text.length > most ? `${text.slice(0, most - 1)}…` : text;

/** A value as JSON on one line. */
export const formatValue = (value: unknown): string =>
  shortenText(JSON.stringify(value) ?? "", 160);

export const formatCount = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? "" : "s"}`;

/** The first few names, and how many more there are. */
export const formatNames = (names: readonly string[], most = 5): string =>
  names.slice(0, most).join(", ") + (names.length > most ? `, … (+${names.length - most})` : "");

/** Sorts names by the share of letter pairs that they have in common with a text, so that {@link formatNames} keeps the one that was meant. */
export function closestFirst(text: string, names: readonly string[]): string[] {
  const pairsOf = (one: string) =>
    new Set(Array.from({ length: one.length + 1 }, (_, i) => ` ${one} `.slice(i, i + 2)));
  const wanted = pairsOf(text);
  const likeness = (name: string) => {
    const pairs = [...pairsOf(name)];
    return pairs.filter((one) => wanted.has(one)).length / (pairs.length + wanted.size);
  };
  return names.toSorted((a, b) => likeness(b) - likeness(a));
}

export const labelsText = (labels: Readonly<Record<string, string>> = {}): string =>
  Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(",");

/** Minutes, seconds and milliseconds, such as `1:07.250`. */
export const timeText = (ms: number): string =>
  `${Math.floor(ms / 60_000)}:${((Math.floor(ms) % 60_000) / 1000).toFixed(3).padStart(6, "0")}`;

export function changeText({ field, before, after }: Change): Text {
  const text = (unset: string) => `\`${field}\`: ${before ?? unset} → ${after ?? unset}`;
  return say(text("(not set)"), text("（未设置）"));
}

/** A command as someone would type it. */
export function commandLine(name: string, args: readonly string[]): string {
  const quoted = (arg: string) => (/^[\w@%+=:,./-]+$/.test(arg) ? arg : `'${arg}'`);
  const words = args.slice(0, 50).map((arg) => quoted(shortenText(arg, 200).replace(/\s+/g, " ")));
  return shortenText([name, ...words].join(" "), 300);
}

export function questionLine(question: Question): string {
  if (question.about === "request")
    return commandLine("why", ["request", ...question.text.split(" ").filter(Boolean)]);
  const { type, name, namespace, field, isHistory } = question;
  const scope = namespace === "default" ? [] : ["-n", namespace];
  return commandLine("why", [
    `${type}/${name}`,
    ...(isHistory ? ["--history"] : field ? [field] : []),
    ...scope,
  ]);
}

export function groupedBy<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return groups;
}
