/** Keeps the unsaved fields of a form in the browser, so that they outlive the page. */
import type { Saver } from "@/lib/browser/savers";
import { storageName } from "@/lib/browser/site-url";
import { Store } from "@/lib/browser/store";
import type { Edit, Fields } from "@/lib/classes/model/edits";
import { isThisComputerShared } from "../../_account/shared-computer";

export type DraftFields = Readonly<Record<string, unknown>>;

const nameOf = (key: string): string => storageName(`reconcile.form-draft:${key}`);

/** On a shared computer, a session can end without a sign-out, so its drafts end with their tab. */
const draftStorage = (): Storage =>
  isThisComputerShared() ? window.sessionStorage : window.localStorage;

/** @param key identifies the person, the form, and what the form is about */
export function readDraft(key: string): DraftFields {
  try {
    return { ...(JSON.parse(draftStorage().getItem(nameOf(key)) ?? "{}") as DraftFields) };
  } catch {
    // The server has no storage, and a browser may refuse it.
    return {};
  }
}

/**
 * Changes only these fields, because another tab may keep others. `undefined` removes a field.
 * @returns whether the browser has stored the change
 */
export function writeDraft(key: string, change: DraftFields): boolean {
  try {
    const text = JSON.stringify({ ...readDraft(key), ...change });
    if (text === "{}") draftStorage().removeItem(nameOf(key));
    else draftStorage().setItem(nameOf(key), text);
    return true;
  } catch {
    // If storage is refused or full, the draft lasts as long as the page.
    return false;
  }
}

/** Lists the stored drafts of all forms. */
function listDrafts(): { storage: Storage; name: string }[] {
  try {
    return [window.localStorage, window.sessionStorage].flatMap((storage) => {
      const names = Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? "");
      return names.filter((name) => name.startsWith(nameOf(""))).map((name) => ({ storage, name }));
    });
  } catch {
    // A browser that refuses storage has no drafts.
    return [];
  }
}

export const hasFormDrafts = (): boolean => listDrafts().length > 0;

/** Drafts hold students' scores, so they must not stay on a shared computer after a sign-out. */
export function removeAllDrafts(): void {
  for (const { storage, name } of listDrafts()) storage.removeItem(name);
}

/** Forms read another storage once the computer has become shared or private. */
export function moveFormDrafts(): void {
  for (const { storage, name } of listDrafts()) {
    if (storage === draftStorage()) continue;
    try {
      draftStorage().setItem(name, storage.getItem(name) ?? "{}");
      storage.removeItem(name);
    } catch {
      // The other storage is full, so the draft stays where it is.
    }
  }
}

export interface DraftState {
  readonly fields: DraftFields;
  /** Whether the fields come from an earlier visit, and are still unsaved. */
  readonly isRestored: boolean;
}

export const emptyDraft: DraftState = { fields: {}, isRestored: false };

/** In storage, a draft has its base under this name, which no field has. */
const baseName = "$base";

/** The edited fields of one form. Without a key, they are not stored. */
export class FormDraft extends Store<DraftState> implements Saver {
  readonly key: string | undefined;
  #isStorageRefused = false;
  /** The stored values that the page shows, if the form edits any. */
  #shown: Fields | undefined;
  /** The stored values when the editing began. A draft from release 1.5 or earlier lacks them. */
  #base: Fields | undefined;
  /** The fields that have been saved since the page last got the stored values. */
  #saved: DraftFields | undefined;

  constructor(key?: string) {
    const { [baseName]: base, ...fields } = key === undefined ? {} : readDraft(key);
    super({ fields, isRestored: Object.keys(fields).length > 0 });
    this.key = key;
    this.#base = base as Fields | undefined;
  }

  /**
   * Takes the stored values each time that the page gets them. They replace the saved fields. After a
   * further edit all fields stay, because one may refer to another.
   */
  show(stored: Fields): void {
    const saved = this.#saved;
    this.#shown = stored;
    this.#saved = undefined;
    if (!saved) return;

    const { fields } = this.state();
    const kept = fields === saved ? {} : fields;
    this.#base = stored;
    if (this.key !== undefined && Object.keys(kept).length > 0)
      writeDraft(this.key, { ...kept, [baseName]: stored });
    this.setState({ fields: kept, isRestored: false });
  }

  /** Tells the server which values this draft was made from. An empty base is unknown. */
  describeEdit(): Edit | undefined {
    return this.#shown && { shown: this.#shown, base: this.#findBase() ?? {} };
  }

  hasBase(): boolean {
    return this.#findBase() !== undefined;
  }

  #findBase(): Fields | undefined {
    const isEdited = Object.keys(this.state().fields).length > 0;
    return isEdited ? this.#base : this.#shown;
  }

  #store(name: string, value: unknown): boolean {
    if (this.key === undefined) return true;
    // Another tab may have begun earlier, and its fields are in the same stored draft.
    const base = readDraft(this.key)[baseName] ?? this.#base;
    return writeDraft(this.key, { [name]: value, [baseName]: base });
  }

  set(name: string, value: unknown): void {
    const { fields, isRestored } = this.state();
    this.#base = this.#findBase();
    if (!this.#store(name, value)) this.#isStorageRefused = true;
    this.setState({ fields: { ...fields, [name]: value }, isRestored });
  }

  /**
   * The fields keep their values, because the page shows the old ones until it is refreshed.
   * @param sent the fields when the request was sent. If they have been edited since, the draft stays.
   */
  markSaved(sent: DraftFields = this.state().fields): void {
    const { fields } = this.state();
    this.#saved = sent;
    if (fields !== sent) return;

    const removed = Object.fromEntries(Object.keys(fields).map((name) => [name, undefined]));
    if (this.key !== undefined) writeDraft(this.key, { ...removed, [baseName]: undefined });
    this.#isStorageRefused = false;
    this.setState({ fields, isRestored: false });
  }

  holdsWork(): boolean {
    return this.#isStorageRefused;
  }

  /** Only its author submits a form, so this sends nothing. */
  async send(): Promise<boolean> {
    return !this.holdsWork();
  }

  discard(): void {
    this.markSaved();
    this.#saved = undefined;
    this.setState(emptyDraft);
  }
}
