import { loader } from "@monaco-editor/react";
import type * as monaco from "monaco-editor";
import type { EditorSetup } from "../types";
import type { MonacoApi } from "./themes";
import { timerTypes } from "@/lib/contract/language/timers";

/**
 * A number with a fraction, or a name. Monaco's own pattern leaves out the `#` of a private member,
 * so accepting a suggestion would write a second one.
 */
const wordPattern = /-?\d*\.\d\w*|#?[\p{ID_Continue}$]+|#/gu;

let loading: Promise<MonacoApi> | undefined;

/**
 * Loads Monaco from this server, once per page, and configures TypeScript like the graders. Rejects
 * if any part fails to load. A later call tries again.
 */
export function loadMonaco(setup: EditorSetup, locale: string): Promise<MonacoApi> {
  loading ??= load(setup, locale).catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

async function load(setup: EditorSetup, locale: string): Promise<MonacoApi> {
  const [api, libraries] = await Promise.all([
    loadScripts(setup.vs, locale),
    loadLibraries(setup),
    // Monaco links to its style sheet too, but would not notice that it failed to load.
    loadElement("link", { rel: "stylesheet", href: `${setup.vs}/editor/editor.main.css` }),
  ]);
  configureTypeScript(api, setup, libraries);
  // On Linux, Monaco has another key for this.
  api.editor.addKeybindingRule({
    keybinding: api.KeyMod.Alt | api.KeyCode.F12,
    command: "editor.action.peekDefinition",
  });
  if (locale === "zh") {
    // Written by scripts/build-tools/editor.ts. The worker starts from a blob, so the address must be whole.
    const customWorkerPath = new URL(`${setup.vs}/typescript-zh.js`, location.href).href;
    api.typescript.typescriptDefaults.setWorkerOptions({ customWorkerPath });
  }
  // Monaco fetches a language's scripts only once, at its first use, so that is part of this load.
  api.editor.createModel("", "typescript").dispose();
  await Promise.all([
    api.typescript.getTypeScriptWorker(),
    api.editor.colorize("", "typescript", {}),
  ]);
  api.languages.setLanguageConfiguration("typescript", { wordPattern });
  api.editor.onDidCreateEditor((editor) => editor.onKeyDown(() => tokenizeToCursor(api, editor)));
  // The React components would otherwise load Monaco themselves, and never retry.
  loader.config({ monaco: api });
  // The editor measures its letters when it is made; a font that arrives later must be measured again.
  void document.fonts?.load('14px "IBM Plex Mono"').then(() => api.editor.remeasureFonts());
  return api;
}

/**
 * Monaco closes brackets and indents only in lines that it has tokenized. It does that when the
 * browser is idle, which can take minutes on a busy computer. Coloring a line does it at once.
 */
function tokenizeToCursor(api: MonacoApi, editor: monaco.editor.ICodeEditor): void {
  const model = editor.getModel();
  const cursor = editor.getPosition();
  const isReadonly = editor.getOption(api.editor.EditorOption.readOnly);
  if (model && cursor && !isReadonly) api.editor.colorizeModelLine(model, cursor.lineNumber);
}

/** The global `require` that Monaco's loader.js defines. */
interface AmdRequire {
  (ids: string[], resolve: (api: MonacoApi) => void, reject: (error: unknown) => void): void;
  config(options: { paths: Record<string, string> }): void;
  reset(): void;
}

async function loadScripts(vs: string, locale: string): Promise<MonacoApi> {
  // The translation sets a global that Monaco reads at its start. The loader's option for it hangs in 0.57.
  if (locale === "zh") await loadElement("script", { src: `${vs}/nls/lang/zh-cn.js` });
  if (!("require" in window)) await loadElement("script", { src: `${vs}/loader.js` });
  const amd = (window as unknown as { require: AmdRequire }).require;
  // The loader remembers the modules that failed in an earlier attempt.
  amd.reset();
  amd.config({ paths: { vs } });
  return new Promise((resolve, reject) => amd(["vs/editor/editor.main"], resolve, reject));
}

function loadElement(
  tag: "script" | "link",
  attributes: { src?: string; href?: string; rel?: string },
): Promise<void> {
  return new Promise((resolve, reject) => {
    const element = Object.assign(document.createElement(tag), attributes);
    element.onload = () => resolve();
    element.onerror = () => {
      element.remove();
      reject(new Error(`${attributes.src ?? attributes.href} could not be loaded.`));
    };
    document.head.append(element);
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
  applyCompilerOptions(api, setup);
  defaults.setEagerModelSync(true);
  // type-check.ts asks for the diagnostics instead.
  defaults.setDiagnosticsOptions({
    noSemanticValidation: true,
    noSyntaxValidation: true,
    noSuggestionDiagnostics: true,
  });
  // quick-fixes.ts offers the fixes instead.
  defaults.setModeConfiguration({ ...defaults.modeConfiguration, codeActions: false });
  defaults.setExtraLibs(libraries);
}

/** Monaco is loaded once, but each lab may have its own options. */
export function applyCompilerOptions(api: MonacoApi, setup: EditorSetup): void {
  const defaults = api.typescript.typescriptDefaults;
  // The options' `paths` start at the folder of the editor's files.
  const options = { ...setup.compilerOptions, pathsBasePath: "file:///" };
  // Any call restarts the type checker's worker.
  if (JSON.stringify(options) !== JSON.stringify(defaults.getCompilerOptions()))
    defaults.setCompilerOptions(options);
}

/** Returns a function that removes the declarations, because the next lab may have no timers. */
export function declareTimers(api: MonacoApi): () => void {
  const library = api.typescript.typescriptDefaults.addExtraLib(timerTypes, "file:///timers.d.ts");
  return () => library.dispose();
}
