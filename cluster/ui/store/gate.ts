import type { Mission, MissionAnswer } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import { disclosureOf, type AnswerAccess, type Disclosure } from "@/cluster/tools/why/disclosure";

export interface DisclosureServices {
  /** Requests the mission's answer, and rejects with the site's reason for withholding it. */
  readonly loadAnswer?: () => Promise<Pick<MissionAnswer, "refusal">>;
  readonly isExam?: boolean;
  /** The site is known to refuse the answer, so `why` must not even tell whether it has one. */
  readonly isWithheld?: boolean | undefined;
}

export interface DisclosureState {
  readonly disclosure: Disclosure;
  /** What the page shows after the student has asked for a tool that is not open. */
  readonly prompt?: "confirm" | "refused" | undefined;
  /** The site's reason for a refusal. */
  readonly reason?: string | undefined;
}

/** Applies {@link disclosureOf} in the page: it asks the student, and then the site. */
export class DisclosureGate {
  readonly #services: DisclosureServices;
  readonly #locale: Locale;
  readonly #onChange: (state: DisclosureState) => void;
  #mission: Pick<Mission, "kind"> | undefined;
  #answer: AnswerAccess = "unasked";
  #isPassed = false;
  #reason: string | undefined;
  #pendingAction: (() => void) | undefined;
  /** Grows with each new variant, so that a late response for an earlier one can be ignored. */
  #variantCounter = 0;

  constructor(
    services: DisclosureServices,
    locale: Locale,
    onChange: (state: DisclosureState) => void,
  ) {
    this.#services = services;
    this.#locale = locale;
    this.#onChange = onChange;
  }

  get disclosure(): Disclosure {
    const { isExam, isWithheld, loadAnswer } = this.#services;
    const isRefused = isWithheld && this.#answer === "unasked";
    const answer = isRefused ? "refused" : loadAnswer && this.#answer;
    return disclosureOf({ mission: this.#mission, isPassed: this.#isPassed, isExam, answer });
  }

  /** A solution that has been shown stays shown when the same variant starts over. */
  begin(mission: Pick<Mission, "kind"> | undefined, isSameVariant: boolean): void {
    this.#mission = mission;
    this.#isPassed = false;
    if (!isSameVariant) {
      this.#answer = "unasked";
      this.#variantCounter++;
    }
    this.dismiss();
  }

  /** Calls `action` now if the tools are open, or once the student has agreed and the site allows it. */
  request(action: () => void): void {
    if (this.disclosure === "open") return action();
    this.#pendingAction = action;
    // A student who would be refused is told why, without a question first.
    if (this.#services.isWithheld && !this.#isPassed) return void this.reveal();
    // The site may have changed its mind since it refused, so the student can ask again.
    this.#report(this.#services.isExam ? "refused" : "confirm");
  }

  /** The student has agreed to see the solution. */
  async reveal(): Promise<void> {
    const { loadAnswer, isExam } = this.#services;
    const variant = this.#variantCounter;
    if (loadAnswer && !isExam && this.disclosure !== "open") {
      const [answer, reason] = await loadAnswer().then(
        ({ refusal }) => [refusal ? "debrief-only" : "given", refusal?.[this.#locale]] as const,
        (error: Error) => ["refused", error.message] as const,
      );
      if (variant !== this.#variantCounter) return;
      this.#answer = answer;
      this.#reason = reason;
    }
    const action = this.#pendingAction;
    if (action && this.disclosure !== "open") return this.#report("refused");
    this.dismiss();
    action?.();
  }

  /** A solved mission has nothing left to give away, unless the site withholds its answer. */
  notePass(): Promise<void> {
    this.#isPassed = true;
    return this.reveal();
  }

  dismiss(): void {
    this.#pendingAction = undefined;
    this.#report(undefined);
  }

  #report(prompt: DisclosureState["prompt"]): void {
    this.#onChange({ disclosure: this.disclosure, prompt, reason: this.#reason });
  }
}
