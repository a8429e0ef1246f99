import type { SavedAttempt } from "@/lib/contract/saved-attempt";
import type { SourceFiles } from "@/lib/contract/report";
import type { KeptWhy } from "@/lib/contract/work";
import { buildsOn, joinLineages, type Lineage } from "../lineage";
import type { Fetch } from "./http";

/** A server for tests of the browser's side: answers by "METHOD path", keeps what it was asked; off the network while `online` is false. */
export class FakeServer {
  online = true;
  readonly asked: {
    readonly method: string;
    readonly path: string;
    readonly body: unknown;
    readonly ifMatch: string | null;
  }[] = [];
  readonly #routes = new Map<
    string,
    (body: never, headers: Headers) => { status?: number; body: unknown }
  >();

  on<Body>(
    route: string,
    answer: (body: Body, headers: Headers) => { status?: number; body: unknown },
  ): this {
    this.#routes.set(
      route,
      answer as (body: never, headers: Headers) => { status?: number; body: unknown },
    );
    return this;
  }

  readonly fetch: Fetch = async (input, init) => {
    if (!this.online) throw new TypeError("network");
    const method = init?.method ?? "GET";
    const [path = ""] = String(input).split("?");
    const headers = new Headers(init?.headers);
    const body = JSON.parse(typeof init?.body === "string" ? init.body : "null") as unknown;
    this.asked.push({ method, path, body, ifMatch: headers.get("if-match") });
    const answer = this.#routes.get(`${method} ${path}`)?.(body as never, headers) ?? {
      status: 404,
      body: { code: "not-found" },
    };
    return Response.json(answer.body, { status: answer.status ?? 200 });
  };
}

export interface DoubleDraft {
  readonly revision: number;
  readonly files: SourceFiles;
  readonly savedAt: number;
  readonly device?: string;
  readonly copiedAt?: number | undefined;
  readonly lineage?: Lineage | undefined;
}

interface DoubleSave {
  readonly files: SourceFiles;
  readonly device: string;
  readonly base: number;
  readonly why?: KeptWhy | undefined;
  readonly lineage?: Lineage | undefined;
}

interface DoubleCopy {
  readonly files: SourceFiles;
  readonly why: KeptWhy;
  readonly savedAt: number;
}

const textOf = (files: SourceFiles) => JSON.stringify(Object.entries(files).sort());

/** The draft of one lab in one account, in memory: does what `saveDraft`, `keepDraft` and `mergeProgress` do (a test holds them together), but for the thinning of copies. */
export class AccountDouble {
  draft: DoubleDraft | null = null;
  readonly copies = new Map<string, DoubleCopy>();

  /** Stores a draft. Its lineage gains that of the draft before it, and this save. */
  replace(draft: DoubleDraft): DoubleDraft {
    const { device = "elsewhere", savedAt } = draft;
    const lineage = joinLineages(this.draft?.lineage, draft.lineage, { [device]: savedAt });
    this.draft = { ...draft, device, lineage };
    return this.draft;
  }

  save(save: DoubleSave, now: number): DoubleDraft | { current: DoubleDraft } {
    const { files, device, why, base, lineage } = save;
    const { draft } = this;
    const next = { files, device, lineage, savedAt: now };
    if (!draft) return this.replace({ ...next, revision: 1 });
    if (textOf(draft.files) === textOf(files)) {
      if (buildsOn(draft.lineage ?? {}, lineage ?? {})) return draft;
      return this.replace({ ...draft, lineage, copiedAt: undefined });
    }
    if (draft.revision !== base || (lineage && !buildsOn(lineage, draft.lineage ?? {}))) {
      this.keep({ files, why: device === draft.device ? "edit" : "conflict", savedAt: now });
      return { current: draft };
    }
    const copied =
      why !== undefined ||
      device !== draft.device ||
      now - (draft.copiedAt ?? -Infinity) >= 2 * 60_000;
    if (copied) this.keep({ files: draft.files, why: why ?? "edit", savedAt: draft.savedAt });
    return this.replace({ ...next, revision: base + 1, copiedAt: copied ? now : draft.copiedAt });
  }

