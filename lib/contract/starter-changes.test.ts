import { expect, it } from "vitest";
import { fingerprint } from "./fingerprint";
import { starterChanges } from "./starter-changes";

const imports = 'import { fits, type Pod } from "./api";\nimport { Fixed } from "./fixed";\n\n';
const code = "// Filters.\nexport function filter() {}\n";
const chinese = "// 过滤。\nexport function filter() {}\n";

it.each([
  ["more imports", false, `import type {\n  Pod,\n} from "./api";\n\n${code}`],
  ["its first imports", false, code],
  ["more imports and another language", false, `import { fits } from "./api";\n\n${chinese}`],
  ["another comment", false, `${imports}/**\n * Call fits.\n */\nexport function filter() {}\n`],
  ["more imports and another comment", false, "// 调用 fits。\nexport function filter() {}\n"],
  ["an import from another file", true, `import { fits } from "./old";\n\n${code}`],
  ["more imports and other code", true, "export function check() {}\n"],
])("a starter with %s counts as changed: %s", (_, isChanged, earlier) => {
  const draft = { files: { "a.ts": "mine" }, starter: { "a.ts": earlier } };
  const hashes = { currentHashes: [fingerprint(imports + chinese)] };
  const changes = starterChanges(draft, { "a.ts": imports + code }, new Set(), hashes);
  expect(changes.earlier).toEqual(isChanged ? draft.starter : {});
});
