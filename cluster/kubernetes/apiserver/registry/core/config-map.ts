import { isConfigMapKey } from "@reconcile/api";
import type { V1ConfigMap } from "@kubernetes/client-node";
import { age, data, name } from "@/cluster/basics/printers/columns";
import { defineKind } from "../kind";
import { isSame, validator, type Field, type Model } from "../validation/field";

type ConfigMap = Model<V1ConfigMap>;

export const maxDataSize = 1024 * 1024;

export const decodedSize = (base64: string): number =>
  Math.floor((base64.replace(/=+$/, "").length * 3) / 4);

/** For ConfigMaps and Secrets. */
export function checkImmutableData(object: Field<ConfigMap>, old: ConfigMap): void {
  if (!old.immutable) return;
  for (const key of ["immutable", "data", "binaryData"] as const) {
    if (!isSame(object.value?.[key], old[key]))
      object.at(key).forbidden("field is immutable when `immutable` is set");
  }
}

export const configMaps = defineKind<ConfigMap>({
  kind: "ConfigMap",
  resource: "configmaps",
  shortNames: ["cm"],
  validate: validator<ConfigMap>((map) => {
    const { data = {}, binaryData = {} } = map.value!;
    let size = 0;
    for (const [key, value] of Object.entries(data)) {
      const field = map.at("data").key(key, key);
      field.check(isConfigMapKey);
      if (Object.hasOwn(binaryData, key)) field.invalid("duplicate of key present in binaryData");
      size += value.length;
    }
    for (const [key, value] of Object.entries(binaryData)) {
      map.at("binaryData").key(key, key).check(isConfigMapKey);
      size += decodedSize(value);
    }
    if (size > maxDataSize) map.key("").tooLong(maxDataSize);
  }),
  validateUpdate: validator(checkImmutableData),
  columns: [name, data, age],
});
