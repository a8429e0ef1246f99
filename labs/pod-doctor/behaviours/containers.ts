import {
  container,
  crashing,
  event,
  exited,
  image,
  messages,
  pullBackOff,
  running,
  waiting,
} from "../samples";
import { expectExit, expectWaiting } from "./scene";
import type { Builder } from "./student";

export function waitingTests(lab: Builder): void {
  lab.test(
    "waiting.config",
    {
      en: "The diagnosis names a missing Secret, and quotes the message as evidence",
      zh: "指出缺少的 Secret，并引用消息作为证据",
    },
    (t) => {
      expectWaiting(t, waiting("CreateContainerConfigError", messages.noSecret), {
        cause: "config.secretMissing",
        object: "db-password",
        evidence: messages.noSecret,
      });
      expectWaiting(t, waiting("PostStartHookError", "exited with 1"), { cause: "app.hook" });
    },
  );
  lab.test(
    "waiting.symptoms",
    {
      en: "diagnoseWaiting returns undefined for reasons that are only symptoms",
      zh: "等待原因只是症状时，diagnoseWaiting 返回 undefined",
    },
    (t) => {
      expectWaiting(t, running(true), undefined);
      for (const reason of ["ContainerCreating", "PodInitializing", "CrashLoopBackOff"])
        expectWaiting(t, waiting(reason), undefined);
    },
  );
  lab.test(
    "waiting.pull",
    { en: "A pull error in the status outweighs the events", zh: "状态里的拉取错误优先于事件" },
    (t) => {
      expectWaiting(
        t,
        waiting("ErrImagePull", messages.noTag),
        { cause: "image.notFound", object: image },
        { events: [event("Failed", messages.noAccess)] },
      );
      expectWaiting(t, waiting("InvalidImageName"), { cause: "image.badName" });
      expectWaiting(t, waiting("ErrImageNeverPull"), { cause: "image.neverPull" });
      expectWaiting(t, waiting("RegistryUnavailable"), { cause: "image.registryUnreachable" });
    },
  );
  lab.test(
    "waiting.back-off",
    {
      en: "ImagePullBackOff is explained by the last failed pull of that image",
      zh: "用该镜像最近一次拉取失败来解释 ImagePullBackOff",
    },
    (t) => {
      const events = [
        event("Failed", messages.noTag, 1),
        event("Failed", messages.noAccess, 2),
        event("Failed", 'Failed to pull image "proxy:9": not found', 3),
        event("Failed", "Error: ErrImagePull", 4),
      ];
      expectWaiting(
        t,
        pullBackOff(),
        { cause: "image.noAccess", object: image, evidence: messages.noAccess },
        { events },
      );
    },
  );
  lab.test(
    "waiting.unknown",
    {
      en: "An unrecognized error is reported as unknown",
      zh: "无法识别的错误如实报告为 unknown",
    },
    (t) => {
      expectWaiting(t, waiting("BrandNewError", "policy not found"), {
        cause: "unknown",
        evidence: "BrandNewError: policy not found",
      });
      expectWaiting(t, pullBackOff(), { cause: "unknown", object: image });
    },
  );

  lab.test(
    "waiting.own-image",
    {
      en: "Only Failed events that name exactly this image count",
      zh: "只采信镜像名完全一致的 Failed 事件",
    },
    (t) => {
      const events = [
        event("Failed", messages.noAccess, 1),
        event("Failed", `Failed to pull image "${image}": something new`, 2),
        event("Failed", `Failed to pull image "${image}.1": not found`, 3),
        event("Failed", `Failed to pull image "mirror/${image}": not found`, 4),
        event("BackOff", messages.noTag, 5),
      ];
      for (const status of [pullBackOff(), waiting("ErrImagePull", "something new")]) {
        expectWaiting(
          t,
          { ...status, image: "web:old" },
          { cause: "image.noAccess", object: image, evidence: messages.noAccess },
          { events },
        );
      }
    },
  );

  lab.test(
    "waiting.tables",
    {
      en: "The waiting reason determines which patterns apply, and whether object is the image",
      zh: "由等待原因决定查哪张匹配表，以及 object 是否填镜像",
    },
    (t) => {
      for (const [reason, cause] of [
        ["InvalidImageName", "image.badName"],
        ["ErrImageNeverPull", "image.neverPull"],
        ["RegistryUnavailable", "image.registryUnreachable"],
      ] as const) {
        expectWaiting(t, waiting(reason, "see the log"), {
          cause,
          object: image,
          evidence: "see the log",
        });
      }
      expectWaiting(t, waiting("ErrImagePull", "something new"), {
        cause: "unknown",
        object: image,
        evidence: "ErrImagePull: something new",
      });
      const events = [event("Failed", messages.noTag), event("Failed", messages.noSecret)];
      expectWaiting(
        t,
        waiting("CreateContainerError", "something new"),
        { cause: "unknown", object: undefined },
        { events },
      );
      expectWaiting(t, container(exited(1), { lastState: pullBackOff().state }), undefined);
    },
  );
}

