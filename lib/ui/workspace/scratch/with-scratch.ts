import { scratchFile } from "@/lib/contract/scratch-test";
import { createFileStore, type EditorFiles } from "../file-store";

/** Adds a scratch test to the files that the editors show. The lab's own store never has it, so it is never submitted. */
export function withScratch(files: EditorFiles): EditorFiles {
  const scratch = createFileStore({ [scratchFile]: "" }, new Set());
  const storeOf = (path: string): EditorFiles => (path === scratchFile ? scratch : files);
  let joined = { own: {}, scratch: {}, all: {} };
  return {
    get() {
      const parts = { own: files.get(), scratch: scratch.get() };
      if (joined.own !== parts.own || joined.scratch !== parts.scratch)
        joined = { ...parts, all: { ...parts.own, ...parts.scratch } };
      return joined.all;
    },
    shown: (path) => storeOf(path).shown(path),
    edit: (path, text) => storeOf(path).edit(path, text),
    subscribe(listener) {
      const stops = [files.subscribe(listener), scratch.subscribe(listener)];
      return () => stops.forEach((stop) => stop());
    },
  };
}
