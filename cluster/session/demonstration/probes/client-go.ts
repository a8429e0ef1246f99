import type { KubernetesObject } from "@reconcile/api";
import type * as ResourceClient from "@/labs/rest-client/solution/resource_client";
import type * as SharedProcessor from "@/labs/resync/solution/shared_processor";
import type * as LeaderElector from "@/labs/leader-lease/solution/leader_elector";
import { deployments, leases, pods, replicaSets } from "../objects";
import { code, codeName, isInDefault, toSeconds, type Probes } from "../probe";
import { watchCalls, watchInstances, watchResults } from "../watch";

export const clientGo: Probes = {
  "rest-client/resource_client.ts": {
    objects: [deployments, pods],
    attach(file: typeof ResourceClient, { report }) {
      watchInstances(file, "ResourceClient", (client, [, resource, namespace]) => {
        if (namespace !== "default" || resource === "events") return;
        watchResults(client, "create", (created) =>
          report({
            call: "create",
            en: `Created ${codeName(created)} in ${code(resource)}.`,
            zh: `在 ${code(resource)} 中创建了 ${codeName(created)}。`,
          }),
        );
        watchResults(client, "updateStatus", (updated) =>
          report({
            call: "updateStatus",
            en: `Sent the status of ${codeName(updated)}.`,
            zh: `提交了 ${codeName(updated)} 的 status。`,
          }),
        );
      });
    },
  },
  "resync/shared_processor.ts": {
    objects: [deployments, replicaSets, pods],
    attach(file: typeof SharedProcessor, { report }) {
      watchInstances(file, "SharedProcessor", (processor) => {
        let deliveries = 0;
        watchCalls(processor, "addListener", ([listener]) =>
          watchResults(listener, "add", () => deliveries++),
        );
        watchCalls(processor, "distribute", ([notification]) => {
          if (notification.type !== "delete") return undefined;
          const object = notification.oldObj as KubernetesObject;
          deliveries = 0;
          return () => {
            // Other processes have informers too, but don't share them.
            if (!isInDefault(object) || deliveries < 2) return;
            report({
              call: "distribute",
              en: `Told ${deliveries} handlers that the ${object.kind} ${codeName(object)} was deleted.`,
              zh: `把 ${object.kind} ${codeName(object)} 的删除通知给了 ${deliveries} 个 handler。`,
            });
          };
        });
      });
    },
  },
  "leader-lease/leader_elector.ts": {
    objects: [leases],
    attach(file: typeof LeaderElector, { report, now }) {
      watchInstances(file, "LeaderElector", (elector, [{ lock, callbacks }]) => {
        if (!lock.identity.startsWith("scheduler")) return;
        const name = code(lock.identity.split("_")[0]);
        watchResults(elector, "tryAcquireOrRenew", (isYes) =>
          report({
            call: "tryAcquireOrRenew",
            subject: name,
            isYes,
            en: isYes ? `${name} holds the Lease.` : `${name} did not take the Lease.`,
            zh: isYes ? `${name} 持有 Lease。` : `${name} 没有取得 Lease。`,
          }),
        );
        watchCalls(callbacks, "onStartedLeading", () =>
          report({
            call: "run",
            en: `${name} started leading at ${toSeconds(now())} s.`,
            zh: `${name} 在 ${toSeconds(now())} s 时上任。`,
          }),
        );
        watchCalls(callbacks, "onStoppedLeading", () =>
          report({
            call: "run",
            en: `${name} stepped down at ${toSeconds(now())} s.`,
            zh: `${name} 在 ${toSeconds(now())} s 时退位。`,
          }),
        );
      });
    },
  },
};