  keep(copy: DoubleCopy): void {
    const known = this.copies.get(textOf(copy.files));
    if (!known) this.copies.set(textOf(copy.files), copy);
    else if (copy.why !== "edit" && copy.savedAt > known.savedAt)
      this.copies.set(textOf(copy.files), copy);
  }

  /** A guest's text, or a copy, that joins the account. */
  merge(
    { files, savedAt, device }: { files: SourceFiles; savedAt: number; device: string },
    keepsDraft = false,
  ): void {
    const { draft } = this;
    if (!draft) this.replace({ revision: 1, files, savedAt, device });
    else if (textOf(draft.files) !== textOf(files) && !this.copies.has(textOf(files))) {
      this.keep({ files, why: "merge", savedAt });
      if (keepsDraft || savedAt <= draft.savedAt) return;
      this.keep({ files: draft.files, why: "merge", savedAt: draft.savedAt });
      this.replace({ ...draft, revision: draft.revision + 1, files, savedAt, device });
    }
  }
}

/** The drafts' part of the API, with the account's text. */
export function draftServer(
  lab = "queue",
): FakeServer & { draft: DoubleDraft | null; readonly account: AccountDouble } {
  const account = new AccountDouble();
  const server = Object.defineProperty(Object.assign(new FakeServer(), { account }), "draft", {
    get: () => account.draft,
    set: (draft: DoubleDraft) => {
      account.replace(draft);
    },
  }) as FakeServer & { draft: DoubleDraft | null; readonly account: AccountDouble };
  server.on("GET /api/progress", () => ({ body: { lessons: [], quizAnswers: [], evidence: {} } }));
  server.on("GET /api/review", () => ({ body: { reviews: [], next: 0 } }));
  // tests/items has the real routes. This account accepts every item, and returns none.
  server.on("GET /api/items", () => ({ body: {} }));
  server.on<{ save: { key: string }[] }>("POST /api/items", ({ save }) => ({
    body: { saved: save.map(({ key }) => key), withoutRoom: [], items: [] },
  }));
  server.on("GET /api/account/export", () => {
    const toRow = ({ files, savedAt, ...rest }: DoubleDraft | DoubleCopy) => {
      const time = new Date(savedAt);
      return { ...rest, lab, files: JSON.stringify(files), savedAt: time, updatedAt: time };
    };
    const drafts = account.draft ? [toRow(account.draft)] : [];
    const revisions = [...account.copies.values()].map(toRow);
    return { body: { exportedAt: new Date(), drafts, revisions } };
  });
  server.on<{ device: string; drafts: DoubleCopy[]; kept: DoubleCopy[]; keepsDrafts: boolean }>(
    "POST /api/progress/merge",
    ({ device, drafts, kept, keepsDrafts }) => {
      for (const copy of kept) account.keep(copy);
      for (const draft of drafts) account.merge({ ...draft, device }, keepsDrafts);
      return { body: { drafts: drafts.length, lessons: 0, quizAnswers: 0, bothKept: [] } };
    },
  );
  server.on(`GET /api/drafts/${lab}`, () => ({
    body: { draft: account.draft, now: Date.now() },
  }));
  server.on(`GET /api/drafts/${lab}/kept`, () => ({
    body: { kept: [...account.copies.values()] },
  }));
  server.on<Omit<DoubleSave, "base">>(`PUT /api/drafts/${lab}`, (body, headers) => {
    const base = Number(headers.get("if-match")?.replaceAll('"', ""));
    const now = Date.now();
    const result = account.save({ ...body, base }, now);
    if ("current" in result)
      return { status: 412, body: { code: "draft-conflict", ...result, now } };
    const { revision, savedAt, lineage } = result;
    return { body: { revision, savedAt, lineage } };
  });
  return server;
}

export function savedAttempt(fields: Partial<SavedAttempt> = {}): SavedAttempt {
  return {
    mission: "outage",
    key: "first",
    playedAt: 9,
    isFinished: false,
    recording: {
      seed: 7,
      locale: "en",
      lineup: { own: [], mistakes: [] },
      inputs: [{ type: "run", lines: ["kubectl get pods"], isFast: false, at: 1 }],
      end: 2,
    },
    sources: {},
    notes: { hints: 1, drafts: {} },
    ...fields,
  };
}
