import { InvariantViolation, SimulationError } from "@/lib/sim";
import { lacksMethod, notCallable, unusable } from "../../contract/failure-messages";
import type { Failure, Stop } from "../../contract/report";
import type { Text } from "../../contract/text";
import { explainEngineError, explainMissingBuiltIn } from "./engine-messages";
import { exceptionOf, withCauses } from "./exceptions";
import { MissingExport } from "./loader";
import { describe } from "./print";
import { studentFrames, type Sources } from "./stack";

/** Thrown by `expect` and `fail`. The test fails even if student code catches it. */
export class AssertionFailed extends Error {
  readonly failure: Failure;
  constructor(failure: Failure) {
    super(failure.message?.en ?? failure.code);
    this.name = "AssertionFailed";
    this.failure = failure;
  }
}

/** The failure of a test that waits for something that can never happen. */
export const stuck: Failure = {
  code: "stuck",
  message: {
    en: "This can never finish: the test waits for a promise, and nothing is scheduled that could resolve it.",
    zh: "这个测试永远无法结束：它在等待一个 Promise，而已经安排的事件里没有一个能让它完成。",
  },
};

export const returnedFalse: Failure = {
  code: "assertion",
  message: {
    en: "The condition that this test checks is false.",
    zh: "这个测试检查的条件不成立。",
  },
};

/** Converts the exception of a test's body to a failure. Never throws. */
export function failureOf(thrown: unknown, sources: Sources): Failure {
  try {
    return classify(thrown, sources);
  } catch {
    // `instanceof` may throw for a proxy.
    return { code: "threw", thrown: describe(thrown) };
  }
}

/** The stop for an exception at the top level of a module. */
export function loadError(thrown: unknown, sources: Sources): Stop {
  const { thrown: message, at } = exceptionOf(thrown, sources);
  const explanation = explainMissingBuiltIn(thrown);
  return { code: "load-error", message, ...(at && { at }), ...(explanation && { explanation }) };
}

/**
 * Returns the stop for a failed allocation, or undefined for any other error. Only QuickJS throws
 * this.
 */
export function outOfMemory(thrown: unknown, sources: Sources): Stop | undefined {
  if (describe(thrown) !== "InternalError: out of memory") return undefined;
  const at = studentFrames(thrown, sources)[0];
  return { code: "out-of-memory", ...(at ? { at } : {}) };
}

function classify(thrown: unknown, sources: Sources): Failure {
  if (thrown instanceof AssertionFailed) return thrown.failure;
  const { thrown: text, ...where } = exceptionOf(thrown, sources);
  if (thrown instanceof MissingExport) {
    return {
      code: "threw",
      message: {
        en: describe(thrown).replace(/^Error: /, ""),
        zh: missingInChinese(thrown.message),
      },
    };
  }
  if (thrown instanceof InvariantViolation)
    return { code: "violation", thrown: thrown.message.slice(0, 2_000), ...where };
  if (thrown instanceof SimulationError && thrown.code === "stuck")
    return { ...stuck, thrown: thrown.message.slice(0, 2_000), ...where };
  if (thrown instanceof SimulationError && thrown.code === "limit") {
    return {
      code: "limit",
      message: {
        en: "The simulation never settles. Does your code keep setting timers or sending messages?",
        zh: "模拟一直停不下来：是不是有代码在不停地设置定时器，或者不停地发送消息？",
      },
      thrown: thrown.message.slice(0, 2_000),
      ...where,
    };
  }
  const message = where.at
    ? explanationOf(thrown)
    : (explainMissingBuiltIn(thrown) ?? explainTestError(thrown));
  return { code: "threw", ...(message ? { message } : {}), thrown: text, ...where };
}

function explainTestError(thrown: unknown): Text | undefined {
  if (!(thrown instanceof TypeError)) return undefined;
  return explainEngineError(thrown) === notCallable ? lacksMethod : unusable;
}

/** Explains an exception or, if it only wraps another one, its cause. Never throws. */
export function explanationOf(thrown: unknown): Text | undefined {
  try {
    return withCauses(thrown)
      .map((error) => explainMissingBuiltIn(error) ?? explainEngineError(error))
      .find(Boolean);
  } catch {
    return undefined;
  }
}

function missingInChinese(message: string): string {
  return message.replace(/^(.*) does not export "(.*)"\.$/, "$1 没有导出“$2”。");
}
