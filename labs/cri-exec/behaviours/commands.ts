import { CommandScene } from "./command-scene";
import type { Builder } from "./student";

export function commandTests(lab: Builder): void {
  lab.test(
    "exec.answer",
    {
      en: "A command's output and exit code are returned",
      zh: "返回命令的输出和退出码",
    },
    async (t) => {
      const scene = await CommandScene.begin(t);
      const answers: Record<string, unknown> = {};
      for (const command of ["check", "check-db"]) {
        answers[command] = await scene.call(`ExecSync ${command}`, () =>
          scene.execSync(command, 1_000),
        );
      }
      t.expect(answers, {
        en: "execSync should return each command's output and exit code. A nonzero exit code is a normal result, not an error",
        zh: "execSync 应返回每条命令的输出和退出码。退出码不为 0 也是正常的结果，不是错误",
      }).toEqual({
        check: { stdout: "ready", stderr: "", exitCode: 0 },
        "check-db": { stdout: "", stderr: "refused", exitCode: 3 },
      });
    },
  );

  lab.test(
    "exec.timeout",
    { en: "A command that takes too long is killed", zh: "超时的命令会被强制结束" },
    async (t) => {
      const scene = await CommandScene.begin(t);
      const ended = await scene.outcome("ExecSync backup, timeout 1000 ms", () =>
        scene.execSync("backup", 1_000),
      );
      t.expect(
        { error: ended, after: `${scene.sim.now} ms` },
        {
          en: "The command takes 90 s, and the timeout is 1000 ms. execSync should fail with DEADLINE_EXCEEDED when the timeout expires",
          zh: "命令需要 90 秒，超时为 1000 ms。execSync 应在超时的那一刻报 DEADLINE_EXCEEDED",
        },
      ).toEqual({ error: "DEADLINE_EXCEEDED", after: "1000 ms" });
      const commands = scene.commands().map(({ command, state }) => `${command}: ${state}`);
      t.expect(commands, {
        en: "The command that timed out should have been killed (exit code 137). Otherwise every slow probe leaves another process in the container",
        zh: "超时的命令应已被杀掉（退出码 137），否则每次探测超时都会在容器里多留下一个进程",
      }).toEqual(["backup: exit code 137"]);
    },
  );

  lab.test(
    "exec.no-limit",
    { en: "A timeout of 0 means no limit", zh: "timeout 为 0 表示不限时" },
    async (t) => {
      const scene = await CommandScene.begin(t);
      const { stdout } = await scene.call("ExecSync backup, timeout 0", () =>
        scene.execSync("backup", 0),
      );
      t.expect(stdout, {
        en: "With a timeout of 0, execSync should wait for a command that takes 90 s, and return its stdout",
        zh: "timeout 为 0 时，execSync 应等待这条需要 90 秒的命令结束，并返回它的 stdout",
      }).toBe("saved");
    },
  );

  lab.test(
    "exec.at-once",
    { en: "execSync returns as soon as the command exits", zh: "命令一退出，execSync 就返回" },
    async (t) => {
      const scene = await CommandScene.begin(t);
      await scene.call("ExecSync check, timeout 1000 ms", () => scene.execSync("check", 1_000));
      t.expect(`${scene.sim.now} ms`, {
        en: "The command takes 20 ms, so execSync should return then, without waiting for the 1000 ms timeout",
        zh: "命令只需 20 ms，execSync 应随即返回，而不是等满 1000 ms 的超时",
      }).toBe("20 ms");
    },
  );

  lab.test(
    "exec.in-time",
    {
      en: "A command that exits in time is not killed afterward",
      zh: "按时退出的命令之后不会再被杀掉",
    },
    async (t) => {
      const scene = await CommandScene.begin(t);
      await scene.call("ExecSync check, timeout 1000 ms", () => scene.execSync("check", 1_000));
      await scene.sim.advance(2_000);
      const commands = scene.commands().map(({ command, state }) => `${command}: ${state}`);
      t.expect(commands, {
        en: "The command exited before its timeout, so it should still show exit code 0 two seconds later",
        zh: "命令在超时之前已退出，两秒后它的退出码应仍为 0",
      }).toEqual(["check: exit code 0"]);
    },
  );

  lab.test(
    "exec.side-by-side",
    { en: "Concurrent commands each get their own result", zh: "并发执行的命令各自返回自己的结果" },
    async (t) => {
      const scene = await CommandScene.begin(t);
      const codes = await scene.call("ExecSync check-db and check", async () => {
        const both = await Promise.all([
          scene.execSync("check-db", 1_000),
          scene.execSync("check", 1_000),
        ]);
        return both.map(({ exitCode }) => exitCode);
      });
      t.expect(
        { "check-db": codes[0], check: codes[1] },
        {
          en: 'The commands "check-db" and "check" were started at the same time. Each call should return its own command\'s exit code',
          zh: "同时启动了 check-db 和 check 两条命令，每次调用应返回各自命令的退出码",
        },
      ).toEqual({ "check-db": 3, check: 0 });
    },
  );

  lab.test(
    "exec.no-command",
    {
      en: "execSync fails if the command is not in the image",
      zh: "命令不在镜像里时，execSync 报错",
    },
    async (t) => {
      const scene = await CommandScene.begin(t);
      const ended = await scene.outcome("ExecSync no-such-command", () =>
        scene.execSync("no-such-command", 1_000),
      );
      t.expect(ended === "no error" ? ended : "an error", {
        en: "The image has no such command, so execSync should fail. There is no exit code, because nothing ran",
        zh: "镜像里没有这条命令，execSync 应报错。命令根本没有执行，所以也没有退出码",
      }).toBe("an error");
    },
  );

  lab.test(
    "exec.probe",
    {
      en: "A probe's result depends on the exit code, and a timeout is a failure",
      zh: "探针的结果由退出码决定，超时算失败",
    },
    async (t) => {
      const scene = await CommandScene.begin(t);
      const results: Record<string, unknown> = {};
      for (const command of ["check", "check-db", "backup"])
        results[command] = await scene.call(`Probe ${command}`, () => scene.execProbe(command));
      results["backup, timeoutSeconds: 100"] = await scene.call("Probe backup, 100 s", () =>
        scene.execProbe("backup", 100),
      );
      t.expect(results, {
        en: 'execProbe should succeed only for exit code 0. The command "check" exits with 0, "check-db" exits with 3, and "backup" takes 90 s. timeoutSeconds defaults to 1',
        zh: "只有退出码为 0 时，execProbe 才应成功。命令 check 的退出码为 0，check-db 为 3，backup 需要 90 秒。timeoutSeconds 默认为 1",
      }).toEqual({
        check: "success",
        "check-db": "failure",
        backup: "failure",
        "backup, timeoutSeconds: 100": "success",
      });
    },
  );

  lab.test(
    "exec.probe-error",
    {
      en: "A probe that could not run is an error, not a failure",
      zh: "探针没能执行时应报错，而不是判为失败",
    },
    async (t) => {
      const scene = await CommandScene.begin(t);
      const ended = await scene.outcome("Probe with a command that is not there", () =>
        scene.execProbe("no-such-command"),
      );
      t.expect(ended === "no error" ? ended : "an error", {
        en: "The container has no such command, so execProbe should throw. The kubelet then ignores this probe and keeps the previous result",
        zh: "容器里没有这条命令，execProbe 应抛出错误。kubelet 会忽略这次探测，保留上一次的结果",
      }).toBe("an error");
    },
  );

  lab.test(
    "exec.probe-seconds",
    { en: "A probe times out after its timeoutSeconds", zh: "探针按 timeoutSeconds 计算超时" },
    async (t) => {
      const scene = await CommandScene.begin(t);
      await scene.call("Probe backup, timeoutSeconds 3", () => scene.execProbe("backup", 3));
      t.expect(`${scene.sim.now} ms`, {
        en: "The command takes 90 s, and timeoutSeconds is 3. execProbe should give up after 3000 ms",
        zh: "命令需要 90 秒，timeoutSeconds 为 3。execProbe 应在 3000 ms 后放弃等待",
      }).toBe("3000 ms");
    },
  );
}
