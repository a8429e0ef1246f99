"use client";
import { fill } from "@/lib/i18n/fill";
import { useWorkspace } from "../context";
import { useTabKey } from "../use-keyboard";
import { useWords } from "../words";

/** Returns the function that names a file's editor for a screen reader. Where Tab indents, the name includes the way out. */
export function useEditorLabel(tabLeaves: boolean): (file: string) => string {
  const t = useWords().edit;
  const { isReadonly } = useWorkspace();
  const keys = useTabKey();
  return (file) =>
    tabLeaves || isReadonly(file) ? fill(t.label, { file }) : fill(t.labelWithExit, { file, keys });
}
