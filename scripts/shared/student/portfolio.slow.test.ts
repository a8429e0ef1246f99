import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { diskFiles } from "@/lib/content/files/files";
import { readLabKit } from "@/lib/content/read/lab-kit";
import type { LabManifest } from "@/lib/contract/lab";
import { passesOf } from "@/lib/contract/testing";
import { starterHashes } from "@/lib/site/starter-hashes";
import { buildCluster, ensureLabsBuilt, builtApiTypes, readManifest, root } from "../built-labs";
import { labSources } from "@/lib/lab-folder/sources";
import { PartsFolder } from "../cluster/parts-folder";
import { get } from "./get";
import { getAll, portfolioFolderFrom } from "./portfolio";
import { forgetLogin, saveLogin } from "./site";
import { Terminal } from "./terminal";

await Promise.all([ensureLabsBuilt(), builtApiTypes(), buildCluster()]);
const home = mkdtempSync(path.join(tmpdir(), "reconcile portfolio "));
const ids = ["workqueue", "informer", "helm"];
const answers = new Map<string, object>([
  ["/api/labs", { labs: ids.map((id) => ({ id, stages: [] })) }],
]);
for (const id of ids) {
  const manifest = readManifest(id) as LabManifest;
  const lab = { ...manifest, starterHashes: starterHashes(manifest) };
  const { solution } = labSources(path.join(root, "labs", id), lab);
  const files = Object.fromEntries(
    Object.entries(solution).map(([file, text]) => [file, `// newest\r\n${text}`]),
  );
  const submissions = [
    { id: `${id}-3`, verdict: "failed" },
    { id: `${id}-2`, verdict: "passed" },
    { id: `${id}-1`, verdict: "passed" },
  ];
  for (const lang of ["en", "zh"] as const)
    answers.set(`/api/labs/${id}?lang=${lang}`, await readLabKit(diskFiles(root), lab, lang));
  answers.set(`/api/submissions?lab=${id}`, { submissions });
  answers.set(`/api/drafts/${id}`, { draft: null });
  answers.set(`/api/drafts/${id}/kept`, { kept: [] });
  answers.set(`/api/submissions/${id}-3`, { submission: { files } });
  answers.set(`/api/submissions/${id}-1`, { submission: { files: { "queue.ts": "// first" } } });
  answers.set(`/api/submissions/${id}-2`, { submission: { files } });
}
const pass = (...labs: string[]) =>
  answers.set("/api/progress", { evidence: passesOf({ verified: labs }) });

function replaceAnswer(route: string, answer: object): void {
  const before = answers.get(route)!;
  answers.set(route, answer);
  onTestFinished(() => void answers.set(route, before));
}

const server = createServer(({ url = "" }, response) =>
  response.end(JSON.stringify(answers.get(url))),
);
await once(server.listen(0, "127.0.0.1"), "listening");
let printed: string[] = [];

beforeEach(() => {
  vi.stubEnv("XDG_CONFIG_HOME", home);
  vi.stubEnv("no_proxy", "127.0.0.1");
  saveLogin({ site: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, token: "t" });
  printed = [];
  vi.spyOn(console, "log").mockImplementation((line: string) => void printed.push(line));
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});
afterAll(() => {
  server.close();
  rmSync(home, { recursive: true });
});

const read = (...file: string[]) => readFileSync(path.join(home, ...file), "utf8");

it("adds `npm start` once there is a part for the cluster", async () => {
  const folder = path.join(home, "growing");
  pass("helm");
  await getAll(new Terminal("en", false), folder);
  expect(read("growing/package.json")).not.toContain("start");

  pass("helm", "workqueue");
  await getAll(new Terminal("en", false), folder);
  expect(read("growing/package.json")).toContain("reconcile cluster --parts labs");
});

it("writes the newest passing code in the form that the cluster loads", async () => {
  pass("helm", "workqueue", "cluster-some-mission");
  await getAll(new Terminal("en", false), path.join(home, "first"));
  expect(read("first/labs/workqueue/queue.ts")).toMatch(/^\/\/ newest/);
  expect(printed.join("\n")).not.toContain("Not changed");
  expect(existsSync(path.join(home, "first/labs/informer"))).toBe(false);
  expect(read("first/package.json")).toContain("reconcile cluster --parts labs");
  expect(new PartsFolder(path.join(home, "first/labs"), "en").refresh()).toEqual({
    changed: ["workqueue"],
    problems: [],
  });

  const readme = read("first/README.md");
  expect(readme).toMatch(/The components[^]*labs\/workqueue[^]*Standalone labs[^]*labs\/helm/);
  expect(readme).toContain("| Verified by the server | the passing submission |");
  for (const [, link = ""] of readme.matchAll(/\]\((labs[^)]+)\)/g)) read("first", link);
});

