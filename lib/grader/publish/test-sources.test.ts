import { readFileSync } from "node:fs";
import path from "node:path";
import ts from "typescript";
import { expect, it } from "vitest";
import { ensureLabsBuilt, readManifest, root } from "@/scripts/shared/built-labs";
import { declarationOf, rowsIn, type TestSources } from "../../contract/test-sources";
import { builtInLabIds } from "@/tests/helpers/built-in-course";

await ensureLabsBuilt();

function sourcesOf(lab: string): TestSources {
  const file = path.join(root, "build", "labs", lab, "tests.json");
  return JSON.parse(readFileSync(file, "utf8")) as TestSources;
}

it("has the source of every visible test of every lab, and of no hidden test", () => {
  const wrong = builtInLabIds.flatMap((lab) => {
    const sources = sourcesOf(lab);
    return (readManifest(lab)?.tests ?? [])
      .filter(({ id, hidden }) => hidden === (declarationOf(sources, id) !== undefined))
      .map(({ id }) => `${lab}: ${id}`);
  });
  expect(wrong).toEqual([]);
});

/** Tests that give Chinese to the student's code, or recognize it in an error. */
const chineseData: Readonly<Record<string, RegExp>> = {
  "admission-chain": /"应用:2"/,
  cni: /not written yet\|尚未实现/,
  "question-triage": /^ *(expectMissing\(t, )?"[^"]*"(,|, \[)$/,
};

it("shows every lab's tests in one language, with each line of the file in its row", () => {
  const wrong = builtInLabIds.flatMap((lab) =>
    sourcesOf(lab).files.flatMap((file) => {
      const lines = file.text.split("\n");
      return (["en", "zh"] as const).flatMap((language) => {
        const rows = rowsIn(file, language);
        const other = language === "en" ? /\p{Script=Han}|\bzh\b/u : /\ben\b/;
        return rows
          .filter(({ text, line, lastLine }, index) => {
            const isMixed = other.test(text) && !chineseData[lab]?.test(text);
            const next = rows[index + 1]?.line ?? lines.length + 1;
            const written = lines.slice(line - 1, lastLine).join("");
            return isMixed || next !== lastLine + 1 || !isSubsequence(text, written);
          })
          .map(({ text, line }) => `${lab}/${file.path}:${line} (${language}) ${text}`);
      });
    }),
  );
  expect(wrong).toEqual([]);
});

it("leaves valid TypeScript in each language", () => {
  const wrong = builtInLabIds.flatMap((lab) =>
    sourcesOf(lab).files.flatMap((file) =>
      (["en", "zh"] as const).flatMap((language) => {
        const text = rowsIn(file, language)
          .map((row) => row.text)
          .join("\n");
        const source = ts.createSourceFile(file.path, text, ts.ScriptTarget.Latest);
        const { parseDiagnostics } = source as unknown as { parseDiagnostics: unknown[] };
        return parseDiagnostics.length > 0 ? [`${lab}/${file.path} (${language})`] : [];
      }),
    ),
  );
  expect(wrong).toEqual([]);
});

function isSubsequence(part: string, whole: string): boolean {
  let from = 0;
  return part === whole || [...part].every((char) => (from = whole.indexOf(char, from) + 1) > 0);
}
