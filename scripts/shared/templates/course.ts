import { randomBytes } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { manifestFile } from "@/lib/content/course/manifest";
import { readText } from "@/lib/files";
import type { Locale } from "@/lib/i18n/locales";
import { copyGuides, guidesFolder } from "../guides";
import { courseParts, readTree, writeTree, type Tree } from "../course/mirror";
import { editorFiles, jsonFile } from "../derived-files/schemas";
import { CourseError } from "../course/course-entry";
import { inLanguages } from "./one-language";

const commands = [
  "start",
  "update",
  "dev",
  "build",
  "export",
  "docs",
  "new",
  "import",
  "generate",
  "override",
  "stamp-translation",
  "check-content",
  "reading-time",
  "check",
  "mission",
  "mutant",
  "mutate",
  "gallery",
  "scenes",
  "figure-heights",
  "grade",
  "admin",
  "backup",
  "restore",
];

const vitestConfig = `// Lets Vitest run the labs' tests. \`npm run check\` writes the file that this imports.
export { default } from "./.reconcile/lib/grader/under-vitest/config.ts";
`;

/** Starts a course without lessons in `folder`. Touches nothing if it refuses. */
export function scaffoldCourse(platform: string, folder: string, language?: Locale): void {
  scaffoldManifest(platform, folder, language, "markdown: github\nmodules: []\n");
}

/** Starts a course in `folder`, as a copy of the example. Touches nothing if it refuses. */
export function scaffoldExample(platform: string, folder: string, language?: Locale): void {
  const content = exampleCourse(path.join(platform, "examples", "bank"), language);
  scaffold(platform, folder, language, content, () => false);
}

/** Starts a course in `folder` that inherits the whole built-in one. Touches nothing if it refuses. */
export function scaffoldRemix(platform: string, folder: string, language?: Locale): void {
  scaffoldManifest(platform, folder, language, "builtIn: before\n");
}

function scaffoldManifest(
  platform: string,
  folder: string,
  language: Locale | undefined,
  fields: string,
): void {
  const languages = language ? `languages: [${language}]\n` : "";
  const content = new Map([[manifestFile, Buffer.from(languages + fields)]]);
  scaffold(platform, folder, language, content, () => false);
}

/** Writes a course's files except for content/ and labs/. It completes an interrupted earlier call. */
export function scaffoldEmptyCourse(platform: string, folder: string, language: Locale): void {
  const withoutName = (bytes: Buffer) => String(bytes).replace(/^name: course-.*/m, "");
  const isWritten = (file: string, bytes: Buffer) =>
    withoutName(readFileSync(path.join(folder, file))) === withoutName(bytes);
  scaffold(platform, folder, language, new Map(), isWritten);
}

/** @param mayReplace whether an existing file may be overwritten with these bytes */
function scaffold(
  platform: string,
  folder: string,
  language: Locale | undefined,
  content: Tree,
  mayReplace: (file: string, bytes: Buffer) => boolean,
): void {
  if (platform.split(path.sep).includes("_npx")) {
    throw new CourseError(
      "This copy of Reconcile is in npx's cache, which npm may delete. Install it in the course's folder instead:\n  npm init -y\n  npm install --ignore-scripts ./reconcile-2.0.0.tgz\n  npx --no-install reconcile new course .",
    );
  }

  const program = path
    .relative(folder, path.join(platform, "scripts", "reconcile.mjs"))
    .replaceAll(path.sep, "/");
  const scripts = Object.fromEntries(commands.map((name) => [name, `node "${program}" ${name}`]));
  const example = path.join(platform, "examples", "bank");
  const readme = language === "zh" ? "README.zh.md" : "README.md";

  const files = new Map([
    ...content,
    ...readTree(example, ["Dockerfile", ".dockerignore"]),
    ["compose.yaml", composeFile(example)],
    ["README.md", readFileSync(path.join(example, readme))],
    ...editorFiles("./.reconcile/schemas"),
    [
      "tsconfig.json",
      jsonFile({
        extends: "./.reconcile/tsconfig.json",
        compilerOptions: { types: [], typeRoots: [".reconcile/node_modules/@types"] },
        include: ["content", "labs"],
        files: [
          ".reconcile/lib/contract/course-files.d.ts",
          ".reconcile/lib/contract/lesson-module.d.ts",
        ],
      }),
    ],
    ["vitest.config.js", Buffer.from(vitestConfig)],
    [
      ".gitignore",
      Buffer.from(`.reconcile/\n.env\n*.backup\ndata/\nnode_modules/\nout/\n${guidesFolder}/\n`),
    ],
  ]);

  const [existingFile] =
    [...files].find(
      ([file, bytes]) => existsSync(path.join(folder, file)) && !mayReplace(file, bytes),
    ) ?? [];
  if (existingFile)
    throw new CourseError(`${folder} already has ${existingFile}. Choose a new folder.`);

  const manifest = packageFile(folder);
  writeTree(
    folder,
    files.set(
      "package.json",
      jsonFile({
        private: true,
        // esbuild works without its install script, and npm warns about one that is not listed.
        allowScripts: { esbuild: false },
        ...manifest,
        type: "module",
        scripts: { ...manifest.scripts, ...scripts },
      }),
    ),
  );
  copyGuides(folder);
}

/**
 * Without a name, Compose names the project after the ASCII letters and digits of its folder. That
 * fails for 我的课程, and gives 课程2027 and 实验2027 the same accounts. The name is random, because
 * in the builder's container every course's folder is /course.
 */
function composeFile(example: string): Buffer {
  const lines = [
    "# This course's containers and volumes are named after it. With another name, the site starts without its data.",
    `name: course-${randomBytes(4).toString("hex")}`,
    readFileSync(path.join(example, "compose.yaml"), "utf8"),
  ];
  return Buffer.from(lines.join("\n"));
}

/**
 * Installing Reconcile in the course's folder has already written a package.json.
 * @throws CourseError if it belongs to another project
 */
function packageFile(folder: string): { scripts?: object } {
  const text = readText(path.join(folder, "package.json"));
  if (text === undefined) return {};
  const manifest = JSON.parse(text) as Record<string, Record<string, string> | undefined>;
  const isInstalled = manifest.dependencies?.reconcile ?? manifest.devDependencies?.reconcile;
  if (!isInstalled && !manifest.scripts?.import?.includes("reconcile.mjs"))
    throw new CourseError(`${folder} already has package.json. Choose a new folder.`);
  return manifest;
}

/** The example course, in one language or in both. */
function exampleCourse(folder: string, language: Locale | undefined): Tree {
  const example = readTree(folder, courseParts);
  if (!language) return example;
  const texts = Object.fromEntries([...example].map(([file, bytes]) => [file, String(bytes)]));
  texts[manifestFile] = `languages: [${language}]\n${texts[manifestFile]}`;
  const files = Object.entries(inLanguages(texts, [language]));
  return new Map(files.map(([file, text]) => [file, Buffer.from(text)]));
}
