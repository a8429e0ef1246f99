import { Listeners } from "@/lib/browser/store";

/** The work that guests have left in this browser, as counts. */
export interface GuestWork {
  /** The labs with edited code or a passed stage. */
  readonly labs: number;
  readonly lessons: number;
  readonly answers: number;
  readonly attempts: number;
  /** Whether there are also exercises, files, reviews or choices. */
  readonly hasMore: boolean;
  /** When it was last changed, in ms since the epoch. It is 0 if no record says so. */
  readonly changedAt: number;
}

/** Asks the signed-in person whether the work is theirs. */
export interface GuestQuestion {
  readonly work: GuestWork;
  /** Undefined closes the question without an answer. */
  readonly answer: (isOwn: boolean | undefined) => void;
}

const listeners = new Listeners();
let open: GuestQuestion | undefined;

/** The question that the page's layout has to show. */
export const openGuestQuestion = (): GuestQuestion | undefined => open;
export const watchGuestQuestion = listeners.subscribe;

export function setGuestQuestion(question: GuestQuestion | undefined): void {
  open = question;
  listeners.notify();
}
