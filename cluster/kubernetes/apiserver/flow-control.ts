import { defaultLevels, defaultSchemas } from "@/labs/fair-queuing/solution/bootstrap";
import type { FlowController } from "@/labs/fair-queuing/solution/flow_controller";
import type {
  FlowSchema,
  KubernetesObject,
  PriorityLevelConfiguration,
  SharedIndexInformer,
} from "@reconcile/api";
import type { InformerFactory } from "@/cluster/basics/client/informer-factory";
import type { LoopbackClient } from "./loopback";

/**
 * Has a flow controller go by the objects in the server's own storage. What is there from the
 * beginning can be replaced, by an object of its name.
 *
 * Priority and fairness runs after authorization here, unlike in Kubernetes, because the student's
 * handler chain has no place for it.
 */
export function followConfiguration(
  flowControl: Pick<FlowController, "configure">,
  informers: InformerFactory,
  client: LoopbackClient,
): void {
  const informer = <T extends KubernetesObject>(resource: string) =>
    informers.for<T>(resource, () => client.listerWatcher(resource));
  const levels = informer<PriorityLevelConfiguration>("prioritylevelconfigurations");
  const schemas = informer<FlowSchema>("flowschemas");
  const configure = () => {
    flowControl.configure(
      withDefaults(levels, defaultLevels),
      withDefaults(schemas, defaultSchemas),
    );
  };
  for (const each of [levels, schemas])
    each.addEventHandler({ onAdd: configure, onUpdate: configure, onDelete: configure });
}

function withDefaults<T extends KubernetesObject>(
  informer: SharedIndexInformer<T>,
  defaults: readonly T[],
): readonly T[] {
  const stored = informer.getIndexer().list();
  const names = new Set(stored.map(({ metadata }) => metadata?.name));
  return [...stored, ...defaults.filter(({ metadata }) => !names.has(metadata?.name))];
}
