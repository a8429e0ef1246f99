import type { AdmissionPlugin } from "@reconcile/api";
import { parseTime } from "@/cluster/basics/time";
import { classAnnotation, type Ingress } from "./registry/networking/ingress";
import { isDefaultClass, type IngressClass } from "./registry/networking/ingress-class";
import type { LoopbackClient } from "./loopback";

/** Gives a new Ingress without a class the newest default IngressClass (plugin/pkg/admission/network/defaultingressclass). */
export function defaultIngressClass(client: LoopbackClient): AdmissionPlugin {
  return {
    name: "DefaultIngressClass",
    handles: (operation) => operation === "CREATE",
    async admit({ resource, object }) {
      if (resource.group !== "networking.k8s.io" || resource.resource !== "ingresses") return;
      const { metadata, spec } = object as Ingress;
      if (!spec || (spec.ingressClassName ?? metadata?.annotations?.[classAnnotation])) return;
      const { items } = await client.listerWatcher<IngressClass>("ingressclasses").list({});
      const created = (one: IngressClass) => parseTime(one.metadata?.creationTimestamp);
      const [newest] = items.filter(isDefaultClass).sort((a, b) => created(b) - created(a));
      if (newest) spec.ingressClassName = newest.metadata?.name;
    },
  };
}
