import type { ResourceClaim } from "@/labs/gpus/solution/resources";
import { age, computed, name } from "@/cluster/basics/printers/columns";
import { noGeneration } from "../kind";
import { validator, type Model } from "../validation/field";
import { checkClaimSpec, defaultClaimSpec, defineDeviceKind } from "./devices";

type Claim = Model<ResourceClaim>;

function stateOf({ metadata, status }: Claim): string {
  const deleted = metadata?.deletionTimestamp ? ["deleted"] : [];
  const allocated = status?.allocation ? ["allocated"] : [];
  const reserved = status?.reservedFor?.length ? ["reserved"] : [];
  return [...deleted, ...allocated, ...reserved].join() || "pending";
}

export const resourceClaims = defineDeviceKind<Claim>({
  kind: "ResourceClaim",
  resource: "resourceclaims",
  subresources: ["status"],
  desiredState: noGeneration,
  applyDefaults(claim) {
    defaultClaimSpec((claim.spec ??= {}));
  },
  validate: validator<Claim>((claim) => checkClaimSpec(claim.at("spec"))),
  validateUpdate: validator<Claim>((claim, old) => claim.at("spec").immutable(old.spec)),
  validateStatusUpdate: validator<Claim>((claim, old) => {
    const allocation = claim.at("status").at("allocation");
    const reservedFor = claim.at("status").at("reservedFor");
    if (!allocation.isSet && !reservedFor.isEmpty)
      reservedFor.forbidden("may not be specified when `allocated` is not set");
    if (allocation.isSet && old.status?.allocation) allocation.immutable(old.status.allocation);
  }),
  columns: [name, computed<Claim>("State", stateOf), age],
});
