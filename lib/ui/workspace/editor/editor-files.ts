/** The names of the full editor's files, which scripts/build-tools/editor.ts writes into one folder. */
export const editorFiles = {
  script: "monaco.js",
  styles: "monaco.css",
  worker: "monaco.worker.js",
  chinese: "monaco.zh.js",
  typeChecker: "type-checker.js",
  standardLibrary: "standard-library.json",
  chineseMessages: "type-errors.zh.json",
};
