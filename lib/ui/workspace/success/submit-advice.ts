/** The one rule for what the card says about submitting. */

export interface SubmitFacts {
  /** Whether the site grades this work. A static site does not, and a practice bug needs no grade. */
  readonly isGraded: boolean;
  /** Whether assigned stages pass here, and submitting them would earn points. */
  readonly earnsPoints: boolean;
  readonly mayBeAssigned: boolean;
  /** Whether the student has submitted this code, or has signed in to do so. */
  readonly hasChosenToSubmit: boolean;
}

/** With `needed`, submitting is the main action. With `optional`, the card says that it can wait. */
export type SubmitAdvice = "needed" | "optional" | undefined;

export function findSubmitAdvice(facts: SubmitFacts): SubmitAdvice {
  if (!facts.isGraded) return undefined;
  if (facts.earnsPoints) return "needed";
  // The assignment's own bar says what counts.
  return facts.mayBeAssigned || facts.hasChosenToSubmit ? undefined : "optional";
}
