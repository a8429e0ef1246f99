import { useCallback, useState, useSyncExternalStore } from "react";
import { itemPrefix } from "@/lib/contract/work-items";
import type { ConsoleStore } from "../store/store";

const neverChanges = () => (): void => {};

/** The stored form is the JSON of `[initial text, typed text]`. It is ignored if the initial text has changed. */
function parseStoredText(stored: string | undefined, initial: string): string {
  try {
    const [storedInitial, text] = JSON.parse(stored ?? "[]") as unknown[];
    return storedInitial === initial && typeof text === "string" ? text : initial;
  } catch {
    return initial;
  }
}

/**
 * The state of a text that the cluster has not received yet. In an exam it outlasts the page, and
 * comes back when the same field opens with the same initial text.
 */
export function useKeptText(
  store: ConsoleStore,
  field: string,
  initial = "",
  typedBefore?: string,
): [string, (text: string) => void] {
  const { variant } = store.state();
  const items = store.isExam && variant ? store.items : undefined;
  const key = `${itemPrefix.typed}${variant?.seed}/${field}`;
  const stored = useSyncExternalStore(
    items?.subscribe ?? neverChanges,
    () => items?.state().texts[key],
    () => undefined,
  );
  const [typed, setTyped] = useState(typedBefore);
  const change = useCallback(
    (next: string): void => {
      setTyped(next);
      items?.set({ [key]: next === initial ? null : JSON.stringify([initial, next]) });
    },
    [items, key, initial],
  );
  return [typed ?? parseStoredText(stored, initial), change];
}
