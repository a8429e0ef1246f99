import { advice } from "@/labs/pod-doctor/causes";
import type { Finding } from "@/labs/pod-doctor/solution/diagnosis";
import { inspect } from "@/labs/pod-doctor/solution/inspect";
import type { Locale } from "@/lib/i18n/locales";
import { Input, InputError } from "./input";
import { words } from "./messages";

export interface DoctorResult {
  /** 0: nothing is broken. 1: something is. 2: the input can't be used. */
  readonly code: 0 | 1 | 2;
  readonly output: string;
}

const listedByDefault = 5;
/** Worth listing, but part of every rollout. */
const routine = ["pod.starting", "pod.terminating"];

export async function runDoctor(
  files: readonly string[],
  values: { readonly json?: boolean; readonly all?: boolean },
  locale: Locale,
  read: (file: string) => Promise<Uint8Array>,
): Promise<DoctorResult> {
  try {
    const input = new Input();
    for (const file of new Set(files)) {
      const bytes = await read(file).catch((error: NodeJS.ErrnoException) => {
        throw new InputError(words.unreadable(file, error.code ?? error.message));
      });
      input.read(file, bytes);
    }
    const findings = inspect([...input.pods.values()], input.events);
    if (input.pods.size === 0 && findings.length === 0) throw new InputError(words.noPods);
    return {
      code: findings.every(({ cause }) => routine.includes(cause)) ? 0 : 1,
      output: values.json
        ? JSON.stringify({ pods: input.pods.size, events: input.events.length, findings }, null, 2)
        : report(input, findings, values.all ? Infinity : listedByDefault, locale),
    };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { code: 2, output: error.text[locale] };
  }
}

function report(
  { pods, events, skippedKinds }: Input,
  findings: readonly Finding[],
  limit: number,
  locale: Locale,
): string {
  const lines = [words.summary(pods.size, events.length, findings.length)[locale]];
  if (events.length === 0) lines.push(words.noEvents[locale]);
  if (skippedKinds.size > 0) lines.push(words.skipped([...skippedKinds].join(", "))[locale]);
  for (const { cause, object, affected, node } of findings) {
    lines.push(
      "",
      `${cause}${object ? `: ${object}` : ""} (${affected.length})`,
      `  ${advice[cause][locale]}`,
    );
    if (node) lines.push(`  ${words.sameNode(node)[locale]}`);
    for (const {
      name,
      diagnosis: { container, evidence },
    } of affected.slice(0, limit))
      lines.push(`  ${name}${container ? ` [${container}]` : ""}`, `    > ${evidence}`);
    if (affected.length > limit) lines.push(`  ${words.more(affected.length - limit)[locale]}`);
  }
  // A container writes its own termination message, so keep its escape codes out of the terminal.
  return lines.map((line) => line.replace(/\p{Cc}+/gu, " ")).join("\n");
}
