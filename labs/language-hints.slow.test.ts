/** The labs' own code is the largest sample of correct TypeScript, so no habit may be found in it. */
import path from "node:path";
import { expect, it } from "vitest";
import { parseTree } from "@/lib/grader/compile/parse";
import { findLanguageHints, readLabContext } from "@/lib/grader/language-hints";
import { labSources } from "@/lib/lab-folder/sources";
import { readManifest, root } from "@/scripts/shared/built-labs";
import { builtInLabIds } from "@/tests/helpers/built-in-course";

it.each(builtInLabIds)("finds no Python or Go in the code of %s", (id) => {
  const manifest = readManifest(id)!;
  const { starter, solution, alternative = {} } = labSources(path.join(root, "labs", id), manifest);
  const files = [starter, solution, alternative].flatMap((each) => Object.entries(each));
  const around = readLabContext(Object.values(starter), manifest.api);
  const found = [...new Map(files.map(([file, text]) => [text, file]))].flatMap(([text, file]) => {
    const source = parseTree(file, text);
    // A syntax error anywhere in a file turns on the rules of syntax for all of it.
    return [true, false].flatMap((isValid) => findLanguageHints(source, isValid, around));
  });
  expect(
    found.map(({ habit: { kind, at, found: code } }) => `${kind} ${at.file}:${at.line} ${code}`),
  ).toEqual([]);
});
