"use client";
import { useTranslations } from "next-intl";
import { useWorkspace } from "../context";
import { useTabKey } from "../use-keyboard";

/** Returns the function that names a file's editor for a screen reader. Where Tab indents, the name includes the way out. */
export function useEditorLabel(tabLeaves: boolean): (file: string) => string {
  const t = useTranslations("workspace.edit");
  const { isReadonly } = useWorkspace();
  const keys = useTabKey();
  return (file) =>
    tabLeaves || isReadonly(file) ? t("label", { file }) : t("labelWithExit", { file, keys });
}
