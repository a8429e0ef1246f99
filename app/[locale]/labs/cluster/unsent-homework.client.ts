/** Sends the attempts at assigned missions that their own page could not send before it was closed. */
import { AttemptAutosave } from "@/cluster/ui/assigned/attempt-autosave";
import { pageOwner } from "@/lib/progress/client/page-owner";
import { assignmentServer } from "./class-servers.client";

const prefix = (): string => `reconcile-homework-route/${pageOwner()}/`;
/** The assignment that this page has open, and sends by itself. */
let open: string | undefined;

/**
 * Remembers an assignment's route for other pages. Returns the function to call when it is closed.
 * @param owner names the student and the assignment, as for {@link AttemptAutosave}
 */
export function openHomework(owner: string, url: string): () => void {
  open = owner;
  try {
    localStorage.setItem(prefix() + owner, url);
  } catch {
    // The attempts cannot be stored either, and their page says so.
  }
  return () => void (open = undefined);
}

export async function sendUnsentHomework(): Promise<void> {
  for (const key of Object.keys(localStorage).filter((each) => each.startsWith(prefix()))) {
    const owner = key.slice(prefix().length);
    if (owner === open) continue;
    const autosave = new AttemptAutosave(
      assignmentServer(localStorage.getItem(key) ?? "", "en"),
      owner,
    );
    autosave.recover();
    if (autosave.waiting.length > 0) await autosave.sync();
  }
}
