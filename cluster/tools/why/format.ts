/** An explanation as the terminal prints it. */
import type { Text } from "@/lib/contract/text";
import type { Explanation, ObservedVersion, Step } from "./explanation";
import { changeText, say, timeText } from "./words";

const words = {
  inShort: say("In short:", "简而言之："),
  now: say("now", "现在"),
  unknown: say("unknown", "未知"),
};

/** Such as `deployment/web v412`. */
function seenText({ object, version, newerVersion }: ObservedVersion, locale: keyof Text): string {
  const stale = say(` (stale: v${newerVersion} existed)`, `（已过时：当时已有 v${newerVersion}）`);
  return `${object.kind.toLowerCase()}/${object.name} v${version}${newerVersion ? stale[locale] : ""}`;
}

function evidenceOf({ seen, wrote, causes }: Step, locale: keyof Text): string {
  const read = seen.map((one) => seenText(one, locale)).join(", ");
  const numbers = causes.join(", ");
  const parts = [
    numbers && say(`because of ${numbers}`, `起因：第 ${numbers} 步`),
    read && say(`had seen ${read}`, `当时看到 ${read}`),
    wrote && say(`wrote v${wrote.version}`, `写入 v${wrote.version}`),
  ];
  return parts.flatMap((one) => (one ? one[locale] : [])).join(" · ");
}

function linksOf({ lesson, source }: Step, locale: keyof Text): string {
  const ownCodeLabel = say("your code: ", "你的代码：")[locale];
  return [
    lesson && `/${locale}/learn/${lesson.id}#${lesson.section}`,
    source && `${source.isOwn ? ownCodeLabel : ""}${source.file}:${source.line}`,
  ]
    .filter(Boolean)
    .join(" · ");
}

export interface Style {
  readonly locale: keyof Text;
  /** Lists all the changes of each write, and no lessons. */
  readonly isHistory?: boolean | undefined;
  readonly hasColors?: boolean;
}

/** Control characters in names and messages would otherwise reach the terminal. */
const withoutControlCharacters = (text: string) => text.replace(/\p{Cc}/gu, " ");

export function formatExplanation(
  { steps, summary, time: now }: Explanation,
  style: Style,
): string {
  const { locale, isHistory, hasColors } = style;
  // The codes are ANSI's: 1 is bold, 33 yellow, 36 cyan and 90 gray.
  const colorize = (code: number, text: string) =>
    hasColors
      ? `\x1b[${code}m${withoutControlCharacters(text)}\x1b[0m`
      : withoutControlCharacters(text);
  const width = String(steps.length).length;
  const indent = " ".repeat(width + 2);
  const lines = steps.flatMap((step) => {
    const { number, kind, time, text, wrote } = step;
    const when =
      kind === "finding" && time === now
        ? words.now[locale]
        : kind === "unknown"
          ? words.unknown[locale]
          : timeText(time);
    const more = wrote?.omitted
      ? [say(`and ${wrote.omitted} more`, `另有 ${wrote.omitted} 处`)]
      : [];
    const details = isHistory ? [...(wrote?.changes ?? []).map(changeText), ...more] : step.details;
    const notes = [
      evidenceOf(step, locale),
      linksOf(isHistory ? { ...step, lesson: undefined } : step, locale),
    ];
    return [
      `${String(number).padStart(width)}. ${colorize(kind === "write" || kind === "action" ? 36 : 33, `[${when}]`)} ${withoutControlCharacters(text[locale])}`,
      ...details.map((one) => indent + withoutControlCharacters(one[locale])),
      ...notes.filter(Boolean).map((one) => indent + colorize(90, one)),
    ];
  });
  const summaryLines = summary.map((one) => `  ${withoutControlCharacters(one[locale])}`);
  return [...lines, "", colorize(1, words.inShort[locale]), ...summaryLines, ""].join("\n");
}
