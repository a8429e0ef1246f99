// What the two kinds of webhook configurations share: pkg/apis/admissionregistration/validation.
import { isDNS1035Label, isDNS1123Subdomain } from "@reconcile/api";
import type * as k8s from "@kubernetes/client-node";
import { age, count, name } from "@/cluster/basics/printers/columns";
import type { KindOptions } from "../kind";
import { checkLabelSelector } from "../validation/common";
import { validator, type Field, type Model, type Rule, type Sent } from "../validation/field";
import { isSampleWebhook } from "../../admission/sample-webhooks";

type Configuration = Model<k8s.V1MutatingWebhookConfiguration>;
type Webhook = Sent<k8s.V1MutatingWebhook>;

function checkRule(rule: Field<Sent<k8s.V1RuleWithOperations>>): void {
  const checkList = (key: "operations" | "apiGroups" | "apiVersions", plural: string) => {
    const list = rule.at(key);
    if (list.require() && list.value!.length > 1 && list.value!.includes("*"))
      list.invalid(`if '*' is present, must not specify other ${plural}`);
  };
  checkList("operations", "operations");
  for (const operation of rule.at("operations").items())
    operation.oneOf(["*", "CONNECT", "CREATE", "DELETE", "UPDATE"]);
  checkList("apiGroups", "API groups");
  checkList("apiVersions", "API versions");
  for (const version of rule.at("apiVersions").items()) version.require();
  rule.at("resources").require();
  for (const resource of rule.at("resources").items()) resource.require();
  rule.at("scope").oneOf(["*", "Cluster", "Namespaced"]);
}

const isServicePath: Rule = (path) =>
  path === "/"
    ? []
    : [
        ...(path.startsWith("/") ? [] : ["must start with a '/'"]),
        ...path
          .slice(1)
          .replace(/\/$/, "")
          .split("/")
          .flatMap((segment, i) =>
            segment
              ? isDNS1123Subdomain(segment).map((problem) => `segment[${i}]: ${problem}`)
              : [`segment[${i}] may not be empty`],
          ),
      ];

function checkClientConfig(
  config: Field<Sent<k8s.AdmissionregistrationV1WebhookClientConfig>>,
): void {
  const url = config.at("url");
  const service = config.at("service");
  if (url.isSet === service.isSet)
    return config.required("exactly one of url or service is required");
  if (service.isSet) {
    // Upstream has these two paths the wrong way round.
    service.at("namespace", "name").require();
    service.at("name", "namespace").require();
    service
      .at("port")
      .between(1, 65535, "port is not valid: must be between 1 and 65535, inclusive");
    return service.at("path").checkUnlessEmpty(isServicePath);
  }
  const [, scheme = "", host = ""] = /^(\w+):\/\/([^/?#]*)/.exec(url.value!) ?? [];
  const form = "; desired format: https://host[/path]";
  if (scheme !== "https") url.invalid(`'https' is the only allowed URL scheme${form}`, scheme);
  if (!host) url.invalid(`host must be specified${form}`, host);
}

function checkWebhook(webhook: Field<Webhook>): void {
  const name = webhook.at("name");
  if (
    name.require() &&
    name.passes(() => name.check(isDNS1123Subdomain)) &&
    name.value!.split(".").length < 3
  )
    name.invalid("should be a domain with at least three segments separated by dots");
  webhook.at("rules").items().forEach(checkRule);
  webhook.at("failurePolicy").oneOf(["Fail", "Ignore"]);
  webhook.at("matchPolicy").oneOf(["Equivalent", "Exact"]);
  if (!webhook.at("sideEffects").isSet)
    webhook.at("sideEffects").required("must specify one of None, NoneOnDryRun");
  webhook.at("sideEffects").oneOfIfSet(["None", "NoneOnDryRun"]);
  webhook.at("timeoutSeconds").between(1, 30, "the timeout value must be between 1 and 30 seconds");
  checkLabelSelector(webhook.at("namespaceSelector"));
  checkLabelSelector(webhook.at("objectSelector"));
  webhook.at("reinvocationPolicy").oneOfIfSet(["IfNeeded", "Never"]);
  checkClientConfig(webhook.at("clientConfig"));
  const versions = webhook.at("admissionReviewVersions");
  for (const [i, version] of versions.items().entries()) {
    if (versions.value!.indexOf(version.value!) < i) version.invalid("duplicate version");
    else version.check(isDNS1035Label);
  }
  if (
    versions.require("must specify one of v1, v1beta1") &&
    !versions.value!.some((one) => one === "v1" || one === "v1beta1")
  )
    versions.invalid("must include at least one of v1, v1beta1");
}

/** @param labStrategy brings the defaults */
export const webhookOptions = (labStrategy: {
  applyDefaults?(object: never): void;
}): Omit<KindOptions<Configuration>, "kind" | "resource"> => ({
  group: "admissionregistration.k8s.io",
  namespaced: false,
  categories: ["api-extensions"],
  applyDefaults(configuration) {
    for (const webhook of configuration.webhooks ?? []) webhook.clientConfig ??= {};
    labStrategy.applyDefaults?.(configuration as never);
  },
  desiredState: ({ webhooks = [] }) => webhooks,
  validate: validator<Configuration>((configuration) => {
    const names = new Set<string | undefined>();
    for (const webhook of configuration.at("webhooks").items()) {
      checkWebhook(webhook);
      if (webhook.value!.name) webhook.at("name").unique(names);
    }
  }),
  warnings: ({ webhooks = [] }) =>
    webhooks.flatMap(({ clientConfig }, i) =>
      clientConfig?.url && !isSampleWebhook(clientConfig.url)
        ? `webhooks[${i}].clientConfig.url: not simulated; every call fails, and failurePolicy applies`
        : [],
    ),
  columns: [name, count("Webhooks", ".webhooks[*]"), age],
});
