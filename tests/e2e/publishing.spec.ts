/** No command but `update` changes the lessons and tests of a running site. */
import { readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "@playwright/test";
import { writeFileAtomic } from "@/lib/files";
import type * as commands from "@/scripts/commands";
import { freePort } from "@/scripts/shared/free-port";
import { findPublished, releasesIn } from "@/scripts/launcher/site-folder.mjs";
import { createAccount, submit } from "./helpers/api";
import { copyCheckout } from "./helpers/checkout-copy";
import { startCommand, stopCommands } from "./helpers/command";
import { fillPlaceholders, written } from "./helpers/placeholders";

/** The name under which each command is exported, which the compiler compares with the table. `validate` is made of `build` and the checks. */
type CommandName = Exclude<keyof typeof commands, "dev" | "start" | "update" | "validate">;

type Use = readonly [line: string, exitCode: number, exitCodeInCheckout?: number];

/** A use of every command that ends by itself. The students' commands have no lab folder here, and mostly refuse. */
const uses: Record<CommandName, Use> = {
  check: ["check quotas --quick", 0],
  build: ["build", 0],
  exportSite: ["export", 0],
  checkContent: ["check-content limits", 0],
  generate: ["generate quotas", 0],
  grade: ["grade quotas labs/quotas/solution/quotas.ts labs/quotas/solution/durable-store.ts", 0],
  mutant: ["mutant quotas replies-first", 1],
  mutate: ["mutate quotas", 0],
  mission: ["mission outage --solution", 0],
  cluster: ["cluster --mission outage --port=0", 3],
  gallery: ["gallery quotas", 0],
  scenes: ["scenes limits --text", 0],
  figureHeights: ["figure-heights http://localhost:$PORT limits", 0],
  readingTime: ["reading-time limits", 0],
  stampTranslation: ["stamp-translation limits", 0],
  override: ["override", 0, 2],
  create: ["new lesson another --module extras", 0],
  importNotes: ["import notes.md imported", 0],
  docs: ["docs", 0],
  admin: ["admin users", 0],
  backup: ["backup site.backup", 0],
  restore: ["restore site.backup", 1],
  doctor: ["doctor notes.md", 2],
  run: ["run --print-rbac", 2],
  get: ["get quotas", 2, 0],
  test: ["test", 2],
  submit: ["submit", 2],
  status: ["status", 0],
  login: ["login http://localhost:$PORT", 2],
  logout: ["logout", 0],
};

/** A new requirement, which the published solution does not meet. */
const draftTest = `\nit("drops an empty key", () => expect(unique([""])).toEqual([]));\n`;

/** Identifies each file of a folder, so that a write through a hard link shows too. */
function listVersions(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name))
    .map((file) => `${file} ${statSync(file).mtimeMs}`);
}

test.afterEach(stopCommands);

for (const kind of ["checkout", "course"]) {
  test(`in a ${kind}, only update changes what students get`, async ({ playwright }) => {
    test.skip(Boolean(process.env.E2E_BASE_URL), "It needs a checkout.");
    test.slow(kind === "checkout", "It builds and exports the whole built-in course.");
    const checkout = copyCheckout();
    const folder = kind === "course" ? path.join(checkout, "my course") : checkout;
    const PORT = String(await freePort());
    const env = {
      PORT,
      HOST: "127.0.0.1",
      GRADER_SIZE: "1",
      XDG_CONFIG_HOME: checkout,
    };
    const program = path.join(checkout, "scripts", "reconcile.mjs");
    const run = (line: string) => {
      // Without any input, the cluster would serve until it is stopped.
      const input = line.startsWith("cluster") ? "kubectl get nodes\n" : "";
      return startCommand(program, line.replace("$PORT", PORT).split(" "), folder, env, input);
    };
    const read = (file: string) => readFileSync(path.join(folder, file), "utf8");
    const append = (file: string, text: string) =>
      writeFileSync(path.join(folder, file), read(file) + text);

    if (kind === "course")
      await startCommand(program, ["new", "course", folder], checkout).ends(0, "Created");
    await run("new lab quotas --lesson limits --module extras --example").ends(0, "Created");
    await run("new mission outage --lesson limits").ends(0, "Created");
    fillPlaceholders(folder, ["content/extras", "labs/quotas"]);
    writeFileAtomic(path.join(folder, "notes.md"), "# Notes\n\nSome notes.\n");
    let site = run("start");
    await site.prints(kind === "course" ? "Reconcile is ready" : "The build is complete.");

    const student = await playwright.request.newContext({ baseURL: `http://localhost:${PORT}` });
    const { email } = await createAccount(student);
    const lesson = async () => (await student.get("/en/learn/limits")).text();
    const solution = Object.fromEntries(
      ["quotas.ts", "durable-store.ts"].map((name) => [name, read(`labs/quotas/solution/${name}`)]),
    );
    const verdict = () => submit(student, solution, "quotas");
    const release = findPublished(releasesIn(folder));
    const published = listVersions(release!);

    const draftSolution = solution["quotas.ts"]!.replace("(keys)", "(keys.filter(Boolean))");
    writeFileSync(path.join(folder, "labs/quotas/solution/quotas.ts"), draftSolution);
    append("labs/quotas/1-basics.test.ts", draftTest);
    append("content/extras/limits/en.mdx", "\nA draft sentence.\n");
    for (const [line, inCourse, inCheckout = inCourse] of Object.values(uses)) {
      await test.step(line, async () => {
        await run(line).ends(kind === "course" ? inCourse : inCheckout, "");
        expect(listVersions(release!)).toEqual(published);
      });
    }

    await test.step("a preview shows the draft, and has no access to the site's queue", async () => {
      const port = await freePort();
      const preview = run(`dev --content --port ${port}`);
      await preview.prints("The preview is ready");
      const author = await playwright.request.newContext({ baseURL: `http://localhost:${port}` });
      expect(await (await author.get("/en/learn/limits")).text()).toContain("A draft sentence.");
      const { email: authorEmail } = await createAccount(author);
      expect(await run("admin users").ends(0, email)).not.toContain(authorEmail);
      await preview.stop();
      expect(listVersions(release!)).toEqual(published);
    });

    await test.step("a restart needs no file that git, npm or an editor could change", async () => {
      await site.stop();
      const names = ["content", "labs", "lib", "build", "public", ".next", "node_modules"];
      const places = names.map((name) => path.join(checkout, name));
      for (const place of places) renameSync(place, `${place}.away`);

      site = run("start");
      expect(await site.prints("Reconcile is ready")).toContain("The folder differs");
      expect(await lesson()).toContain(written);
      expect(await lesson()).not.toContain("A draft sentence.");
      expect(await verdict()).toBe("passed");
      await run("admin users").ends(0, email);
      for (const place of places) renameSync(`${place}.away`, place);
    });

    await run("update").ends(0, "The new version is running");
    expect(await lesson()).toContain("A draft sentence.");
    expect(await verdict()).toBe("failed");

    await site.stop();
    rmSync(checkout, { recursive: true });
  });
}
