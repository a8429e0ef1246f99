/** The result of one check of a lab or a mission. */
export interface Finding {
  /** The statement that was checked, such as "solution passes". */
  readonly what: string;
  /** Why the check failed. It is absent if the check passed. */
  readonly problem?: string;
  /** How to fix the problem, for the author of a Chinese course. */
  readonly fixZh?: string;
  /** Advice that does not fail the check. */
  readonly suggestion?: string;
  /** Set if the suggestion is about something that may change students' verdicts. */
  readonly isWarning?: true;
  /** Set for a rule of our own style, which other courses need not follow. */
  readonly isHouseRule?: true;
}

export function finding(what: string, problem: string | undefined, fixZh?: string): Finding {
  return problem ? { what, problem, ...(fixZh && { fixZh }) } : { what };
}

/** A finding that does not fail the check. */
export function advice(what: string, suggestion: string | undefined): Finding {
  return suggestion ? { what, suggestion } : { what };
}

/** A finding that an author should act on. It does not fail the check. */
export function warning(what: string, problems: readonly string[]): Finding {
  const lines = [...new Set(problems)].map((problem) => `\n    ${problem}`);
  return lines.length > 0 ? { what, suggestion: lines.join(""), isWarning: true } : { what };
}

/** Marks a finding as a rule that only built-in labs must follow. */
export const asHouseRule = (found: Finding): Finding => ({ ...found, isHouseRule: true });

export const houseRule = (what: string, problem: string | undefined): Finding =>
  asHouseRule(finding(what, problem));

/** Describes the findings that do not hold. */
export function findingLines(findings: readonly Finding[], inChinese = false): string[] {
  const lines = findings.flatMap(({ what, problem, fixZh, suggestion, isWarning }) => {
    if (problem !== undefined)
      return `✗ ${what}: ${problem}${inChinese && fixZh ? `\n    ↳ ${fixZh}` : ""}`;
    if (isWarning) return `! ${what} (warning):${suggestion}`;
    return suggestion ? `! ${what} (optional): ${suggestion}` : [];
  });
  return [...new Set(lines)];
}
