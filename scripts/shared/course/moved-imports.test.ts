import { build } from "esbuild";
import { expect, it } from "vitest";
import { root } from "@/scripts/launcher/root.mjs";
import { forwardMovedImports } from "./moved-imports";

it("forwards the default export of a lens that has moved", async () => {
  const source = Buffer.from('import lens from "../../cluster/view/lens";');
  const forwards = forwardMovedImports(new Map([["labs/mine/view/a.tsx", source]]), new Map());
  const { metafile } = await build({
    stdin: { contents: String(forwards.get("labs/cluster/view/lens.ts")), resolveDir: root },
    bundle: true,
    write: false,
    metafile: true,
    format: "esm",
    outdir: "unused",
    logLevel: "silent",
    external: ["*.css"],
  });
  expect(Object.values(metafile!.outputs).flatMap(({ exports }) => exports)).toContain("default");
});

it("forwards a relative import of a module that has moved inside cluster/", () => {
  const source = Buffer.from('import { Heartbeat } from "../../../cluster/node/heartbeat";');
  const forwards = forwardMovedImports(new Map([["content/a/b/run.ts", source]]), new Map());
  expect(String(forwards.get("cluster/node/heartbeat.ts"))).toBe(
    'export * from "@/cluster/node/heartbeat";\n',
  );
});
