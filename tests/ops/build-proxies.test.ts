import { execFile } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { root } from "@/scripts/launcher/root.mjs";
import { serve } from "../helpers/proxy";

const script = "deploy/with-reachable-proxies.mjs";

function runScript(code: string, env: Record<string, string>) {
  const args = [script, process.execPath, "--print", code];
  return promisify(execFile)(process.execPath, args, { cwd: root, env: env as NodeJS.ProcessEnv });
}

/** Returns the proxy variables that the command gets, and the script's warnings. */
async function passOn(env: Record<string, string>) {
  const { stdout, stderr } = await runScript("JSON.stringify(process.env)", env);
  const all = Object.entries(JSON.parse(stdout) as Record<string, string>);
  return { proxies: Object.fromEntries(all.filter(([name]) => /_proxy$/i.test(name))), stderr };
}

async function findClosedPort(): Promise<string> {
  const server = createServer();
  const [, port = ""] = (await serve(server)).split(":");
  await once(server.close(), "close");
  return port;
}

// The script runs only in Linux containers.
it.runIf(process.platform === "linux").each([
  ["http://127.0.0.1", "http://localhost", "socks5://[::1]"],
  ["127.8.9.1", "ada:hush@LOCALHOST", " 0.0.0.0"],
  ["HTTP://ada:hush#/@1@127.1", "https://[::ffff:127.0.0.1]", "socks5h://[::]"],
])("a build ignores the dead proxies %s, %s and %s", async (...hosts) => {
  const port = await findClosedPort();
  const names = ["https_proxy", "http_proxy", "all_proxy"];
  const dead = names.flatMap((name, index) => [
    [name, `${hosts[index]}:${port}`],
    [name.toUpperCase(), `${hosts[index]}:${port}/`],
  ]);
  const { proxies, stderr } = await passOn({ ...Object.fromEntries(dead), no_proxy: "localhost" });
  expect(proxies).toEqual({ no_proxy: "localhost" });
  for (const [name] of dead) expect(stderr).toContain(`Ignoring ${name}:`);
  expect(stderr).not.toContain("hush");
});

it("a build keeps a loopback proxy that it can reach, and any other proxy", async () => {
  const address = await serve(createServer());
  const kept = {
    HTTPS_PROXY: `http://ada:hush@${address}`,
    HTTP_PROXY: "http://localhost:hush@127.0.0.1.example.invalid:3128",
  };
  expect(await passOn({ ...kept, ALL_PROXY: address })).toEqual({
    proxies: { ...kept, ALL_PROXY: `http://${address}` },
    stderr: "",
  });
});

it("a build fails if its command does", async () => {
  await expect(runScript("process.exit(3)", {})).rejects.toMatchObject({ code: 3 });
});

it("the Dockerfile runs every installation through the script", () => {
  const dockerfile = readFileSync(path.join(root, "Dockerfile"), "utf8");
  const wordsBefore = [...dockerfile.matchAll(/(\S+)[\s\\]+npm (?:ci|install) /g)];
  expect(new Set(wordsBefore.map(([, word]) => word))).toEqual(new Set([script]));
});
