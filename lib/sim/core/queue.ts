import { firstSource, rankOf } from "./ties";

/** What a queued entry will do. */
export const Kind = {
  cancelled: 0,
  callback: 1,
  sleep: 2,
  namedTimer: 3,
  deliver: 4,
  script: 5,
} as const;

/** Entries there is room for at first; it doubles when it is full. */
const firstSlots = 32;

/** Every request cancels a long timeout. Removing those early keeps the line short and reuses their slots. */
const fewestToCompact = 8;

/** Holds one entry, and later the next. */
export interface Slot {
  readonly number: number;
  /** When the entry is due as far as the line knows. */
  time: number;
  /** When it really is: later than `time` if it was put off. NaN while it is held, outside the line. */
  due: number;
  kind: number;
  process: number;
  cause: number;
  /** Of a delivery, the process that sent the message; of all else, the life of the process that made the entry. */
  origin: number;
  payload: unknown;
  /** Order of insertion. It changes with each use of the slot, which is how a stale handle is told from a live one. */
  sequence: number;
  /** The same as far as the line knows. */
  order: number;
  /** Where it comes from: a place of its own below {@link firstSource}, or the number of a source. */
  source: number;
  nextFree: Slot | undefined;
}

/**
 * The events to come: a line ordered by time, then by where they come from (see ties.ts), then order of insertion; the next one stands at its end.
 *
 * Entries live in slots that are used again, so that an event costs no allocation. Slots are objects because the server's engine takes
 * a dozen instructions to store into an array, and one to store a property. The line holds slot numbers. A heap of them costs an
 * interpreter twice as much: what it saves is moving four bytes for each entry that waits longer than the new one, and that is one step of the engine.
 * A cancelled entry stays until it surfaces or until the dead outnumber the living, whichever is first: cancelling is O(1)
 * and memory stays linear in what is pending. One that is put off stays where it is as well, and takes its new place when it surfaces:
 * a timer that is set anew by every heartbeat moves once a timeout, and not with each of them.
 */
export class EventQueue {
  size = 0;
  /** Every slot that was ever needed, by its number. */
  readonly slots: Slot[] = [];
  private line = new Int32Array(firstSlots);
  private free: Slot | undefined;
  private inserted = 0;
  private cancelled = 0;
  private readonly tieSeed: () => number;

  /** @param tieSeed decides between sources of the same moment; asked for when there are two of them */
  constructor(tieSeed: () => number) {
    this.tieSeed = tieSeed;
  }

  push(
    time: number,
    source: number,
    kind: number,
    process: number,
    cause: number,
    origin: number,
    payload: unknown,
  ): Slot {
    const slot = this.free ?? this.newSlot();
    this.free = slot.nextFree;
    const sequence = this.inserted++;
    slot.time = time;
    slot.due = time;
    slot.source = source;
    slot.sequence = sequence;
    slot.order = sequence;
    slot.kind = kind;
    slot.process = process;
    slot.cause = cause;
    slot.origin = origin;
    slot.payload = payload;
    this.insert(slot);
    return slot;
  }

  /** Virtual time of the next entry, or Infinity. Sheds cancelled entries on the way, and moves those that were put off. */
  nextTime(): number {
    while (this.size > 0) {
      const slot = this.slots[this.line[this.size - 1] as number] as Slot;
      // Not by its time: one that was put off to the moment at which it was due anyway comes after what was made for that moment meanwhile.
      if (slot.order === slot.sequence) return slot.time;
      this.size--;
      if (slot.kind === Kind.cancelled) {
        this.release(slot);
        this.cancelled--;
        continue;
      }
      slot.time = slot.due;
      slot.order = slot.sequence;
      this.insert(slot);
    }
    return Infinity;
  }

  /** Takes the first entry off the line. Its slot stays readable until {@link release}. Call {@link nextTime} first. */
  pop(): Slot {
    return this.slots[this.line[--this.size] as number] as Slot;
  }

