import type { Event, Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { event, messages, podWith, running, unscheduled, waiting } from "../samples";
import { expectDiagnosis, type Expected } from "./scene";
import type { Builder, Context } from "./student";

const rejected = (reasons: string) => unscheduled(`0/6 nodes are available: ${reasons}.`);
const tainted = (count: number, key: string) => `${count} node(s) had untolerated taint {${key}: }`;

export function expectScheduling(t: Context, pod: Pod, expected: Expected): void {
  expectDiagnosis(t, pod, [], t.student.scheduling.diagnoseScheduling(frozen(pod)), expected);
}

export function expectSetup(t: Context, events: Event[], expected: Expected): void {
  const given = frozen([...events]);
  expectDiagnosis(
    t,
    podWith([waiting("ContainerCreating")]),
    events,
    t.student.setup.diagnoseSetup(given),
    expected,
  );
}

export function schedulingTests(lab: Builder): void {
  lab.test(
    "scheduling.condition",
    {
      en: "The PodScheduled condition explains why the pod has no node",
      zh: "从 PodScheduled 读出调度失败的原因",
    },
    (t) => {
      expectScheduling(t, rejected("6 Insufficient cpu"), {
        cause: "schedule.cpu",
        evidence: "6 Insufficient cpu",
      });
      expectScheduling(t, rejected('persistentvolumeclaim "data" not found'), {
        cause: "volume.claimMissing",
        object: "data",
      });
      expectScheduling(t, unscheduled("", "SchedulingGated"), {
        cause: "schedule.gated",
        object: "example.com/budget",
      });
      expectScheduling(t, podWith([running(true)]), undefined);
    },
  );
  lab.test(
    "scheduling.closest",
    {
      en: "The cause comes from the nodes that passed the most filters",
      zh: "以通过过滤插件最多的节点为准",
    },
    (t) => {
      expectScheduling(
        t,
        rejected("1 Insufficient memory, 5 node(s) didn't match Pod's node affinity/selector"),
        { cause: "schedule.memory" },
      );
      expectScheduling(t, rejected(`${tainted(2, "gpu")}, 4 Too many pods`), {
        cause: "schedule.podLimit",
      });
    },
  );
  lab.test(
    "scheduling.control-plane",
    {
      en: "The control plane's taint only counts if there is no other reason",
      zh: "没有其他原因时，才考虑控制平面的污点",
    },
    (t) => {
      for (const key of [
        "node-role.kubernetes.io/control-plane",
        "node-role.kubernetes.io/master",
      ]) {
        expectScheduling(t, rejected(`${tainted(1, key)}, 5 node(s) were unschedulable`), {
          cause: "schedule.cordoned",
        });
        expectScheduling(t, rejected(tainted(6, key)), { cause: "schedule.taint", object: key });
      }
      const unnamed = "node(s) had untolerated taint(s)";
      expectScheduling(t, rejected(`1 ${unnamed}, 5 node(s) were unschedulable`), {
        cause: "schedule.cordoned",
      });
      expectScheduling(t, rejected(`6 ${unnamed}`), { cause: "schedule.taint" });
    },
  );
  lab.test(
    "scheduling.preemption",
    {
      en: "The preemption part of the scheduler's message is ignored",
      zh: "忽略消息中关于抢占的部分",
    },
    (t) => {
      expectScheduling(
        t,
        rejected(
          "6 Insufficient cpu. preemption: 0/6 nodes are available: 2 Insufficient cpu, 4 No preemption victims found for incoming pod",
        ),
        { cause: "schedule.cpu" },
      );
    },
  );
  lab.test(
    "scheduling.unknown",
    {
      en: "One unrecognized scheduling reason makes the cause unknown",
      zh: "只要有一条调度失败的原因无法识别，结论就是 unknown",
    },
    (t) => {
      expectScheduling(t, rejected(`${tainted(1, "gpu")}, 5 node(s) had no license`), {
        cause: "unknown",
        evidence: "had no license",
      });
    },
  );

  lab.test(
    "scheduling.other-conditions",
    {
      en: "Only a PodScheduled condition that is False counts",
      zh: "只有状态为 False 的 PodScheduled 才作数",
    },
    (t) => {
      const ready = { type: "Ready", status: "False" } as const;
      const scheduled = {
        type: "PodScheduled",
        reason: "Unschedulable",
        message: "6 Insufficient cpu",
      };
      expectScheduling(t, { status: { phase: "Pending" } }, undefined);
      expectScheduling(
        t,
        { status: { conditions: [ready, { ...scheduled, status: "Unknown" }] } },
        undefined,
      );
      expectScheduling(
        t,
        { status: { conditions: [ready, { ...scheduled, status: "False" }] } },
        { cause: "schedule.cpu" },
      );
      const gated = unscheduled("Scheduling is blocked", "SchedulingGated");
      gated.spec?.schedulingGates?.push({ name: "example.com/approval" });
      expectScheduling(t, gated, {
        cause: "schedule.gated",
        object: "example.com/budget",
        evidence: "Scheduling is blocked",
      });
    },
  );

  lab.test(
    "scheduling.parts",
    {
      en: "The scheduler's message is split only at commas that are followed by a number",
      zh: "只在后面跟着数字的逗号处切分调度消息",
    },
    (t) => {
      const old = (key: string) => `1 node(s) had taint {${key}: }, that the pod didn't tolerate`;
      expectScheduling(
        t,
        rejected(
          `${old("node-role.kubernetes.io/master")}, ${old("gpu")}, 12 node(s) were unschedulable`,
        ),
        { cause: "schedule.taint", object: "gpu" },
      );
      expectScheduling(
        t,
        rejected(`${tainted(1, "gpu")}, 12 Insufficient nvidia.com/gpu, 3 Insufficient cpu`),
        {
          cause: "schedule.resource",
          object: "nvidia.com/gpu",
          evidence: "12 Insufficient nvidia.com/gpu",
        },
      );
      expectScheduling(
        t,
        rejected(`${tainted(1, "node-role.kubernetes.io/infra")}, 5 node(s) were unschedulable`),
        { cause: "schedule.taint", object: "node-role.kubernetes.io/infra" },
      );
      expectScheduling(t, rejected("1 node(s) had no license, 5 Insufficient cpu"), {
        cause: "unknown",
        evidence: "had no license",
      });
      expectScheduling(t, unscheduled("", "SchedulerError"), { cause: "unknown" });
    },
  );
}

export function setupTests(lab: Builder): void {
  lab.test(
    "setup.newest",
    {
      en: "The newest warning identifies the setup step that is stuck",
      zh: "最新的警告指出卡住的步骤",
    },
    (t) => {
      expectSetup(
        t,
        [
          event("FailedMount", messages.noSecretFile, 1),
          event("FailedCreatePodSandBox", messages.noAddress, 2),
        ],
        { cause: "network.setup", evidence: messages.noAddress },
      );
    },
  );
  lab.test(
    "setup.timeout",
    { en: "A mount timeout is only a symptom", zh: "挂载超时只是症状" },
    (t) => {
      const timeout = event("FailedMount", messages.mountTimeout);
      expectSetup(t, [event("FailedMount", messages.noSecretFile, 1), timeout], {
        cause: "config.secretMissing",
        object: "db-password",
      });
      expectSetup(t, [timeout], { cause: "unknown", evidence: messages.mountTimeout });
    },
  );
  lab.test(
    "setup.resolved",
    {
      en: "Warnings from steps that have since succeeded are ignored",
      zh: "已经成功的步骤，其旧警告不再作数",
    },
    (t) => {
      expectSetup(
        t,
        [event("FailedScheduling", "3 Insufficient cpu", 1), event("Scheduled", "n1")],
        undefined,
      );
      for (const reason of ["Pulling", "Pulled"]) {
        expectSetup(
          t,
          [event("FailedMount", messages.noSecretFile, 1), event(reason, "")],
          undefined,
        );
      }
    },
  );

  lab.test(
    "setup.after-pull",
    { en: "Warnings after the last image pull still apply", zh: "最后一次拉取之后的警告仍然作数" },
    (t) => {
      const pulledTwice = [
        event("Pulled", "", 1),
        event("FailedMount", messages.noSecretFile, 2),
        event("Pulling", "", 3),
      ];
      expectSetup(t, pulledTwice, undefined);
      expectSetup(t, [...pulledTwice, event("FailedCreatePodSandBox", messages.noAddress, 4)], {
        cause: "network.setup",
      });
      expectSetup(
        t,
        [...pulledTwice, event("FailedSync", "older", 4), event("FailedSync", "newer", 5)],
        { cause: "unknown", evidence: "newer" },
      );
    },
  );

  lab.test(
    "setup.types",
    { en: "An event's type decides whether it is a warning", zh: "是不是警告，由事件的 type 决定" },
    (t) => {
      expectSetup(t, [], undefined);
      expectSetup(t, [event("SandboxChanged", messages.noAddress)], undefined);
      const warning = { ...event("NetworkDown", "network is not ready", 1), type: "Warning" };
      expectSetup(
        t,
        [
          warning,
          event("FailedScheduling", messages.noSecret, 2),
          event("SuccessfulAttachVolume", "", 3),
        ],
        { cause: "network.setup" },
      );
    },
  );
}
