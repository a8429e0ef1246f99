/** Builds and serves the site of a configuration, as its host would. */
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { expect } from "@playwright/test";
import { stringify } from "yaml";
import { writeFileAtomic } from "@/lib/files";
import { freePort } from "@/scripts/shared/free-port";
import { root } from "@/scripts/launcher/root.mjs";
import { exportCourse, exportOwnCourse } from "../e2e/helpers/exported-course";
import { insecureHost } from "../e2e/helpers/insecure-host";
import { OwnServer } from "../e2e/helpers/own-server";
import { serveFiles } from "../helpers/file-server";
import { startNginx } from "../helpers/nginx";
import { startPostgres } from "../helpers/postgres";
import { type Configuration, exportSays } from "./table";

export interface Site {
  /** Without a trailing slash. An export is in a folder of its host. */
  readonly url: string;
  /** The folder with the course's build. */
  readonly built: string;
  /** Everything that the server or the export command has printed. */
  output(): string;
}

/** It leaves out most of the labs that the cluster is made of, and changes the order. */
const remix = [
  { id: "client-go", lessons: ["workqueue"] },
  { id: "orientation", lessons: ["why-kubernetes"] },
];

/** Configurations with the same course and languages share one build. */
export class Sites {
  readonly #builds = new Map<string, Promise<string>>();
  readonly #folders: string[] = [];
  readonly #stops: (() => unknown)[] = [];

  async start(configuration: Configuration): Promise<Site> {
    const built = await this.#build(configuration);
    const proxyPort = configuration.scheme === "https" ? await freePort() : undefined;
    const publicUrl = proxyPort ? `https://${insecureHost}:${proxyPort}` : undefined;
    const env = {
      REFERENCES: configuration.references,
      ...(publicUrl && { NEXTAUTH_URL: publicUrl, TRUST_PROXY: "1" }),
    };
    const { port, folder, output } = await (configuration.form === "export"
      ? this.#export(built, env)
      : this.#serve(configuration, { ...env, RECONCILE_ROOT: built }));
    if (proxyPort) {
      const nginx = await startNginx(proxyPort, port);
      this.#stops.push(() => nginx.stop());
    }
    return { url: `${publicUrl ?? `http://${insecureHost}:${port}`}${folder}`, built, output };
  }

  /** Stops what was started, and keeps the builds. */
  async stop(): Promise<void> {
    for (const stop of this.#stops.splice(0).reverse()) await stop();
  }

  removeFiles(): void {
    this.#builds.clear();
    for (const folder of this.#folders.splice(0)) rmSync(folder, { recursive: true, force: true });
  }

  #newFolder(): string {
    const folder = mkdtempSync(path.join(tmpdir(), "reconcile configuration "));
    this.#folders.push(folder);
    return folder;
  }

  async #build({ course, languages, locale }: Configuration): Promise<string> {
    if (course === "built-in" && languages === "two") return root;
    const manifest = stringify({
      ...(languages === "one" && { languages: [locale] }),
      ...(course === "remix" ? { modules: remix } : { builtIn: "before" }),
    });
    const build = this.#builds.get(manifest) ?? buildCourse(this.#newFolder(), manifest);
    this.#builds.set(manifest, build);
    return build;
  }

  async #serve({ signIn, database }: Configuration, env: Record<string, string>) {
    const postgres = database === "postgresql" ? await startPostgres() : undefined;
    this.#stops.push(() => postgres?.stop());
    const server = await OwnServer.start(this.#newFolder(), undefined, {
      ...env,
      REQUIRE_SIGN_IN: signIn === "required" ? "1" : "0",
      DATABASE_URL: postgres?.createDatabase("reconcile") ?? "",
    });
    this.#stops.push(() => server.stop("SIGKILL"));
    return { port: server.port, folder: "", output: () => server.output };
  }

  /** The export gets a private server's settings. It has to ignore them, and to say so. */
  async #export(built: string, env: Record<string, string>) {
    const settings = { ...env, REQUIRE_SIGN_IN: "1" };
    const exported = await (built === root
      ? exportCourse(this.#newFolder(), settings)
      : exportOwnCourse(path.resolve(built, "..", ".."), settings));
    const output = exported.warnings + exported.summary;
    for (const sentence of Object.values(exportSays)) expect(output).toContain(sentence);
    const files = await serveFiles(exported.folder, ["/course/"]);
    this.#stops.push(() => files.close());
    return { port: files.port, folder: "/course", output: () => output };
  }
}

/** Runs `reconcile build` on a course that has only this course.yaml. Resolves to the built site. */
async function buildCourse(folder: string, manifest: string): Promise<string> {
  writeFileAtomic(path.join(folder, "content", "course.yaml"), manifest);
  const launcher = path.join(root, "scripts", "reconcile.mjs");
  await promisify(execFile)(process.execPath, [launcher, "build"], { cwd: folder });
  return path.join(folder, ".reconcile", "site");
}
