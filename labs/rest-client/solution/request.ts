import type { HttpRequest, RESTRequest, Watch } from "@reconcile/api";
import type { RESTClient } from "./rest_client";
import { resultOf } from "./result";
import { sendWithRetry } from "./retry";
import { StreamWatcher } from "./stream_watcher";

/** Builds and sends one request (client-go's rest/request.go). */
export class Request implements RESTRequest {
  readonly #client: RESTClient;
  readonly #verb: string;
  readonly #headers: Record<string, string> = { accept: "application/json, */*" };
  readonly #params: [name: string, value: string][] = [];
  #prefix: string[];
  #ns: string | undefined;
  #res = "";
  #resourceName = "";
  #sub: string[] = [];
  #rest: string[] = [];
  #payload: string | undefined;
  #retries = 10;
  #error: Error | undefined;

  constructor(client: RESTClient, verb: string) {
    this.#client = client;
    this.#verb = verb;
    this.#prefix =
      client.group === "" ? ["api", client.version] : ["apis", client.group, client.version];
  }

  namespace(namespace: string): this {
    if (this.#ns !== undefined)
      return this.#fail(`namespace already set to "${this.#ns}", cannot change to "${namespace}"`);
    return this.#checked("namespace", namespace, () => {
      this.#ns = namespace;
    });
  }

  resource(resource: string): this {
    if (this.#res !== "")
      return this.#fail(`resource already set to "${this.#res}", cannot change to "${resource}"`);
    return this.#checked("resource", resource, () => {
      this.#res = resource;
    });
  }

  name(name: string): this {
    if (name === "") return this.#fail("resource name may not be empty");
    if (this.#resourceName !== "")
      return this.#fail(
        `resource name already set to "${this.#resourceName}", cannot change to "${name}"`,
      );
    return this.#checked("resource name", name, () => {
      this.#resourceName = name;
    });
  }

  subResource(...segments: string[]): this {
    if (this.#sub.length > 0)
      return this.#fail(
        `subresource already set to "${this.#sub.join("/")}", cannot change to "${segments.join("/")}"`,
      );
    for (const segment of segments) this.#checked("subresource", segment, () => {});
    this.#sub = segments;
    return this;
  }

  suffix(...segments: string[]): this {
    this.#rest.push(...segments);
    return this;
  }

  absPath(...segments: string[]): this {
    this.#prefix = segments;
    return this;
  }

  param(name: string, value: string): this {
    this.#params.push([name, value]);
    return this;
  }

  versionedParams(options: object): this {
    for (const [name, value] of Object.entries(options) as [string, unknown][]) {
      for (const one of Array.isArray(value) ? value : [value]) {
        if (one !== undefined && one !== "" && one !== false && one !== 0)
          this.param(name, String(one));
      }
    }
    return this;
  }

  setHeader(name: string, value: string): this {
    this.#headers[name.toLowerCase()] = value;
    return this;
  }

  body(object: unknown): this {
    this.#payload = JSON.stringify(object);
    this.#headers["content-type"] ??= "application/json";
    return this;
  }

  maxRetries(count: number): this {
    this.#retries = Math.max(0, count);
    return this;
  }

  url(): string {
    const namespace = this.#ns ? ["namespaces", this.#ns] : [];
    const segments = [
      ...this.#prefix,
      ...namespace,
      this.#res.toLowerCase(),
      this.#resourceName,
      ...this.#sub,
      ...this.#rest,
    ];
    const path = `/${segments
      .flatMap((segment) => segment.split("/"))
      .filter((segment) => segment !== "")
      .join("/")}`;
    const query = [...this.#params]
      .sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))
      .map(([name, value]) => `${queryEscape(name)}=${queryEscape(value)}`)
      .join("&");
    return query === "" ? path : `${path}?${query}`;
  }

  async do<T>(): Promise<T> {
    this.#check();
    await this.#client.rateLimiter?.wait();
    const response = await sendWithRetry(this.#client, this.#http(), this.#retries);
    return await resultOf<T>(response, this.#about());
  }

  async watch<T>(): Promise<Watch<T>> {
    if (this.#error) throw this.#error;
    const response = await sendWithRetry(this.#client, this.#http(), this.#retries);
    if (response.status === 200 && typeof response.body !== "string")
      return new StreamWatcher<T>(response.body);
    await resultOf(response, this.#about());
    throw new Error(`for request ${this.url()}, got status: ${response.status}`);
  }

  /** Describes the request, for building an error if the response has no Status. */
  #about() {
    return {
      verb: this.#verb,
      group: this.#client.group,
      resource: this.#res,
      name: this.#resourceName,
    };
  }

  /** Throws if the request is invalid, before anything is sent. */
  #check(): void {
    if (this.#error) throw this.#error;
    if (this.#ns !== "") return;
    if (this.#verb === "POST") throw new Error("an empty namespace may not be set during creation");
    if (["GET", "PUT", "DELETE"].includes(this.#verb) && this.#resourceName !== "") {
      throw new Error("an empty namespace may not be set when a resource name is provided");
    }
  }

  #http(): HttpRequest {
    const request = { method: this.#verb, url: this.url(), headers: { ...this.#headers } };
    return this.#payload === undefined ? request : { ...request, body: this.#payload };
  }

  #fail(message: string): this {
    this.#error ??= new Error(message);
    return this;
  }

  /**
   * Calls `set` only if the value is a valid path segment. A value such as ".." or "a/b" would make
   * the URL refer to something else.
   */
  #checked(what: string, value: string, set: () => void): this {
    if (value === "." || value === "..")
      return this.#fail(`invalid ${what} "${value}": [may not be '${value}']`);
    const bad = ["/", "%"].find((character) => value.includes(character));
    if (bad !== undefined)
      return this.#fail(`invalid ${what} "${value}": [may not contain '${bad}']`);
    if (!this.#error) set();
    return this;
  }
}

/** Go's url.QueryEscape: everything but letters, digits and `-_.~` is escaped, and a space is a plus. */
function queryEscape(text: string): string {
  return encodeURIComponent(text)
    .replace(/[!'()*]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`)
    .replace(/%20/g, "+");
}
