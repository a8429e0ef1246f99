/** The steps of `npm run check-image`. run.ts starts this file in namespaces of its own. */
import assert from "node:assert/strict";
import {
  appendFileSync,
  chownSync,
  cpSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import { root } from "@/scripts/launcher/root.mjs";
import { startPostgres } from "../helpers/postgres";
import { notes, simulatedLab } from "./course-files";
import { baseImage, docker, gateway, run, startEngine } from "./engine";
import { relay } from "./mirror";
import { Podman } from "./podman";
import {
  expectImportedNotes,
  expectOwnComponent,
  expectPreview,
  expectStudentPackage,
  expectToIgnoreReleases,
  expectVitestLab,
} from "./probes";
import { Site } from "./site";

const previousRelease = "25713b72";
const [folder = "", registryPath = "/"] = process.argv.slice(2);
const site = new Site(path.join(folder, "reconcile"), "workqueue");
const course = new Site(path.join(folder, "我的课程"), "bank-account");

async function step(name: string, action: () => Promise<unknown>): Promise<void> {
  process.stdout.write(`${name} … `);
  const start = performance.now();
  await action();
  console.log(`${Math.round((performance.now() - start) / 1000)} s`);
}

function empty(directory: string): void {
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory);
}

/** Gives a folder the modes that it would have under `umask 027`, as on a hardened server. */
async function hideFromOthers(directory: string): Promise<void> {
  await run(directory, "chmod", "-R", "g-w,o-rwx", ".");
}

await startEngine(folder);
const engine = (await docker("version", "--format={{.Server.Version}}")).trim();
const plugins = await Promise.all(
  ["compose", "buildx"].map((name) =>
    docker(name, "version").catch((cause: unknown) => {
      throw new Error(
        `Docker's ${name} plugin is missing (conda-forge: docker-buildx with docker-compose=2.33, because Compose 5 refuses that Buildx).`,
        {
          cause,
        },
      );
    }),
  ),
);
console.log(`Docker Engine ${engine}\n${plugins.join("")}`);
// A kept folder may have the containers of a run that failed.
for (const id of (await docker("ps", "--all", "--quiet")).split("\n").filter(Boolean))
  await docker("rm", "--force", id);
await docker("volume", "prune", "--force");

// The port is part of a build argument, so it has to stay the same for the layers to be reused.
await relay({ path: path.join(folder, "mirror.sock") }, 4873);
const mirrors = { NODE_IMAGE: baseImage, NPM_REGISTRY: `http://${gateway}:4873${registryPath}` };
const buildArguments = Object.entries(mirrors).map((entry) => `--build-arg=${entry.join("=")}`);
const build = (...flags: string[]) => docker("build", ...buildArguments, ...flags, site.folder);
const buildBuilder = () => build("--target=builder", "--tag=reconcile-builder");

/** Creates a course as an author who has only the images, and who is not root. */
async function newCourse(...options: string[]): Promise<void> {
  empty(course.folder);
  chownSync(course.folder, 1234, 1234);
  const volume = `--volume=${course.folder}:/course`;
  await docker("run", "--rm", volume, "reconcile-builder", "new", "course", ".", ...options);
  assert.equal(statSync(path.join(course.folder, "compose.yaml")).uid, 1234);
  course.configure();
}

function writeFiles(directory: string, files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files))
    writeFileAtomic(path.join(directory, name), text);
}

async function importNotes(): Promise<void> {
  const source = path.join(folder, "notes");
  empty(source);
  writeFiles(source, notes);
  const volumes = [`--volume=${course.folder}:/course`, `--volume=${source}:/notes:ro`];
  await docker("run", "--rm", ...volumes, "reconcile-builder", "import", "/notes", "--allow-code");
}

function addSimulatedLab(): void {
  writeFiles(path.join(course.folder, "labs", "ask-again"), simulatedLab);
  const manifest = path.join(course.folder, "content", "course.yaml");
  const listed = readFileSync(manifest, "utf8").replace("split-bill", "split-bill, ask-again");
  writeFileSync(manifest, listed);
}

