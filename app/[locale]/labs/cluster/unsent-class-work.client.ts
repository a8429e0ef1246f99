/** Sends the homework and exam work that its own page could not send before it was closed. */
import { useEffect } from "react";
import { AttemptAutosave } from "@/cluster/ui/assigned/attempt-autosave";
import { SittingStore } from "@/cluster/ui/exam/sitting-store";
import { pageOwner } from "@/lib/progress/client/page-owner";
import { localKeys } from "@/lib/progress/client/unload-buffer";
import { assignmentServer, examServer } from "./class-servers.client";

/** The keys end in a route. The value is homework's `scope`, or "" for an exam. */
const prefix = (): string => `reconcile-class-route/${pageOwner()}/`;
/** The route that this page has open, and sends to by itself. */
let openUrl: string | undefined;

/**
 * Tells later pages where the unsent work of this page belongs.
 * @param scope for homework, names the seat and the assignment, as for {@link AttemptAutosave}
 */
export function useClassRoute(url: string, scope = ""): void {
  useEffect(() => {
    openUrl = url;
    try {
      localStorage.setItem(prefix() + url, scope);
    } catch {
      // The work cannot be stored either, and its page says so.
    }
    return () => void (openUrl = undefined);
  }, [url, scope]);
}

export async function sendUnsentClassWork(): Promise<void> {
  for (const key of localKeys(prefix())) {
    const [url, scope] = [key.slice(prefix().length), localStorage.getItem(key)];
    if (url === openUrl) continue;
    if (scope) {
      const autosave = new AttemptAutosave(assignmentServer(url, "en"), scope);
      autosave.recover();
      if (autosave.waiting.length > 0) await autosave.sync();
    } else if (await new SittingStore(examServer(url, "en")).sendUnsent())
      localStorage.removeItem(key);
  }
}
