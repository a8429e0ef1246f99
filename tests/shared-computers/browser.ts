import { compileFunction } from "node:vm";
import { build } from "esbuild";
import { IDBFactory } from "fake-indexeddb";
import { lab } from "@/lib/progress/testing";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import type { Incoming } from "@/lib/server/exchange";
import type { Clock, Task } from "./clock";
import type * as Page from "./page";
import { file, type Site } from "./site";

const { outputFiles } = await build({
  entryPoints: [`${import.meta.dirname}/page.ts`],
  bundle: true,
  write: false,
  globalName: "page",
});
/** The body of a function that runs the page's scripts, and returns their exports. */
const bundle = `${outputFiles[0]!.text}; return page;`;
const { signal } = new AbortController();
let compiled: ReturnType<typeof compileFunction> | undefined;

interface Channel {
  readonly name: string;
  readonly tab: Tab;
  onmessage?: () => void;
}

/** A browser profile: the cookies, storage and network that its tabs share. */
export class Device {
  readonly tabs: (Tab | undefined)[] = [];
  readonly cookies = new Map<string, string>();
  readonly localStorage = memoryStorage();
  readonly channels = new Set<Channel>();
  readonly site: Site;
  readonly clock: Clock;
  indexedDB = new IDBFactory();
  /** With `lossy`, requests arrive and their responses are lost. */
  network: "online" | "offline" | "lossy" = "online";
  latencyMs = 40;
  isFull = false;
  /** The name of the account whose work may be shown, or "guest". It outlasts a session until a page is refused. */
  user = "guest";
  /** Whether the server should accept its session. */
  isSignedIn = false;
  /** When a page was last told that the session had ended. */
  refusedAt = 0;

  constructor(site: Site, clock: Clock) {
    this.site = site;
    this.clock = clock;
  }

  /** Loads a page into a tab, in place of the one that it has. */
  async load(index: number, kind: Tab["kind"], isHidden = false): Promise<Tab> {
    this.tabs[index]?.close();
    const { headers } = await this.site.respond(this.request("/en"));
    this.takeCookies(headers);
    if (!isHidden) this.tabs[1 - index]?.setHidden(true);
    return (this.tabs[index] = new Tab(this, index, kind, isHidden));
  }

  /** The browser deletes the site's databases, as it may when the disk is full. */
  evict(): void {
    this.indexedDB = new IDBFactory();
    for (const tab of this.tabs) tab?.disconnect();
  }

  /** Like our server, this avoids `Request` and `Response`, whose streams are slow to create. */
  request(url: string, init: RequestInit = {}): Incoming {
    const headers = new Headers(init.headers);
    headers.set("host", "localhost");
    headers.set("x-forwarded-proto", "http");
    headers.set("cookie", this.cookieHeader());
    const { method = "GET", body } = init;
    async function* chunks(): AsyncIterable<Uint8Array> {
      if (typeof body === "string") yield Buffer.from(body);
    }
    return { method, url: `http://localhost${url}`, headers, signal, body: chunks() };
  }

  cookieHeader(): string {
    return [...this.cookies].map((pair) => pair.join("=")).join("; ");
  }

  takeCookies(headers: Iterable<readonly [string, string]>): void {
    for (const [header, cookie] of headers) {
      const [name = "", value = ""] = cookie.split(/[=;]/);
      if (header === "set-cookie") this.cookies.set(name, value);
    }
  }
}

/** One loaded page. It runs the real scripts, with its own modules and its own browser globals. */
export class Tab {
  readonly kind: "lab" | "lesson" | "other";
  readonly page: typeof Page;
  readonly editor: Page.Editor | undefined;
  readonly otherWork: Page.OtherWork | undefined;
  readonly window = new EventTarget();
  readonly openedAt = Date.now();
  isHidden: boolean;
  readonly #document = new EventTarget();
  readonly #connections: IDBDatabase[] = [];
  readonly #device: Device;
  readonly #index: number;
  #isOpen = true;

