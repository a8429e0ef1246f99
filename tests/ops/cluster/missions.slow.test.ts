/**
 * Plays missions through `reconcile cluster --mission`, with real kubectl and bash.
 * MISSIONS=all, or a list of ids with commas, chooses others than the usual two. MISSION_SEED chooses their variant.
 * PACKAGE_DIR names an installed package to play them with, which starts faster than a checkout.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, type TestContext } from "vitest";
import { terminalObstacle } from "@/lib/contract/mission-terminal";
import { answerFor, fill, variantOf } from "@/lib/contract/mission-variant";
import { findMissions } from "@/scripts/commands/cluster/mission-source";
import { root } from "@/scripts/launcher/root.mjs";
import { kubectlProgram } from "@/scripts/shared/control-plane/api-server";
import { kubectlSkipReason } from "@/scripts/shared/control-plane/version";

const { MISSIONS = "import-never-completes,pods-never-move" } = process.env;
const program = path.join(process.env.PACKAGE_DIR ?? root, "scripts", "reconcile.mjs");
const seed = Number(process.env.MISSION_SEED ?? 1);
const missions = (
  await findMissions((id) => MISSIONS === "all" || MISSIONS.split(",").includes(id))
).filter(({ mission }) => !terminalObstacle(mission));

/** In real ms. Some solutions wait for minutes in real time. */
const timeout = 600_000;
/** The lines that need the cluster's own terminal. */
const isForInput = /^sleep |(^|[;|&(]|\bdo )\s*(ssh|etcdctl|journal|crictl|curl|fault|why) /;

function collect(file: string, args: string[], cwd: string, env: NodeJS.ProcessEnv) {
  const child = spawn(file, args, { cwd, env });
  const run = { child, output: "", ended: once(child, "close").then(([code]) => code as number) };
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (text: string) => (run.output += text));
  // The command exits at its verdict, also if there are more lines to type.
  child.stdin.on("error", () => {});
  return run;
}

function newHome({ onTestFinished }: TestContext): string {
  const home = mkdtempSync(path.join(tmpdir(), "reconcile-mission-"));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  return home;
}

function reconcile(context: TestContext, home: string, ...args: string[]) {
  const command = [program, "cluster", "--port=0", ...args];
  const run = collect(process.execPath, command, home, { ...process.env, LC_ALL: "C" });
  context.onTestFinished(() => void run.child.kill());
  return run;
}

async function start(context: TestContext, id: string, home = newHome(context), ...args: string[]) {
  const cluster = reconcile(context, home, "--mission", id, `--seed=${seed}`, ...args);
  const prints = (pattern: RegExp) =>
    context.expect.poll(() => cluster.output, { timeout, interval: 100 }).toMatch(pattern);
  const isOver = () => /Run the command again|再次运行/.test(cluster.output);
  await Promise.race([prints(/KUBECONFIG=".*"/), cluster.ended]);
  const [, KUBECONFIG] = /KUBECONFIG="(.*)"/.exec(cluster.output) ?? expect.fail(cluster.output);
  const cwd = path.join(home, `${id}-${seed}`);
  mkdirSync(cwd, { recursive: true });
  const PATH = [path.dirname(kubectlProgram), process.env.PATH].join(path.delimiter);
  let typed = 0;
  const player = {
    cluster,
    prints,
    transcript: "",
    errors: [] as string[],
    async type(line: string): Promise<void> {
      cluster.child.stdin.write(`${line}\necho "line ${++typed} is done"\n`);
      await prints(new RegExp(`line ${typed} is done|Run the command again`));
    },
    async bash(line: string): Promise<string> {
      // Neither the developer's own clusters nor their preferences can be reached with this.
      const env = { NODE_ENV: "test", PATH, HOME: home, KUBECONFIG } as const;
      const shell = collect("bash", ["-c", line], cwd, env);
      context.onTestFinished(() => void shell.child.kill());
      shell.child.stdin.end();
      // kubectl retries a throttled request for minutes. A person reads the error, and presses Ctrl+C.
      if (line.startsWith("kubectl get ")) {
        shell.child.stderr.on(
          "data",
          () => shell.output.includes("Retry-After") && shell.child.kill("SIGINT"),
        );
      }
      const code = await shell.ended;
      player.transcript += `$ ${line}\n${shell.output}`;
      // The local port answers 503 where the page's kubectl gets no response.
      const error = shell.output.replace("(ServiceUnavailable)", "(Unable to connect)");
      if (code !== 0 && !isOver()) player.errors.push(error);
      return shell.output;
    },
    /** Resolves to the exit code. */
    async play(lines: readonly string[]): Promise<number> {
      for (const line of lines)
        if (!isOver()) await (isForInput.test(line) ? player.type(line) : player.bash(line));
      cluster.child.stdin.end();
      return cluster.ended;
    },
  };
  return player;
}

