import { existsSync } from "node:fs";
import path from "node:path";
import { manifestFile } from "@/lib/content/read/manifest";
import type { Locale } from "@/lib/i18n/locales";
import { readTree, writeTree, type Tree } from "../course/mirror";
import { courseParts } from "../course/workspace";
import { editorFiles, jsonFile } from "../generate/schemas";
import { CourseRefused } from "./course-entry";
import { inLanguages } from "./one-language";

const commands = [
  "start",
  "update",
  "dev",
  "build",
  "export",
  "new",
  "generate",
  "override",
  "stamp-translation",
  "check-content",
  "check",
  "mission",
  "mutant",
  "mutate",
  "gallery",
  "figure-heights",
  "grade",
  "admin",
  "backup",
  "restore",
];

/** Starts a course in `folder`, as a copy of the example. Touches nothing if it refuses. */
export function beginCourse(platform: string, folder: string, language?: Locale): void {
  const program = path
    .relative(folder, path.join(platform, "scripts", "reconcile.mjs"))
    .replaceAll(path.sep, "/");
  const scripts = Object.fromEntries(commands.map((name) => [name, `node "${program}" ${name}`]));
  const files = new Map([
    ...exampleCourse(platform, language),
    ...editorFiles("./.reconcile/schemas"),
    ["package.json", jsonFile({ private: true, type: "module", scripts })],
    [
      "tsconfig.json",
      jsonFile({
        extends: "./.reconcile/tsconfig.json",
        compilerOptions: { types: [] },
        include: ["labs"],
      }),
    ],
    [".gitignore", Buffer.from(".reconcile/\n.env\ndata/\nout/\n")],
  ]);
  const present = [...files.keys()].find((file) => existsSync(path.join(folder, file)));
  if (present) throw new CourseRefused(`${folder} already has ${present}. Choose a new folder.`);
  writeTree(folder, files);
}

/** The example course, in one language or in both. */
function exampleCourse(platform: string, language: Locale | undefined): Tree {
  const example = readTree(path.join(platform, "examples", "bank"), courseParts);
  if (!language) return example;
  const texts = Object.fromEntries([...example].map(([file, bytes]) => [file, String(bytes)]));
  texts[manifestFile] = `languages: [${language}]\n${texts[manifestFile]}`;
  const files = Object.entries(inLanguages(texts, [language]));
  return new Map(files.map(([file, text]) => [file, Buffer.from(text)]));
}
