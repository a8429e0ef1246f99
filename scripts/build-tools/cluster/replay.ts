import { rmSync } from "node:fs";
import path from "node:path";
import type { Plugin } from "esbuild";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { bundleLab } from "@/lib/grader/publish/bundle-lab";
import { writeFileAtomic } from "@/lib/files";
import { withoutOwnPrograms } from "./cluster-bundle";

/** Drops the schemas' descriptions, which a replay does not need. */
const withoutDescriptions = (key: string, value: unknown) =>
  key === "description" && typeof value === "string" ? undefined : value;

/** A replay records no causes and answers no `why`, so the sandbox need not load that code. */
const withoutWhy: Plugin = {
  name: "without-why",
  setup: (bundler) =>
    bundler.onLoad(
      { filter: /[\\/]cluster[\\/](tools.why.answer|live.causes.cause-recorder)\.ts$/ },
      () => ({
        contents: "export let answer, objectsOfType, CauseRecorder;",
      }),
    ),
};

/** The bundle with which the server's sandbox replays missions. The cluster bundle's modules are functions in it, because the sandbox has no `eval`. */
export async function bundleReplay(
  root: string,
  { version, table, mistakes, bugs, schemas }: ClusterBundle,
) {
  const withCode = ({ code, lines: _lines, ...rest }: ClusterBundle["table"][string]) =>
    `{...${JSON.stringify(rest)},code:${String(code)}}`;
  const object = <T>(values: Readonly<Record<string, T>>, print: (value: T) => string) =>
    `{${Object.entries(values).map(([key, value]) => `${JSON.stringify(key)}:${print(value)}`)}}`;
  const list = (modules: ClusterBundle["bugs"][string]) => `[${modules.map(withCode)}]`;
  const tests = path.join(root, "build/cluster/replay-entry.js");
  writeFileAtomic(
    tests,
    `import { replaySuite } from "@/cluster/session/replay-suite.ts";
    export default replaySuite({
      version: ${JSON.stringify(version)},
      table: ${object(table, withCode)},
      mistakes: ${object(mistakes, list)},
      bugs: ${object(bugs, list)},
      schemas: ${JSON.stringify(schemas, withoutDescriptions)},
    });`,
  );
  const { code } = await bundleLab({
    root,
    tests,
    plugins: [withoutOwnPrograms, withoutWhy],
  }).finally(() => rmSync(tests));
  return code;
}
