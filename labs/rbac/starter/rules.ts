import type { AuthorizerAttributes, PolicyRule } from "@reconcile/api";

/** Stage 1. Whether the rule allows the request. */
export function ruleAllows(rule: PolicyRule, attributes: AuthorizerAttributes): boolean {
  throw new Error("not written yet: ruleAllows");
}

/** Stage 1. Whether a URL in a rule matches the path. A trailing `*` matches any suffix. */
export function urlCovers(rule: string, path: string): boolean {
  throw new Error("not written yet: urlCovers");
}
