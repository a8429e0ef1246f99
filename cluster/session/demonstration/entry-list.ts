import type { Entry } from "./activity";

const mostEntries = 100;

interface Occurrence {
  readonly time: number;
  readonly process: string;
  /** An occurrence is a repetition if the last entry about its subject has the same text. */
  readonly subject: string;
  readonly text: string;
}

/** Keeps the latest entries, and counts repetitions, so that routine work buries nothing. */
export class EntryList<Details> {
  readonly #kept: { readonly first: Occurrence; entry: Details & Entry }[] = [];
  #nextId = 0;

  get entries(): (Details & Entry)[] {
    return this.#kept.map(({ entry }) => entry);
  }

  /** Returns false for a repetition. */
  add(occurrence: Occurrence, details: Details): boolean {
    const { time, process, subject, text } = occurrence;
    const last = this.#kept.findLast(({ first }) => first.subject === subject);
    if (last?.first.text === text) {
      const onlyProcess = last.entry.process === process ? process : undefined;
      last.entry = { ...last.entry, process: onlyProcess, count: last.entry.count + 1 };
      return false;
    }
    const entry = { ...details, id: this.#nextId++, time, process, count: 1 };
    this.#kept.push({ first: occurrence, entry });
    if (this.#kept.length > mostEntries) this.#kept.shift();
    return true;
  }
}
