import type { HttpRequest, RESTRequest, Watch } from "@reconcile/api";
import type { RESTClient } from "./rest_client";
import { resultOf } from "./result";
import { sendWithRetry } from "./retry";
import { StreamWatcher } from "./stream_watcher";

/**
 * Stage 1. The request builder. The builder methods (all but the last three in this class) return
 * the request itself, so calls can be chained. Hover over the methods of RESTRequest to see what
 * they must do.
 */
export class Request implements RESTRequest {
  readonly #client: RESTClient;
  readonly #verb: string;
  /** Header names are lowercase. */
  readonly #headers: Record<string, string> = { accept: "application/json, */*" };
  #payload: string | undefined;
  #retries = 10;
  /** The first error that occurred while building the request. */
  #error: Error | undefined;

  constructor(client: RESTClient, verb: string) {
    this.#client = client;
    this.#verb = verb;
  }

  namespace(namespace: string): this {
    throw new Error("not written yet: Request.namespace");
  }

  resource(resource: string): this {
    throw new Error("not written yet: Request.resource");
  }

  name(name: string): this {
    throw new Error("not written yet: Request.name");
  }

  subResource(...segments: string[]): this {
    throw new Error("not written yet: Request.subResource");
  }

  suffix(...segments: string[]): this {
    throw new Error("not written yet: Request.suffix");
  }

  absPath(...segments: string[]): this {
    throw new Error("not written yet: Request.absPath");
  }

  param(name: string, value: string): this {
    throw new Error("not written yet: Request.param");
  }

  versionedParams(options: object): this {
    throw new Error("not written yet: Request.versionedParams");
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
    throw new Error("not written yet: Request.url");
  }

  /** This method is needed in stage 2. You still have to add the checks for an invalid request. */
  async do<T>(): Promise<T> {
    // Before sending anything, throw this.#error if it is set, and reject requests that misuse an
    // empty namespace.
    await this.#client.rateLimiter?.wait();
    const response = await sendWithRetry(this.#client, this.#http(), this.#retries);
    return await resultOf<T>(response, this.#about());
  }

  /** Stage 4: a watch does not wait for the rate limiter. */
  async watch<T>(): Promise<Watch<T>> {
    if (this.#error) throw this.#error;
    const response = await sendWithRetry(this.#client, this.#http(), this.#retries);
    if (response.status === 200 && typeof response.body !== "string")
      return new StreamWatcher<T>(response.body);
    await resultOf(response, this.#about());
    throw new Error(`for request ${this.url()}, got status: ${response.status}`);
  }

  /** Describes the request, for errors that come without a Status from the server. */
  #about() {
    return { verb: this.#verb, group: this.#client.group, resource: "", name: "" };
  }

  #http(): HttpRequest {
    const request = { method: this.#verb, url: this.url(), headers: { ...this.#headers } };
    return this.#payload === undefined ? request : { ...request, body: this.#payload };
  }
}

/**
 * Escapes a query parameter's name or value like Go's url.QueryEscape: everything except letters,
 * digits and `-_.~`. A space becomes `+`.
 */
function queryEscape(text: string): string {
  return encodeURIComponent(text)
    .replace(/[!'()*]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`)
    .replace(/%20/g, "+");
}
