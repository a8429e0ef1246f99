"use client";
import { useTranslations } from "next-intl";
import { useCallback, useEffect, useState } from "react";
import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import type { Drafts } from "@/lib/contract/work";
import { type FileStore } from "./file-store";
import { formatFiles } from "./format";
import { editorPreferences } from "./preferences";
import type { Navigation } from "./use-navigation";

interface Input {
  readonly files: FileStore;
  readonly drafts: Drafts;
  readonly readonlyPaths: ReadonlySet<string>;
  readonly announce: (message: string) => void;
  readonly navigation: Pick<Navigation, "activePath" | "openFile" | "goTo">;
}

/** The commands for the code as a whole: save, format, replace, and switching what Tab does. */
export function useEditCommands({ files, drafts, readonlyPaths, announce, navigation }: Input) {
  const { activePath, openFile, goTo } = navigation;
  const t = useTranslations("workspace");

  const format = useCallback(() => {
    const before = files.get();
    void formatFiles(
      before,
      Object.keys(before).filter((path) => !readonlyPaths.has(path)),
    ).then((result) => {
      if (result.state === "unavailable") return announce(t("edit.formatUnavailable"));
      if (result.state === "syntax-error") {
        goTo({ file: result.file, line: result.line, column: 1 });
        return announce(t("edit.formatFailed", { line: result.line }));
      }
      // Somebody who typed on while it was formatted keeps what was typed.
      if (files.get() !== before) return;
      if (!sameFiles(before, result.files)) files.replace(result.files, "format");
      announce(t("edit.formatted"));
    });
  }, [files, readonlyPaths, announce, goTo, t]);

  const replaceFiles = useCallback(
    (next: SourceFiles, why: "reset" | "restore") => {
      const before = files.get();
      files.replace({ ...before, ...next }, why);
      // A changed file comes to the front, so that the student sees the change and can undo it.
      const changed = Object.keys(before).filter((path) => before[path] !== files.get()[path]);
      if (changed[0] && !changed.includes(activePath)) openFile(changed[0]);
      announce(t(why === "reset" ? "reset.done" : "history.restored"));
    },
    [files, activePath, openFile, announce, t],
  );

  const [saveNote, setSaveNote] = useState<string>();

  useEffect(() => {
    const timer =
      saveNote === undefined ? undefined : setTimeout(() => setSaveNote(undefined), 4_000);
    return () => clearTimeout(timer);
  }, [saveNote]);

  const save = useCallback(() => {
    void drafts.flush().then(() => {
      const { state, conflict, isEmpty } = drafts.status();
      const note = t(
        conflict
          ? `save.${conflict.isFromGuest ? "guestConflictHelp" : "conflictHelp"}`
          : isEmpty
            ? "save.emptyHelp"
            : (
                {
                  server: "save.nowServer",
                  device: "save.nowDevice",
                  unsaved: "save.unsavedHelp",
                  failed: "save.failedHelp",
                } as const
              )[state],
      );
      setSaveNote(note);
      announce(note);
    });
  }, [drafts, announce, t]);

  const toggleTab = useCallback(() => {
    const preferences = editorPreferences.get();
    const leaves = !preferences.tabLeaves[preferences.editor];
    editorPreferences.set({
      ...preferences,
      tabLeaves: { ...preferences.tabLeaves, [preferences.editor]: leaves },
    });
    announce(t(leaves ? "edit.tabNowMoves" : "edit.tabNowIndents"));
  }, [announce, t]);

  return { save, saveNote, format, replaceFiles, toggleTab };
}
