/** The rules for late work that the forms and the server share. */

/** New work proposes that a late submission earns nothing. */
export const proposedLatePenalty = 100;

/** A problem set's rule for late answers. */
export interface LateRule {
  /** The days for which late answers are accepted. The solutions wait as long. */
  readonly lateDays: number;
  /** Percent of an answer's points that each day late costs. */
  readonly latePenalty: number;
}

/** The set closes as soon as a late answer would earn nothing, so that its solutions can appear. */
export function resolveLateRule({ lateDays, latePenalty }: LateRule): LateRule {
  const days = Math.min(lateDays, Math.ceil(100 / latePenalty) - 1);
  return { lateDays: days, latePenalty: days === 0 ? 100 : latePenalty };
}

/** The days of a request that names only a penalty. */
export const defaultLateDays = 7;
