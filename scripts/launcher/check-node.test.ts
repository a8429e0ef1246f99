import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import manifest from "@/package.json" with { type: "json" };
import { root } from "./root.mjs";

const required = Number(/\d+/.exec(manifest.engines.node)![0]);

// A running site starts the next release's server on its own Node, whichever Node ran `update`.
test.each(["reconcile.mjs", "serve.mjs"])("%s refuses a Node that is too old", (script) => {
  const version = `${required - 1}.9.0`;
  const pretend = `Object.defineProperty(process.versions, "node", { value: "${version}" })`;
  const { status, stderr } = spawnSync(
    process.execPath,
    [`--import=data:text/javascript,${pretend}`, `scripts/${script}`, "--help"],
    { cwd: root, encoding: "utf8", env: { ...process.env, PORT: "invalid" } },
  );
  expect(stderr).toContain(`needs Node ${required} or newer; this is ${version}`);
  expect(status).toBe(1);
});