async function upgrade(): Promise<void> {
  await step(`Build ${previousRelease}`, async () => {
    empty(site.folder);
    const extract = 'git archive "$1" | tar -x -C "$2"';
    await run(root, "bash", "-o", "pipefail", "-c", extract, "-", previousRelease, site.folder);
    await build("--tag=reconcile");
    await buildBuilder();
  });
  await step("Pass a lab on it, and in a course that it made", async () => {
    site.configure();
    await newCourse();
    for (const each of [site, course]) {
      await each.up();
      await each.signUpAndPass();
      await each.compose("stop");
    }
  });
  await step("Build this checkout", async () => {
    empty(site.folder);
    const copy =
      'git ls-files -z --cached --others --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -x -C "$1"';
    await run(root, "sh", "-c", copy, "-", site.folder);
    await hideFromOthers(site.folder);
    site.configure(mirrors);
    // From here on, the shell has a proxy that no container can reach, as is usual in China.
    for (const name of ["https_proxy", "HTTP_PROXY"]) process.env[name] = "http://127.0.0.1:7890";
    await site.compose("build");
    await buildBuilder();
  });
  await step("Upgrade both sites", async () => {
    for (const each of [site, course]) {
      const before = await each.inspect(".Image");
      await each.up("--build");
      assert.notEqual(await each.inspect(".Image"), before);
      await each.expectOnlyThePass();
      assert.equal((await each.listBackups("before-update")).length, 1);
      await each.compose("stop");
    }
    await site.remove();
  });
  await step("Add a component and a Vitest lab to the upgraded course", async () => {
    // The course keeps the Dockerfile and compose.yaml that the previous release wrote.
    for (const part of ["content", "labs/split-bill"]) {
      cpSync(path.join(root, "examples/bank", part), path.join(course.folder, part), {
        recursive: true,
      });
    }
    await course.up();
    await course.expectOnlyThePass();
    await expectOwnComponent(course);
    await expectVitestLab(course);
    await expectPreview(course);
    await course.remove();
  });
}

async function firstDay(each: Site): Promise<void> {
  await each.expectLockedDown();
  await each.signUpAndPass();
  await expectStudentPackage(each);
  await each.restart();
  await each.backUpAndRestore();
}

async function hostBuiltInCourse(): Promise<void> {
  await step("Start the site", () => site.up("--build"));
  await step("Open every lesson", async () => {
    const files = await site.compose("exec", "-T", "reconcile", "ls", "build/content/lessons");
    for (const file of files.trim().split("\n")) {
      const [id, locale] = file.split(".");
      const response = await site.request(`/${locale}/learn/${id}`);
      // Only a page that was rendered for the cache has an ETag.
      assert.ok(response.headers.has("etag"), `${file} is served from the page cache`);
      await response.body?.cancel();
    }
  });
  await step("Sign up, pass, restart, back up and restore", () => firstDay(site));
  await step("Restore a scheduled backup", () => site.restoreScheduledBackup());
  await site.remove();
}

async function hostOwnCourse(): Promise<void> {
  const lesson = path.join(course.folder, "content/storage/durability/en.mdx");
  await step("Build the builder", buildBuilder);
  await step("Create a course, import notes, add a lab, and start it", async () => {
    await newCourse("--example");
    await importNotes();
    addSimulatedLab();
    // The preview runs as the folder's owner, who has to be able to read the new lab.
    await run(course.folder, "chown", "-R", "--reference=.", ".");
    await hideFromOthers(course.folder);
    await course.up();
    await expectImportedNotes(course);
    await expectOwnComponent(course);
  });
  await step("Sign up, pass, restart, back up and restore", () => firstDay(course));
  await step("Grade a Vitest lab", () => expectVitestLab(course));
  await step("Grade a Vitest lab that simulates", () => course.expectToGrade("ask-again"));
  await step("Preview it", () => expectPreview(course));
  await step("Ignore a mounted release", () => expectToIgnoreReleases(course));
  await step("Publish an edit", async () => {
    appendFileSync(lesson, "\nThis sentence was added later.\n");
    await course.up();
  });
  await step("Refuse an edit with an error", async () => {
    appendFileSync(lesson, "\n[A broken link](lesson:missing)\n");
    await assert.rejects(course.up(), /reference-unknown/);
    assert.match(await course.text("/en/learn/durability"), /This sentence was added later/);
  });
  await course.remove();
}

