import type { Capabilities, HttpRequest, HttpResponse, Json, Pod, Status } from "@reconcile/api";
import { StatusError } from "@reconcile/api";
import { jsonWatchResponse } from "../apiserver/json-responses";
import { MemoryStorage } from "../apiserver/memory-storage";
import { readRequest } from "../apiserver/request";
import { errorResponse, objectResponse } from "../apiserver/responses";
import { metadataFields } from "../apiserver/selection";
import { ServerView } from "../apiserver/server-view";
import { HttpServer } from "../http/server";
import { showAll } from "./pods";
import { podPrefix, type Storage } from "./storage";

/** What the server is to do with the next requests. */
export interface Plan {
  /** Refusals for the next requests of each kind, the first for the next one. */
  readonly list: (Status | "lost")[];
  readonly watch: (Status | "lost")[];
  /** Ends each watch as soon as it is opened. */
  shortWatches: boolean;
  /** How far the server has read its storage; it serves nothing newer, unless it is asked for the newest. */
  cacheVersion: number | undefined;
}

export const expired: Status = {
  kind: "Status",
  status: "Failure",
  code: 410,
  reason: "Expired",
  message: "too old resource version",
};
export const tooManyRequests: Status = {
  kind: "Status",
  status: "Failure",
  code: 429,
  reason: "TooManyRequests",
  message: "the server is busy",
};
export const unavailable: Status = {
  kind: "Status",
  status: "Failure",
  code: 503,
  reason: "ServiceUnavailable",
  message: "the server is starting",
};

/** One life of an API server that serves pods and nothing else, to those who list and watch. */
export class ApiServer {
  readonly #storage: Storage;
  readonly #plan: Plan;
  readonly #onRequest: (request: string) => void;
  readonly #http: HttpServer;
  readonly #view: ServerView;
  readonly #pods: MemoryStorage<Pod>;
  /** The pods as they were shown last: the trace asks after every event. */
  #shown: { readonly version: number; readonly pods: readonly string[] } | undefined;

  /** @param onRequest is told of each request, such as `watch from "101"` */
  constructor(
    cap: Pick<Capabilities, "net">,
    storage: Storage,
    plan: Plan,
    onRequest: (request: string) => void,
  ) {
    this.#storage = storage;
    this.#plan = plan;
    this.#onRequest = onRequest;
    this.#http = new HttpServer(cap, (request) => this.#handle(request));
    this.#view = new ServerView(storage.objects);
    this.#pods = new MemoryStorage<Pod>(this.#view, {
      groupResource: { group: "", resource: "pods" },
      fieldsOf: metadataFields,
      newFunc: () => ({ kind: "Pod", apiVersion: "v1" }),
    });
  }

  start(): void {}

  onMessage(from: string, message: Json): void {
    this.#http.onMessage(from, message);
  }

  /** Closes every watch, as a server does at a time-out. */
  disconnect(): void {
    this.#view.endWatches();
  }

  /** Sends every watch an ERROR event. */
  fail(status: Status): void {
    this.#view.failWatches(status);
  }

  /** Tells every watch how far the server has come. */
  bookmark(): void {
    this.#view.bookmark();
  }

  get watches(): number {
    return this.#view.watches;
  }

  state(): Json {
    const version = this.#view.revision;
    if (this.#shown?.version !== version)
      this.#shown = { version, pods: showAll(this.#storage.pods(version)) };
    return {
      version,
      compacted: this.#storage.compacted,
      pods: this.#shown.pods,
      watches: this.#view.watches,
    };
  }

  async #handle(request: HttpRequest): Promise<HttpResponse> {
    const { verb, options = {} } = readRequest(request) ?? {};
    const { resourceVersion = "" } = options;
    const kind = verb === "watch" ? "watch" : "list";
    this.#onRequest(`${kind} from ${JSON.stringify(resourceVersion)}`);
    const refusal = this.#plan[kind].shift();
    if (refusal === "lost") throw new Error("the connection is lost");
    this.#view.holdAt(this.#plan.cacheVersion);
    try {
      if (refusal !== undefined) throw new StatusError(refusal);
      if (kind === "list") {
        const list = await this.#pods.getList(podPrefix, options);
        const items = this.#storage.inOrder(list.items);
        return objectResponse(200, { kind: "PodList", apiVersion: "v1", ...list, items });
      }
      const watch = await this.#pods.watch(podPrefix, options);
      if (this.#plan.shortWatches) this.disconnect();
      return jsonWatchResponse(watch);
    } catch (error) {
      return errorResponse(error);
    }
  }
}
