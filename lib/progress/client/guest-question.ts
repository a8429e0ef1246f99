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

/**
 * Asks the signed-in person whether the work is theirs. Resolves to undefined if they close the
 * question, or if `withdrawn` aborts it.
 */
export type AskAboutGuestWork = (
  work: GuestWork,
  withdrawn: AbortSignal,
) => Promise<boolean | undefined>;

/** The page's layout sets `ask`. Without it, the work stays with the guest. */
export const guestQuestion: { ask?: AskAboutGuestWork } = {};
