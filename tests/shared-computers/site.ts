import { findDirectRoute } from "@/app/api/direct-routes";
import { POST as listDeleted } from "@/app/api/account/deleted/route";
import { POST as merge } from "@/app/api/progress/merge/route";
import { endSessionOf, endSessions, viewerOfRequest } from "@/lib/auth";
import { sessionCookie } from "@/lib/auth/session-cookie";
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import { getDraft, listKept } from "@/lib/progress";
import { lab } from "@/lib/progress/testing";
import type { Incoming, Outgoing } from "@/lib/server/exchange";
import { applyRequestPolicy } from "@/lib/site/request-policy";

export const file = "queue.ts";

/** The real routes on a real database, and what the host can see and do there. */
export class Site {
  readonly #db: Database;
  readonly #accounts: ReadonlyMap<string, Viewer>;
  /** For each account, the last time at which its draft had each text. */
  readonly #heldAt = new Map<string, number>();
  /** Each account's draft, as read after the last write. */
  readonly #drafts = new Map<string, string>();

  constructor(db: Database, accounts: ReadonlyMap<string, Viewer>) {
    this.#db = db;
    this.#accounts = accounts;
  }

  async session(name: string): Promise<{ name: string; value: string }> {
    const where = { id: this.#accounts.get(name)!.id };
    const { sessionVersion } = await this.#db.user.findUniqueOrThrow({ where });
    return sessionCookie({ userId: where.id, sessionVersion }, false);
  }

  signOut(request: Incoming): Promise<void> {
    return endSessionOf(this.#db, request.headers);
  }

  signOutEverywhere(name: string): Promise<void> {
    return endSessions(this.#db, this.#accounts.get(name)!);
  }

  async accepts(request: Incoming): Promise<boolean> {
    return (await viewerOfRequest(request)) !== null;
  }

  async respond(request: Incoming): Promise<Outgoing> {
    if (request.method !== "GET") await this.#beforeWrite();
    const { pathname } = new URL(request.url);
    if (pathname === "/api/progress/merge") return merge.direct(request, {});
    if (pathname === "/api/account/deleted") return listDeleted.direct(request, {});
    if (pathname.startsWith("/api/")) return findDirectRoute(request.method, pathname)!(request);
    const { headers } = await applyRequestPolicy(request, pathname);
    return { status: 200, headers, body: "" };
  }

  async draft(name: string): Promise<string> {
    if (!this.#drafts.has(name)) {
      const draft = await getDraft(this.#db, this.#accounts.get(name)!, lab.id);
      this.#drafts.set(name, draft?.files[file] ?? "");
    }
    return this.#drafts.get(name)!;
  }

  /** The account's draft, its history and its submissions. */
  async everything(name: string): Promise<string> {
    const kept = await listKept(this.#db, this.#accounts.get(name)!, lab.id);
    return [await this.draft(name), ...kept.map(({ files }) => files[file])].join(" ");
  }

  async hasHeld(name: string, text: string, since: number): Promise<boolean> {
    await this.#noteDrafts();
    return (this.#heldAt.get(`${name}:${text}`) ?? 0) > since;
  }

  /** Returns the function that restores the backup. Like a snapshot of the disk, it leaves no trace. */
  async backUp(): Promise<() => Promise<void>> {
    const { draft, draftRevision } = this.#db;
    const where = { userId: { in: [...this.#accounts.values()].map(({ id }) => id) } };
    const drafts = await draft.findMany({ where });
    const copies = await draftRevision.findMany({ where });
    return async () => {
      await this.#beforeWrite();
      await draft.deleteMany({ where });
      await draftRevision.deleteMany({ where });
      await draft.createMany({ data: drafts });
      await draftRevision.createMany({ data: copies });
    };
  }

  async #beforeWrite(): Promise<void> {
    await this.#noteDrafts();
    this.#drafts.clear();
  }

  async #noteDrafts(): Promise<void> {
    for (const name of this.#accounts.keys())
      this.#heldAt.set(`${name}:${await this.draft(name)}`, Date.now());
  }
}
