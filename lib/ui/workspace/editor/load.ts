import { loader } from "@monaco-editor/react";
import type { EditorSetup } from "../types";
import type { MonacoApi } from "./themes";

let loading: Promise<MonacoApi> | undefined;

/**
 * Loads Monaco from this server, once a page, and sets TypeScript up as the graders have it. Rejects where a part of
 * it cannot be had; a later call tries again.
 */
export function loadMonaco(setup: EditorSetup, locale: string): Promise<MonacoApi> {
  loading ??= load(setup, locale).catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

async function load(setup: EditorSetup, locale: string): Promise<MonacoApi> {
  if (locale === "zh") await loadWords(`${setup.vs}/nls/lang/zh-cn.js`);
  loader.config({ paths: { vs: setup.vs } });
  const [api, libraries] = (await Promise.all([
    loader.init(),
    loadLibraries(setup),
  ])) as unknown as [MonacoApi, Library[]];
  configureTypeScript(api, setup, libraries);
  // On Linux, Monaco has another key for this.
  api.editor.addKeybindingRule({
    keybinding: api.KeyMod.Alt | api.KeyCode.F12,
    command: "editor.action.peekDefinition",
  });
  if (locale === "zh") {
    // Written by scripts/build-tools/editor-messages.ts. The worker starts from a blob, so the address must be whole.
    const customWorkerPath = new URL(`${setup.vs}/typescript-zh.js`, location.href).href;
    api.typescript.typescriptDefaults.setWorkerOptions({ customWorkerPath });
  }
  // The editor measures its letters when it is made; a font that arrives later must be measured again.
  void document.fonts?.load('14px "IBM Plex Mono"').then(() => api.editor.remeasureFonts());
  return api;
}

/**
 * Monaco's own words in another language: a plain script that sets a global, and has to be there before Monaco is. (The
 * loader's option for it waits for ever in 0.57, since the script defines no module.) Without it the words are English.
 */
function loadWords(url: string): Promise<void> {
  return new Promise((resolve) => {
    const script = document.createElement("script");
    script.src = url;
    script.onload = script.onerror = () => resolve();
    document.head.append(script);
  });
}

interface Library {
  readonly filePath: string;
  readonly content: string;
}

function loadLibraries(setup: EditorSetup): Promise<Library[]> {
  return Promise.all(
    Object.entries(setup.libraries).map(async ([filePath, url]) => {
      const response = await fetch(url);
      if (!response.ok) throw new Error(`${url}: ${response.status}`);
      return { filePath, content: await response.text() };
    }),
  );
}

function configureTypeScript(api: MonacoApi, setup: EditorSetup, libraries: Library[]): void {
  const defaults = api.typescript.typescriptDefaults;
  defaults.setCompilerOptions({ ...setup.compilerOptions });
  defaults.setEagerModelSync(true);
  // type-check.ts asks for the diagnostics instead.
  defaults.setDiagnosticsOptions({
    noSemanticValidation: true,
    noSyntaxValidation: true,
    noSuggestionDiagnostics: true,
  });
  defaults.setExtraLibs(libraries);
}
