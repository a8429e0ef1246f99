import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { createServer, type AddressInfo } from "node:net";
import path from "node:path";
import { expect, test } from "vitest";
import { root } from "@/scripts/launcher/root.mjs";
import { freePort } from "@/scripts/shared/free-port";
import { ReusedCheckout } from "./reused-checkout";

const start = (PORT: string) =>
  spawnSync(process.execPath, [path.join(root, "scripts", "reconcile.mjs")], {
    encoding: "utf8",
    env: { ...process.env, PORT },
  });

test("npm start with a port that is taken names it and another way, before anything is built", async () => {
  const holder = createServer();
  const port = await new Promise<number>((resolve) =>
    holder.listen(0, "0.0.0.0", () => resolve((holder.address() as AddressInfo).port)),
  );
  const { status, stderr } = start(String(port));
  await new Promise((resolve) => holder.close(resolve));
  expect(status).toBe(1);
  expect(stderr).toContain(`Port ${port} is already in use.`);
  expect(stderr).toContain(
    `put PORT=${port + 1} in ${path.join(root, ".env")}, unset PORT in your`,
  );
  expect(stderr).not.toContain("[1/");
});

test.each(["abc", "0", "70000", "3000.5"])("npm start refuses %s as a port", (port) => {
  const { status, stderr } = start(port);
  expect(status).toBe(1);
  expect(stderr).toContain(`it is "${port}"`);
});

const reused = new ReusedCheckout({
  "scripts/shared/site/build.ts": `export function buildPlatform() {}
  export function checkoutSteps() {}
  export function ensureBuilt() {}
  export function waitForStartBuild() {}`,
  "scripts/build-tools/watch-labs.ts": "",
  "node_modules/next/dist/bin/next": 'console.log(process.argv.slice(2).join(" "))',
});

test.each([
  ["HOST=0.0.0.0\nPORT=$PORT", [], "127.0.0.1", 0],
  ["PORT=$PORT", ["--host", "::1"], "::1", 0],
  ["PORT=$PORT\nTRUST_PROXY=1", [], "127.0.0.1", 1],
])(
  "with %j and the options %j, the preview listens on %s",
  async (settings, options, host, offset) => {
    const checkout = reused.reset();
    const port = await freePort();
    writeFileSync(path.join(checkout, ".env"), settings.replace("$PORT", String(port - offset)));
    const program = path.join(checkout, "scripts", "reconcile.mjs");
    const { stdout, stderr } = spawnSync(process.execPath, [program, "dev", ...options], {
      encoding: "utf8",
      env: { ...process.env, HOST: undefined, PORT: undefined, RECONCILE_FOLDER: undefined },
    });
    expect(stdout, stderr).toBe(`dev -p ${port} --hostname ${host}\n`);
  },
);
