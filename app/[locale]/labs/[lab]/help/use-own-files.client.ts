import type { SourceFiles } from "@/lib/contract/report";
import { useFiles, useWorkspace } from "@/lib/ui/workspace/context";

/** The current text of the files that the student can edit. */
export function useOwnFiles(): SourceFiles {
  const { files, isReadonly } = useWorkspace();
  return Object.fromEntries(Object.entries(useFiles(files)).filter(([path]) => !isReadonly(path)));
}
