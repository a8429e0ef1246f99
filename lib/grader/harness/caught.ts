import type { Failure } from "../../contract/report";
import { isPlaceholder } from "../../contract/placeholder";
import { exceptionOf } from "./exceptions";
import { explanationOf, failureOf } from "./failures";
import { stackOf, type Sources } from "./stack";

interface Thrown {
  readonly error: unknown;
}

/** The exceptions since the last assertion. */
export interface Recent {
  /** The last exception of a constructor. */
  construction?: Thrown;
  /** The last rejection of a call that the test waited for, and the number of such rejections. */
  rejection?: Thrown;
  rejections: number;
}

/**
 * The exceptions of one test that never reached the harness, because the test or the student's code
 * caught them. They never fail a test, but they often explain why it fails.
 */
export class CaughtExceptions {
  private recent: Recent | undefined;
  private construction: Thrown | undefined;
  private readonly sources: Sources;

  constructor(sources: Sources) {
    this.sources = sources;
  }

  /** Student code can call this itself, with any value. */
  readonly inConstructor = (error: unknown): void => {
    this.construction = { error };
    (this.recent ??= { rejections: 0 }).construction = this.construction;
  };

  readonly rejected = (error: unknown): void => {
    this.recent ??= { rejections: 0 };
    this.recent.rejection = { error };
    this.recent.rejections++;
  };

  /** Call this for each assertion. If it passes, the test has expected these exceptions. */
  takeRecent(): Recent | undefined {
    const { recent } = this;
    this.recent = undefined;
    return recent;
  }

  /**
   * Adds the most likely cause to a failed assertion.
   * @param uncaught the exception that has ended the simulation
   */
  explainAssertion(failure: Failure, uncaught: Thrown | undefined, recent = this.recent): Failure {
    // If a comparison follows several calls, we cannot tell which of them gave the wrong value.
    const isClear = failure.expected === undefined || recent?.rejections === 1;
    const suspects = [
      uncaught,
      recent?.construction,
      keepIfUnintended(this.construction),
      isClear ? recent?.rejection : keepIfUnintended(recent?.rejection),
    ];
    const found = suspects.find((one) => one && this.asFailure(one)?.at);
    if (!found) return failure;

    // A call may rightly reject with a deliberate error, so the test shows it but blames no line.
    // Any other exception has stopped a component, or has kept it from starting.
    const exception = exceptionOf(found.error, this.sources);
    const isMistake =
      found !== recent?.rejection || keepIfUnintended(found) || isPlaceholder(exception.thrown);
    return { ...(isMistake ? exception : { thrown: exception.thrown }), ...failure };
  }

  /**
   * Replaces any other failure with the exception that led to it. For example, a simulation throws
   * a constructor's exception only when it next runs, and the test may first trip over the missing
   * component.
   */
  explainOther(failure: Failure, uncaught: Thrown | undefined): Failure {
    const lacksCause = !failure.at && failure.code !== "violation";
    const found =
      uncaught ??
      (lacksCause ? this.recent?.construction : undefined) ??
      keepIfUnintended(this.construction);
    const cause = found && this.asFailure(found);
    if (!cause) return failure;
    return failure.stack === undefined ? cause : { ...cause, stack: stackOf(found.error) };
  }

  /** Undefined for what the harness and the kernel throw to end a test. */
  private asFailure({ error }: Thrown): Failure | undefined {
    const failure = failureOf(error, this.sources);
    return failure.code === "threw" ? failure : undefined;
  }
}

/** The same exception, if no code would throw it on purpose, such as that of a misspelled name. */
const keepIfUnintended = (thrown: Thrown | undefined): Thrown | undefined =>
  thrown && explanationOf(thrown.error) ? thrown : undefined;
