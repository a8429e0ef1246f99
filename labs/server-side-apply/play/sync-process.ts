import { StatusError } from "@reconcile/api";
import type { Capabilities, DeleteOptions, Json, Status } from "@reconcile/api";
import type { Api, App } from "../starter/gitops";
import { idOf } from "../starter/gitops";
import type { Manifest } from "./objects";

export type Request = { readonly id: string } & (
  | { readonly verb: "APPLY"; config: Manifest; fieldManager: string; force: boolean }
  | { readonly verb: "GET" }
  | { readonly verb: "DELETE"; options: DeleteOptions }
  | { readonly verb: "READ" }
  | { readonly verb: "WRITE"; ids: readonly string[] }
);

export interface Response {
  readonly serial: number;
  readonly result?: unknown;
  readonly status?: Status;
}

export type Sync = (app: App, api: Api) => Promise<void>;

/** The end of a sync. With `early`, it resolved while requests were still under way. */
export type SyncOutcome =
  "resolved" | "rejected" | "no-error" | "early" | "modified" | "unfinished";

/** Whether an error is a mistake in the code, which ends the test. */
const isBug = (error: unknown): boolean =>
  error instanceof TypeError ||
  error instanceof ReferenceError ||
  (error instanceof Error && error.message.startsWith("not written yet"));

/** The GitOps controller as a process. It syncs each revision that the repository sends it. */
export class SyncProcess {
  outcome: SyncOutcome = "unfinished";
  readonly #cap: Capabilities;
  readonly #sync: Sync;
  readonly #waiting = new Map<number, (response: Response) => void>();
  #sent = 0;

  constructor(cap: Capabilities, sync: Sync) {
    this.#cap = cap;
    this.#sync = sync;
  }

  start(): void {}

  onMessage(from: string, message: Json): Promise<void> | void {
    if (from === "repository") return this.#run(message as unknown as App);
    const response = message as unknown as Response;
    this.#waiting.get(response.serial)?.(response);
  }

  async #run(app: App): Promise<void> {
    const original = JSON.stringify(app);
    this.outcome = "unfinished";
    try {
      await this.#sync(app, {
        apply: (config, { fieldManager, force }) =>
          this.#send({ verb: "APPLY", id: idOf(config), config, fieldManager, force }),
        get: (id) => this.#send({ verb: "GET", id }),
        delete: (id, options = {}) => this.#send({ verb: "DELETE", id, options }),
        readInventory: () => this.#send({ verb: "READ", id: "inventory" }),
        writeInventory: (ids) => this.#send({ verb: "WRITE", id: "inventory", ids }),
      });
      this.outcome = this.#waiting.size > 0 ? "early" : "resolved";
    } catch (error) {
      if (isBug(error)) throw error;
      this.#cap.log.warn(String(error));
      this.outcome = error instanceof Error ? "rejected" : "no-error";
    }
    if (JSON.stringify(app) !== original) this.outcome = "modified";
  }

  #send<T>(request: Request): Promise<T> {
    const serial = ++this.#sent;
    this.#cap.net.send("apiserver", JSON.parse(JSON.stringify({ ...request, serial })) as Json);
    return new Promise((resolve, reject) => {
      this.#waiting.set(serial, ({ result, status }) => {
        this.#waiting.delete(serial);
        if (status) reject(new StatusError(status));
        else resolve(result as T);
      });
    });
  }
}
