/** The thread that highlights students' code. It is bundled to build/grader/highlighter.mjs. */
import { parentPort } from "node:worker_threads";
import { highlighterFor } from "@/lib/content/compile/highlighter";
import type { CodeLine, Token } from "./tokens";

export interface HighlightRequest {
  readonly code: string;
  readonly language: string;
}

/** A longer line stays plain, because the grammar's patterns take much more than linear time. */
const maxLineLength = 500;

async function tokenize({ code, language }: HighlightRequest): Promise<CodeLine[]> {
  const highlighter = await highlighterFor([language]);
  const lines = highlighter.codeToTokensBase(code, {
    lang: language,
    theme: "reconcile",
    tokenizeMaxLineLength: maxLineLength,
    // The web process limits the time for the whole file.
    tokenizeTimeLimit: 0,
  });
  return lines.map((tokens) =>
    tokens.map(({ content, color = "" }): Token => {
      const kind = /--code-token-([a-z-]+)/.exec(color)?.[1];
      return kind ? [content, kind] : [content];
    }),
  );
}

// The first file would otherwise use up its time on loading and compiling the grammar.
await tokenize({ code: "class A<T> { async b(c: T) { return `${c}`; } }", language: "ts" });
parentPort?.on("message", (request: HighlightRequest) => {
  void tokenize(request).then((lines) => parentPort?.postMessage(lines));
});
parentPort?.postMessage("ready");
