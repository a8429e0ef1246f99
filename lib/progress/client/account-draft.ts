import type { SourceFiles } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import type { DraftStatus } from "@/lib/contract/work";
import { convertRevision } from "./draft-records";
import { compareVersions, extendLineage, mergeVersions, type Version } from "./draft-version";
import type { AccountResponse, AccountVersion } from "./drafts-in-account";
import type { LocalDraft } from "./local-draft";

/** A page's knowledge of the account's draft, and how that relates to the version in the editor. */
export class AccountDraft {
  /** The account's version, as last seen. */
  version: AccountVersion | undefined;
  /** The result of the last request. It is "unknown" if that is too old to rely on. */
  link: "unknown" | "confirmed" | "offline" | "signed-out" = "unknown";
  /** The text that the server has refused, such as for its size. It is not sent again. */
  #refusal: { readonly files: SourceFiles; readonly reason?: Text | undefined } | undefined;
  readonly #local: LocalDraft;
  readonly #device: string;

  constructor(local: LocalDraft, device: string) {
    this.#local = local;
    this.#device = device;
  }

  get hasEditorVersion(): boolean {
    return compareVersions(this.#local.editorVersion, this.version) === "same";
  }

  get isUnreachable(): boolean {
    return this.link === "offline" || this.link === "signed-out";
  }

  /** The account's version, if the student must choose between it and the shown one. */
  get conflict(): AccountVersion | undefined {
    if (!this.version) return undefined;
    return mergeVersions(this.#local.editorVersion, this.version) ? undefined : this.version;
  }

  /** The shown version, if it can be sent. A page must first have learned what it would replace. */
  get sendable(): Version | undefined {
    const { editorVersion } = this.#local;
    if (!this.version && this.link !== "confirmed") return undefined;
    if (editorVersion?.files === this.#refusal?.files) return undefined;
    return compareVersions(editorVersion, this.version) === "newer" ? editorVersion : undefined;
  }

  /** The reason why the shown version cannot reach the account. */
  get syncProblem(): Pick<DraftStatus, "link" | "reason"> {
    if (this.#refusal && this.#refusal.files === this.#local.editorVersion?.files)
      return { link: "refused", reason: this.#refusal.reason };
    return this.link === "offline" || this.link === "signed-out" ? { link: this.link } : {};
  }

  applyResponse(response: AccountResponse): void {
    if (response.kind === "unreachable") {
      this.link = response.link;
      return;
    }
    this.link = "confirmed";
    if (response.kind === "refused") this.#refusal = response;
    else this.#mergeVersion(response.version);
  }

  /** Learns of another tab's save from the record that it has just written. */
  noteSaveOfOtherTab(): void {
    const { record, stored } = this.#local;
    if (!stored || !record?.synced) return;
    if (compareVersions(stored, this.version) !== "newer") return;
    this.version = { ...stored, revision: record.base, browser: "" };
  }

  #mergeVersion(version: AccountVersion | undefined): void {
    const local = this.#local;
    const hadConflict = this.conflict !== undefined;
    this.version = version;
    if (local.editorVersion)
      local.show(convertRevision(local.editorVersion, version, this.#device));
    if (!version) return;
    const merged =
      mergeVersions(local.editorVersion, version) ?? continueSave(local.editorVersion!, version);
    if (merged) local.show(merged);
    // The account's history gets the text now, because the student may never choose.
    else if (!hadConflict) local.keepCopy(local.editorVersion!, "conflict");
  }
}

/**
 * The account's lineage can grow while its text stays, as when another device chooses that text
 * in a conflict. An edit that was made on top of the very same save still continues it.
 */
function continueSave(
  editorVersion: Version,
  { save, lineage }: AccountVersion,
): Version | undefined {
  if (!save || editorVersion.lineage[save.sender] !== save.stamp) return undefined;
  return extendLineage(editorVersion, lineage);
}
