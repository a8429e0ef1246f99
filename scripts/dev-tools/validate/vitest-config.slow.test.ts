import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { root } from "../../launcher/root.mjs";
import { findChecks } from "./checks";
import { partsOf } from "./parts";

function listFiles(...paths: string[]): string[] {
  const args = ["node_modules/vitest/vitest.mjs", "list", ...paths, "--filesOnly"];
  const output = execFileSync(process.execPath, args, { cwd: root, encoding: "utf8" });
  const files = output.match(/\S+\.test\.tsx?$/gm) ?? [];
  return files.toSorted();
}

function filesOf(...kinds: string[]) {
  const { quick, slow } = findChecks(root);
  const checks = [...quick, ...slow].filter(({ kind }) => kinds.includes(kind));
  return checks.flatMap(({ file }) => file ?? []).toSorted();
}

test("without a path, Vitest takes the same files as npm run validate", () => {
  expect(listFiles()).toEqual(filesOf("unit-quick", "unit-core"));
});

test("the part for the quick files takes only those", () => {
  const [part] = partsOf([{ kind: "unit-quick" }], () => "results");
  const excludes = part!.command.filter((word) => word.startsWith("--exclude"));
  expect(listFiles(...excludes)).toEqual(filesOf("unit-quick"));
});

test("a slow file runs when it is named", () => {
  const files = ["scripts/launcher/load.slow.test.ts", "tests/ops/install.test.ts"];
  expect(listFiles(...files)).toEqual(files);
});

test("a script that starts Vitest can name a slow file, as check-kubernetes does", () => {
  const script = `import { createVitest } from "vitest/node";
    const vitest = await createVitest({ watch: false });
    const found = await vitest.globTestSpecifications(["kubernetes/page-kubectl"]);
    console.log(found.map(({ moduleId }) => moduleId).join());
    await vitest.close();`;
  const args = ["--input-type=module", "--eval", script];
  const output = execFileSync(process.execPath, args, { cwd: root, encoding: "utf8" });
  expect(output).toContain("page-kubectl.slow.test.ts");
});
