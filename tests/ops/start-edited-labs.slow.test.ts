/** The real start scripts, in a checkout with an edited lab. The build and the server are stand-ins. */
import { spawnSync } from "node:child_process";
import path from "node:path";
import { expect, test } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { freePort } from "@/scripts/shared/free-port";
import { fakeSteps } from "@/tests/helpers/launcher";
import { ReusedCheckout } from "./reused-checkout";

const steps = fakeSteps(`[{
  name: "lab-tests", title: "labs' tests", after: [], reads: ["app"], makes: [], run: async () => {},
}]`);

const reused = new ReusedCheckout({
  "scripts/build-tools/steps.ts": steps,
  "scripts/build-tools/built-in-labs.ts": 'export const listEditedLabs = () => ["workqueue"];',
  "scripts/build-tools/try-labs.ts": "",
  "app/test": "edited once",
  "public/_reconcile/test": "",
  ".next/standalone/settings.mjs": "export const allSettings = {}, checkSettings = () => {};",
  ".next/standalone/serve.mjs": 'console.error("The server has started.");',
});

async function createBuiltCheckout() {
  const checkout = reused.reset();
  const env = { ...process.env, HOST: "127.0.0.1", PORT: String(await freePort()) };
  const options = { cwd: checkout, env, encoding: "utf8" } as const;
  const run = (command: string) =>
    spawnSync(process.execPath, ["scripts/reconcile.mjs", command], options).stderr;
  run("build");

  return { checkout, run };
}

test("a first start does not test an edited lab that the build has tested", async () => {
  const { run } = await createBuiltCheckout();

  const output = run("start");
  expect(output).toContain("The server has started.");
  expect(output).not.toContain("Testing the labs");
});

test("a first start tests a lab that was edited after the build", async () => {
  const { checkout, run } = await createBuiltCheckout();
  writeFileAtomic(path.join(checkout, "app/test"), "edited twice");

  expect(run("start")).toMatch(/Testing the labs: workqueue[^]*The server has started/);
});
