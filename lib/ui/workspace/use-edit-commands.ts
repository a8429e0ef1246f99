"use client";
import { useCallback, useEffect, useState } from "react";
import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import type { Drafts } from "@/lib/contract/work";
import { fill } from "@/lib/i18n/fill";
import { type FileStore } from "./file-store";
import { formatFiles } from "./format";
import { editorPreferences } from "./preferences";
import type { Navigation } from "./use-navigation";
import { useWords } from "./words";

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
  const t = useWords();

  const format = useCallback(() => {
    const before = files.get();
    void formatFiles(
      before,
      Object.keys(before).filter((path) => !readonlyPaths.has(path)),
    ).then((result) => {
      if (result.state === "unavailable") return announce(t.edit.formatUnavailable);
      if (result.state === "syntax-error") {
        goTo({ file: result.file, line: result.line, column: 1 });
        return announce(fill(t.edit.formatFailed, { line: result.line }));
      }
      // Somebody who typed on while it was formatted keeps what was typed.
      if (files.get() !== before) return;
      if (!sameFiles(before, result.files)) files.replace(result.files, "format");
      announce(t.edit.formatted);
    });
  }, [files, readonlyPaths, announce, goTo, t]);

  const replaceFiles = useCallback(
    (next: SourceFiles, why: "reset" | "restore") => {
      const before = files.get();
      files.replace({ ...before, ...next }, why);
      // A changed file comes to the front, so that the student sees the change and can undo it.
      const changed = Object.keys(before).filter((path) => before[path] !== files.get()[path]);
      if (changed[0] && !changed.includes(activePath)) openFile(changed[0]);
      announce(why === "reset" ? t.reset.done : t.history.restored);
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
      const note = conflict
        ? t.save[conflict.isFromGuest ? "guestConflictHelp" : "conflictHelp"]
        : isEmpty
          ? t.save.emptyHelp
          : {
              server: t.save.nowServer,
              device: t.save.nowDevice,
              unsaved: t.save.unsavedHelp,
              failed: t.save.failedHelp,
            }[state];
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
    announce(leaves ? t.edit.tabNowMoves : t.edit.tabNowIndents);
  }, [announce, t]);

  return { save, saveNote, format, replaceFiles, toggleTab };
}
