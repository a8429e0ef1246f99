import { StatusError } from "@reconcile/api";

/**
 * The methods of a client, whose refusals have the stack of the call that asked. A refusal is made when the answer arrives, and by then no line of
 * the student's is on the stack. `check` sees each call first, while that line still is. If it throws, the
 * request is still sent, so that the trace shows it, and the call then ends with what was thrown. `onRequest` gets the promise of each
 * request before the student's code does.
 */
export function withCallSites<Client extends object>(
  client: Client,
  check?: (method: string, args: readonly unknown[]) => void,
  onRequest?: (method: string, answer: Promise<unknown>) => void,
): Client {
  const wrapped: Record<string, unknown> = {};
  for (const name of Object.getOwnPropertyNames(Object.getPrototypeOf(client))) {
    const member: unknown = Reflect.get(client, name);
    if (name === "constructor" || typeof member !== "function") continue;

    wrapped[name] = (...args: unknown[]): unknown => {
      let objection: { readonly thrown: unknown } | undefined;
      try {
        check?.(name, args);
      } catch (thrown) {
        objection = { thrown };
      }
      const call = new Error();
      const result: unknown = Reflect.apply(member, client, args);
      if (!(result instanceof Promise)) return result;
      onRequest?.(name, result);
      if (objection) {
        const { thrown } = objection;
        return result.finally(() => {
          throw thrown;
        });
      }
      return result.catch((error: unknown) => {
        if (error instanceof StatusError)
          Reflect.defineProperty(error, "stack", { value: call.stack });
        throw error;
      });
    };
  }
  return wrapped as Client;
}
