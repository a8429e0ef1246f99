"use client";
import { useEffect, useEffectEvent, useState } from "react";
import type { TestTitle } from "@/lib/contract/lab";
import { copyTest, scratchFile } from "@/lib/contract/scratch-test";
import type { TestSources } from "@/lib/contract/test-sources";
import { itemPrefix } from "@/lib/contract/work-items";
import type { WorkspaceValue } from "../context";
import { uriOf } from "../editor/models";
import { openHistories } from "../editor/plain-histories";
import { formatFiles } from "../format";
import { useLocale, useWords } from "../words";
import { bindScratch } from "./bind-scratch";

/** The student's copy of a visible test. Each test has its own, and one is open at a time. */
export interface Scratch {
  /** The test whose copy is open. */
  readonly test: TestTitle | undefined;
  open(test: TestTitle, sources: TestSources): Promise<void>;
  /** Replaces the text with a new copy. The editor can undo that. */
  reset(): void;
  close(): void;
}

type Input = Pick<
  WorkspaceValue,
  "lab" | "services" | "editorFiles" | "monaco" | "goTo" | "closeFile"
>;

export function useScratch({
  lab,
  services,
  editorFiles,
  monaco,
  goTo,
  closeFile,
}: Input): Scratch {
  const t = useWords().scratch;
  const locale = useLocale();
  const [opened, setOpened] = useState<{ readonly test: TestTitle; readonly copy: string }>();

  // An undo must not bring another test's text into this one.
  const forgetUndo = useEffectEvent(() => {
    const text = editorFiles.shown(scratchFile);
    if (monaco.phase !== "ready") openHistories(editorFiles).restart(scratchFile, text);
    else monaco.api.editor.getModel(uriOf(monaco.api, scratchFile))?.setValue(text);
  });

  useEffect(() => {
    if (!opened) return;
    const key = `${itemPrefix.scratch}${lab.id}/${opened.test.id}`;
    const unbind = bindScratch(services.items, editorFiles, key, opened.copy);
    forgetUndo();
    return unbind;
  }, [opened, lab.id, services, editorFiles]);

  return {
    test: opened?.test,
    async open(test, sources) {
      const text = copyTest(sources, test.id, locale, t.comment) ?? "";
      const result = await formatFiles({ [scratchFile]: text }, [scratchFile]);
      const copy = result.state === "formatted" ? (result.files[scratchFile] ?? text) : text;
      if (opened?.test.id !== test.id) setOpened({ test, copy });
      goTo({ file: scratchFile, line: 1, column: 1 });
    },
    reset: () => opened && editorFiles.edit(scratchFile, opened.copy),
    close() {
      closeFile(scratchFile);
      setOpened(undefined);
    },
  };
}
