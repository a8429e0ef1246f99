import { Listeners } from "@/lib/browser/store";
import type { SourceFiles } from "@/lib/contract/report";
import type { Drafts, DraftStatus } from "@/lib/contract/work";
import { type LabDrafts, labDrafts } from "@/lib/progress/client";
import { holdOwner } from "@/lib/progress/client/page-owner";
import { openRecords } from "@/lib/progress/client/reader-records";

const nothingYet: DraftStatus = { state: "device" };

/** The drafts of a lab of whoever reads the page: the page comes before it is known who that is. Nothing may be saved before they are loaded. */
export function readersDrafts(lab: string): Drafts & { close(): void } {
  const listeners = new Listeners<[replaced?: SourceFiles]>();
  let closed = false;
  let open: LabDrafts | undefined;
  const release = holdOwner();
  const opening = openRecords().then(async (progress) => {
    // A guest's work in this browser joins the account first, so that its text is what is loaded.
    await progress.mergeGuest().catch(() => null);
    open = labDrafts({ progress, lab });
    open.subscribe(listeners.notify);
    listeners.notify();
    if (closed) open.close();
    return open;
  });
  return {
    load: async () => (await opening).load().catch(() => undefined),
    save: (...edit) => open?.save(...edit),
    starter: () => open?.starter(),
    flush: async () => (await opening).flush(),
    history: async () => (await opening).history(),
    resolve: async (files) => (await opening).resolve(files),
    status: () => open?.status() ?? nothingYet,
    subscribe: listeners.subscribe,
    close() {
      closed = true;
      release();
      open?.close();
    },
  };
}
