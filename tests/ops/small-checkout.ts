/** A checkout with the real launcher, `start` and `update`, around a build of two small steps. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import { expect, onTestFinished } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { freePort } from "@/scripts/shared/free-port";
import { fakeSteps } from "@/tests/helpers/launcher";
import { ReusedCheckout } from "./reused-checkout";

const steps = `import { cpSync, rmSync } from "node:fs";${fakeSteps(`[{
  name: "site", title: "site", after: [], reads: ["app"], makes: [".next/standalone/serve.mjs"],
  async run() {
    rmSync(".next", { recursive: true, force: true });
    cpSync("app", ".next/standalone", { recursive: true });
  },
}, {
  name: "lessons", title: "lessons", after: [], reads: ["content"], makes: ["build/content"],
  run: createScriptRunner("content.ts"),
}]`)}`;

/** Each word of content/lessons is a lesson. The step writes them first, and then does what some words say. */
const lessonsStep = `
import { rmSync } from "node:fs";
import { readText, writeFileAtomic } from "@/lib/files";
const text = readText("content/lessons");
const lessons = text.split(" ").map((id) => ({ id, title: id.toUpperCase(), status: "ready" }));
const issues = text.includes("odd") ? [{ level: "warning", code: "odd", file: "a.md", line: 1, message: "It is odd." }] : [];
rmSync("public/_reconcile", { recursive: true, force: true });
for (const { id } of lessons) writeFileAtomic("public/_reconcile/" + id + ".png", "");
writeFileAtomic("build/content/text", text);
writeFileAtomic("build/content/languages.json", '["en"]');
writeFileAtomic("build/content/course.en.json", JSON.stringify({ modules: [{ lessons }] }));
writeFileAtomic("build/content-check.json", JSON.stringify({ issues }));
if (text.includes("faulty")) throw new Error("the lesson is faulty");
if (text.includes("typing")) writeFileAtomic("content/lessons", "typed");
if (text.includes("endless")) {
  writeFileAtomic("is-building", "");
  setInterval(() => {}, 1000);
}`;

/** It answers with its version and its lessons. `prelude` runs first. */
export const serverCode = (version: string, prelude = ""): string => `
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
${prelude}
const text = () => readFileSync(process.env.RECONCILE_ROOT + "/build/content/text", "utf8");
const server = createServer((_, response) => response.end("${version}: " + text()));
const listen = () => server.listen(process.env.PORT, "127.0.0.1");
server.on("error", () => setTimeout(listen, 10));
process.send("ready", listen);`;

const reused = new ReusedCheckout({
  "scripts/build-tools/steps.ts": steps,
  "scripts/build-tools/content.ts": lessonsStep,
  "app/serve.mjs": serverCode("v1"),
  "app/settings.mjs": "export const allSettings = {}, checkSettings = () => {};",
  "app/affected.mjs": "",
  "app/before-update.mjs": "",
  "app/after-failure.mjs": 'console.log("hands over to", process.argv[2]);',
  "app/admin.mjs": "export const runAdmin = () => console.log(process.env.RECONCILE_ROOT);",
  "content/lessons": "pods",
});

export interface Command {
  output(): string;
  /** Resolves to the output. */
  ends(exitCode: number): Promise<string>;
  /** As a crash or a power cut would. */
  kill(): Promise<unknown>;
}

export interface RunningSite extends Command {
  serves(answer: string): Promise<void>;
}

export class SmallCheckout {
  readonly folder = reused.reset();
  readonly releases = path.join(this.folder, ".releases");
  readonly #children = new Map<ChildProcess, Promise<unknown[]>>();

  constructor() {
    onTestFinished(async () => {
      for (const child of this.#children.keys()) child.kill();
      await Promise.all(this.#children.values());
    });
  }

  /** Call this before changing the scripts or the packages. */
  markDamaged(): void {
    reused.markDamaged();
  }

  write(file: string, text: string): void {
    writeFileAtomic(path.join(this.folder, file), text);
  }

  run(line: string, env: NodeJS.ProcessEnv | object = {}): Command {
    const child = spawn(process.execPath, ["scripts/reconcile.mjs", ...line.split(" ")], {
      cwd: this.folder,
      env: { ...process.env, HOST: "127.0.0.1", RECONCILE_FOLDER: undefined, ...env },
    });
    let output = "";
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding("utf8").on("data", (text: string) => (output += text));
    // The streams close when the server has ended too.
    const closed = once(child, "close");
    this.#children.set(child, closed);

    return {
      output: () => output,
      async ends(exitCode) {
        expect((await closed)[0], output).toBe(exitCode);
        return output;
      },
      kill() {
        child.kill("SIGKILL");
        return closed;
      },
    };
  }

  async start(): Promise<RunningSite> {
    const PORT = String(await freePort());
    const site = this.run("start", { PORT });
    const ask = async () => (await fetch(`http://127.0.0.1:${PORT}`)).text();
    await expect.poll(() => site.output()).toMatch(/Reconcile is ready|✗/);
    expect(site.output()).not.toContain("✗");

    return { ...site, serves: (answer) => expect.poll(ask).toBe(answer) };
  }
}
