import { useEffect, useState } from "react";
import { useAccountId } from "@/lib/progress/client/use-account-id";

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
  const [text, setText] = useState("");
  useEffect(() => {
    const stored = tryStorage((storage) => storage.getItem(key));
    if (stored) setText(stored);
  }, [key]);

  function type(typed: string): void {
    setText(typed);
    tryStorage((storage) => (typed ? storage.setItem(key, typed) : storage.removeItem(key)));
  }
  return [text, type];
}
