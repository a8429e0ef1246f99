import { suite } from "@/lib/grader/harness/api";
import { CommandScene } from "./behaviours/command-scene";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";

/** What each command takes, in ms, and its exit code. */
const commands = { check: [20, 0], "check-db": [20, 3], backup: [90_000, 0] } as const;

/** The hidden tests. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group(
    "exec",
    { en: "Stage 1: commands in a container", zh: "阶段 1：在容器里执行命令" },
    () => {
      lab.test(
        "hidden.any-command",
        {
          en: "Each of several commands with different timeouts returns the right result",
          zh: "依次执行多条时限不同的命令，结果都正确",
        },
        async (t) => {
          const { random } = t.sim({ seed: t.seed });
          const scene = await CommandScene.begin(t);
          for (let i = 0; i < 12; i++) {
            const name = random.pick(["check", "check-db", "backup"] as const);
            const timeout = random.pick([0, 10, 50, 1_000, 100_000]);
            const [takes, exitCode] = commands[name];
            let answered = -1;
            const ended = await scene.outcome(`ExecSync ${name}, timeout ${timeout}`, async () => {
              answered = (await scene.execSync(name, timeout)).exitCode;
            });
            const isLate = timeout > 0 && timeout < takes;
            t.expect([ended, answered], {
              en: "execSync should return the exit code if the command finishes in time, and fail with DEADLINE_EXCEEDED otherwise",
              zh: "命令按时结束时，execSync 应返回退出码，否则应报 DEADLINE_EXCEEDED",
            }).toEqual(isLate ? ["DEADLINE_EXCEEDED", -1] : ["no error", exitCode]);
          }
        },
      );
    },
  );

  hiddenCases(lab);
});
