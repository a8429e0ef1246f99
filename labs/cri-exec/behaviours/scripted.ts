import { RpcError, type CommandRunner, type OCIBundle, type OCIExec } from "@reconcile/api";
import { LowLevelRuntime } from "@/labs/world/runtime/oci-runtime";
import { frozen } from "@/labs/world/testing/given";
import type { Builder, Context } from "./student";

const bundle: OCIBundle = {
  config: { process: { args: ["/server"], env: [], cwd: "/" }, linux: { namespaces: [] } },
  rootfs: new Map([["server", { type: "file", content: "" }]]),
};

/** A low-level runtime with the running container c1. Its `exec` returns this process, and records its arguments. */
function scripted(t: Context) {
  const sim = t.sim();
  sim.spawn("containerd", () => ({ start() {} }));
  const started: unknown[] = [];
  const execSync = async (process: OCIExec, timeout: number) => {
    const oci = new LowLevelRuntime(sim.clock);
    await oci.create("c1", bundle);
    await oci.start("c1");
    oci.exec = async (id, command) => {
      started.push([id, ...command]);
      return process;
    };
    return t.student.exec.execSync(oci, sim.clock, "c1", frozen(["sh", "-c", "echo ok"]), timeout);
  };
  return { sim, started, execSync };
}

/** `no error`, the code of an RpcError, or the message of another error. */
function outcome(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => "no error",
    (error: unknown) => (error instanceof RpcError ? error.code : String(error)),
  );
}

const probe = frozen({ exec: { command: ["sh", "-c", "echo ok"] } });

export function scriptedTests(lab: Builder): void {
  lab.test(
    "exec.any-code",
    {
      en: "Every exit code is a normal result, and the output is returned unchanged",
      zh: "任何退出码都是正常结果，输出原样返回",
    },
    async (t) => {
      for (const exitCode of [0, 1, 124, 127, 137, 143, 255]) {
        const { sim, started, execSync } = scripted(t);
        const output = { stdout: " ok\n", stderr: "warning\n" };
        const ended = sim.clock.sleep(999).then(() => exitCode);
        const process = { ...output, wait: () => ended, kill: async () => {} };
        t.expect<unknown>(await sim.drive(() => execSync(process, 1_000).catch(String)), {
          en: `The command exits with ${exitCode} after 999 ms, just within the 1000 ms timeout. execSync should return that code and the unchanged output`,
          zh: `命令在 999 ms 后以 ${exitCode} 退出，恰好没超过 1000 ms 的时限。execSync 应返回这个退出码和原样的输出`,
        }).toEqual({ ...output, exitCode });
        t.expect(started, {
          en: "oci.exec should be called once, with the container's id and the whole command",
          zh: "应当调用一次 oci.exec，传入容器的 id 和完整的命令",
        }).toEqual([["c1", "sh", "-c", "echo ok"]]);
      }
    },
  );

  lab.test(
    "exec.slow-kill",
    {
      en: "A timeout is reported only after the command has been killed",
      zh: "命令被强制结束之后，才报告超时",
    },
    async (t) => {
      for (const timeout of [1, 200_000]) {
        const { sim, execSync } = scripted(t);
        let killedAt: number | undefined;
        let end = (_code: number) => {};
        const ended = new Promise<number>((resolve) => {
          end = resolve;
        });
        const kill = async () => {
          await sim.clock.sleep(100);
          killedAt ??= sim.now;
          end(137);
        };
        const seen = await sim.drive(async () => ({
          result: await outcome(
            execSync({ stdout: "", stderr: "", wait: () => ended, kill }, timeout),
          ),
          killedAt,
        }));
        t.expect(seen, {
          en: `A command hangs, the timeout is ${timeout} ms, and kill() takes 100 ms. execSync should wait for kill() before it fails`,
          zh: `命令卡住，超时为 ${timeout} ms，kill() 需要 100 ms。execSync 应当等 kill() 完成再报错`,
        }).toEqual({ result: "DEADLINE_EXCEEDED", killedAt: timeout + 100 });
      }
    },
  );

  lab.test(
    "exec.runtime-error",
    {
      en: "An error from wait() is passed to the caller",
      zh: "wait() 报错时，错误要抛给调用方",
    },
    async (t) => {
      for (const timeout of [0, 1_000]) {
        const { sim, execSync } = scripted(t);
        const wait = () => Promise.reject(new RpcError("UNAVAILABLE", "the shim has exited"));
        const process = { stdout: "", stderr: "", wait, kill: async () => {} };
        t.expect(await sim.drive(() => outcome(execSync(process, timeout))), {
          en: `wait() fails with UNAVAILABLE, and the timeout is ${timeout} ms. execSync should fail with the same error`,
          zh: `wait() 报 UNAVAILABLE，超时为 ${timeout} ms。execSync 应当把这个错误抛出去`,
        }).toBe("UNAVAILABLE");
      }
    },
  );

  lab.test(
    "exec.probe-call",
    {
      en: "A probe runs its whole command once, and only the exit code counts",
      zh: "探针把完整的命令执行一次，只看退出码",
    },
    async (t) => {
      for (const exitCode of [0, 1, 127, 137, -1]) {
        const calls: unknown[] = [];
        const runtime: CommandRunner = {
          async execSync(id, command, timeout) {
            calls.push({ id, command: [...command], timeout });
            return { stdout: "", stderr: exitCode === 0 ? "warning" : "", exitCode };
          },
        };
        t.expect(
          await t.student.exec.execProbe(runtime, "c1", frozen({ ...probe, periodSeconds: 10 })),
          {
            en: `The command exits with ${exitCode}. execProbe should decide by the exit code alone, and ignore the output`,
            zh: `命令的退出码为 ${exitCode}。execProbe 应只看退出码，不看输出`,
          },
        ).toBe(exitCode === 0 ? "success" : "failure");
        t.expect(calls, {
          en: "The probe has no timeoutSeconds. execProbe should call execSync once, with the whole command and a timeout of 1000 ms",
          zh: "探针没有设置 timeoutSeconds。execProbe 应调用一次 execSync，传入完整的命令和 1000 ms 的超时",
        }).toEqual([{ id: "c1", command: ["sh", "-c", "echo ok"], timeout: 1_000 }]);
      }
    },
  );

  lab.test(
    "exec.probe-other-errors",
    {
      en: "A timeout is the only runtime error that fails the probe",
      zh: "运行时的各种错误里，只有超时算探测失败",
    },
    async (t) => {
      for (const code of ["UNAVAILABLE", "NOT_FOUND", "FAILED_PRECONDITION", "UNKNOWN"] as const) {
        const runtime = { execSync: () => Promise.reject(new RpcError(code, "dial timeout")) };
        t.expect(await outcome(t.student.exec.execProbe(runtime, "c1", probe)), {
          en: `execSync fails with ${code}. execProbe should rethrow the error, because the check did not run`,
          zh: `execSync 报 ${code}。检查并没有执行，所以 execProbe 应当把错误抛出去`,
        }).toBe(code);
      }
    },
  );
}
