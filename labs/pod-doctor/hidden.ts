import { suite } from "@/lib/grader/harness/api";
import { expectFindings, expectPod } from "./behaviours/scene";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import {
  crashing,
  event,
  exited,
  messages,
  podWith,
  running,
  Snapshot,
  unscheduled,
  waiting,
} from "./samples";

export default suite<Modules>((lab) => {
  lab.group("pod", { en: "Stage 5: one diagnosis per pod", zh: "阶段 5：给 Pod 下结论" }, () => {
    lab.test(
      "hidden.causes",
      {
        en: "The rules also work for other causes and object names",
        zh: "换一批根因和名称，规则同样适用",
      },
      (t) => {
        const object = `item-${t.seed}`;
        expectPod(
          t,
          podWith([waiting("CreateContainerConfigError", `configmap "${object}" not found`)]),
          { cause: "config.configMapMissing", object },
        );
        expectPod(t, podWith([crashing(exited(1 + (t.seed % 125)))]), {
          cause: "app.error",
          container: "app",
        });
        expectPod(
          t,
          podWith([waiting("ContainerCreating")]),
          { cause: "volume.attachedElsewhere", object },
          [
            event("FailedAttachVolume", `Multi-Attach error for volume "${object}"`, 1),
            event("FailedMount", messages.mountTimeout),
          ],
        );
        expectPod(
          t,
          unscheduled(
            `0/42 nodes are available: 12 Insufficient ${object}, 30 node(s) had untolerated taint(s).`,
          ),
          { cause: "schedule.resource", object },
        );
        expectPod(t, podWith([], { phase: "Failed", reason: "OutOfcpu" }), { cause: "node.full" });
      },
    );
  });
  lab.group("inspect", { en: "Stage 6: the whole cluster", zh: "阶段 6：集群巡检" }, () => {
    lab.test(
      "hidden.cluster",
      {
        en: "inspect handles random clusters with stale, shuffled events",
        zh: "事件乱序且含有过时内容时，inspect 仍能正确巡检随机生成的集群",
      },
      (t) =>
        t.seeds(2, () => {
          const { random } = t.sim();
          const cluster = new Snapshot();
          const add = (count: number, create: (name: string) => void) =>
            Array.from({ length: count }, () => {
              const name = `p${Math.floor(random.next() * 1000)}-${cluster.pods.length}`;
              create(name);
              return `shop/${name}`;
            })
              .sort()
              .join(" ");
          const stale = event("FailedMount", messages.noSecretFile, 1);
          add(2, (name) => cluster.add(name, podWith([running(true)]), [stale]));
          const probed = add(2, (name) =>
            cluster.add(name, podWith([crashing(exited(143))]), [
              stale,
              event("Killing", messages.liveness),
            ]),
          );
          const offline = add(4, (name) => {
            const events = [stale, event("FailedCreatePodSandBox", messages.noAddress)];
            cluster.add(
              name,
              podWith([waiting("ContainerCreating")]),
              random.next() < 0.5 ? events : events.reverse(),
            );
          });
          expectFindings(t, cluster, `network.setup: ${offline}`, `app.liveness: ${probed}`);
        }),
    );
  });

  hiddenCases(lab);
});
