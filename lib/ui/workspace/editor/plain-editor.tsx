"use client";
import { useTranslations } from "next-intl";
import { useWorkspace } from "../context";
import { editorPreferences } from "../preferences";
import { useStored } from "../stored";
import styles from "./editor.module.css";
import { PlainFile } from "./plain-file";
import type { EditorProps } from "./types";
import { useReveal } from "./use-reveal";

/** Text areas: what every screen reader, dictation tool and phone knows. Each file has its own, which keeps its cursor and its undo. */
export function PlainEditor({ path, ref }: Pick<EditorProps, "path" | "ref">) {
  const t = useTranslations("workspace.edit");
  const { lab, files, isReadonly, dialog } = useWorkspace();
  const [{ tabLeaves, fontSize, wrap }] = useStored(editorPreferences);
  useReveal(true);
  return lab.files.map((file) => (
    <PlainFile
      key={file.path}
      files={files}
      path={file.path}
      label={t("label", { file: file.path })}
      readonly={isReadonly(file.path)}
      tabLeaves={tabLeaves.plain}
      covered={dialog !== undefined}
      hidden={file.path !== path}
      className={styles.plain}
      style={{ fontSize, whiteSpace: wrap ? "pre-wrap" : "pre" }}
      ref={file.path === path ? ref : null}
    />
  ));
}
