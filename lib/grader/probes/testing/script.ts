import path from "node:path";
import type { Watch } from "@/lib/contract/inspection";
import { bundleLab } from "../../publish/bundle-lab";
import { type BundledLab, type FinishedInspection, inspectInV8 } from "./inspect";

const root = path.join(import.meta.dirname, "../../../..");
const { code } = await bundleLab({
  root,
  tests: path.join(import.meta.dirname, "script-suite.ts"),
});

const lab: BundledLab = {
  bundle: code,
  manifest: {
    id: "script",
    version: "1",
    api: [],
    files: [{ path: "a.ts" }, { path: "given.ts", readonly: true }],
    starter: { "given.ts": "export class Given { #key = 1; open = () => this.#key; }" },
    tests: [{ id: "main", group: "script", title: { en: "", zh: "" }, hidden: false }],
  },
};

/** Runs the function `main` that a text exports. */
export function inspectScript(
  text: string,
  watch?: Watch,
  { withoutProbes = false } = {},
): Promise<FinishedInspection> {
  return inspectInV8(lab, { "a.ts": text }, { only: ["main"], watch, withoutProbes });
}