async function hostOnPostgres(): Promise<void> {
  const postgres = await startPostgres();
  const url = new URL(postgres.createDatabase("reconcile"));
  url.port = String(await relay({ host: url.hostname, port: Number(url.port) }));
  url.hostname = gateway;
  site.configure({ ...mirrors, DATABASE_URL: url.href });
  await site.up();
  await firstDay(site);
  assert.equal(postgres.sql("reconcile", 'SELECT count(*) FROM "User"').trim(), "1");
  await site.remove();
  await postgres.stop();
  site.configure(mirrors);
}

/** The mirror's port stands for a proxy that listens on this machine. */
async function checkLoopbackProxy(): Promise<void> {
  const setting = "https_proxy=http://127.0.0.1:4873";
  const printEnvironment = (network: string) =>
    docker(
      "run",
      "--rm",
      `--network=${network}`,
      `--env=${setting}`,
      "--entrypoint=node",
      "reconcile-builder",
      "/app/deploy/with-reachable-proxies.mjs",
      "env",
    );
  assert.ok((await printEnvironment("host")).includes(setting), "The host's network keeps it");
  assert.ok(!(await printEnvironment("bridge")).includes(setting), "Another network ignores it");
}

/** The other architecture's code cannot run here, so this reads e_machine in its ELF headers. */
async function checkOtherArchitecture(): Promise<void> {
  const [other, machine] = process.arch === "x64" ? ["arm64", "183"] : ["amd64", "62"];
  const read = "find /app -name '*.node' -exec od -An -tu2 -j18 -N2 {} \\; | sort -u";
  for (const target of ["run", "builder"]) {
    await build(`--build-arg=TARGETARCH=${other}`, `--target=${target}`, "--tag=reconcile-other");
    const found = await docker("run", "--rm", "--entrypoint=sh", "reconcile-other", "-c", read);
    assert.equal(
      found.trim(),
      machine,
      `The native code of the target "${target}" is not ${other}`,
    );
  }
}

async function hostWithPodman(): Promise<void> {
  const podman = await Podman.open(folder);
  await step("Build and start the site", async () => {
    await podman.build(site.folder, "reconcile", "--target=run", ...buildArguments);
    await podman.expectToServe("reconcile", "/en/learn/workqueue");
  });
  await step("Build and start a course", async () => {
    await podman.build(site.folder, "reconcile-builder", "--target=builder", ...buildArguments);
    await newCourse("--example");
    await hideFromOthers(course.folder);
    await podman.build(course.folder, "course");
    await podman.expectToServe("course", "/en/learn/durability");
  });
}

console.log("With BuildKit");
process.env.DOCKER_BUILDKIT = "1";
await upgrade();
await step("Use a loopback proxy only on the host's network", checkLoopbackProxy);
await hostBuiltInCourse();
await hostOwnCourse();
await step("Sign up, pass, restart, back up and restore on PostgreSQL", hostOnPostgres);
await step("Build for the other architecture", checkOtherArchitecture);

console.log("\nWith the classic builder");
process.env.DOCKER_BUILDKIT = "0";
await hostBuiltInCourse();
await hostOwnCourse();

console.log(`\nWith ${(await run("/", "podman", "--version")).trim()}`);
await hostWithPodman();

const sizes = await docker("images", "--format={{.Repository}}: {{.Size}}", "reconcile*");
console.log(`\n${sizes}The images work.`);
