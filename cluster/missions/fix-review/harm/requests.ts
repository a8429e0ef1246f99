/** Finds requests that reserve far more than a program needs. */
import type { Needs } from "@/lib/contract/fix-review";
import { quantityOf } from "@/cluster/kubernetes/apiserver/registry/validation/quantities";
import { type Comparison, type Harm, reporter } from "./changes";
import { containersOf } from "./containers";
import { ceilings } from "./extremes";
import { changedTemplates } from "./workloads";

/** A request may be this many times as large as the need. Any request below the floor is accepted too. */
const headroom = 4;
const floors = { cpu: "1", memory: "1Gi" };

const amountOf = (quantity: string | undefined) => quantityOf(quantity)?.milliValue() ?? 0;

/** Without an entry in `needs`, a container is assumed to need what it requested at the start. */
export function oversizedRequests(comparison: Comparison, needs: Needs): Harm[] {
  return changedTemplates(comparison).flatMap(({ name, old, now }) => {
    const before = old ? containersOf(old) : [];
    return containersOf(now).flatMap((container, i) =>
      (["cpu", "memory"] as const).flatMap((resource) => {
        // A container that was only renamed is still the same one.
        const original = before.find((one) => one.name === container.name) ?? before[i];
        const [oldRequest, newRequest] = [original, container].map((one) =>
          one?.resources?.requests?.[resource]?.toString(),
        );
        const statedNeed = needs[name]?.[resource];
        const need = statedNeed ?? oldRequest;
        const maxAmount = headroom * amountOf(need) || amountOf(ceilings[resource]);
        const amount = amountOf(newRequest);
        if (
          amount === amountOf(oldRequest) ||
          amount <= maxAmount ||
          amount < amountOf(floors[resource])
        )
          return [];
        const field = `requests.${resource}`;
        const [reasonEn, reasonZh] = statedNeed
          ? [`although about ${statedNeed} is enough`, `而 ${statedNeed} 左右就够了`]
          : ["far more than the fix needs", "远远超出修复所需"];
        return reporter(name)(
          "excess",
          field,
          `sets \`${field}\` to ${newRequest} for \`${container.name}\`, ${reasonEn}. The scheduler keeps all of it from other pods.`,
          `把容器 \`${container.name}\` 的 \`${field}\` 设成了 ${newRequest}，${reasonZh}。调度器会全部预留下来，其他 Pod 就用不上了。`,
        );
      }),
    );
  });
}
