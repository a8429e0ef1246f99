/** The parts of `t.failEachCall`: counting a scenario's calls, and making one of them fail. */
import type { Failure } from "../../contract/report";
import type { Calls, FailurePlan } from "./api";

/** The call that fails in one run of a scenario. */
export interface InjectedFailure {
  readonly name: string;
  /** 1 for the first call with this name. */
  readonly occurrence: number;
  readonly how: NonNullable<ReturnType<Calls["next"]>>;
}

export class CallRecorder implements Calls {
  /** All calls so far, in order. */
  readonly names: string[] = [];
  failed: string | undefined;
  readonly #injected: InjectedFailure | undefined;
  #occurrences = 0;

  constructor(injected: InjectedFailure | undefined) {
    this.#injected = injected;
  }

  next(name: string): InjectedFailure["how"] | undefined {
    this.names.push(name);
    const injected = this.#injected;
    if (injected?.name !== name || ++this.#occurrences !== injected.occurrence) return undefined;
    this.failed = name;
    return injected.how;
  }

  wrap<T extends object>(name: string, service: T, error?: () => unknown): T {
    return new Proxy(service, {
      get: (target, key) => {
        const method: unknown = target[key as keyof T];
        if (typeof method !== "function") return method;
        return (...args: unknown[]): unknown => {
          const call = `${name}.${String(key)}`;
          const how = this.next(call);
          if (how === undefined) return method.apply(target, args);
          const fail = (): never => {
            throw error?.() ?? new Error(`${call}: connection reset by peer`);
          };
          const effect: unknown = how === "refused" ? undefined : method.apply(target, args);
          return Promise.resolve(effect).then(fail, fail);
        };
      },
    });
  }
}

/** The failures to inject, given the calls of a run without any. */
export function failuresOf(
  names: readonly string[],
  { perName = 3, lostResponses }: FailurePlan,
): InjectedFailure[] {
  const counts = new Map<string, number>();
  return names.flatMap((name) => {
    const occurrence = (counts.get(name) ?? 0) + 1;
    counts.set(name, occurrence);
    if (occurrence > perName) return [];
    const ways: InjectedFailure["how"][] = ["refused"];
    if (lostResponses && name.search(lostResponses) >= 0) ways.push("lost-response");
    return ways.map((how) => ({ name, occurrence, how }));
  });
}

/** Starts the failure's message with the call that was made to fail. */
export function explain(failure: Failure, { name, occurrence, how }: InjectedFailure): Failure {
  const cause =
    how === "refused"
      ? {
          en: `In this run, call ${occurrence} to ${name} failed.`,
          zh: `这次运行中，对 ${name} 的第 ${occurrence} 次调用失败了。`,
        }
      : {
          en: `In this run, call ${occurrence} to ${name} took effect, but its response was lost.`,
          zh: `这次运行中，对 ${name} 的第 ${occurrence} 次调用已经生效，但响应丢失了。`,
        };
  const { message } = failure;
  return {
    ...failure,
    message: message ? { en: `${cause.en} ${message.en}`, zh: cause.zh + message.zh } : cause,
  };
}