it("takes the draft of a lab that passed only in a browser, and names a lab without code", async () => {
  for (const id of ["workqueue", "helm"])
    replaceAnswer(`/api/submissions?lab=${id}`, { submissions: [] });
  replaceAnswer("/api/drafts/workqueue", { draft: { files: { "queue.ts": "// draft" } } });
  const evidence = passesOf({ stages: ["workqueue", "helm"] });
  answers.set("/api/progress", { evidence });

  await getAll(new Terminal("en", false), path.join(home, "browser"));
  expect(read("browser/labs/workqueue/queue.ts")).toBe("// draft");
  expect(read("browser/README.md")).toContain("| Passed in the browser | the draft |");
  expect(printed.join("\n")).toContain("helm is left out");
});

it("gets one lab by the same rule, names the older draft, and takes that on request", async () => {
  replaceAnswer("/api/drafts/workqueue", { draft: { files: { "queue.ts": "// draft" } } });
  const getLab = (folder: string, from?: "draft") =>
    get(new Terminal("en", false), "workqueue", path.join(home, folder), from);

  await getLab("one");
  expect(read("one/queue.ts")).toMatch(/^\/\/ newest/);
  expect(printed.join("\n")).toMatch(/from the passing submission.*\n.*the draft.*--from draft/);

  await getLab("one", "draft");
  expect(read("one/queue.ts")).toBe("// draft");
});

it("defaults to the current folder only if that is the repository", async () => {
  const folder = portfolioFolderFrom(home);
  expect(folder).toBe(path.join(home, "my-kubernetes"));
  pass("workqueue");
  await getAll(new Terminal("en", false), folder);
  expect([portfolioFolderFrom(home), portfolioFolderFrom(folder)]).toEqual([folder, folder]);
});

it("adds later passes, and keeps the student's edits", async () => {
  const folder = path.join(home, "again");
  pass("workqueue");
  await getAll(new Terminal("zh", false), folder);
  writeFileSync(path.join(folder, "README.md"), `前言\n${read("again/README.md")}后记\n`);
  writeFileSync(path.join(folder, "labs/workqueue/queue.ts"), "// edited");
  pass("workqueue", "informer");
  await getAll(new Terminal("zh", false), folder);
  expect(read("again/README.md")).toMatch(/^前言\n[^]*本地副本[^]*labs\/informer[^]*后记\n$/);
  expect(read("again/labs/workqueue/queue.ts")).toBe("// edited");
  expect(printed.join("\n")).toMatch(/^workqueue\n.*保持不变：queue\.ts$/m);
});

it("keeps kubeconfigs and downloaded tests out of git, also with an existing .gitignore", async () => {
  const folder = path.join(home, "cloned");
  mkdirSync(folder);
  const hidden = ["notes.txt", "kubeconfig", "kind.kubeconfig", "kubeconfig.yaml"];
  for (const file of [...hidden, "kubeconfig.ts"]) writeFileSync(path.join(folder, file), "");
  writeFileSync(path.join(folder, ".gitignore"), "notes.txt");
  pass("workqueue");
  await getAll(new Terminal("en", false), folder);
  const args = ["ls-files", "--others", "--exclude-per-directory=.gitignore"];
  const visible = execFileSync("git", args, { cwd: folder, encoding: "utf8" }).split("\n");
  expect(visible).toContain("kubeconfig.ts");
  expect(visible.filter((file) => hidden.includes(file) || file.includes(".reconcile"))).toEqual(
    [],
  );
});

it("keeps the labs' instructions for a tutor out of git, but not the repository's own AGENTS.md", async () => {
  const folder = path.join(home, "agents");
  mkdirSync(folder);
  writeFileSync(path.join(folder, "AGENTS.md"), "Mine");
  pass("workqueue");
  await getAll(new Terminal("en", false), folder);
  const args = ["ls-files", "--others", "--exclude-per-directory=.gitignore", "*AGENTS.md"];
  expect(execFileSync("git", args, { cwd: folder, encoding: "utf8" })).toBe("AGENTS.md\n");
  expect(read("agents/AGENTS.md")).toBe("Mine");
  expect(read("agents/labs/workqueue/AGENTS.md")).toContain("tutor");
});

it("writes nothing without a pass or a login", async () => {
  const folder = path.join(home, "none");
  pass();
  await expect(getAll(new Terminal("en", false), folder)).rejects.toThrow(
    "no code that has passed",
  );
  forgetLogin();
  await expect(getAll(new Terminal("en", false), folder)).rejects.toThrow("not signed in");
  expect(existsSync(folder)).toBe(false);
});
