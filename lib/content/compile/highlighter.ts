import {
  createCssVariablesTheme,
  createHighlighterCore,
  type HighlighterCore,
  type LanguageInput,
} from "shiki/core";
import { createOnigurumaEngine } from "shiki/engine/oniguruma";
import { promql } from "./promql";
import { isCodeLanguage, type CodeLanguage } from "../schema/code";

/** Tokens become names of variables here and classes in code-blocks.ts; the colours are in lib/ui/mdx. */
const theme = createCssVariablesTheme({
  name: "reconcile",
  variablePrefix: "--code-",
  fontStyle: false,
});

type Highlighted = Exclude<CodeLanguage, "text">;

/** The languages of the built-in course. Any other comes from the list of all that Shiki knows. */
const grammars: Readonly<Record<Highlighted, () => LanguageInput>> = {
  go: () => import("shiki/langs/go.mjs"),
  ts: () => import("shiki/langs/typescript.mjs"),
  js: () => import("shiki/langs/javascript.mjs"),
  python: () => import("shiki/langs/python.mjs"),
  rust: () => import("shiki/langs/rust.mjs"),
  bash: () => import("shiki/langs/bash.mjs"),
  console: () => import("shiki/langs/shellsession.mjs"),
  yaml: () => import("shiki/langs/yaml.mjs"),
  json: () => import("shiki/langs/json.mjs"),
  toml: () => import("shiki/langs/toml.mjs"),
  proto: () => import("shiki/langs/proto.mjs"),
  dockerfile: () => import("shiki/langs/dockerfile.mjs"),
  promql: () => promql,
  sql: () => import("shiki/langs/sql.mjs"),
  http: () => import("shiki/langs/http.mjs"),
  diff: () => import("shiki/langs/diff.mjs"),
};

const labels = new Map<string, string>();
let sharedHighlighter: Promise<HighlighterCore> | undefined;
const languageLoads = new Map<string, Promise<void>>();

/** Returns the process's highlighter. It loads each language on first use, because loading all of them is slow. */
export async function highlighterFor(languages: Iterable<string>): Promise<HighlighterCore> {
  const highlighter = await (sharedHighlighter ??= createHighlighterCore({
    themes: [theme],
    langs: [],
    engine: createOnigurumaEngine(import("shiki/wasm")),
  }));
  for (const language of languages) {
    if (!languageLoads.has(language)) languageLoads.set(language, load(highlighter, language));
    await languageLoads.get(language);
  }
  return highlighter;
}

async function load(highlighter: HighlighterCore, language: string): Promise<void> {
  if (language === "text") return;
  if (isCodeLanguage(language))
    return highlighter.loadLanguage(grammars[language as Highlighted]());
  const { bundledLanguagesInfo } = await import("shiki/langs");
  const info = bundledLanguagesInfo.find(
    ({ id, aliases }) => id === language || aliases?.includes(language),
  );
  if (!info) return;
  labels.set(language, info.name);
  await highlighter.loadLanguage(info.import());
}

/** A loaded language's id if the page has a name for that, and otherwise Shiki's name for it. */
export function languageLabel(language: string): string {
  return labels.get(language) ?? language;
}
