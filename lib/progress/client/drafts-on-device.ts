import { fingerprint } from "@/lib/contract/fingerprint";
import type { KeptCopy } from "@/lib/contract/work";
import { surplusCopies } from "../thinning";
import { copyKey } from "./copy-key";
import { askForLastingStorage } from "./lasting-storage";
import { type DraftWrite, type Storage, storageProblem, type Stores } from "./storage";

/** The history keeps this many of a lab's newest copies, and thins out the older ones. */
const denseCopies = 200;
const copiesBetweenThinnings = 50;

/** The key depends only on the copy, so two tabs that keep the same copy store it once. */
export function encodeCopy(
  lab: string,
  { files, why, savedAt, browser }: KeptCopy,
): Stores["kept"] {
  const id = copyKey(lab, savedAt, fingerprint(why + JSON.stringify(files)));
  // The account makes its own copies of ordinary typing, and has the texts of other browsers.
  if (browser !== undefined) return { id, lab, files, why, savedAt, browser, synced: true };
  return { id, lab, files, why, savedAt, synced: why === "edit" };
}

type PlanWrite = (record: Stores["drafts"] | undefined) => DraftWrite;

/** Writes a lab's draft to the browser's database, and limits the space that the history takes. */
export class DraftWriter {
  readonly #lab: string;
  #copiesSinceThinning = 0;
  /** If deleting copies has not helped, deleting more would only cost the history. */
  #mayMakeRoom = true;

  constructor(lab: string) {
    this.#lab = lab;
  }

  /** Runs `plan` inside the transaction, and returns the records that were written. */
  async write(storage: Storage, plan: PlanWrite): Promise<DraftWrite> {
    let planned: DraftWrite = {};
    try {
      await storage.writeDraft(this.#lab, (record) => (planned = plan(record)));
    } catch (error) {
      if (storageProblem(error) !== "full" || !this.#mayMakeRoom) throw error;
      this.#mayMakeRoom = false;
      // The replaced text becomes a copy, so the write needs room for two texts.
      await makeRoom(storage, 2 * JSON.stringify(planned.draft?.files ?? {}).length);
      return this.write(storage, plan);
    }
    this.#mayMakeRoom = true;
    if (storage.kind === "device") void askForLastingStorage();
    this.#copiesSinceThinning += planned.copies?.length ?? 0;
    if (this.#copiesSinceThinning >= copiesBetweenThinnings) await this.#thinHistory(storage);
    return planned;
  }

  async #thinHistory(storage: Storage): Promise<void> {
    this.#copiesSinceThinning = 0;
    const copies = await storage.copies(this.#lab);
    for (const { id } of surplusCopies(copies, denseCopies, Date.now()))
      await storage.update("kept", id, () => undefined);
  }
}

/** Deletes at least the older half of all labs' copies, but none that the account still needs. */
async function makeRoom(storage: Storage, neededSize: number): Promise<void> {
  const copies = (await storage.all("kept")).filter(({ synced }) => synced);
  copies.sort((a, b) => a.savedAt - b.savedAt);
  let freedSize = 0;
  for (const [index, { id, files }] of copies.entries()) {
    if (index >= copies.length / 2 && freedSize >= neededSize) return;
    await storage.update("kept", id, () => undefined);
    freedSize += JSON.stringify(files).length;
  }
}
