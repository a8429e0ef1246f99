import { useState, useSyncExternalStore } from "react";
import { useAccountId } from "@/lib/progress/client/use-account-id";

const neverChanges = () => () => {};

/** A browser may block its storage. The text then lasts as long as its form. */
function tryStorage<T>(access: (storage: Storage) => T): T | undefined {
  try {
    return access(sessionStorage);
  } catch {
    return undefined;
  }
}

/** A message that is being written. The tab keeps it for its author, also across a reload. */
export function useUnsentText(name: string): readonly [string, (text: string) => void] {
  const key = `reconcile-unsent-message/${useAccountId()}/${name}`;
  const readStored = () => tryStorage((storage) => storage.getItem(key)) ?? "";
  const stored = useSyncExternalStore(neverChanges, readStored, () => "");
  const [text = stored, setText] = useState<string>();

  function type(typed: string): void {
    setText(typed);
    tryStorage((storage) => (typed ? storage.setItem(key, typed) : storage.removeItem(key)));
  }
  return [text, type];
}
