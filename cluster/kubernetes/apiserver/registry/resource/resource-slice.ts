import { isDNS1123Label, isDNS1123Subdomain } from "@reconcile/api";
import type { PublishedDevice, ResourceSlice } from "@/labs/gpus/solution/resources";
import { age, at, name } from "@/cluster/basics/printers/columns";
import { validator, type Field, type Model, type Sent } from "../validation/field";
import { defineDeviceKind, refuseNotSimulated } from "./devices";

type Slice = Model<ResourceSlice>;

function checkDevices(devices: Field<Sent<PublishedDevice>[]>): void {
  const names = new Set<string | undefined>();
  for (const device of devices.items()) {
    const deviceName = device.at("name");
    const attributes = device.at("attributes");
    deviceName.check(isDNS1123Label);
    deviceName.unique(names);
    for (const [key, value] of Object.entries(attributes.value ?? {})) {
      if (Object.keys(value ?? {}).length !== 1)
        attributes.key(key, value).invalid("exactly one value must be specified");
    }
    refuseNotSimulated(device, "taints", "consumesCounters", "allowMultipleAllocations");
    refuseNotSimulated(device, "nodeName", "nodeSelector", "allNodes");
    refuseNotSimulated(device, "bindsToNode", "bindingConditions", "bindingFailureConditions");
  }
}

export const resourceSlices = defineDeviceKind<Slice>({
  kind: "ResourceSlice",
  resource: "resourceslices",
  namespaced: false,
  applyDefaults(slice) {
    const pool = ((slice.spec ??= {}).pool ??= {});
    pool.generation ??= 0;
  },
  validate: validator<Slice>((slice) => {
    const spec = slice.at("spec");
    const pool = spec.at("pool");
    if (spec.at("driver").require()) spec.at("driver").check(isDNS1123Subdomain);
    pool.at("name").require();
    pool.at("generation").nonNegative();
    const count = pool.at("resourceSliceCount");
    if ((count.value ?? 0) <= 0) count.invalid("must be greater than zero", count.value ?? 0);
    const reach = [spec.at("nodeName"), spec.at("nodeSelector"), spec.at("allNodes")];
    if (reach.filter((field) => !field.isEmpty).length !== 1) {
      spec.required(
        "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required",
      );
    }
    const terms = spec.at("nodeSelector").at("nodeSelectorTerms");
    if (spec.at("nodeSelector").isSet && terms.items().length !== 1)
      terms.invalid("must have exactly one node selector term");
    refuseNotSimulated(spec, "perDeviceNodeSelection", "sharedCounters");
    checkDevices(spec.at("devices"));
  }),
  validateUpdate: validator<Slice>((slice, old) => {
    const spec = slice.at("spec");
    spec.at("pool").at("name").immutable(old.spec?.pool?.name);
    spec.at("driver").immutable(old.spec?.driver);
    spec.at("nodeName").immutable(old.spec?.nodeName);
  }),
  selectableFields: {
    "spec.nodeName": ({ spec }) => spec?.nodeName,
    "spec.driver": ({ spec }) => spec?.driver,
  },
  columns: [
    name,
    at("Node", ".spec.nodeName", ""),
    at("Driver", ".spec.driver"),
    at("Pool", ".spec.pool.name"),
    age,
  ],
});
