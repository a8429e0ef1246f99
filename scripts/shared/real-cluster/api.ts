import { isNotFound, type RoundTripper } from "@reconcile/api";
import { resultOf } from "@/labs/rest-client/solution/result";

/** The command's own requests. They use no student code, and are not retried, so that a problem shows at once. */
export class Api {
  readonly #transport: RoundTripper;

  constructor(transport: RoundTripper) {
    this.#transport = transport;
  }

  /** Rejects with a `StatusError` if the server refuses. */
  async send<T>(method: string, url: string, body?: object, type = "application/json"): Promise<T> {
    const response = await this.#transport({
      method,
      url,
      headers: { accept: "application/json", ...(body && { "content-type": type }) },
      ...(body && { body: JSON.stringify(body) }),
    });
    return resultOf<T>(response, { verb: method, group: "", resource: "", name: "" });
  }

  /** As {@link send}, but resolves to undefined if the object does not exist. */
  async ifFound<T>(...request: Parameters<Api["send"]>): Promise<T | undefined> {
    try {
      return await this.send<T>(...request);
    } catch (error) {
      if (isNotFound(error)) return undefined;
      throw error;
    }
  }
}
