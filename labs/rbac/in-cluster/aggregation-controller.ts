import { deepEqual, type ClusterRole } from "@reconcile/api";
import { aggregatedRules } from "../solution/aggregation";
import { rbac } from "./default-roles";
import type { ClusterClient } from "@/labs/world/client/cluster-client";
import { onChange } from "@/labs/world/client/on-change";
import { Controller, type ControllerContext } from "@/labs/world/controllers/controller";
import { watched, type Watched } from "@/labs/world/controllers/objects";

/** Keeps the rules of the ClusterRoles that have an aggregation rule up to date (pkg/controller/clusterroleaggregation). */
export class ClusterRoleAggregationController extends Controller {
  readonly #roles: Watched<ClusterRole>;

  constructor(context: ControllerContext, client: ClusterClient) {
    super(context);
    this.#roles = watched(context.informers, client, rbac, "clusterroles");
    onChange(this.#roles.informer, () => this.queue.add("all"));
  }

  /** Any role may be a part of any other, so there is only one key. */
  protected async reconcile(): Promise<void> {
    const all = this.#roles.informer.getIndexer().list();
    // Backwards, so that `view` is done before `edit` and `admin`, which build on it.
    for (const [i, role] of [...all.entries()].reverse()) {
      if (role.aggregationRule === undefined) continue;
      const rules = [...aggregatedRules(role, all)];
      if (!deepEqual(rules, role.rules ?? []))
        all[i] = await this.#roles.clientFor(role).update({ ...role, rules });
    }
  }
}
