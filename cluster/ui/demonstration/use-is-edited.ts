import { useEffect, useState } from "react";
import type { SourceFiles } from "@/lib/contract/report";
import { listOwnFiles } from "../store/partial-solution-files";

/** Whether the lab's draft differs from the files that run. The lab may be open in another tab. */
export function useIsEdited(
  lab: string,
  running: SourceFiles | undefined,
  loadDraft: (lab: string) => Promise<SourceFiles | undefined>,
): boolean {
  const [draft, setDraft] = useState<SourceFiles>();
  useEffect(() => {
    if (!running) return;
    // If the draft can't be read, the page says nothing about it.
    const read = (): void => void loadDraft(lab).then(setDraft, () => setDraft(undefined));
    read();
    window.addEventListener("focus", read);
    return () => window.removeEventListener("focus", read);
  }, [lab, running, loadDraft]);
  if (!draft || !running) return false;
  return listOwnFiles(running).some((path) => path in draft && draft[path] !== running[path]);
}
