import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { install } from "@/scripts/install.mjs";

const name = "@school/bell";
const usualPlace = `/${name}/-/bell-1.0.0.tgz`;

/** Installs a project with one dependency from a registry that keeps the archive at `place`. */
async function installFrom(place: string): Promise<string[]> {
  const root = mkdtempSync(path.join(tmpdir(), "reconcile install "));
  const write = (file: string, value: unknown) =>
    writeFileSync(path.join(root, file), JSON.stringify(value));
  mkdirSync(path.join(root, "package"));
  write("package/package.json", { name, version: "1.0.0" });
  const archive = execFileSync("tar", ["-czf", "-", "package"], { cwd: root });
  const integrity = `sha512-${createHash("sha512").update(archive).digest("base64")}`;

  const asked: string[] = [];
  const registry = createServer(({ url = "", headers }, response) => {
    asked.push(decodeURIComponent(url));
    const dist = { integrity, tarball: `http://${headers.host}${place}` };
    const versions = { "1.0.0": { name, version: "1.0.0", dist } };
    if (url === place) response.end(archive);
    else if (url.endsWith(".tgz")) response.writeHead(404).end();
    else response.end(JSON.stringify({ name, versions }));
  }).listen(0, "127.0.0.1");
  await once(registry, "listening");
  onTestFinished(() => {
    vi.unstubAllEnvs();
    registry.close();
    rmSync(root, { recursive: true });
  });
  const { port } = registry.address() as AddressInfo;
  vi.stubEnv("npm_config_registry", `http://127.0.0.1:${port}/`);
  vi.stubEnv("npm_config_noproxy", "127.0.0.1");
  vi.stubEnv("npm_config_cache", path.join(root, "cache"));

  const project = { name: "site", dependencies: { [name]: "1.0.0" } };
  const packages = { "": project, [`node_modules/${name}`]: { version: "1.0.0", integrity } };
  const lock = { lockfileVersion: 3, packages };
  write("package.json", project);
  write("package-lock.json", lock);
  writeFileSync(path.join(root, ".npmrc"), "update-notifier=false\n");

  expect(await install(root)).toBe(true);
  expect(existsSync(path.join(root, "node_modules", name, "package.json"))).toBe(true);
  expect(readFileSync(path.join(root, "package-lock.json"), "utf8")).toBe(JSON.stringify(lock));
  expect(existsSync(path.join(root, "build", "install"))).toBe(false);
  return asked;
}

test("the install asks the registry for archives only", async () => {
  expect(await installFrom(usualPlace)).toEqual([usualPlace]);
});

test("the install also works with a registry that keeps its archives elsewhere", async () => {
  expect(await installFrom("/files/7.tgz")).toEqual([usualPlace, `/${name}`, "/files/7.tgz"]);
});
