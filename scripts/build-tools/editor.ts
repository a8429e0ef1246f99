/** Publishes the full editor and its type checker under a digest, so that browsers can cache them indefinitely. */
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { bundle } from "@/lib/config/bundle.mjs";
import { digest, writeFileAtomic } from "@/lib/files";
import { editorFiles } from "@/lib/ui/workspace/editor/editor-files";
import { root } from "../launcher/root.mjs";
import { browserOptions, bundleScript } from "./browser-script";
import { keepOnly } from "./publish-labs";

const typescriptFolder = path.join(root, "node_modules", "typescript", "lib");
const read = (file: string): string => readFileSync(path.join(typescriptFolder, file), "utf8");

/** The declarations of the language itself. A lab has no DOM. */
function readStandardLibrary(): Record<string, string> {
  const names = readdirSync(typescriptFolder).filter(
    (name) => /^lib\.(es|decorators).*\.d\.ts$/.test(name) && !name.includes(".full."),
  );
  return Object.fromEntries(names.toSorted().map((name) => [name, read(name)]));
}

const [monaco, monacoWorker, monacoChinese, typeChecker] = await Promise.all([
  bundle({
    ...browserOptions,
    entryPoints: ["./scripts/build-tools/editor/monaco.ts"],
    // The style sheet and its font are written beside the script.
    outfile: editorFiles.script,
    globalName: "monaco",
    loader: { ".ttf": "file" },
    assetNames: "[name]",
  }),
  bundleScript("monaco-editor/editor/editor.worker"),
  bundleScript("monaco-editor/nls/lang/zh-cn"),
  bundleScript("./lib/ui/workspace/editor/typescript/worker.ts"),
]);

const files: Record<string, string | Uint8Array> = {
  ...Object.fromEntries(
    monaco.outputFiles.map((file) => [path.basename(file.path), file.contents]),
  ),
  [editorFiles.worker]: monacoWorker,
  [editorFiles.chinese]: monacoChinese,
  [editorFiles.typeChecker]: typeChecker,
  [editorFiles.standardLibrary]: JSON.stringify(readStandardLibrary()),
  // Some of these messages call an argument by its name in mathematics.
  [editorFiles.chineseMessages]: read("zh-cn/diagnosticMessages.generated.json").replaceAll(
    "自变量",
    "参数",
  ),
};

const version = digest(...Object.entries(files).flat());
const published = path.join(root, "public", "_reconcile", "monaco");
for (const [name, content] of Object.entries(files))
  writeFileAtomic(path.join(published, version, name), content);
writeFileAtomic(path.join(root, "build", "editor", "version"), version);
keepOnly(published, [version]);
