import type { FlowSchema, PolicyRulesWithSubjects, RequestInfo } from "@reconcile/api";
import { requestInfoOf } from "@/labs/handler-chain/solution/request_info";
import { frozen } from "@/labs/world/testing/given";

export const infoOf = (request: string): RequestInfo => {
  const [method = "", url = ""] = request.split(" ");
  return frozen(requestInfoOf({ method, url, headers: {} }));
};

export function schemaOf(
  name: string,
  matchingPrecedence: number | undefined,
  rules: PolicyRulesWithSubjects[],
): FlowSchema {
  return {
    metadata: { name },
    spec: {
      priorityLevelConfiguration: { name: "low" },
      ...(matchingPrecedence === undefined ? {} : { matchingPrecedence }),
      rules,
    },
  };
}

export const everyone: PolicyRulesWithSubjects["subjects"] = [
  { kind: "Group", group: { name: "*" } },
];
export const anyResource = {
  verbs: ["*"],
  apiGroups: ["*"],
  resources: ["*"],
  namespaces: ["*"],
  clusterScope: true,
};
export const anything: Omit<PolicyRulesWithSubjects, "subjects"> = {
  resourceRules: [anyResource],
  nonResourceRules: [{ verbs: ["*"], nonResourceURLs: ["*"] }],
};
