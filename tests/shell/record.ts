/** Runs each line of cases.json in real bash, and writes its output and exit code into that file. It needs GNU's tools, gawk as `awk`, jq 1.8 and Mike Farah's yq 4 on PATH. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import cases from "./cases.json";
import answers from "./kubectl.json";

// Older versions loop forever on one of the cases.
if (!/^jq-1\.8/.test(execFileSync("jq", ["--version"], { encoding: "utf8" })))
  throw new Error("Recording needs jq 1.8 on PATH.");

const bin = mkdtempSync(path.join(tmpdir(), "shell-bin-"));
const branches = Object.entries(answers).map(
  ([args, output]) => `"${args}") cat <<'END'\n${output}END\n;;`,
);
// bash.test.ts has the same stand-in for kubectl.
const kubectl = `#!/bin/bash
case "$*" in
${branches.join("\n")}
"get nothing") echo "Error from server (NotFound)" >&2; exit 1;;
"apply -f -") cat;;
*) printf '[%s]' "$@"; echo;;
esac`;
writeFileSync(path.join(bin, "kubectl"), kubectl, { mode: 0o755 });

const recorded = cases.map(({ line }) => {
  const cwd = mkdtempSync(path.join(tmpdir(), "shell-case-"));
  const env = {
    PATH: `${bin}:${process.env.PATH}`,
    LC_ALL: "C.UTF-8",
    NODE_ENV: process.env.NODE_ENV,
  };
  const { stdout, status } = spawnSync("bash", ["--norc", "-O", "expand_aliases", "-c", line], {
    cwd,
    env,
    encoding: "utf8",
  });
  rmSync(cwd, { recursive: true });
  return { line, output: stdout, status };
});
rmSync(bin, { recursive: true });
writeFileSync(
  new URL("cases.json", import.meta.url),
  `${JSON.stringify(recorded, undefined, 2)}\n`,
);
