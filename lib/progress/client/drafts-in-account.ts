import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import { type DraftText, type KeptCopy, type KeptWhy, knownDraftHeader } from "@/lib/contract/work";
import { deviceOf } from "./device";
import type { DraftState, Receipt, ServerText } from "./draft-state";
import { type Answer, call, type Fetch } from "./http";

interface ToldDraft extends DraftText, Receipt {
  readonly device: string;
  readonly browser?: string;
}

interface Told {
  readonly draft?: ToldDraft | null;
  readonly tag?: string;
  readonly now?: number;
  readonly isUnchanged?: true;
}

interface ToldCopy {
  readonly files: SourceFiles;
  readonly why: KeptWhy;
  readonly savedAt: number;
  readonly device?: string;
  readonly browser?: string;
}

type Unreached = { readonly kind: "offline" | "signed-out" };

/** The account's text, if it has one. */
type Found = { readonly kind: "text"; readonly text: ServerText | undefined };

export type Saved =
  | { readonly kind: "saved"; readonly receipt: Receipt }
  | Found
  | { readonly kind: "refused"; readonly reason?: Text }
  | Unreached;

/** Browsers let a page that is going send so much, in all. */
const lastBytes = 60_000;
/** Saves wait in line behind a request for the draft, and are sent again by themselves. */
const patienceMs = 15_000;

/** A lab's draft and its history in the account. Nothing here rejects. */
export function draftsInAccount(fetcher: Fetch, lab: string, device: string) {
  const url = `/api/drafts/${lab}`;
  /** The starter that the account has. Sending it again would double the size of every save. */
  let accountStarter: SourceFiles | undefined;
  /** The draft that {@link text} last received. Most checks find it unchanged. */
  let known: { readonly tag: string; readonly found: Found } | undefined;

  /** Converts the time to this device's clock, which may be wrong by hours. */
  function found(draft: ToldDraft | null, now = Date.now()): Found {
    accountStarter = draft?.starter;
    known = undefined;
    if (!draft) return { kind: "text", text: undefined };
    const { device: writer, browser = "", savedAt, ...rest } = draft;
    return {
      kind: "text",
      text: { ...rest, writer, browser, savedAt: savedAt + Date.now() - now },
    };
  }

  return {
    /** @param leaving whether the page may be gone before the response arrives */
    async save(
      { files, starter, base, lineage, writer, over }: DraftState,
      leaving: boolean,
    ): Promise<Saved> {
      const body = {
        files,
        device: writer,
        lineage,
        ...(!sameFiles(starter, accountStarter) && { starter }),
        ...(over && { why: "conflict" }),
      };
      const keepalive = leaving && JSON.stringify(body).length * 3 < lastBytes;
      const answer = await call<Receipt>(fetcher, "PUT", url, body, {
        headers: { "if-match": `"${base}"` },
        keepalive,
        patienceMs,
      });
      if (answer.kind === "ok") {
        accountStarter = starter;
        known = undefined;
        return { kind: "saved", receipt: answer.value };
      }
      if (answer.kind === "problem" && answer.status === 412) {
        const { current, now } = answer.body as { current: ToldDraft; now?: number };
        return found(current, now);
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

    async text(): Promise<Found | Unreached> {
      const headers = { ...(known && { [knownDraftHeader]: known.tag }) };
      const answer = await call<Told>(fetcher, "GET", url, undefined, { headers, patienceMs });
      if (answer.kind !== "ok") return unreached(answer);
      const { draft = null, tag, now, isUnchanged } = answer.value;
      if (isUnchanged && known) return known.found;
      const result = found(draft, now);
      known = tag ? { tag, found: result } : undefined;
      return result;
    },

    /** Undefined when the account could not be asked. */
    async copies(): Promise<readonly KeptCopy[] | undefined> {
      const answer = await call<{ kept: readonly ToldCopy[] }>(fetcher, "GET", `${url}/kept`);
      return answer.kind === "ok"
        ? answer.value.kept.map(({ files, why, savedAt, browser = "", ...copy }) => ({
            files,
            why,
            savedAt,
            ...(deviceOf(copy.device ?? "") !== device && { browser }),
          }))
        : undefined;
    },
  };
}

function unreached(answer: Answer<unknown>): Unreached {
  return { kind: answer.kind === "problem" && answer.status === 401 ? "signed-out" : "offline" };
}
