import type { SourceFiles } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import type { DraftStatus } from "@/lib/contract/work";
import { convertRevision } from "./draft-conversion";
import { compareVersions, extendLineage, mergeVersions, type Version } from "./draft-version";
import type { AccountResponse, AccountVersion } from "./drafts-in-account";
import type { LocalDraft } from "./local-draft";

/**
 * A page's knowledge of the draft in the student's account, and how that relates to the version in
 * the editor. Versions are compared by their lineage, a version vector that lists the edits which a
 * text builds on.
 */
export class AccountDraft {
  /** The account's version, as last seen. */
  version: AccountVersion | undefined;
  /** The result of the last request. It is "unknown" if that is too old to rely on. */
  connection: "unknown" | "confirmed" | "offline" | "signed-out" = "unknown";
  /** The text that the server has refused, such as for its size. It is not sent again. */
  #refusal: { readonly files: SourceFiles; readonly reason?: Text | undefined } | undefined;
  readonly #local: LocalDraft;
  readonly #device: string;

  constructor(local: LocalDraft, device: string) {
    this.#local = local;
    this.#device = device;
  }

  /** Whether the account has the version that is in the editor. */
  get hasEditorVersion(): boolean {
    return compareVersions(this.#local.editorVersion, this.version) === "same";
  }

  get isUnreachable(): boolean {
    return this.connection === "offline" || this.connection === "signed-out";
  }

  /** The account's version, if the student must choose between it and the editor's. */
  get conflict(): AccountVersion | undefined {
    if (!this.version) return undefined;
    return mergeVersions(this.#local.editorVersion, this.version) ? undefined : this.version;
  }

  /** The editor's version, if it can be sent. A page must first have learned what it would replace. */
  get sendable(): Version | undefined {
    const { editorVersion } = this.#local;
    if (!this.version && this.connection !== "confirmed") return undefined;
    if (editorVersion?.files === this.#refusal?.files) return undefined;
    return compareVersions(editorVersion, this.version) === "newer" ? editorVersion : undefined;
  }

  /** The reason why the editor's version cannot reach the account. */
  get syncProblem(): Pick<DraftStatus, "link" | "reason"> {
    if (this.#refusal && this.#refusal.files === this.#local.editorVersion?.files)
      return { link: "refused", reason: this.#refusal.reason };
    return this.connection === "offline" || this.connection === "signed-out"
      ? { link: this.connection }
      : {};
  }

  applyResponse(response: AccountResponse): void {
    if (response.kind === "unreachable") {
      this.connection = response.link;
      return;
    }
    this.connection = "confirmed";
    if (response.kind === "refused") this.#refusal = response;
    else this.#mergeVersion(response.version);
  }

  /** Learns what another tab has saved to the account, from that tab's record in the browser's database. */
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
 * in a conflict. An edit that was made on top of the very same save still continues it, so this
 * returns that edit with the account's lineage added. It returns undefined for any other edit.
 */
function continueSave(
  editorVersion: Version,
  { save, lineage }: AccountVersion,
): Version | undefined {
  const buildsOnSave = save !== undefined && editorVersion.lineage[save.sender] === save.stamp;
  if (!buildsOnSave) return undefined;
  return extendLineage(editorVersion, lineage);
}