const skipped = kubectlSkipReason ? `: skipped, ${kubectlSkipReason}` : "";

describe.skipIf(kubectlSkipReason).concurrent(`with real kubectl${skipped}`, { timeout }, () => {
  for (const { mission, answer } of missions) {
    const variant = variantOf(mission, seed);
    const { solution, wrongFixes } = answerFor(answer, variant);
    const expectedErrors = fill(answer.expectedErrors, variant.values).map((one) => RegExp(one));

    it(`the solution completes ${mission.id}`, async (context) => {
      const player = await start(context, mission.id);
      const code = await player.play(solution);
      const story = `${player.transcript}\n${player.cluster.output}`;
      expect(code, story).toBe(0);
      expect(player.cluster.output).toMatch(/✓ Done: .*Mission complete\..*What happened/s);
      expect(
        player.errors.filter((error) => !expectedErrors.some((one) => one.test(error))),
        story,
      ).toEqual([]);
    });

    for (const { name, run } of wrongFixes.slice(0, 1)) {
      it(`a wrong fix fails ${mission.id}: ${name}`, async (context) => {
        const player = await start(context, mission.id);
        const code = await player.play(run);
        // Some wrong fixes are refused by design, so an error is only shown.
        for (const error of player.errors) await context.annotate(error);
        expect([1, 3], `${player.transcript}\n${player.cluster.output}`).toContain(code);
      });
    }
  }

  it("a second fix is reviewed, after a hint, and Events keep their age", async (context) => {
    const player = await start(context, "connection-refused", undefined, "--seed=3");
    expect(player.cluster.output).toMatch(/`curl billing`.*○ To do: Five.*! Rule: .*no grade/s);
    await player.type("hint\nhint\nhint\nsleep 10m");
    expect(player.cluster.output).toMatch(/\[2\/2].*describe service billing.*No more hints/s);
    expect(await player.bash("kubectl events")).toMatch(/^1\dm +Normal +Started/m);
    player.cluster.child.stdin.write("pause\n");
    await player.prints(/No more hints.*The clock is paused/s);
    await player.bash("kubectl label pods --all team=platform --overwrite");
    await player.prints(/✓ Done: Five.*did not last.*not a good fix yet/s);
    await player.bash(`kubectl patch service billing -p '{"spec":{"selector":{"team":"olive"}}}'`);
    expect(await player.cluster.ended).toBe(0);
  });

  it("a broken rule ends the attempt, in Chinese too", async (context) => {
    const player = await start(context, "connection-refused", undefined, "--seed=3", "--lang=zh");
    await player.bash("kubectl delete service billing");
    expect(await player.cluster.ended).toBe(1);
    expect(player.cluster.output).toContain("✗ 违反规则：不能删除 Service");
  });
});

it("keeps an edited file, and exits with 130 after Ctrl+C", { timeout }, async (context) => {
  const id = "import-never-completes";
  const home = newHome(context);
  const file = path.join(home, `${id}-${seed}`, "job.yaml");
  const first = await start(context, id, home);
  expect(readFileSync(file, "utf8")).toContain("kind: Job");
  writeFileSync(file, "# mine\n");
  await first.type("cat job.yaml");
  expect(first.cluster.output).toContain("# mine");
  first.cluster.child.kill("SIGINT");
  expect(await first.cluster.ended).toBe(130);

  const second = await start(context, id, home);
  expect(second.cluster.output).toContain("were kept: job.yaml");
  expect(readFileSync(file, "utf8")).toBe("# mine\n");
});

it("warns once before a rule's deadline", { timeout }, async (context) => {
  const player = await start(context, "lost-node");
  await player.type("sleep 170s");
  expect(player.cluster.output).not.toContain("Less than a minute");
  await player.type("sleep 15s\nsleep 1s");
  expect(player.cluster.output.match(/Less than a minute is left/g)).toHaveLength(1);
});

it("lists the missions that work, and says why another doesn't", { timeout }, async (context) => {
  const home = newHome(context);
  const list = reconcile(context, home, "--mission");
  const refused = reconcile(context, home, "--mission", "ghost-objects");
  expect([await list.ended, await refused.ended]).toEqual([0, 2]);
  expect(list.output).toMatch(/^connection-refused +5 min +Connection refused$/m);
  expect(list.output).not.toMatch(/^(ghost-objects|try-)/m);
  expect(refused.output).toContain("a change to a component's source");
});
