/** Decides who may use the tools that give an incident away: `why`, an object's history, branching and sharing. */
import type { Mission } from "@/lib/contract/mission";

/** `ask`: using them counts as showing the solution, so the student has to agree first. */
export type Disclosure = "open" | "ask" | "withheld";

/** How the site responded to a request for the mission's answer. Its policy may leave out the commands and keep the debrief. */
export type AnswerAccess = "unasked" | "given" | "debrief-only" | "refused";

export interface DisclosureContext {
  readonly mission?: Pick<Mission, "kind"> | undefined;
  readonly isPassed?: boolean;
  readonly isExam?: boolean | undefined;
  /** An instructor is looking at a student's attempt. */
  readonly isInstructor?: boolean;
  /** Absent where there is no site to ask, as in the server's replay. */
  readonly answer?: AnswerAccess;
}

export function disclosureOf(circumstances: DisclosureContext): Disclosure {
  const { mission, isPassed, isExam, isInstructor, answer = "refused" } = circumstances;
  if (mission?.kind !== "mission" || isInstructor) return "open";
  if (isExam || answer === "refused") return "withheld";
  if (answer === "unasked") return "ask";
  // The debrief of a solved mission tells its cause anyway.
  return answer === "given" || isPassed ? "open" : "withheld";
}
