import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import type { KeptCopy, KeptWhy, StorageProblem } from "@/lib/contract/work";
import { joinLineages } from "../lineage";
import type { Receipt } from "./draft-state";
import { surplusCopies } from "../thinning";
import { askForLastingStorage } from "./lasting-storage";
import { copyKey, type DraftWrite, type Storage, storageProblem, type Stores } from "./storage";

export interface WrittenText {
  readonly files: SourceFiles;
  /** When it was written. */
  readonly at: number;
  /** Of a text that was written elsewhere: in which browser. */
  readonly browser?: string;
}

/** A text that stood for so long before the next edit is a version of its own. */
const stoodMs = 500;
/** The newest copies of a lab that all stay, and after how many the older ones are thinned out. */
const dense = 200;
const thinEvery = 50;

/** A lab's draft and its history in this browser's storage, which all tabs share. Nothing here rejects. */
export function draftsOnDevice(opened: Promise<Storage>, lab: string, device: string) {
  /** The text on the device that this page has shown. */
  let known: SourceFiles | undefined;
  /** The text that this page began with: a version of its own, however soon somebody types on. */
  let first: SourceFiles | undefined;
  /** The record that this page last read or wrote, as JSON. */
  let last: string | undefined;
  let copied = 0;
  /** Room was made, and nothing could be written since: more would only cost the history. */
  let madeRoomInVain = false;

  const copy = ({ files, at, browser }: WrittenText, why: KeptWhy): Stores["kept"] =>
    // The account has what came from there, and makes copies of mere typing itself; a guest's are sent on sign-in.
    ({
      id: copyKey(lab, at),
      lab,
      files,
      why,
      savedAt: at,
      synced: why === "edit" || browser !== undefined,
      ...(browser !== undefined && { browser }),
    });

  async function thin(storage: Storage): Promise<void> {
    for (const { id } of surplusCopies(await storage.copies(lab), dense, Date.now()))
      await storage.update("kept", id, () => undefined);
  }

  /** The disk, or this site's part of it, is full: older copies of all labs make room, but none that the account still has to get. */
  async function makeRoom(storage: Storage, needed: number): Promise<void> {
    const copies = (await storage.all("kept"))
      .filter(({ synced }) => synced)
      .sort((a, b) => a.savedAt - b.savedAt);
    let freed = 0;
    for (const [index, { id, files }] of copies.entries()) {
      if (index >= copies.length / 2 && freed >= needed) return;
      await storage.update("kept", id, () => undefined);
      freed += sizeOf(files);
    }
  }

  return {
    /** Reads the record if it has changed since this page last read or wrote it. */
    async readChange(): Promise<{ record: Stores["drafts"] | undefined } | undefined> {
      const storage = await opened;
      const record = await storage.get("drafts", lab).catch(() => null);
      if (record === null || storage.kind === "memory" || JSON.stringify(record) === last)
        return undefined;
      last = JSON.stringify(record);
      // Before 1.1, a browser saved under its own id.
      return { record: record && { writer: device, ...record } };
    },

    /** The page shows this text of the device: what replaces it goes on from it. */
    shown(files: SourceFiles): void {
      known = files;
    },

    beginWith(files: SourceFiles | undefined): void {
      first = files;
    },

    /** Writes a text in the place of what is there, which goes into the history, as do the texts that were `replaced` before they got here. Tells why it could not. */
    async write(
      text: Stores["drafts"],
      replaced: readonly (WrittenText & { why: KeptWhy })[],
    ): Promise<StorageProblem | "overtaken" | undefined> {
      const { synced } = text;
      let isOvertaken = false;
      const change = (now: Stores["drafts"] | undefined): DraftWrite => {
        // Another tab may have just written an edit. Neither the account's text nor an older edit replaces it unseen.
        const isAhead = now && (synced ? !now.synced : now.savedAt > text.savedAt);
        isOvertaken = isAhead === true && JSON.stringify(now) !== last;
        if (isOvertaken) return {};
        const copies = replaced.map((each) => copy(each, each.why));
        if (
          now &&
          !sameFiles(now.files, text.files) &&
          !replaced.some(({ files }) => sameFiles(files, now.files))
        ) {
          const unseen = !sameFiles(now.files, known);
          const stood = Math.abs(text.savedAt - now.savedAt) >= stoodMs;
          if (unseen || stood || synced || sameFiles(now.files, first))
            copies.push(copy({ files: now.files, at: now.savedAt }, unseen ? "conflict" : "edit"));
        }
        copied += copies.length;
        return { draft: text, copies };
      };
      try {
        const storage = await opened;
        try {
          await storage.writeDraft(lab, change);
        } catch (error) {
          if (storageProblem(error) !== "full" || madeRoomInVain) throw error;
          madeRoomInVain = true;
          // The text that is replaced becomes a copy.
          await makeRoom(storage, 2 * sizeOf(text.files));
          await storage.writeDraft(lab, change);
        }
        madeRoomInVain = false;
        if (isOvertaken) return storage.kind === "memory" ? "refused" : "overtaken";
        last = JSON.stringify(text);
        known = text.files;
        if (storage.kind === "memory") return "refused";
        void askForLastingStorage();
        if (copied >= thinEvery) {
          copied = 0;
          await thin(storage);
        }
        return undefined;
      } catch (error) {
        return storageProblem(error);
      }
    },

    /** Notes that the account has this text. A later text of the same writer builds on it. */
    async acknowledged(
      files: SourceFiles,
      writer: string | undefined,
      { revision: base, lineage }: Receipt,
    ): Promise<void> {
      const change = (now: Stores["drafts"] | undefined): typeof now => {
        if (now && sameFiles(now.files, files)) return { ...now, base, lineage, synced: true };
        if (!now || now.synced || !writer || now.writer !== writer) return now;
        return { ...now, base, lineage: joinLineages(now.lineage, lineage) };
      };
      await (await opened).update("drafts", lab, change).catch(() => undefined);
    },

    async copies(): Promise<readonly KeptCopy[]> {
      const copies = await opened.then((storage) => storage.copies(lab)).catch(() => []);
      return copies.map(({ files, why, savedAt, browser }) => ({
        files,
        why,
        savedAt,
        ...(browser !== undefined && { browser }),
      }));
    },
  };
}

const sizeOf = (files: SourceFiles) => JSON.stringify(files).length;
