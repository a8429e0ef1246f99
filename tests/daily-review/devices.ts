/** Browsers that run the real client code against the real routes. They take turns, because `indexedDB` is a global. */
import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { GET as exportAccount } from "@/app/api/account/export/route";
import { GET as items } from "@/app/api/items/route";
import { POST as merge } from "@/app/api/progress/merge/route";
import { GET as progress } from "@/app/api/progress/route";
import { GET as mission } from "@/app/api/review/missions/[id]/route";
import { GET as reviews } from "@/app/api/review/route";
import type { Viewer } from "@/lib/auth/viewer";
import type { Database } from "@/lib/db";
import type { Fetch } from "@/lib/progress/client/http";
import { browserProgress, type OwnedProgress } from "@/lib/progress/client/progress";
import type { DailyReviewOutline } from "@/lib/progress/client/daily-review/history";
import { DailyReview } from "@/lib/progress/client/daily-review/daily-review";
import type { Handler } from "@/lib/site/json-route";
import { callRoute } from "@/tests/helpers/routes";

const routes: Readonly<Record<string, Handler>> = {
  "/api/account/export": exportAccount,
  "/api/items": items,
  "/api/progress": progress,
  "/api/progress/merge": merge,
  "/api/review": reviews,
  "/api/review/missions": mission,
};

export interface Page {
  readonly progress: OwnedProgress;
  readonly review: DailyReview;
}

export class Device {
  /** It is a guest's browser until this is set. */
  viewer: Viewer | undefined;
  /** With `no-responses`, the server handles each request, but its response is lost. */
  network: "online" | "offline" | "no-responses" = "online";
  /** The JSON of the latest response from each path. */
  readonly responses = new Map<string, string>();
  readonly #db: Database;
  readonly #indexedDB = new IDBFactory();

  constructor(db: Database, viewer?: Viewer) {
    this.#db = db;
    this.viewer = viewer;
  }

  readonly fetch: Fetch = async (url, init) => {
    if (this.network === "offline") throw new TypeError("offline");
    const { pathname, search } = new URL(String(url), "http://localhost");
    const [, path = pathname, id = ""] = /^(.*\/missions)\/(.*)$/.exec(pathname) ?? [];
    const { status, body } = await callRoute(this.#db, routes[path]!, {
      ...(this.viewer && { viewer: this.viewer }),
      ...(typeof init?.body === "string" && { body: JSON.parse(init.body) as object }),
      params: { id },
      search,
    });
    if (this.network === "no-responses") throw new TypeError("offline");
    this.responses.set(path, JSON.stringify(body));
    return Response.json(body, { status });
  };

  /** Opens a page, which exchanges records with the account as the site's pages do, and closes it after `use`. */
  async visit<T>(
    outline: DailyReviewOutline,
    use: (page: Page) => Promise<T>,
    scope: "new" | "all" = "new",
  ): Promise<T> {
    globalThis.indexedDB = this.#indexedDB;
    const records = browserProgress(this.viewer?.id ?? null, {
      fetch: this.fetch,
      // The learner is asked at each sign-in, and says that the guest's work is theirs.
      ownsGuestWork: async () => true,
    });
    const review = new DailyReview(records, outline, this.fetch);
    await records.sync();
    await review.sync(scope);
    const result = await use({ progress: records, review });
    await records.push();
    (await records.opened).close();
    return result;
  }
}
