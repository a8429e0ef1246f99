/** Browsers that run the real client code against the real routes. */
import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { vi } from "vitest";
import { GET as exportAccount } from "@/app/api/account/export/route";
import * as items from "@/app/api/items/route";
import { POST as merge } from "@/app/api/progress/merge/route";
import { GET as progress } from "@/app/api/progress/route";
import { GET as reviews } from "@/app/api/review/route";
import type { Viewer } from "@/lib/auth/viewer";
import type { AttemptStorage } from "@/lib/contract/saved-attempt";
import type { Database } from "@/lib/db";
import { attemptStorage } from "@/lib/progress/client/attempts";
import type { Fetch } from "@/lib/progress/client/http";
import type { Exchanged } from "@/lib/progress/client/items/account-items";
import { StoredItems } from "@/lib/progress/client/items/stored-items";
import { browserProgress, type OwnedProgress } from "@/lib/progress/client/progress";
import type { Handler } from "@/lib/site/json-route";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import { callRoute } from "@/tests/helpers/routes";
import { ClusterPage } from "./cluster-page";

const routes: Readonly<Record<string, Handler>> = {
  "GET /api/account/export": exportAccount,
  "GET /api/items": items.GET,
  "POST /api/items": items.POST,
  "GET /api/progress": progress,
  "POST /api/progress/merge": merge,
  "GET /api/review": reviews,
};

export interface Tab {
  readonly progress: OwnedProgress;
  readonly items: StoredItems;
  readonly attempts: AttemptStorage;
  readonly cluster: ClusterPage;
  /** Stores changes in the browser. */
  edit(changes: Readonly<Record<string, string | null>>): Promise<void>;
  /** Does what a tab does when it is shown again. */
  comeBack(): Promise<Exchanged>;
  texts(): Readonly<Record<string, string>>;
}

export class Device {
  /** With `no-responses`, the server handles each request, but its response is lost. */
  network: "online" | "offline" | "no-responses" = "online";
  /** Such as "GET /api/items". */
  readonly requests: string[] = [];
  /** The body of the last response. */
  lastResponse: unknown;
  readonly #db: Database;
  readonly #viewer: Viewer;
  readonly #globals = { indexedDB: new IDBFactory(), localStorage: memoryStorage() };

  constructor(db: Database, viewer: Viewer) {
    this.#db = db;
    this.#viewer = viewer;
  }

  readonly fetch: Fetch = async (url, init) => {
    if (this.network === "offline") throw new TypeError("offline");
    const { pathname, search } = new URL(String(url), "http://localhost");
    const request = `${init?.method} ${pathname}`;
    this.requests.push(request);
    const { status, body } = await callRoute(this.#db, routes[request]!, {
      viewer: this.#viewer,
      ...(typeof init?.body === "string" && { body: JSON.parse(init.body) as object }),
      search,
    });
    if (this.network === "no-responses") throw new TypeError("offline");
    this.lastResponse = body;
    return Response.json(body, { status });
  };

  /** Makes this device's storage the global one. */
  use(): void {
    for (const [name, value] of Object.entries(this.#globals)) vi.stubGlobal(name, value);
  }

  /** Opens a tab, which exchanges its items with the account as every page does. */
  async open(): Promise<Tab> {
    this.use();
    const records = browserProgress(this.#viewer.id, { fetch: this.fetch });
    const stored = new StoredItems(async () => records);
    const tab: Tab = {
      progress: records,
      items: stored,
      attempts: attemptStorage("outage", async () => records),
      cluster: new ClusterPage(records),
      edit(changes) {
        stored.set(changes);
        return stored.sync();
      },
      async comeBack() {
        const exchanged = await records.accountItems!.exchange();
        await stored.sync();
        return exchanged;
      },
      texts: () => stored.state().texts,
    };
    await tab.comeBack();
    await tab.cluster.open();
    return tab;
  }
}
