/** The real npm and the real start scripts, with a registry of one package. */
import { execFile, execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { copyLauncher } from "@/tests/helpers/launcher";

/** A registry that has the package `name`, whose program is `code`, and an empty folder to work in. */
async function registryWith(name: string, code: string, archivePath = "/archive.tgz") {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile install "));
  const manifest = { name, version: "1.0.0", bin: { [name]: "index.js" } };
  writeFileAtomic(path.join(folder, "package/package.json"), JSON.stringify(manifest));
  writeFileAtomic(path.join(folder, "package/index.js"), `#!/usr/bin/env node\n${code}`);
  const archive = execFileSync("tar", ["-czf", "-", "package"], { cwd: folder });
  const integrity = `sha512-${createHash("sha512").update(archive).digest("base64")}`;

  const requested: string[] = [];
  const registry = createServer(({ url = "", headers }, response) => {
    requested.push(url);
    if (url !== archivePath && url !== `/${name}`) return void response.writeHead(404).end();
    const dist = { integrity, tarball: `http://${headers.host}${archivePath}` };
    const list = {
      name,
      "dist-tags": { latest: "1.0.0" },
      versions: { "1.0.0": { ...manifest, dist } },
    };
    response.end(url === archivePath ? archive : JSON.stringify(list));
  }).listen(0, "127.0.0.1");
  await once(registry, "listening");
  onTestFinished(() => {
    registry.close();
    rmSync(folder, { recursive: true });
  });

  const project = path.join(folder, "project");
  const write = (file: string, value: unknown) =>
    writeFileAtomic(path.join(project, file), JSON.stringify(value));
  write("package.json", {});
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([each]) => !/^npm_/i.test(each))),
    npm_config_registry: `http://127.0.0.1:${(registry.address() as AddressInfo).port}/`,
    npm_config_noproxy: "127.0.0.1",
    npm_config_cache: path.join(folder, "cache"),
    npm_config_update_notifier: "false",
    NODE_ENV: "production" as const,
  };
  const run = (line: string) =>
    new Promise<{ ok: boolean; output: string }>((resolve) =>
      execFile(line, { cwd: project, env, shell: true }, (error, stdout, stderr) =>
        resolve({ ok: !error, output: stdout + stderr }),
      ),
    );
  return { project, integrity, requested, write, run };
}

/** A fresh clone whose only dependency is an `esbuild` that writes built.txt, and fails on a second run. */
async function freshClone(archivePath?: string) {
  const { project, integrity, write, ...rest } = await registryWith(
    "esbuild",
    'require("node:fs").writeFileSync("built.txt", "", { flag: "wx" }); process.exit(0);',
    archivePath,
  );
  copyLauncher(project);
  const own = { name: "site", version: "1.0.0", devDependencies: { esbuild: "1.0.0" } };
  write("package.json", { ...own, scripts: { prepare: "node scripts/prepare.mjs" } });
  write("package-lock.json", {
    lockfileVersion: 3,
    packages: { "": own, "node_modules/esbuild": { version: "1.0.0", integrity, dev: true } },
  });
  writeFileAtomic(path.join(project, ".npmrc"), "omit=dev\naudit=false\n");
  writeFileAtomic(path.join(project, "scripts/build.ts"), "");
  return { project, integrity, write, ...rest };
}

test("npm pack in a fresh clone installs the build tools, despite omit=dev, and builds once", async () => {
  const { run } = await freshClone();
  const { ok, output } = await run("npm pack --dry-run");
  expect(ok, output).toBe(true);
  expect(output).toContain("built.txt");
});

test("--help in a fresh clone lists the commands, and installs nothing", async () => {
  const { requested, write, run } = await freshClone();
  write("package.json", {
    scripts: { backup: "node scripts/reconcile.mjs backup", lint: "oxlint" },
  });
  const { ok, output } = await run("node scripts/reconcile.mjs --help");
  expect(ok, output).toBe(true);
  expect(output).toContain("The commands are: backup.");
  expect(requested).toEqual([]);
});

const usualPath = "/esbuild/-/esbuild-1.0.0.tgz";

test.each([usualPath, "/other.tgz"])(
  "a package whose archive is at %s is installed",
  async (archivePath) => {
    const { project, requested, run } = await freshClone(archivePath);
    const lock = () => readFileSync(path.join(project, "package-lock.json"), "utf8");
    const before = lock();

    const { ok, output } = await run("node scripts/reconcile.mjs build");
    expect(ok, output).toBe(true);
    expect(existsSync(path.join(project, "built.txt"))).toBe(true);
    expect(requested).toEqual(["/esbuild", archivePath]);
    expect(lock()).toBe(before);
  },
);

test("the launcher accepts the user's own npm ci, unless a package is missing or outdated", async () => {
  const { project, write, run } = await freshClone();
  const launchInstalls = async (): Promise<boolean> => {
    rmSync(path.join(project, "built.txt"), { force: true });
    const { ok, output } = await run("node scripts/reconcile.mjs build");
    expect(ok, output).toBe(true);
    return output.includes("Installing dependencies");
  };
  await run("npm ci --include=dev");
  expect(await launchInstalls()).toBe(false);

  rmSync(path.join(project, "node_modules", "esbuild"), { recursive: true });
  expect(await launchInstalls()).toBe(true);

  const packages = { "node_modules/esbuild": { version: "0.9.0" } };
  write("node_modules/.package-lock.json", { packages });
  expect(await launchInstalls()).toBe(true);
  expect(await launchInstalls()).toBe(false);
});

test("a native package that npm silently leaves out stops the start, and is tried again", async () => {
  const { project, integrity, requested, write, run } = await freshClone(usualPath);
  const native = { version: "1.0.0", optional: true, dev: true, cpu: [process.arch] };
  const absent = `sha512-${createHash("sha512").update("absent").digest("base64")}`;
  const optionalDependencies = { here: "1.0.0", elsewhere: "1.0.0" };
  write("package-lock.json", {
    lockfileVersion: 3,
    packages: {
      "": { devDependencies: { esbuild: "1.0.0" } },
      "node_modules/esbuild": { version: "1.0.0", integrity, dev: true, optionalDependencies },
      "node_modules/here": { ...native, integrity: absent, os: [process.platform] },
      "node_modules/elsewhere": { ...native, integrity: absent, os: ["aix"] },
    },
  });
  write("package.json", { devDependencies: { esbuild: "1.0.0" } });

  for (let start = 0; start < 2; start++) {
    requested.length = 0;
    const { ok, output } = await run("node scripts/reconcile.mjs build");
    expect(output).toContain("which this system needs: here\n");
    expect(ok).toBe(false);
    expect(requested).toContain("/here");
  }
  expect(existsSync(path.join(project, "built.txt"))).toBe(false);
});