export function exitTests(lab: Builder): void {
  lab.test(
    "exit.codes",
    { en: "The most recent exit code explains a crash loop", zh: "用最近一次的退出码解释反复崩溃" },
    (t) => {
      expectExit(t, crashing(exited(42)), { cause: "app.error", evidence: "42" });
      expectExit(t, crashing(exited(126)), { cause: "command.notExecutable" });
      expectExit(t, container(exited(127), { lastState: exited(1) }), {
        cause: "command.notFound",
      });
      expectExit(t, waiting("ContainerCreating"), undefined);
    },
  );
  lab.test(
    "exit.zero",
    {
      en: "Exit code 0 is only a problem if the container should keep running",
      zh: "只有常驻容器以 0 退出才算异常",
    },
    (t) => {
      expectExit(t, container(exited(0, "Completed")), { cause: "app.finished" });
      expectExit(
        t,
        container(exited(0, "Completed"), { lastState: exited(137, "OOMKilled") }),
        undefined,
        { longRunning: false },
      );
    },
  );
  lab.test(
    "exit.memory",
    {
      en: "Exit code 137 only shows that the container was killed, and it takes OOMKilled to show that it ran out of memory",
      zh: "137 只说明被杀，OOMKilled 才说明内存耗尽",
    },
    (t) => {
      expectExit(t, crashing(exited(137, "OOMKilled")), {
        cause: "app.outOfMemory",
        evidence: "OOMKilled",
      });
      for (const code of [137, 143]) expectExit(t, crashing(exited(code)), { cause: "app.killed" });
    },
  );
  lab.test(
    "exit.recovered",
    {
      en: "Once a container is ready, an old error is ignored, but an OOM kill isn't",
      zh: "容器就绪后不再追究旧错误，但 OOM 仍要报告",
    },
    (t) => {
      expectExit(t, running(true, exited(1)), undefined);
      expectExit(t, running(true, exited(137, "OOMKilled")), { cause: "app.outOfMemory" });
    },
  );
  lab.test(
    "exit.runtime",
    {
      en: "An error from the runtime isn't blamed on the program",
      zh: "运行时报的错不算在程序头上",
    },
    (t) => {
      expectExit(
        t,
        crashing(exited(128, "StartError", 'exec: "serv": executable file not found in $PATH')),
        { cause: "command.notFound", object: "serv" },
      );
      expectExit(t, crashing(exited(137, "ContainerStatusUnknown")), {
        cause: "unknown",
        evidence: "ContainerStatusUnknown",
      });
    },
  );
  lab.test(
    "exit.log",
    { en: "The last line of output is read and quoted", zh: "分析并引用输出的最后一行" },
    (t) => {
      expectExit(
        t,
        crashing(exited(1)),
        { cause: "app.error", evidence: "table orders: not found" },
        { log: "starting\ntable orders: not found\n" },
      );
      expectExit(
        t,
        crashing(exited(127)),
        { cause: "command.notFound", object: "node" },
        { log: "sh: 1: node: not found\n" },
      );
      expectExit(t, crashing(exited(255, "Error", "exec /web: exec format error\n")), {
        cause: "image.platform",
      });
    },
  );
  lab.test(
    "exit.kubelet",
    {
      en: "A failed probe or hook explains the exit, whatever the exit code",
      zh: "探针或钩子失败时，无论退出码是多少，都以它为根因",
    },
    (t) => {
      const events = [event("Killing", messages.liveness)];
      for (const status of [
        crashing(exited(137)),
        crashing(exited(0, "Completed")),
        running(true, exited(143)),
      ])
        expectExit(t, status, { cause: "app.liveness", evidence: messages.liveness }, { events });
      expectExit(t, crashing(exited(137, "OOMKilled")), { cause: "app.outOfMemory" }, { events });
      expectExit(
        t,
        crashing(exited(137)),
        { cause: "app.hook" },
        { events: [event("FailedPostStartHook", "PostStartHook failed")] },
      );
    },
  );
  lab.test(
    "exit.unrelated",
    {
      en: "A Killing event is ignored if it is from an earlier run or has an unrelated cause",
      zh: "忽略更早的或无关的 Killing 事件",
    },
    (t) => {
      for (const kill of [
        event("Killing", messages.liveness, 5),
        event("Killing", "Stopping container app"),
        event("Killing", "Container app-proxy failed liveness probe, will be restarted"),
      ])
        expectExit(t, crashing(exited(1)), { cause: "app.error" }, { events: [kill] });
    },
  );
  lab.test(
    "exit.readiness",
    {
      en: "A readiness failure only counts while the container runs and isn't ready",
      zh: "容器正在运行且未就绪时，才归因于就绪探针",
    },
    (t) => {
      const events = [event("Unhealthy", messages.readiness, 22)];
      expectExit(
        t,
        running(false, exited(1)),
        { cause: "app.readiness", evidence: messages.readiness },
        { events },
      );
      expectExit(t, running(false), { cause: "app.readiness" }, { events });
      expectExit(t, running(true), undefined, { events });
      expectExit(t, crashing(exited(1)), { cause: "app.error" }, { events });
    },
  );
}
