import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import { type KeptCopy, knownDraftHeader } from "@/lib/contract/work";
import { joinLineages } from "../lineage";
import { deviceOf, isSender, senderOf } from "./device";
import type { Version } from "./draft-version";
import { type Answer, call, type CallOptions, type Fetch } from "./http";

export interface AccountVersion extends Version {
  readonly revision: number;
  /** The name of the browser that sent it, or "". */
  readonly browser: string;
  /** The lineage's entry for the request that stored this text. */
  readonly save?: { readonly sender: string; readonly stamp: number } | undefined;
  /** The student has chosen another text, so the server is to keep a copy of this one. */
  readonly isOverruled?: true;
}

export type AccountResponse =
  | { readonly kind: "version"; readonly version: AccountVersion | undefined }
  | { readonly kind: "refused"; readonly files: SourceFiles; readonly reason?: Text | undefined }
  | { readonly kind: "unreachable"; readonly link: "offline" | "signed-out" };

/** The requests for a lab's draft and history. None of them rejects. */
interface DraftRequests {
  read(): Promise<AccountResponse>;
  /** Replaces `base` with `version`. Returns the account's version, which may be a third one. */
  save(
    version: Version,
    base: AccountVersion | undefined,
    options?: CallOptions,
  ): Promise<AccountResponse>;
  /** Returns undefined if the account could not be reached. */
  listCopies(): Promise<readonly KeptCopy[] | undefined>;
}

interface DraftJson extends Version {
  readonly revision: number;
  readonly device: string;
  readonly browser?: string;
}

interface ReadJson {
  readonly draft?: DraftJson | null;
  readonly tag?: string;
  readonly now?: number;
  readonly isUnchanged?: true;
}

type ReceiptJson = Pick<DraftJson, "revision" | "lineage">;
type CopyJson = KeptCopy & { readonly device?: string };

/** Browsers limit the total size of the requests that may outlive a page. */
const keepaliveBytes = 60_000;
/** The timeout is short, because later saves wait for an open request. */
const patienceMs = 15_000;

export function draftsInAccount(fetcher: Fetch, lab: string, device: string): DraftRequests {
  const url = `/api/drafts/${lab}`;
  /** The last draft that was read. Most checks find it unchanged. */
  let cached: { readonly tag: string; readonly response: AccountResponse } | undefined;

  return {
    async read() {
      const headers = { ...(cached && { [knownDraftHeader]: cached.tag }) };
      const result = await call<ReadJson>(fetcher, "GET", url, undefined, { headers, patienceMs });
      if (result.kind !== "ok") return explainFailure(result);
      const { draft, tag = "", now, isUnchanged } = result.value;
      if (!isUnchanged || !cached) cached = { tag, response: decodeDraft(draft, now) };
      return cached.response;
    },

    async save(version, base, options) {
      const { files, starter } = version;
      const body = {
        files,
        device: senderOf(device),
        lineage: joinLineages(version.lineage, base?.lineage),
        // Sending an unchanged starter would double the size of every save.
        ...(!sameFiles(starter, base?.starter) && { starter }),
        ...(base?.isOverruled && { why: "conflict" }),
      };

      const result = await call<ReceiptJson>(fetcher, "PUT", url, body, {
        headers: { "if-match": `"${base?.revision ?? 0}"` },
        // One UTF-16 code unit takes at most 3 bytes in UTF-8.
        keepalive: options?.keepalive && JSON.stringify(body).length * 3 < keepaliveBytes,
        patienceMs,
      });

      if (result.kind === "offline") return explainFailure(result);
      if (result.kind === "ok") {
        const { revision, lineage } = result.value;
        const { savedAt } = version;
        return {
          kind: "version",
          version: { files, starter, savedAt, revision, lineage, browser: "" },
        };
      }

      const problem = result.body as { current?: DraftJson; now?: number; message?: Text };
      // Status 412 means that the account's draft is no longer `base`.
      if (result.status === 412) return decodeDraft(problem.current, problem.now);
      if (isRefusal(result.status)) return { kind: "refused", files, reason: problem.message };
      return explainFailure(result);
    },

    async listCopies() {
      const result = await call<{ kept: readonly CopyJson[] }>(fetcher, "GET", `${url}/kept`);
      if (result.kind !== "ok") return undefined;
      return result.value.kept.map(
        ({ files, why, savedAt, browser = "", device: writer = "" }) => ({
          files,
          why,
          savedAt,
          ...(deviceOf(writer) !== device && { browser }),
        }),
      );
    },
  };
}

function decodeDraft(draft: DraftJson | null | undefined, serverNow = Date.now()): AccountResponse {
  if (!draft) return { kind: "version", version: undefined };
  const { device, browser = "", ...fields } = draft;
  const save = isSender(device) ? { sender: device, stamp: draft.savedAt } : undefined;
  // This device's clock may be wrong by hours.
  const savedAt = draft.savedAt + Date.now() - serverNow;
  return { kind: "version", version: { ...fields, browser, save, savedAt } };
}

/** Whether the same request would fail again. */
function isRefusal(status: number): boolean {
  return status >= 400 && status < 500 && ![401, 408, 429].includes(status);
}

function explainFailure(result: Answer<unknown>): AccountResponse {
  const isSignedOut = result.kind === "problem" && result.status === 401;
  return { kind: "unreachable", link: isSignedOut ? "signed-out" : "offline" };
}
