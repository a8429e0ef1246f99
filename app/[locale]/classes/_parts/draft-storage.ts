/** Keeps the unsaved fields of a form in the browser, so that they outlive the page. */
import { storageName } from "@/lib/browser/site-url";
import { Store } from "@/lib/browser/store";
import { isThisComputerShared } from "../../_account/shared-computer";

type DraftFields = Readonly<Record<string, unknown>>;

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

/** Changes only these fields, because another tab may keep others. `undefined` removes a field. */
export function writeDraft(key: string, change: DraftFields): void {
  try {
    const text = JSON.stringify({ ...readDraft(key), ...change });
    if (text === "{}") draftStorage().removeItem(nameOf(key));
    else draftStorage().setItem(nameOf(key), text);
  } catch {
    // If storage is refused or full, the draft lasts as long as the page.
  }
}

/** Drafts hold students' scores, so they must not stay on a shared computer after a sign-out. */
export function removeAllDrafts(): void {
  try {
    for (const storage of [window.localStorage, window.sessionStorage]) {
      const names = Array.from({ length: storage.length }, (_, index) => storage.key(index));
      for (const name of names) if (name?.startsWith(nameOf(""))) storage.removeItem(name);
    }
  } catch {
    // A browser that refuses storage has no drafts.
  }
}

export interface DraftState {
  readonly fields: DraftFields;
  /** Whether the fields come from an earlier visit, and are still unsaved. */
  readonly isRestored: boolean;
}

export const emptyDraft: DraftState = { fields: {}, isRestored: false };

/** The edited fields of one form. Without a key, they are not stored. */
export class FormDraft extends Store<DraftState> {
  readonly key: string | undefined;

  constructor(key?: string) {
    const fields = key === undefined ? {} : readDraft(key);
    super({ fields, isRestored: Object.keys(fields).length > 0 });
    this.key = key;
  }

  set(name: string, value: unknown): void {
    const { fields, isRestored } = this.state();
    if (this.key !== undefined) writeDraft(this.key, { [name]: value });
    this.setState({ fields: { ...fields, [name]: value }, isRestored });
  }

  /** The fields keep their values, because the page shows the old ones until it is refreshed. */
  markSaved(): void {
    const { fields } = this.state();
    const removed = Object.fromEntries(Object.keys(fields).map((name) => [name, undefined]));
    if (this.key !== undefined) writeDraft(this.key, removed);
    this.setState({ fields, isRestored: false });
  }

  discard(): void {
    this.markSaved();
    this.setState(emptyDraft);
  }
}
