import { isDNS1123Subdomain } from "@reconcile/api";
import type { V1FlowSchema, V1PolicyRulesWithSubjects } from "@kubernetes/client-node";
import { age, at, name } from "@/cluster/basics/printers/columns";
import { defineKind } from "../kind";
import { validator, type Field, type Model, type Sent } from "../validation/field";

type FlowSchema = Model<V1FlowSchema>;

function checkRule(rule: Field<Sent<V1PolicyRulesWithSubjects>>): void {
  rule.at("subjects").require("subjects must contain at least one value");
  for (const subject of rule.at("subjects").items()) {
    const { kind } = subject.value!;
    const key = kind === "User" ? "user" : kind === "Group" ? "group" : "serviceAccount";
    if (key === "serviceAccount" && kind !== "ServiceAccount")
      subject.at("kind").notSupported(["Group", "ServiceAccount", "User"]);
    else if (subject.at(key).isSet) subject.at(key).at("name").require();
    else subject.at(key).required(`${key} is required when subject kind is '${kind}'`);
  }
  if (rule.at("resourceRules").isEmpty && rule.at("nonResourceRules").isEmpty)
    rule.required("at least one of resourceRules and nonResourceRules has to be non-empty");
  for (const resources of rule.at("resourceRules").items()) {
    resources.at("verbs").require("verbs must contain at least one value");
    resources.at("apiGroups").require("resource rules must supply at least one api group");
    resources.at("resources").require("resource rules must supply at least one resource");
    if (!resources.value!.clusterScope) {
      resources
        .at("namespaces")
        .require("resource rules that are not cluster scoped must supply at least one namespace");
    }
  }
  for (const urls of rule.at("nonResourceRules").items()) {
    urls.at("verbs").require("verbs must contain at least one value");
    urls.at("nonResourceURLs").require("nonResourceURLs must contain at least one value");
  }
}

export const flowSchemas = defineKind<FlowSchema>({
  group: "flowcontrol.apiserver.k8s.io",
  kind: "FlowSchema",
  resource: "flowschemas",
  namespaced: false,
  subresources: ["status"],
  applyDefaults(schema) {
    (schema.spec ??= {}).matchingPrecedence ||= 1000;
  },
  validate: validator<FlowSchema>((schema) => {
    const spec = schema.at("spec");
    const precedence = spec.at("matchingPrecedence");
    precedence.between(1, Infinity, "must be a positive value");
    precedence.between(-Infinity, 10000, "must not be greater than 10000");
    if (precedence.value === 1 && schema.value!.metadata?.name !== "exempt")
      precedence.invalid("only the schema named 'exempt' may have matchingPrecedence 1");
    spec
      .at("distinguisherMethod")
      .ifSet((method) => method.at("type").oneOf(["ByNamespace", "ByUser"]));
    const level = spec.at("priorityLevelConfiguration").at("name");
    if (level.require("must reference a priority level")) level.check(isDNS1123Subdomain);
    spec.at("rules").items().forEach(checkRule);
  }),
  columns: [
    name,
    at("PriorityLevel", ".spec.priorityLevelConfiguration.name"),
    at("MatchingPrecedence", ".spec.matchingPrecedence"),
    at("DistinguisherMethod", ".spec.distinguisherMethod.type"),
    age,
    at("MissingPL", '.status.conditions[?(@.type=="Dangling")].status', "?"),
  ],
});
