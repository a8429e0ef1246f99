import {
  matchesRequiredNodeAffinity,
  preferredNodeAffinityScore,
  type Node,
  type Pod,
  type PreferredSchedulingTerm,
} from "@/labs/api";
import { Fields } from "../fields";
import type { Adapter } from "../types";

/** Required node affinity of a pod, and the score of preferred terms. */
export const nodeAffinityHelpers: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  const op = fields.string("op");
  const node = fields.isNil("node") ? {} : fields.manifest<Node>("node");
  if (op === "required") {
    expectResult(fields, "match", () =>
      matchesRequiredNodeAffinity(fields.manifest<Pod>("pod"), node),
    );
  } else if (op === "preferred") {
    expectResult(fields, "score", () => preferredNodeAffinityScore(termsOf(fields), node));
  } else {
    fields.unknown("op");
  }
  fields.finish();
};

/** The result, or an error where the case has one that is not null or false. */
function expectResult(fields: Fields, name: "match" | "score", run: () => unknown): void {
  if (fields.has("error") && fields.json("error")) fields.failure(run, name);
  else fields.equal(run(), fields.json(name), name);
  if (fields.has(name)) fields.json(name);
}

/** The terms themselves, or those of a pod. */
function termsOf(fields: Fields): PreferredSchedulingTerm[] {
  const list = ["terms", "preferred", "prefSchedTerms"].find((name) => fields.has(name));
  if (list !== undefined) return fields.isNil(list) ? [] : fields.manifest(list);
  return (
    fields.manifest<Pod>("pod").spec?.affinity?.nodeAffinity
      ?.preferredDuringSchedulingIgnoredDuringExecution ?? []
  );
}