  constructor(device: Device, index: number, kind: Tab["kind"], isHidden: boolean) {
    this.#device = device;
    this.#index = index;
    this.kind = kind;
    this.isHidden = isHidden;
    const globals = this.#globals();
    compiled ??= compileFunction(bundle, Object.keys(globals));
    this.page = compiled(...Object.values(globals)) as typeof Page;
    this.page.openLayout();
    this.editor = kind === "lab" ? this.page.openEditor(lab.id, { [file]: "" }) : undefined;
    this.otherWork = kind === "lesson" ? this.page.openOtherWork() : undefined;
  }

  setHidden(isHidden: boolean): void {
    if (isHidden === this.isHidden) return;
    this.isHidden = isHidden;
    this.#document.dispatchEvent(new Event("visibilitychange"));
  }

  /** The page gets its last event, and none of its asynchronous work continues. */
  close(): void {
    this.window.dispatchEvent(new Event("pagehide"));
    this.#isOpen = false;
    this.disconnect();
    this.#device.tabs[this.#index] = undefined;
  }

  disconnect(): void {
    for (const connection of this.#connections.splice(0)) connection.close();
  }

  #after(ms: number, run: Task["run"]): Task {
    return this.#device.clock.after(ms, () => this.#isOpen && run());
  }

  #globals(): Record<string, unknown> {
    const device = this.#device;
    const openChannel = (name: string): Channel => this.#openChannel(name);
    return {
      window: this.window,
      document: Object.defineProperties(this.#document, {
        visibilityState: { get: () => (this.isHidden ? "hidden" : "visible") },
        cookie: {
          get: () => `reader=${device.cookies.get("reader") ?? ""}`,
          set: (cookie: string) => {
            device.takeCookies([["set-cookie", cookie]]);
          },
        },
      }),
      location: {
        reload: () =>
          this.#after(100, () =>
            device.network === "online"
              ? device.load(this.#index, this.kind, this.isHidden)
              : this.close(),
          ),
      },
      navigator: {},
      StorageEvent: Event,
      localStorage: device.localStorage,
      indexedDB: {
        databases: () => device.indexedDB.databases(),
        open: (name: string, version: number) => this.#openDatabase(name, version),
      },
      BroadcastChannel: function (name: string) {
        return openChannel(name);
      },
      AbortSignal: { timeout: () => undefined },
      fetch: (url: string, init: RequestInit) => this.#fetch(url, init),
      setTimeout: (run: () => void, ms = 0) => this.#after(ms, () => void run()),
      clearTimeout: (task: Task) => device.clock.cancel(task),
    };
  }

  #openDatabase(name: string, version: number): IDBOpenDBRequest {
    if (!this.#isOpen) return new IDBOpenDBRequest();
    const request = this.#device.indexedDB.open(name, version);
    request.addEventListener("success", () => {
      const connection = request.result;
      const begin = connection.transaction.bind(connection);
      connection.transaction = (stores, mode) => {
        if (mode === "readwrite" && this.#device.isFull)
          throw new DOMException("The disk is full.", "QuotaExceededError");
        return begin(stores, mode);
      };
      this.#connections.push(connection);
    });
    return request;
  }

  #openChannel(name: string): Channel {
    const { channels } = this.#device;
    const channel = {
      name,
      tab: this,
      close: (): void => void channels.delete(channel),
      postMessage(): void {
        for (const other of channels) {
          if (other !== channel && other.name === name)
            other.tab.#after(5, () => void other.onmessage?.());
        }
      },
    };
    channels.add(channel);
    return channel;
  }

  #fetch(url: string, init: RequestInit): Promise<Pick<Response, "status" | "ok" | "json">> {
    const device = this.#device;
    const request = device.request(url, init);
    const cookie = device.cookieHeader();
    return new Promise((resolve, reject) => {
      const fail = (): void => reject(new TypeError("Failed to fetch"));
      device.clock.after(device.latencyMs, async () => {
        if (!this.#isOpen && !init.keepalive) return;
        if (device.network === "offline") return this.#after(0, fail);
        const { status, headers, body } = await device.site.respond(request);
        return this.#after(device.latencyMs, () => {
          if (device.network !== "online") return fail();
          if (status === 401 && !device.isSignedIn && cookie === device.cookieHeader())
            Object.assign(device, { user: "guest", refusedAt: Date.now() });
          device.takeCookies(headers);
          resolve({ status, ok: status < 300, json: async () => JSON.parse(body as string) });
        });
      });
    });
  }
}
