import type { SavedAnswer } from "@/lib/contract/exam";
import {
  backupNames,
  itemPrefix,
  itemsUnder,
  practicedKey,
  type WorkItems,
} from "@/lib/contract/work-items";
import type { Run } from "../../store/attempt-repository";
import type { PracticeTask } from "./draw";

/** One attempt at a practice exam. Its times are in ms since 1970. */
export interface PracticeSitting {
  readonly id: string;
  readonly startedAt: number;
  readonly endsAt: number;
  readonly isHandedIn: boolean;
  readonly tasks: readonly PracticeTask[];
  /** By task id. */
  readonly answers: Readonly<Record<string, SavedAnswer>>;
  /** By task id, oldest first. */
  readonly runs: Readonly<Record<string, readonly Run[]>>;
}

export interface PracticeRecord {
  readonly sitting?: PracticeSitting | undefined;
  /** The ids of the missions and question generators in the previous sitting. The next one prefers others. */
  readonly lastSources: readonly string[];
}

/** Adds a run, or replaces its earlier version. A tab that has fallen behind cannot take work back. */
export function withRun(runs: readonly Run[], run: Run): readonly Run[] {
  const stored = runs.find(({ key }) => key === run.key);
  if (stored && (stored.isFinished || stored.playedAt > run.playedAt)) return runs;
  return [...runs.filter((other) => other !== stored), run].sort((a, b) => a.playedAt - b.playedAt);
}

/** Of two answers to a task, the later one counts. */
export function withAnswers(
  answers: PracticeSitting["answers"],
  added: readonly SavedAnswer[],
): PracticeSitting["answers"] {
  const latest = { ...answers };
  for (const answer of added) {
    if (answer.answeredAt >= (latest[answer.taskId]?.answeredAt ?? 0))
      latest[answer.taskId] = answer;
  }
  return latest;
}

/**
 * Merges two versions of a sitting. The earlier end counts, and the later version of each answer and
 * run, except that a finished run in `one` stays.
 */
function mergeSittings(one: PracticeSitting, other: PracticeSitting): PracticeSitting {
  const runs = { ...one.runs };
  for (const [id, added] of Object.entries(other.runs))
    runs[id] = added.reduce(withRun, runs[id] ?? []);
  return {
    ...one,
    endsAt: Math.min(one.endsAt, other.endsAt),
    isHandedIn: one.isHandedIn || other.isHandedIn,
    answers: withAnswers(one.answers, Object.values(other.answers)),
    runs,
  };
}

/**
 * Stores a learner's practice exam in their work items, which are texts that are saved by key. Each
 * sitting is one JSON text, and `practicedKey` holds `lastSources`, separated by commas.
 *
 * Another tab, a guest's work or an imported work file can add another sitting, or another version of
 * the same one. `read` returns the newest sitting, with all its versions merged.
 */
export class StoredPractice {
  readonly #items: WorkItems;

  constructor(items: WorkItems) {
    this.#items = items;
  }

  /** Resolves when {@link read} has the stored record. */
  load(): Promise<void> {
    return new Promise((resolve) => {
      const check = (): void => {
        if (!this.#items.state().isLoaded) return;
        stop();
        resolve();
      };
      const stop = this.#items.subscribe(check);
      check();
    });
  }

  /** Whether the browser has failed to store a sitting, which will then be lost when the page closes. */
  get isInMemory(): boolean {
    return Object.keys(itemsUnder(itemPrefix.practice, this.#items.state().problems)).length > 0;
  }

  read(): PracticeRecord {
    const { texts } = this.#items.state();
    const [newest, ...others] = Object.values(itemsUnder(itemPrefix.practice, texts))
      .map((text) => JSON.parse(text) as PracticeSitting)
      .sort((a, b) => b.startedAt - a.startedAt);
    return {
      sitting: newest && others.filter(({ id }) => id === newest.id).reduce(mergeSittings, newest),
      lastSources: texts[practicedKey]?.split(",") ?? [],
    };
  }

  /** Replaces every version of the record that {@link read} returns. */
  write({ sitting, lastSources }: PracticeRecord): void {
    const { texts } = this.#items.state();
    const replacedKeys = [
      practicedKey,
      itemPrefix.practice + (this.read().sitting?.id ?? ""),
    ].flatMap((key) => [key, ...backupNames(key, texts)]);
    this.#items.set({
      ...Object.fromEntries(replacedKeys.map((key) => [key, null])),
      [practicedKey]: lastSources.join() || null,
      ...(sitting && { [itemPrefix.practice + sitting.id]: JSON.stringify(sitting) }),
    });
  }

  /** Changes the sitting, unless another tab has replaced it. */
  update(id: string, change: (sitting: PracticeSitting) => Partial<PracticeSitting>): void {
    const { sitting, lastSources } = this.read();
    if (sitting?.id === id)
      this.write({ lastSources, sitting: { ...sitting, ...change(sitting) } });
  }
}
