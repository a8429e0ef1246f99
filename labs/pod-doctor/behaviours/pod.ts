import type { Pod, PodCondition } from "@reconcile/api";
import {
  container,
  crashing,
  event,
  exited,
  image,
  messages,
  podWith,
  running,
  unscheduled,
  waiting,
} from "../samples";
import { expectPod } from "./scene";
import type { Builder } from "./student";

export function podTests(lab: Builder): void {
  lab.test(
    "pod.healthy",
    {
      en: "A ready or completed pod is healthy, despite old warnings",
      zh: "已就绪或已完成的 Pod 是健康的，旧警告不影响结论",
    },
    (t) => {
      expectPod(t, podWith([running(true)]), { cause: "none" }, [
        event("FailedMount", messages.noSecretFile),
      ]);
      expectPod(t, podWith([container(exited(0, "Completed"))], { phase: "Succeeded" }), {
        cause: "none",
      });
    },
  );
  lab.test(
    "pod.pending",
    {
      en: "A pending pod is unscheduled, stuck or just starting",
      zh: "区分 Pending 的三种情况：未调度、卡住、正在启动",
    },
    (t) => {
      expectPod(t, unscheduled("0/3 nodes are available: 3 Insufficient cpu."), {
        cause: "schedule.cpu",
      });
      const pod = podWith([waiting("ContainerCreating")]);
      expectPod(t, pod, { cause: "network.setup" }, [
        event("FailedCreatePodSandBox", messages.noAddress),
      ]);
      expectPod(t, pod, { cause: "pod.starting" });
    },
  );
  lab.test(
    "pod.container",
    {
      en: "Each container is judged by its own events and log",
      zh: "每个容器只看自己的事件和日志",
    },
    (t) => {
      const probe = {
        ...event("Unhealthy", messages.readiness, 22),
        involvedObject: { fieldPath: "spec.containers{proxy}" },
      };
      expectPod(
        t,
        podWith([running(false), { ...running(false), name: "proxy" }]),
        { cause: "app.readiness", container: "proxy" },
        [probe],
      );
      expectPod(
        t,
        podWith([crashing(exited(255))]),
        { cause: "image.platform", container: "app", object: image },
        [],
        new Map([["app", "exec /web: exec format error"]]),
      );
      expectPod(
        t,
        podWith([
          { ...waiting("ErrImagePull", messages.noTag), image: "web:old", lastState: exited(1) },
        ]),
        { cause: "image.notFound", object: image },
      );
    },
  );
  lab.test(
    "pod.init",
    {
      en: "Init containers are checked first, and are allowed to exit successfully",
      zh: "先查 Init 容器，它们正常结束不算异常",
    },
    (t) => {
      const failed = { ...crashing(exited(1)), name: "migrate" };
      expectPod(t, podWith([crashing(exited(137))], { initContainerStatuses: [failed] }), {
        cause: "app.error",
        container: "migrate",
      });
      const done = container(exited(0, "Completed"), { name: "migrate" });
      expectPod(
        t,
        podWith([container(exited(0, "Completed"))], { initContainerStatuses: [done] }),
        { cause: "app.finished", container: "app" },
      );
    },
  );
  lab.test(
    "pod.sidecar",
    {
      en: "A sidecar must keep running, unless the pod has failed",
      zh: "sidecar 必须常驻，Pod 已失败时除外",
    },
    (t) => {
      const initContainerStatuses = [container(exited(0, "Completed"), { name: "proxy" })];
      expectPod(t, podWith([running(true)], { initContainerStatuses }, true), {
        cause: "app.finished",
        container: "proxy",
      });
      const job = podWith(
        [container(exited(0, "Completed"), { name: "upload" }), container(exited(1))],
        { initContainerStatuses, phase: "Failed" },
        true,
      );
      if (job.spec) job.spec.restartPolicy = "Never";
      expectPod(t, job, { cause: "app.error", container: "app" });
    },
  );
  lab.test(
    "pod.removed",
    {
      en: "Eviction, preemption and deletion outweigh exit codes",
      zh: "驱逐、抢占和删除优先于退出码",
    },
    (t) => {
      const killed = [container(exited(137))];
      const message = "The node was low on resource: memory.";
      expectPod(t, podWith(killed, { phase: "Failed", reason: "Evicted", message }), {
        cause: "node.memory",
        evidence: message,
      });
      expectPod(t, podWith(killed, { phase: "Failed", reason: "BrandNew" }), {
        cause: "unknown",
        evidence: "BrandNew",
      });
      const disruption = { type: "DisruptionTarget", reason: "PreemptionByScheduler" };
      expectPod(t, podWith(killed, { conditions: [{ ...disruption, status: "True" }] }), {
        cause: "pod.disrupted",
        evidence: disruption.reason,
      });
      expectPod(t, podWith(killed, { conditions: [{ ...disruption, status: "False" }] }), {
        cause: "app.killed",
      });
      const metadata = {
        deletionTimestamp: "2026-05-04T10:20:00Z",
        finalizers: ["example.com/backup"],
      };
      expectPod(
        t,
        { ...podWith(killed), metadata },
        { cause: "pod.terminating", object: "example.com/backup" },
      );
    },
  );
  lab.test(
    "pod.not-ready",
    {
      en: "Healthy-looking containers don't make an unready pod healthy",
      zh: "容器看着正常，不代表未就绪的 Pod 没问题",
    },
    (t) => {
      const lost = podWith([running(true)], { conditions: [{ type: "Ready", status: "False" }] });
      expectPod(t, lost, { cause: "node.lost", object: "n1" }, [
        event("NodeNotReady", "Node is not ready"),
      ]);
      const reason = "ReadinessGatesNotReady";
      expectPod(
        t,
        podWith([running(true)], { conditions: [{ type: "Ready", status: "False", reason }] }),
        { cause: "unknown", evidence: reason },
      );
    },
  );

  lab.test(
    "pod.precedence",
    {
      en: "When a pod has several problems, the one with the highest precedence is reported",
      zh: "Pod 同时有多个问题时，报告优先级最高的一个",
    },
    (t) => {
      const conditions: PodCondition[] = [
        { type: "PodScheduled", status: "False", message: "3 Insufficient cpu" },
        { type: "DisruptionTarget", status: "True", message: "drained" },
      ];
      const metadata = {
        deletionTimestamp: "2026-05-04T10:20:00Z",
        finalizers: ["first", "second"],
      };
      const pod = (status: Pod["status"], more: Pod = {}) => ({
        ...podWith([container(exited(1))], { phase: "Succeeded", ...status }),
        ...more,
      });

      expectPod(t, pod({ conditions, reason: "DeadlineExceeded" }, { metadata }), {
        cause: "pod.deadline",
      });
      expectPod(t, pod({ conditions, reason: "BrandNew", message: "why" }), {
        cause: "unknown",
        evidence: "BrandNew: why",
      });
      expectPod(t, pod({ conditions }, { metadata }), {
        cause: "pod.disrupted",
        evidence: "drained",
      });

      const unscheduledOnly = { conditions: conditions.slice(0, 1) };
      expectPod(t, pod(unscheduledOnly, { metadata }), {
        cause: "pod.terminating",
        object: "first",
      });
      expectPod(t, pod({}, { metadata: { deletionTimestamp: metadata.deletionTimestamp } }), {
        cause: "pod.terminating",
      });
      expectPod(t, pod(unscheduledOnly, { metadata: { finalizers: ["first"] } }), {
        cause: "schedule.cpu",
      });

      const events = [
        event("FailedMount", messages.noSecretFile),
        event("NodeNotReady", "Node is not ready"),
      ];
      expectPod(t, pod({ phase: "Pending" }), { cause: "app.error" }, events);
      expectPod(t, podWith([running(true, exited(137, "OOMKilled"))]), {
        cause: "app.outOfMemory",
      });
      expectPod(
        t,
        podWith([waiting("ContainerCreating")]),
        { cause: "config.secretMissing" },
        events.slice(0, 1),
      );
      expectPod(t, podWith([waiting("ContainerCreating")]), { cause: "unknown" }, events.slice(1));

      expectPod(t, podWith([running(true)]), { cause: "none" }, events);
      expectPod(
        t,
        podWith([running(true)], { conditions: [{ type: "Ready", status: "Unknown" }] }),
        { cause: "node.lost", evidence: "Node is not ready" },
        events,
      );
      expectPod(
        t,
        podWith([running(true)], { conditions: [] }),
        { cause: "unknown" },
        events.slice(0, 1),
      );
    },
  );

  lab.test(
    "pod.by-name",
    {
      en: "A container is matched to its spec, log and events by its exact name",
      zh: "按完整的名称对应容器的 spec、日志和事件",
    },
    (t) => {
      const logs = new Map([["app-proxy", "exec /proxy: exec format error"]]);
      const proxy = { ...crashing(exited(1)), name: "app-proxy" };
      const specs = [
        { name: "app-proxy", image: "proxy:9" },
        { name: "app", image },
      ];
      const platform = {
        cause: "image.platform",
        container: "app-proxy",
        object: "proxy:9",
      } as const;
      const pod = podWith([running(true), proxy]);
      expectPod(t, { ...pod, spec: { containers: specs } }, platform, [], logs);
      const init = podWith([waiting("PodInitializing")], { initContainerStatuses: [proxy] });
      expectPod(
        t,
        { ...init, spec: { containers: specs.slice(1), initContainers: specs.slice(0, 1) } },
        platform,
        [],
        logs,
      );
      const hook = event("FailedPostStartHook", "PostStartHook failed");
      const both = podWith([
        crashing(exited(1)),
        { ...waiting("InvalidImageName"), name: "app-proxy" },
      ]);
      expectPod(
        t,
        both,
        { cause: "app.error", container: "app", object: undefined },
        [{ ...hook, involvedObject: { fieldPath: "spec.containers{app-proxy}" } }],
        logs,
      );
      expectPod(t, both, { cause: "app.hook", container: "app" }, [hook]);
      expectPod(t, podWith([waiting("CreateContainerConfigError", messages.noSecret)]), {
        cause: "config.secretMissing",
        container: "app",
        object: "db-password",
        evidence: messages.noSecret,
      });
    },
  );

  lab.test(
    "pod.policies",
    {
      en: "The pod's restart policy applies only to regular containers, and only sidecars are skipped in a failed pod",
      zh: "Pod 的重启策略只适用于普通容器；Pod 失败时只跳过 sidecar",
    },
    (t) => {
      const withPolicy = (pod: Pod, restartPolicy: "Always" | "OnFailure" | "Never"): Pod => ({
        ...pod,
        spec: { containers: [], ...pod.spec, restartPolicy },
      });
      const done = container(exited(0, "Completed"), { name: "upload" });
      const failed = { ...done, state: exited(1) };
      expectPod(t, withPolicy(podWith([done, crashing(exited(1))]), "OnFailure"), {
        cause: "app.error",
        container: "app",
      });
      expectPod(
        t,
        withPolicy(podWith([running(true)], { initContainerStatuses: [done] }), "Always"),
        { cause: "none" },
      );
      expectPod(
        t,
        withPolicy(podWith([running(true)], { initContainerStatuses: [done] }, true), "Never"),
        { cause: "app.finished", container: "upload" },
      );
      expectPod(
        t,
        withPolicy(
          podWith([waiting("PodInitializing")], {
            initContainerStatuses: [failed],
            phase: "Failed",
          }),
          "Never",
        ),
        { cause: "app.error", container: "upload" },
      );
      expectPod(t, withPolicy(podWith([failed], { phase: "Failed" }), "Always"), {
        cause: "app.error",
        container: "upload",
      });
    },
  );
}
