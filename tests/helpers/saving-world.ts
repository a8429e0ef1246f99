import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import type { SourceFiles } from "@/lib/contract/report";
import { browserProgress, labDrafts } from "@/lib/progress/client";
import type { Fetch } from "@/lib/progress/client/http";
import type { Storage as Records } from "@/lib/progress/client/storage";
import { draftServer } from "@/lib/progress/client/testing";
import type { LabDrafts } from "@/lib/progress/client/types";
import { bindDrafts } from "@/lib/ui/workspace/bind-drafts";
import { createFileStore, type FileStore } from "@/lib/ui/workspace/file-store";
import { memoryStorage } from "./memory-storage";

export const starter = { "queue.ts": "starter" };
const never = new Promise<never>(() => undefined);
const text = (files: SourceFiles) => files["queue.ts"] ?? "";

/** A browser: what its tabs share, and what a reload leaves. */
export class Device {
  readonly pages: Page[] = [];
  readonly indexedDB = new IDBFactory();
  readonly channels = new Set<TabChannel>();
  readonly localStorage = memoryStorage();
  /** Every text that was on a screen here for a second. */
  readonly seen = new Set<string>();
  /** Every text that was there when its page was left, however shortly. */
  readonly left = new Set<string>();
  /** How many tabs typed on the starter, before any other tab's text had reached them. */
  firstTexts = 0;
  online = true;
  readonly name: string;
  constructor(name: string) {
    this.name = name;
  }
}

/** The real client code in pages that may be closed, reloaded and killed, on devices that may be off the network, before a double of the API. Time is the test's. */
export class World {
  readonly server = draftServer();
  signedIn = true;
  /** The server hears requests, but its answers are lost. */
  deaf = false;
  readonly owner: string | null;
  constructor(owner: string | null) {
    this.owner = owner;
  }

  open(device: Device): Page {
    // What a page takes from its browser when it opens.
    Object.assign(globalThis, {
      indexedDB: device.indexedDB,
      localStorage: device.localStorage,
      BroadcastChannel: TabChannel,
    });
    TabChannel.device = device;
    const page = new Page(this, device);
    device.pages.push(page);
    return page;
  }

  fetchOf(device: Device, alive: () => boolean): Fetch {
    return async (input, init) => {
      if (!alive()) return never;
      await new Promise((resolve) => setTimeout(resolve, 40));
      if (!device.online) throw new TypeError("network");
      // A request of a page that is gone arrives if it was meant to.
      if (!alive() && !init?.keepalive) return never;
      const answer = this.signedIn
        ? await this.server.fetch(input, init)
        : Response.json({ code: "sign-in-required" }, { status: 401 });
      await new Promise((resolve) => setTimeout(resolve, 40));
      if (!alive()) return never;
      if (this.deaf) throw new TypeError("network");
      return answer;
    };
  }
}

export class Page {
  readonly files: FileStore = createFileStore(starter, new Set());
  readonly drafts: LabDrafts;
  loaded = false;
  /** Whether "two versions" was ever shown. */
  asked = false;
  readonly device: Device;
  #alive = true;
  #since = Date.now();
  #shown = text(starter);

  constructor(world: World, device: Device) {
    this.device = device;
    const fetch = world.fetchOf(device, () => this.#alive);
    const progress = browserProgress(world.owner, { fetch, ownsGuestWork: async () => true });
    const opened = progress.opened.then((records) => mortal(records, () => this.#alive));
    this.drafts = labDrafts({
      progress: { ...progress, opened },
      lab: "queue",
      fetch,
      device: device.name,
    });
    this.drafts.subscribe(() => {
      this.asked ||= this.drafts.status().conflict !== undefined;
    });
    this.files.subscribe(() => this.#look());
    bindDrafts(this.drafts, this.files, () => {
      this.loaded = true;
    });
  }

  get text(): string {
    return text(this.files.get());
  }

  type(words: string): void {
    if (!this.loaded) return;
    if (this.drafts.status().isEmpty) this.device.firstTexts += 1;
    this.files.edit("queue.ts", `${this.text} ${words}`);
  }

  /** The process dies: nothing is written any more, nothing heard. */
  crash(): void {
    this.#look(true);
    this.#alive = false;
    this.device.pages.splice(this.device.pages.indexOf(this), 1);
  }

  /** The tab is closed or reloaded: it hears of it, and is gone. Its last words count, however short they were there. */
  leave(): void {
    if (this.loaded) this.device.left.add(this.text);
    this.drafts.leave();
    this.crash();
  }

  #look(last = false): void {
    if (!last && this.#shown === this.text) return;
    if (this.loaded && Date.now() - this.#since >= 1_000) this.device.seen.add(this.#shown);
    this.#since = Date.now();
    this.#shown = this.text;
  }
}

/** Storage of a page: once the page is dead, nothing that it began goes on. */
function mortal(records: Records, alive: () => boolean): Records {
  return new Proxy(records, {
    get(target, name: keyof Records) {
      const value = target[name];
      return typeof value !== "function"
        ? value
        : (...args: never[]) =>
            alive() ? (value as (...args: never[]) => unknown)(...args) : never;
    },
  });
}

class TabChannel {
  static device: Device;
  onmessage: ((event: { data: unknown }) => void) | null = null;
  readonly #device = TabChannel.device;
  readonly #name: string;
  constructor(name: string) {
    this.#name = name;
    this.#device.channels.add(this);
  }
  postMessage(data: unknown): void {
    for (const other of this.#device.channels) {
      if (other !== this && other.#name === this.#name)
        setTimeout(() => other.onmessage?.({ data }), 5);
    }
  }
  close(): void {
    this.#device.channels.delete(this);
  }
}