  release(slot: Slot): void {
    slot.payload = undefined;
    slot.sequence = -1;
    slot.nextFree = this.free;
    this.free = slot;
  }

  /** Cancels the entry if it is still pending. */
  cancel(slot: Slot, sequence: number): boolean {
    if (slot.sequence !== sequence) return false;
    slot.kind = Kind.cancelled;
    // No handle fits any more, and whoever reads the line sees that this one needs a second look. Its place stays as it is.
    slot.sequence = -1;
    slot.payload = undefined;
    this.cancelled++;
    if (this.cancelled > fewestToCompact && this.cancelled * 2 > this.size) this.compact();
    return true;
  }

  /**
   * Puts a pending entry off to a time that is no earlier, as if it were cancelled and made anew. Returns its new sequence; -1 if it is not
   * pending, or would have to come earlier.
   */
  postpone(slot: Slot, sequence: number, time: number, cause: number): number {
    if (slot.sequence !== sequence || !(time >= slot.due)) return -1;
    // One that had been held has taken the place of a script.
    if (slot.source < firstSource) return -1;
    slot.due = time;
    slot.cause = cause;
    return (slot.sequence = this.inserted++);
  }

  /** Keeps an entry that was taken off with {@link pop}; its handle stays valid. */
  hold(slot: Slot): void {
    slot.due = NaN;
  }

  /** Puts an entry that was held back, at another time. */
  requeue(slot: Slot, time: number, source: number): void {
    slot.time = time;
    slot.due = time;
    slot.source = source;
    this.insert(slot);
  }

  /** Forgets an entry that was taken off with {@link pop} and has not been released. */
  discard(slot: Slot): void {
    if (slot.kind === Kind.cancelled) this.cancelled--;
    this.release(slot);
  }

  private compact(): void {
    const { line, size } = this;
    this.size = 0;
    for (let i = 0; i < size; i++) {
      const slot = this.slots[line[i] as number] as Slot;
      if (slot.kind === Kind.cancelled) this.release(slot);
      else line[this.size++] = slot.number;
    }
    this.cancelled = 0;
  }

  /** Puts an entry in its place, which is found by halves; what comes later moves by one. */
  private insert(slot: Slot): void {
    const line = this.line;
    const time = slot.time;
    const size = this.size++;
    // Most entries are messages, which are due before every pending timer.
    if (size === 0 || time < (this.slots[line[size - 1] as number] as Slot).time) {
      line[size] = slot.number;
      return;
    }
    let low = 0;
    let high = size;
    while (low < high) {
      const middle = (low + high) >> 1;
      const other = this.slots[line[middle] as number] as Slot;
      if (other.time < time || (other.time === time && this.comesFirst(other, slot))) high = middle;
      else low = middle + 1;
    }
    if (size - low > 1) line.copyWithin(low + 1, low, size);
    else if (size > low) line[size] = line[low] as number;
    line[low] = slot.number;
  }

  /** Whether `a` comes before `b`, which is due at the same time. */
  private comesFirst(a: Slot, b: Slot): boolean {
    const one = a.source;
    const other = b.source;
    if (one !== other) {
      const time = a.time;
      const seed = this.tieSeed();
      const byRank = rankOf(seed, one, time) - rankOf(seed, other, time);
      if (byRank !== 0) return byRank < 0;
    }
    return a.order < b.order;
  }

  private newSlot(): Slot {
    const number = this.slots.length;
    if (number === this.line.length) {
      const wider = new Int32Array(number * 2);
      wider.set(this.line);
      this.line = wider;
    }
    const slot: Slot = {
      number,
      time: 0,
      due: 0,
      kind: 0,
      process: 0,
      cause: 0,
      origin: 0,
      payload: undefined,
      sequence: -1,
      order: -1,
      source: 0,
      nextFree: undefined,
    };
    this.slots.push(slot);
    return slot;
  }
}
