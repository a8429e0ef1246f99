/** One thing that was to be proven of a lab. */
export interface Finding {
  readonly what: string;
  /** Why it does not hold; nothing where it does. */
  readonly problem?: string;
  /** Findings that hold and have the same summary are shown as this one line. */
  readonly summary?: string;
}

export function finding(what: string, problem: string | undefined): Finding {
  return problem === undefined || problem === "" ? { what } : { what, problem };
}

export function findingLines(findings: readonly Finding[]): string[] {
  const lines = findings.map(({ what, problem, summary }) =>
    problem === undefined ? `✓ ${summary ?? what}` : `✗ ${what}: ${problem}`,
  );
  return [...new Set(lines)];
}
