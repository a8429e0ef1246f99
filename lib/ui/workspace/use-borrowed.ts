"use client";
import { useCallback, useEffect } from "react";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { uriOf } from "./editor/models";
import type { MonacoState } from "./editor/use-monaco";
import type { FileStore } from "./file-store";
import type { WorkspaceServices } from "./types";

/** Replaces the declarations of borrowed files with their source, as far as the server sends it. */
export function useBorrowed(
  { loadBorrowed }: WorkspaceServices,
  files: FileStore,
  monaco: MonacoState,
): void {
  const load = useCallback(async () => {
    const texts = (await loadBorrowed?.()) ?? {};
    files.showGiven(texts);
    return texts;
  }, [loadBorrowed, files]);
  const { value: texts } = useLoaded(load, loadBorrowed !== undefined);

  const api = monaco.phase === "ready" ? monaco.api : undefined;
  useEffect(() => {
    for (const [path, text] of Object.entries(texts ?? {})) {
      const model = api?.editor.getModel(uriOf(api, path));
      if (model && model.getValue() !== text) model.setValue(text);
    }
  }, [api, texts]);
}
