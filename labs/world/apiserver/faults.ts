import type { StatusError } from "@reconcile/api";
import type { ApiRequest, Verb } from "./request";

/** What goes wrong with a request. */
export type RequestFault =
  /** It is refused with this. */
  | StatusError
  /** It is not carried out, and the connection breaks. */
  | "lost"
  /** It is carried out, and the connection breaks before the answer: the client cannot know. */
  | "unanswered"
  /** Somebody else changes the object just before: who has named its version gets a conflict. */
  | "outrun"
  /** It waits for so many ms first. */
  | { readonly delay: number };

/** Requests that a fault is meant for; what is left out may be anything. */
export interface Target {
  readonly verb?: Verb;
  /** `pods`, `pods/status`. */
  readonly resource?: string;
  readonly name?: string;
}

/** What is to go wrong with the next requests. */
export class FaultPlan {
  readonly #faults: { readonly target: Target; readonly fault: RequestFault }[] = [];

  /** The first fault is for the next request that fits, the second for the one after it … */
  next(target: Target, ...faults: readonly RequestFault[]): void {
    for (const fault of faults) this.#faults.push({ target, fault });
  }

  /** How many have not happened yet. */
  get left(): number {
    return this.#faults.length;
  }

  take(request: ApiRequest): RequestFault | undefined {
    if (this.#faults.length === 0) return undefined;
    const { verb, resource, name } = request;
    const at = this.#faults.findIndex(
      ({ target }) =>
        (target.verb ?? verb) === verb &&
        (target.resource ?? resource) === resource &&
        (target.name ?? name) === name,
    );
    return at < 0 ? undefined : this.#faults.splice(at, 1)[0]?.fault;
  }
}
