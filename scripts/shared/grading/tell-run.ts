import type { TestReport } from "@/lib/contract/report";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { storyMessages } from "@/lib/i18n/messages/trace-story";
import type { Trace } from "@/lib/sim";
import { modelOf } from "@/lib/ui/trace-viewer/model/trace-model";
import type { Telling } from "@/lib/ui/trace-viewer/story/event-line";
import { listRunFaults } from "@/lib/ui/trace-viewer/story/failed-run";
import { tellListedFault } from "@/lib/ui/trace-viewer/story/tell-faults";
import { tellStory } from "@/lib/ui/trace-viewer/story/tell-story";
import { ms } from "@/lib/ui/trace-viewer/words/format";
import type { Words } from "./messages";

/** A report that has no room for a test's trace still has its schedule. */
const noTrace: Trace = { seed: 0, processes: [], events: [], truncated: true };

/**
 * Returns the story that a failed check has named, or else the run's faults. The lines quote the
 * student's code, so they may have control characters.
 */
export function tellRun(test: TestReport, locale: Locale, words: Words): string[] {
  // A lens is part of the site's pages, so a terminal has none.
  const telling = { model: modelOf(test.trace ?? noTrace), locale, lens: undefined };
  const story = test.story ? tellNamedStory(telling, test) : [];
  return story.length > 0 ? story : tellFaults(telling, test, words);
}

function tellNamedStory(telling: Telling, test: TestReport): string[] {
  const { title, sentence } = storyMessages[telling.locale];
  const lines = tellStory(telling, test);
  if (lines.length === 0) return [];

  const times = lines.map(({ time }) => ms(Math.round(time), telling.locale));
  const width = Math.max(...times.map((time) => time.length));
  const rows = lines.map(({ text }, i) => `  ${times[i]!.padStart(width)}  ${sentence(text)}`);
  return [title, ...rows];
}

function tellFaults(telling: Telling, test: TestReport, words: Words): string[] {
  const rows = listRunFaults(test).map((fault) => `  ${tellListedFault(telling, fault)}`);
  if (!test.schedule)
    return rows.length > 0 ? [traceMessages[telling.locale].schedule.unshrunk, ...rows] : [];

  const { processes, seed, until } = test.schedule;
  const title = rows.length > 0 ? words.faults : words.noFaults;
  return [fill(title, { processes: processes.join(" "), seed, until }), ...rows];
}
