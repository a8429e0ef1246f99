import type { SourceFiles } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import type { KeptCopy, KeptWhy } from "@/lib/contract/work";
import type { ServerText } from "./draft-state";
import { type Answer, asAccount, call, type Fetch } from "./http";

interface ToldDraft {
  readonly revision: number;
  readonly files: SourceFiles;
  readonly savedAt: number;
  readonly device: string;
  readonly browser?: string;
}

interface ToldCopy {
  readonly files: SourceFiles;
  readonly why: KeptWhy;
  readonly savedAt: number;
  readonly device?: string;
  readonly browser?: string;
}

type Unreached = { readonly kind: "offline" | "signed-out" };

export type Saved =
  | { readonly kind: "saved"; readonly revision: number; readonly savedAt: number }
  | { readonly kind: "moved"; readonly text: ServerText }
  | { readonly kind: "refused"; readonly reason?: Text }
  | Unreached;

/** Browsers let a page that is going send so much, in all. */
const lastBytes = 60_000;
/** Saves wait in line behind a request for the draft, and are sent again by themselves. */
const patienceMs = 15_000;

/** A lab's draft and its history in the account. Nothing here rejects. */
export function draftsInAccount(fetch: Fetch, lab: string, owner: string, device: string) {
  const fetcher = asAccount(fetch, owner);
  const url = `/api/drafts/${lab}`;

  /** Times of the account in this device's: clocks that are wrong by hours are common, and "newer" must be true. */
  const textOf = (draft: ToldDraft, now: number | undefined): ServerText => ({
    files: draft.files,
    revision: draft.revision,
    own: draft.device === device,
    browser: draft.browser ?? "",
    savedAt: draft.savedAt + (now === undefined ? 0 : Date.now() - now),
  });

  return {
    /** `over`: it replaces a text that it does not build on. `leaving`: the page may be gone before the answer comes. */
    async save(
      files: SourceFiles,
      { base, over, leaving }: { base: number; over: boolean; leaving: boolean },
    ): Promise<Saved> {
      const body = { files, device, ...(over && { why: "conflict" }) };
      const keepalive = leaving && JSON.stringify(body).length * 3 < lastBytes;
      const answer = await call<{ revision: number; savedAt: number }>(fetcher, "PUT", url, body, {
        headers: { "if-match": `"${base}"` },
        keepalive,
        patienceMs,
      });
      if (answer.kind === "ok") return { kind: "saved", ...answer.value };
      if (answer.kind === "problem" && answer.status === 412) {
        const { current, now } = answer.body as { current: ToldDraft; now?: number };
        return { kind: "moved", text: textOf(current, now) };
      }
      if (
        answer.kind === "problem" &&
        answer.status >= 400 &&
        answer.status < 500 &&
        ![401, 408, 429].includes(answer.status)
      ) {
        const { message } = answer.body as { message?: Text };
        return { kind: "refused", ...(message && { reason: message }) };
      }
      return unreached(answer);
    },

    async text(): Promise<
      { readonly kind: "text"; readonly text: ServerText } | { readonly kind: "none" } | Unreached
    > {
      const answer = await call<{ draft: ToldDraft | null; now?: number }>(
        fetcher,
        "GET",
        url,
        undefined,
        { patienceMs },
      );
      if (answer.kind !== "ok") return unreached(answer);
      const { draft, now } = answer.value;
      return draft ? { kind: "text", text: textOf(draft, now) } : { kind: "none" };
    },

    /** Undefined when the account could not be asked. */
    async copies(): Promise<readonly KeptCopy[] | undefined> {
      const answer = await call<{ kept: readonly ToldCopy[] }>(fetcher, "GET", `${url}/kept`);
      return answer.kind === "ok"
        ? answer.value.kept.map(({ files, why, savedAt, browser = "", ...copy }) => ({
            files,
            why,
            savedAt,
            ...(copy.device !== device && { browser }),
          }))
        : undefined;
    },
  };
}

function unreached(answer: Answer<unknown>): Unreached {
  return { kind: answer.kind === "problem" && answer.status === 401 ? "signed-out" : "offline" };
}
