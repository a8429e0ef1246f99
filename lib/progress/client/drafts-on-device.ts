import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import type { KeptCopy, KeptWhy } from "@/lib/contract/work";
import { surplusCopies } from "../thinning";
import { askForLastingStorage } from "./lasting-storage";
import { copyKey, type DraftWrite, type Storage, type Stores } from "./storage";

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
export function draftsOnDevice(opened: Promise<Storage>, lab: string) {
  /** The text on the device that this page has shown. */
  let known: SourceFiles | undefined;
  /** The text that this page began with: a version of its own, however soon somebody types on. */
  let first: SourceFiles | undefined;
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
    async read(): Promise<Stores["drafts"] | undefined> {
      return opened.then((storage) => storage.get("drafts", lab)).catch(() => undefined);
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
      text: WrittenText,
      { base, synced }: { base: number; synced: boolean },
      replaced: readonly (WrittenText & { why: KeptWhy })[],
    ): Promise<"full" | "refused" | undefined> {
      const change = (now: Stores["drafts"] | undefined): DraftWrite => {
        const copies = replaced.map((each) => copy(each, each.why));
        if (
          now &&
          !sameFiles(now.files, text.files) &&
          !replaced.some(({ files }) => sameFiles(files, now.files))
        ) {
          const unseen = !sameFiles(now.files, known);
          const stood = Math.abs(text.at - now.savedAt) >= stoodMs;
          if (unseen || stood || synced || sameFiles(now.files, first))
            copies.push(copy({ files: now.files, at: now.savedAt }, unseen ? "conflict" : "edit"));
        }
        copied += copies.length;
        return {
          draft: {
            lab,
            files: text.files,
            savedAt: text.at,
            base: Math.max(base, now?.base ?? 0),
            synced,
          },
          copies,
        };
      };
      try {
        const storage = await opened;
        try {
          await storage.writeDraft(lab, change);
        } catch (error) {
          if (!isFull(error) || madeRoomInVain) throw error;
          madeRoomInVain = true;
          // The text that is replaced becomes a copy.
          await makeRoom(storage, 2 * sizeOf(text.files));
          await storage.writeDraft(lab, change);
        }
        madeRoomInVain = false;
        known = text.files;
        if (storage.kind === "memory") return "refused";
        void askForLastingStorage();
        if (copied >= thinEvery) {
          copied = 0;
          await thin(storage);
        }
        return undefined;
      } catch (error) {
        return isFull(error) ? "full" : "refused";
      }
    },

    /** Notes that the account has this text, as that revision. */
    async acknowledged(files: SourceFiles, revision: number): Promise<void> {
      await opened
        .then((storage) =>
          storage.update(
            "drafts",
            lab,
            (now) =>
              now && { ...now, base: revision, synced: now.synced || sameFiles(now.files, files) },
          ),
        )
        .catch(() => undefined);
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

function isFull(error: unknown): boolean {
  return error instanceof DOMException && error.name === "QuotaExceededError";
}
