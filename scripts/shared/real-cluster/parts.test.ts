import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { root } from "../../launcher/root.mjs";
import { defaultNamespace } from "./ownership";
import { loadPart } from "./parts";

test("the scheduler suggests the pod that the manual shows", () => {
  const manual = readFileSync(path.join(root, "docs/real-cluster.md"), "utf8");
  const pod = /```yaml\n([^`]*)```/.exec(manual)?.[1];
  const hint = loadPart("scheduler", { namespace: defaultNamespace, folder: "." }).hint("kubectl");
  for (const text of [hint.en, hint.zh]) expect(text).toContain(`\n\n${pod}\n`);
});
