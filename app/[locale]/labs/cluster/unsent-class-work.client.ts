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
 * @param scope for homework, names the roster entry and the assignment, as for {@link AttemptAutosave}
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

function sendHomework(url: string, scope: string): Promise<boolean> {
  const autosave = new AttemptAutosave(assignmentServer(url, "en"), scope);
  return autosave.send();
}

async function sendExamWork(url: string): Promise<boolean> {
  const store = new SittingStore(examServer(url, "en"));
  const isOver = await store.sendUnsent();
  if (isOver) localStorage.removeItem(prefix() + url);
  const { hasUnsent, isOffline, refusal } = store.state();
  return isOver || !(hasUnsent || isOffline || refusal?.isTemporary);
}

/** Resolves to whether the server has all of the work that it would accept. */
export async function sendUnsentClassWork(): Promise<boolean> {
  let isAllSent = true;
  for (const key of localKeys(prefix())) {
    const url = key.slice(prefix().length);
    if (url === openUrl) continue;
    const scope = localStorage.getItem(key);
    const isSent = await (scope ? sendHomework(url, scope) : sendExamWork(url));
    isAllSent &&= isSent;
  }
  return isAllSent;
}
