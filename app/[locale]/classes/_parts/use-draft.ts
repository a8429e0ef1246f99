import { createContext, useContext, useEffect, useMemo, useSyncExternalStore } from "react";
import { registerSaver } from "@/lib/browser/savers";
import { type DraftState, emptyDraft, FormDraft } from "./draft-storage";

/** The draft of the surrounding `ActionForm`. Outside of one, nothing is stored. */
export const DraftContext = createContext(new FormDraft());

/** Whether the surrounding `ActionForm` edits stored values. */
export const IsEditContext = createContext(false);

export function useFormDraft(key: string | undefined): FormDraft {
  const draft = useMemo(() => new FormDraft(key), [key]);
  useEffect(() => registerSaver(draft), [draft]);
  return draft;
}

export function useDraftState(draft: FormDraft): DraftState {
  return useSyncExternalStore(draft.subscribe, draft.state, () => emptyDraft);
}

/**
 * Like `useState` for a field inside an `ActionForm`, but the value is kept until the form is saved.
 * It must survive JSON.
 * @param own the draft of a component that renders the `ActionForm` itself
 */
export function useDraftField<T>(
  name: string,
  initial: T,
  own?: FormDraft,
): [T, (value: T) => void] {
  const surrounding = useContext(DraftContext);
  const draft = own ?? surrounding;
  const { fields } = useDraftState(draft);
  return [(fields[name] ?? initial) as T, (value) => draft.set(name, value)];
}
