import { expect, test } from "vitest";
import { filterTerms } from "./filter-terms";

const terms = [
  {
    names: ["autoscaling", "弹性伸缩"],
    definition: "The HorizontalPodAutoscaler (HPA) adds pods.",
  },
  { names: ["PodDisruptionBudget"], definition: "A limit on evictions." },
  { names: ["search path", "搜索路径"], definition: "The domains that a pod's resolver tries." },
  { names: ["server-side apply"], definition: "The server merges the fields." },
  { names: ["admission webhook"], definition: "A server that checks objects." },
];

test.each([
  ["hpa", ["autoscaling"]],
  ["PDB", ["PodDisruptionBudget"]],
  ["ssa", ["server-side apply"]],
  ["disruption budget", ["PodDisruptionBudget"]],
  ["ｓｅｒｖｅｒｓｉｄｅ", ["server-side apply"]],
  ["hook", ["admission webhook"]],
  ["伸缩", ["autoscaling"]],
  ["pod", ["PodDisruptionBudget"]],
  ["webhooks", ["admission webhook"]],
  ["zzz", []],
  [" ", terms.map(({ names }) => names[0])],
])("the filter %j", (query, found) => {
  expect(filterTerms(terms, query).map(({ names }) => names[0])).toEqual(found);
});

test.each(["Pod", "pods"])("%j lists the term with that name first", (query) => {
  const found = filterTerms([...terms, { names: ["Pod"], definition: "" }], query);
  expect(found.map(({ names }) => names[0])).toEqual(["Pod", "PodDisruptionBudget"]);
});
