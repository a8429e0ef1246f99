/**
 * The one rule that decides which work is in a student's total: work counts once it is due, with
 * whatever it has earned. Before that, it counts only with full points, which can lower no total.
 * Archiving a class makes all of its work due.
 *
 * So a student's own work can add an assignment to their total, but never takes one out.
 */

interface Standing {
  readonly isDue: boolean;
  readonly hasFullPoints: boolean;
  readonly isExcused: boolean;
}

export function countsInTotal({ isDue, hasFullPoints, isExcused }: Standing): boolean {
  return !isExcused && (isDue || hasFullPoints);
}
