import { fieldDuplicate, fieldForbidden, fieldInvalid, fieldRequired } from "@reconcile/api";
import type { FieldError, LimitRange, LimitRangeItem } from "@reconcile/api";
import { at, name } from "@/cluster/basics/printers/columns";
import { defineKind, noGeneration } from "../kind";
import {
  canonicalize,
  isContainerResourceName,
  isResourceName,
  quantityOf,
} from "../validation/quantities";

const lists = ["max", "min", "default", "defaultRequest", "maxLimitRequestRatio"] as const;
type List = (typeof lists)[number];

interface Ordering {
  /** The amount in this list may not be greater than the one in `high`. */
  readonly low: List;
  readonly high: List;
  /** The list at which the error is reported. */
  readonly at: List;
  /** The list whose amount the error shows. For a default that is out of bounds, upstream shows the bound. */
  readonly shown: List;
  /** The message's words for `low` and `high`. */
  readonly words: readonly [low: string, high: string];
}

const request = "defaultRequest";
const orderings: readonly Ordering[] = [
  { low: "min", high: "max", at: "min", shown: "min", words: ["min", "max"] },
  { low: "min", high: request, at: request, shown: request, words: ["min", "default request"] },
  { low: request, high: "max", at: request, shown: request, words: ["default request", "max"] },
  {
    low: request,
    high: "default",
    at: request,
    shown: request,
    words: ["default request", "default limit"],
  },
  { low: "min", high: "default", at: "default", shown: "min", words: ["min", "default"] },
  { low: "default", high: "max", at: "default", shown: "max", words: ["default", "max"] },
];

export const limitRanges = defineKind<LimitRange>({
  kind: "LimitRange",
  resource: "limitranges",
  shortNames: ["limits"],
  watchCache: false,
  desiredState: noGeneration,
  applyDefaults({ spec }) {
    for (const item of spec?.limits ?? []) {
      if (item.type === "Container") {
        if (item.max) item.default = { ...item.max, ...item.default };
        if (item.min ?? item.default)
          item.defaultRequest = { ...item.min, ...item.default, ...item.defaultRequest };
      }
      for (const list of lists) canonicalize(item[list]);
    }
  },
  validate: ({ spec }) =>
    (spec?.limits ?? []).flatMap((item, i, all) => [
      ...(all.findIndex(({ type }) => type === item.type) < i
        ? [fieldDuplicate(`spec.limits[${i}].type`, item.type)]
        : []),
      ...validateItem(item, `spec.limits[${i}]`),
    ]),
  columns: [name, at("Created At", ".metadata.creationTimestamp")],
});

function validateItem(item: LimitRangeItem, path: string): FieldError[] {
  const errors: FieldError[] = [];
  const { type = "" } = item;
  if (!["Container", "Pod", "PersistentVolumeClaim"].includes(type) && !type.includes("/")) {
    errors.push(
      fieldInvalid(`${path}.type`, type, "must be a standard limit type or fully qualified"),
    );
  }
  const nameRule =
    type === "Container" || type === "Pod" ? isContainerResourceName : isResourceName;
  const names = new Set<string>();
  for (const list of lists) {
    if (type === "Pod" && list.startsWith("default") && item[list]) {
      errors.push(fieldForbidden(`${path}.${list}`, "may not be specified when `type` is 'Pod'"));
    } else {
      for (const name of Object.keys(item[list] ?? {})) {
        names.add(name);
        errors.push(
          ...nameRule(name).map((why) => fieldInvalid(`${path}.${list}[${name}]`, name, why)),
        );
      }
    }
  }
  if (type === "PersistentVolumeClaim" && !item.min?.storage && !item.max?.storage) {
    errors.push(
      fieldRequired(
        `${path}.limits`,
        "either minimum or maximum storage value is required, but neither was provided",
      ),
    );
  }
  return [...errors, ...[...names].flatMap((name) => validateAmounts(item, name, path))];
}

function validateAmounts(item: LimitRangeItem, name: string, path: string): FieldError[] {
  const errors: FieldError[] = [];
  const amount = (list: List) => quantityOf(item[list]?.[name]);
  const invalid = (list: List, why: string, shown = list) =>
    errors.push(fieldInvalid(`${path}.${list}[${name}]`, item[shown]?.[name], why));
  for (const ordering of orderings) {
    const low = amount(ordering.low);
    const high = amount(ordering.high);
    if (!low || !high || low.cmp(high) <= 0) continue;
    const [lowWord, highWord] = ordering.words;
    const why = `${lowWord} value ${low} is greater than ${highWord} value ${high}`;
    invalid(ordering.at, why, ordering.shown);
  }
  const ratio = amount("maxLimitRequestRatio");
  const min = amount("min");
  const max = amount("max");
  if (ratio && ratio.milliValue() < 1000)
    invalid("maxLimitRequestRatio", `ratio ${ratio} is less than 1`);
  const widest = min && max ? max.milliValue() / min.milliValue() : Infinity;
  if (ratio && ratio.milliValue() > widest * 1000) {
    invalid(
      "maxLimitRequestRatio",
      `ratio ${ratio} is greater than max/min = ${widest.toFixed(6)}`,
    );
  }
  return errors;
}
