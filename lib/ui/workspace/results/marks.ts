import type { Report } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import { stopMessage } from "@/lib/i18n/stop-message";
import type { Mark } from "../editor/types";
import type { ReportView } from "./view";

/** The lines of the student's files that a report points at, each with the titles of what failed there. Stages that are not begun have none. */
export function failureMarks(
  { groups }: Pick<ReportView, "groups">,
  stop: Report["stop"],
  say: (text: Text) => string,
): readonly Mark[] {
  const found = groups
    .flatMap((group) => group.tests)
    .flatMap(({ title, status, result }) =>
      status === "failed" && result?.failure?.at
        ? [{ at: result.failure.at, label: say(title) }]
        : [],
    );
  if (stop?.at) {
    found.unshift({
      at: stop.at,
      label: say({ en: stopMessage(stop, "en"), zh: stopMessage(stop, "zh") }) || stop.code,
    });
  }

  const lines = new Map<string, Mark>();
  for (const { at, label } of found) {
    const key = `${at.file}:${at.line}`;
    const before = lines.get(key);
    lines.set(key, before ? { ...before, label: `${before.label}\n\n${label}` } : { ...at, label });
  }
  return [...lines.values()];
}
