/**
 * npm run release -- [archive] [image] [--engine docker|podman] [--arch amd64,arm64] [--base name@sha256:…] [--build-flag=…]
 *
 * Writes this version's package, its bill of materials and licenses, the site's and the builder's image for each
 * architecture, and their checksums to dist/.
 */
import { execFileSync, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import {
  copyFileSync,
  createReadStream,
  createWriteStream,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { parseArgs } from "node:util";
import { createGzip } from "node:zlib";
import { productVersion } from "@/lib/config/version";
import { withHeartbeat } from "../launcher/heartbeat.mjs";
import { scheduleDraftRemoval } from "../launcher/packing.mjs";
import { findLastBuild } from "../launcher/root.mjs";

const version = productVersion();
/** The Dockerfile's targets, and the names of their images. */
const images = { run: "reconcile", builder: "reconcile-builder" };

async function run(command: string, ...args: string[]): Promise<void> {
  const child = spawn(command, args, {
    stdio: "inherit",
    shell: command === "npm" && process.platform === "win32",
  });
  const [code] = (await once(child, "exit")) as [number | null];
  if (code !== 0) throw new Error(`This command failed (see above): ${command} ${args.join(" ")}`);
}

function checkEngine(engine: string): void {
  try {
    execFileSync(engine, ["info"], { stdio: "ignore" });
  } catch {
    throw new Error(
      `${engine} is not available. Choose another with --engine, or skip the image: npm run release -- archive`,
    );
  }
}

/** Returns the Dockerfile's base image with today's digest, which covers every architecture. */
async function resolveBaseImage(engine: string): Promise<string> {
  const [, name = ""] = /^ARG NODE_IMAGE=(\S+)/m.exec(readFileSync("Dockerfile", "utf8")) ?? [];
  const isPodman = engine === "podman";
  if (isPodman) await run(engine, "pull", name);
  const inspect = isPodman
    ? ["image", "inspect", "--format={{.Digest}}", name]
    : ["buildx", "imagetools", "inspect", "--format={{json .Manifest.Digest}}", name];
  const output = execFileSync(engine, inspect, { encoding: "utf8" });
  const digest = /sha256:[0-9a-f]{64}/.exec(output)?.[0];
  if (!digest) throw new Error(`${engine} reports no digest for ${name}. Name one with --base.`);
  return `${name}@${digest}`;
}

async function buildImages(
  engine: string,
  arch: string,
  base: string,
  flags: string[],
): Promise<void> {
  for (const [target, name] of Object.entries(images)) {
    // A course's Dockerfile names the images without a version. Docker reads a short name as this full
    // one, but Podman would save it as localhost/…, which Docker does not find after loading it.
    const fullName = `docker.io/library/${name}`;
    // Given a name without a tag, `docker save` would add every other image of that name.
    const tags = [`${fullName}:${version}-${arch}`, `${fullName}:latest`];
    const file = `dist/${name}-${version}-${arch}.image.tar`;
    await run(
      engine,
      "build",
      `--platform=linux/${arch}`,
      `--target=${target}`,
      // Not a build argument: Podman 4 would reuse an earlier version's label from its cache.
      `--label=org.opencontainers.image.version=${version}`,
      `--build-arg=NODE_IMAGE=${base}`,
      // Podman's default format has no health check.
      ...(engine === "podman" ? ["--format=docker"] : []),
      ...flags,
      ...tags.map((tag) => `--tag=${tag}`),
      ".",
    );
    rmSync(file, { force: true });
    await withHeartbeat("saving the image", run(engine, "save", `--output=${file}`, ...tags));
    // Uncompressed, the builder is about as large as GitHub allows a release file to be.
    if (target === "builder") await withHeartbeat("compressing the image", compress(file));
  }
}

/** Replaces a file with its .gz, which `docker load` also reads. */
async function compress(file: string): Promise<void> {
  await pipeline(createReadStream(file), createGzip(), createWriteStream(`${file}.gz`));
  rmSync(file);
}

async function checksumLine(file: string): Promise<string> {
  const hash = createHash("sha256");
  await pipeline(createReadStream(path.join("dist", file)), hash);
  return `${hash.digest("hex")}  ${file}\n`;
}

try {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      engine: { type: "string", default: "docker" },
      arch: { type: "string", default: "amd64,arm64" },
      base: { type: "string" },
      "build-flag": { type: "string", multiple: true, default: [] },
    },
  });
  const parts = positionals.length > 0 ? positionals : ["archive", "image"];
  if (parts.some((part) => part !== "archive" && part !== "image"))
    throw new Error('Name "archive", "image", or nothing for both.');
  if (values.base?.includes("@sha256:") === false)
    throw new Error("--base must name an image by digest: name@sha256:…");
  if (!readFileSync("CHANGELOG.md", "utf8").split(/\r?\n/).includes(`## ${version}`))
    throw new Error(`CHANGELOG.md has no section "## ${version}". Write one first.`);
  mkdirSync("dist", { recursive: true });
  if (parts.includes("archive")) {
    scheduleDraftRemoval();
    await run("npm", "run", "build");
    const pack = ["pack", "--ignore-scripts", "--loglevel=error", "--pack-destination=dist"];
    const built = path.relative(".", findLastBuild());
    await withHeartbeat("packing", run("npm", ...pack, `./${built}`));
    for (const name of ["sbom.cdx.json", "THIRD-PARTY-LICENSES.txt"]) {
      copyFileSync(
        path.join(built, ".next", "standalone", name),
        `dist/reconcile-${version}-${name}`,
      );
    }
  }
  if (parts.includes("image")) {
    checkEngine(values.engine);
    const base = values.base ?? (await resolveBaseImage(values.engine));
    for (const arch of values.arch.split(","))
      await buildImages(values.engine, arch, base, values["build-flag"]);
    writeFileSync(`dist/reconcile-${version}-base-image.txt`, `${base}\n`);
  }
  const files = readdirSync("dist").filter((file) => file.includes(`-${version}`));
  const sums = (await Promise.all(files.map(checksumLine))).join("");
  writeFileSync("dist/SHA256SUMS", sums);
  console.log(`\nReconcile ${version} is in dist/:\n${sums}`);
} catch (error) {
  console.error(`\n  ✗ ${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
