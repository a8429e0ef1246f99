import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import http from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { beforeEach, expect, it, vi } from "vitest";
import { serve } from "@/tests/helpers/proxy";
import { buildCluster, root } from "../built-labs";
import { loadClusterFiles } from "./cluster-download";
import { login } from "./login";
import { Terminal } from "./terminal";

await buildCluster();
const engine = readFileSync(path.join(root, "build/cluster/engine-version"), "utf8");
let files: Record<string, object>;
let said: string[];

/** Replaces the files of a static site in the folder /course. */
function publish(version: string, siteEngine = engine): void {
  const cluster = { path: `/${version}`, engine: siteEngine };
  files = {
    "/course/reconcile-student.json": { isStatic: true, cluster },
    [`/course/${version}/kit.json`]: { version },
    [`/course/${version}/labs.json`]: { sum: {} },
    [`/course/${version}/starters/sum.json`]: {},
  };
}

const load = async () => (await loadClusterFiles(({ en }) => said.push(en)))["kit.json"];

beforeEach(async () => {
  const home = mkdtempSync(path.join(tmpdir(), "reconcile cache "));
  for (const name of ["XDG_CONFIG_HOME", "XDG_CACHE_HOME"]) vi.stubEnv(name, home);
  vi.stubEnv("no_proxy", "127.0.0.1");
  vi.spyOn(console, "log").mockReturnValue();
  said = [];

  publish("first");
  const server = http.createServer(({ url = "" }, response) =>
    response.writeHead(url in files ? 200 : 404).end(JSON.stringify(files[url])),
  );
  const page = `http://${await serve(server)}/course/en/learn/capstone/#install`;
  await login(new Terminal("en", false), page);
  return () => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
    rmSync(home, { recursive: true });
  };
});

it("downloads a static site's cluster once, and again when it has changed", async () => {
  expect([await load(), await load()]).toEqual([{ version: "first" }, { version: "first" }]);
  expect(said).toEqual([expect.stringMatching(/^Downloading .*\/course\./)]);

  publish("second");
  expect(await load()).toEqual({ version: "second" });
});

it("keeps the earlier cluster if a download is incomplete", async () => {
  await load();
  publish("second");
  delete files["/course/second/starters/sum.json"];
  expect(await load()).toEqual({ version: "first" });
  expect(said.at(-1)).toContain("downloaded earlier");
});

it("never takes a cluster that these commands cannot run", async () => {
  publish("later", "another engine");
  await expect(load()).rejects.toThrow(/Download .*\/course\/reconcile-student\.tgz/);

  publish("first");
  await load();
  publish("later", "another engine");
  expect(await load()).toEqual({ version: "first" });
});
