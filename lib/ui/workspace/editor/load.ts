import { loader } from "@monaco-editor/react";
import type * as monaco from "monaco-editor";
import { fetchOnce, loadEachOnce } from "@/lib/browser/download";
import type { EditorSetup } from "../types";
import { editorFiles } from "./editor-files";
import type { MonacoApi } from "./themes";

/**
 * A number with a fraction, or a name. Monaco's own pattern leaves out the `#` of a private member,
 * so accepting a suggestion would write a second one.
 */
const wordPattern = /-?\d*\.\d\w*|#?[\p{ID_Continue}$]+|#/gu;

let loading: Promise<MonacoApi> | undefined;

let release: () => void;

/**
 * Monaco's worker and the type checker start after this. A student can type and run without them,
 * so they must not share a slow connection with the compiler.
 */
export const workersReleased = new Promise<void>((resolve) => (release = resolve));

export function releaseWorkers(): void {
  release();
}

/**
 * Loads Monaco from this server, once per page. Rejects if any part fails to load. A later call
 * tries again.
 */
export function loadMonaco(setup: EditorSetup, locale: string): Promise<MonacoApi> {
  loading ??= load(setup, locale).catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

async function load(setup: EditorSetup, locale: string): Promise<MonacoApi> {
  const [api] = await Promise.all([
    loadScripts(setup, locale),
    loadStyles(`${setup.folder}/${editorFiles.styles}`),
  ]);
  // A static site's URLs are relative to the page, which may change before the worker starts.
  const workerUrl = new URL(`${setup.folder}/${editorFiles.worker}`, location.href);
  window.MonacoEnvironment = {
    async getWorker() {
      await workersReleased;
      return new Worker(workerUrl);
    },
  };
  // On Linux, Monaco has another key for this.
  api.editor.addKeybindingRule({
    keybinding: api.KeyMod.Alt | api.KeyCode.F12,
    command: "editor.action.peekDefinition",
  });
  // Monaco configures a language at its first use, which must come before our change.
  api.editor.createModel("", "typescript").dispose();
  await api.editor.colorize("", "typescript", {});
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

const preloadScript = loadEachOnce((href) =>
  loadElement("link", { rel: "preload", as: "script", href }),
);
const loadScript = loadEachOnce((src) => loadElement("script", { src }));
const loadStyles = loadEachOnce((href) => loadElement("link", { rel: "stylesheet", href }));

async function loadScripts(
  { folder, typescript }: EditorSetup,
  locale: string,
): Promise<MonacoApi> {
  const script = `${folder}/${editorFiles.script}`;
  // The translation sets a global that Monaco reads at its start.
  if (locale === "zh") await loadScript(`${folder}/${editorFiles.chinese}`);
  // A failed preload is reported by the script element that uses it.
  await preloadScript(script).catch(() => undefined);

  // The connection would be idle while Monaco starts. The compiler reports a failure of this file.
  fetchOnce(typescript).catch(() => undefined);
  await loadScript(script);
  return (window as unknown as { monaco: MonacoApi }).monaco;
}

function loadElement(
  tag: "script" | "link",
  attributes: { src?: string; href?: string; rel?: string; as?: string },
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
