import { isNotFound } from "@reconcile/api";
import { isReady, nameOf, newPod, type Api, type Event } from "./cluster";
import { reconcile } from "./reconcile";

/** One pass of the loop: observe, compare, act. */
export async function sync({ pods, replicaSets }: Api) {
  const web = await replicaSets.get("web");
  const { items } = await pods.list({ labelSelector: "app=web" });

  const names = items.map(nameOf);
  const plan = reconcile(web.spec?.replicas ?? 1, names);

  // Stage 2: carry out the plan.
}

/** Called for each event. It has a flaw: see stage 3. */
export async function onEvent(api: Api, event: Event) {
  if (event.type === "DELETED") {
    const web = await api.replicaSets.get("web");
    await api.pods.create(newPod(web));
  }
}
