import { container, crashing, event, exited, messages, running } from "../samples";
import { expectExit } from "./scene";
import type { Builder } from "./student";

/** The limits of each rule of stage 2, and the order of the rules. */
export function exitRuleTests(lab: Builder): void {
  lab.test(
    "exit.job",
    {
      en: "A container that is meant to finish can still fail",
      zh: "本应执行完就退出的容器，失败时同样要报告",
    },
    (t) => {
      const job = { longRunning: false };
      expectExit(
        t,
        container(exited(1), { lastState: exited(137, "OOMKilled") }),
        { cause: "app.error" },
        job,
      );
      expectExit(t, container(exited(1, "OOMKilled")), { cause: "app.outOfMemory" }, job);
      expectExit(t, crashing(exited(0, "Completed")), { cause: "app.finished" }, job);
      expectExit(t, container(exited(0, "Completed")), undefined, {
        ...job,
        events: [event("Killing", messages.liveness)],
      });
    },
  );

  lab.test(
    "exit.event-time",
    {
      en: "A kill event counts only if there is an exit, and from that run's start time on",
      zh: "有退出记录时才采信终止事件，且从那次运行的启动时刻算起",
    },
    (t) => {
      for (const [reason, message, cause] of [
        ["FailedPostStartHook", "PostStartHook failed", "app.hook"],
        ["Killing", messages.liveness, "app.liveness"],
      ] as const) {
        const at = (minute: number) => ({ events: [event(reason, message, minute)] });
        // The run lasted from minute 10 to minute 20.
        for (const minute of [10, 21])
          expectExit(t, running(true, exited(137)), { cause, evidence: message }, at(minute));
        expectExit(t, crashing(exited(137)), { cause: "app.killed" }, at(9));
        expectExit(t, running(false), undefined, at(22));
        const { lastTimestamp: eventTime, ...modern } = event(reason, message);
        expectExit(
          t,
          crashing(exited(128, "StartError")),
          { cause },
          { events: [{ ...modern, eventTime }] },
        );
      }
    },
  );

  lab.test(
    "exit.among-events",
    {
      en: "The relevant event is found even if newer events follow it",
      zh: "起决定作用的事件不一定是最新的",
    },
    (t) => {
      const kill = "Container proxy failed startup probe, will be restarted";
      const readiness = event("Unhealthy", messages.readiness, 5);
      const liveness = event("Unhealthy", "Liveness probe failed: Readiness check timed out", 22);
      const events = [
        readiness,
        event("Killing", kill, 18),
        event("Killing", "Stopping container proxy"),
        liveness,
      ];
      expectExit(
        t,
        { ...running(false, exited(137)), name: "proxy" },
        { cause: "app.liveness", evidence: kill },
        { events },
      );
      expectExit(
        t,
        running(false, exited(137)),
        { cause: "app.readiness", evidence: messages.readiness },
        { events },
      );
      const unrelated = [
        event("Killing", `Init ${messages.liveness}`),
        event("Note", messages.liveness),
        event("ProbeWarning", messages.readiness),
        liveness,
      ];
      expectExit(t, running(false, exited(1)), { cause: "app.error" }, { events: unrelated });
      expectExit(t, container(exited(1)), { cause: "app.error" }, { events: [readiness] });
    },
  );

  lab.test(
    "exit.last-line",
    {
      en: "Only the last nonempty line counts, and the termination message takes precedence over the log",
      zh: "只看最后一个非空行，终止消息优先于日志",
    },
    (t) => {
      const format = "exec /web: exec format error";
      expectExit(
        t,
        crashing(exited(1)),
        { cause: "image.platform", evidence: format },
        { log: `starting\n${format}\n\n` },
      );
      expectExit(
        t,
        crashing(exited(1)),
        { cause: "app.error", evidence: "giving up" },
        { log: `${format}\ngiving up` },
      );
      expectExit(
        t,
        crashing(exited(1, "Error", `${format}\ndisk full\n`)),
        { cause: "app.error", evidence: "disk full" },
        { log: format },
      );
      expectExit(
        t,
        crashing(exited(128, "StartError", "something new")),
        { cause: "unknown", evidence: "StartError: something new" },
        { log: format },
      );
      expectExit(t, crashing(exited(1, "Error", messages.noSecret)), { cause: "app.error" });
    },
  );

  lab.test(
    "exit.shell",
    {
      en: "A shell's error message is trusted only with exit codes 126 and 127",
      zh: "只有退出码为 126 或 127 时，才采信 shell 的报错",
    },
    (t) => {
      const log = "sh: ./run.sh: Permission denied";
      for (const code of [126, 127]) {
        expectExit(
          t,
          crashing(exited(code)),
          { cause: "command.notExecutable", object: "./run.sh", evidence: log },
          { log },
        );
        expectExit(
          t,
          crashing(exited(code)),
          { cause: "image.platform" },
          { log: "sh: /lib/web: not found: exec format error" },
        );
      }
      for (const code of [125, 128, 139])
        expectExit(t, crashing(exited(code)), { cause: "app.error" }, { log });
    },
  );

  lab.test(
    "exit.evidence",
    {
      en: "The evidence has both the exit code and the last line",
      zh: "证据里既有退出码，也有最后一行输出",
    },
    (t) => {
      for (const [code, cause] of [
        [0, "app.finished"],
        [127, "command.notFound"],
        [143, "app.killed"],
      ] as const) {
        for (const evidence of [String(code), "bye"]) {
          expectExit(
            t,
            crashing(exited(code, code === 0 ? "Completed" : "Error")),
            { cause, evidence },
            { log: "bye" },
          );
        }
      }
    },
  );
}
