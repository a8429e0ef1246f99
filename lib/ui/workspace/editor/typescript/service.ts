import ts from "typescript";

/** Texts by file name. A name starts with a slash. */
export type Texts = Readonly<Record<string, string>>;

export interface Project {
  readonly options: ts.CompilerOptions;
  /** The files to check. Their texts may arrive later, with the first query. */
  readonly roots: readonly string[];
  readonly declarations: Texts;
  /** Translations of TypeScript's messages, by their keys. */
  readonly messages?: Readonly<Record<string, string>> | undefined;
}

/** A diagnostic without its syntax tree, which a worker cannot send. */
export type Diagnostic = Omit<ts.Diagnostic, "file" | "relatedInformation">;

export interface Service extends ts.LanguageService {
  /** Replaces the texts of these files. */
  update(texts: Texts): void;
  getDiagnostics(fileName: string): Diagnostic[];
}

/** TypeScript's language service, for files that are in memory. */
export function createService({ options, roots, declarations, messages }: Project): Service {
  const files = new Map<string, { readonly text: string; readonly version: number }>();
  function update(texts: Texts): void {
    for (const [name, text] of Object.entries(texts))
      files.set(name, { text, version: (files.get(name)?.version ?? 0) + 1 });
  }
  update(declarations);

  const service = ts.createLanguageService({
    getCompilationSettings: () => options,
    getScriptFileNames: () => [...roots],
    getScriptVersion: (name) => String(files.get(name)?.version),
    getScriptSnapshot(name) {
      const file = files.get(name);
      return file && ts.ScriptSnapshot.fromString(file.text);
    },
    getCurrentDirectory: () => "/",
    getDefaultLibFileName: () => "/lib.esnext.d.ts",
    getLocalizedDiagnosticMessages: () => messages,
    useCaseSensitiveFileNames: () => true,
    fileExists: (name) => files.has(name),
    readFile: (name) => files.get(name)?.text,
  });

  const getDiagnostics = (fileName: string): Diagnostic[] =>
    [
      ...service.getSyntacticDiagnostics(fileName),
      ...service.getSemanticDiagnostics(fileName),
      ...service.getSuggestionDiagnostics(fileName),
    ].map(({ file: _file, relatedInformation: _related, ...diagnostic }) => diagnostic);

  return { ...service, update, getDiagnostics };
}
