import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import ts from "typescript";
import type { LabManifest } from "@/lib/contract/lab";
import { finding, type Finding } from "../../shared/checks/finding";
import type { LabSources } from "@/lib/lab-folder/sources";

/** Shorter literals occur by chance. */
const minLiteralLength = 12;

/** Platform code that may be in a public bundle, because it reveals no solution. */
const publicSources = [
  "lib/sim",
  "lib/contract",
  "lib/grader",
  "lib/config",
  "labs/api",
  "labs/world",
];

/** Checks that the reference, mutants and hidden tests do not reach browsers, by searching the published files for their strings. */
export function secretFindings(root: string, lab: LabSources, manifest: LabManifest): Finding[] {
  const publicTexts = [
    ...Object.values(lab.starter),
    ...readWithImports(path.join(lab.folder, "tests.ts")),
    readPublicSources(root),
  ];
  const secretFiles = [
    ...Object.entries(lab.solution).map(([file, text]) => [`solution/${file}`, text] as const),
    ...lab.mutants.flatMap(({ name, files }) =>
      Object.entries(files).map(([file, text]) => [`${file} of mutant ${name}`, text] as const),
    ),
    ...["hidden.ts", "hidden-cases.ts"]
      .map((file) => path.join(lab.folder, file))
      .filter((file) => existsSync(file))
      .map((file) => [path.basename(file), readFileSync(file, "utf8")] as const),
  ];
  const published = [
    path.join(root, "build", "labs", lab.definition.id, manifest.bundles.visible),
    ...filesBelow(path.join(root, "public", "_reconcile", "labs", lab.definition.id)),
  ]
    .map((file) => readFileSync(file, "utf8"))
    .join("\n");

  const appears = createSearch(published);
  // Mutants repeat nearly all strings of the reference: each is searched for once, and reported with the first file that has it.
  const origins = new Map<string, string>();
  for (const [file, text] of secretFiles)
    for (const literal of findLiterals(text)) if (!origins.has(literal)) origins.set(literal, file);
  const leaks = [...origins]
    .filter(([literal]) => appears(literal) && !publicTexts.some((text) => text.includes(literal)))
    .map(([literal, file]) => `"${literal}" from ${file}`);
  const ids = manifest.tests
    .filter(({ hidden }) => hidden)
    .map(({ id }) => id)
    .filter(appears);
  return [
    finding(
      "no string from the solution, mutants or hidden tests is in a public bundle",
      leaks.slice(0, 5).join(", "),
    ),
    finding("no hidden test is in a public bundle", ids.join(", ")),
  ];
}

const publicTextByRoot = new Map<string, string>();

/** The text of `publicSources`. It is the same for every lab, so it is read once. */
function readPublicSources(root: string): string {
  const text =
    publicTextByRoot.get(root) ??
    publicSources.flatMap((folder) => sourcesBelow(path.join(root, folder))).join("\n");
  publicTextByRoot.set(root, text);
  return text;
}

/** The string literals and template pieces of a source that are long enough to tell where they come from. */
function findLiterals(text: string): string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (
      ts.isStringLiteralLike(node) ||
      ts.isTemplateHead(node) ||
      ts.isTemplateMiddle(node) ||
      ts.isTemplateTail(node)
    )
      found.push(node.text);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile("secret.ts", text, ts.ScriptTarget.ES2022));
  return found.filter((literal) => literal.length >= minLiteralLength);
}

/**
 * Returns a search for a literal in the published text. Bundlers may escape non-ASCII characters, in
 * upper or lower case.
 */
function createSearch(published: string): (literal: string) => boolean {
  const upperCase = published.toUpperCase();
  return (literal) => {
    const escaped = literal.replace(
      /[^\0-\u007f]/g,
      (unit) => `\\u${unit.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}`,
    );
    return published.includes(literal) || upperCase.includes(escaped.toUpperCase());
  };
}

/** Texts of a module and of what it imports from its own lab, types aside. */
function readWithImports(entry: string, seen = new Set<string>()): string[] {
  if (seen.has(entry) || !existsSync(entry)) return [];
  seen.add(entry);
  const text = readFileSync(entry, "utf8");
  const imports = [...text.matchAll(/^import (?!type\b)[^;]*?from "(\.[^"]+)"/gm)].map((match) =>
    path.join(path.dirname(entry), `${match[1]?.replace(/\.ts$/, "")}.ts`),
  );
  return [text, ...imports.flatMap((file) => readWithImports(file, seen))];
}

function sourcesBelow(folder: string): string[] {
  return filesBelow(folder)
    .filter((file) => /\.ts$/.test(file))
    .map((file) => readFileSync(file, "utf8"));
}

function filesBelow(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name));
}
