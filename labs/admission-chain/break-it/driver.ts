import type {
  AdmissionAttributes,
  AdmissionPlugin,
  Log,
  RuleWithOperations,
  Toleration,
} from "@reconcile/api";
import {
  asFields,
  asList,
  asName,
  asOneOf,
  asText,
  type Driver,
} from "@/labs/world/break-it/driver";
import { pod, request, webhook } from "../behaviours/requests";
import type * as solution from "../solution";
import { underFailurePolicy } from "../solution/failure_policy";
import * as errors from "../starter/webhook_errors";
import type { Steps } from "./steps";

type Modules = Pick<
  typeof solution,
  "admission_chain" | "default_toleration_seconds" | "rules" | "failure_policy" | "webhook_errors"
>;

const resources = ["pods", "nodes", "namespaces"];
const paths = resources.flatMap((name) => [name, `${name}/status`]);
const patterns = [...resources, "*"].flatMap((name) => [name, `${name}/status`, `${name}/*`]);

const silentLog: Log = { info() {}, warn() {}, state() {} };

function createUpdate(path: string): AdmissionAttributes {
  const [resource = "", subresource = ""] = path.split("/");
  return request({
    operation: "UPDATE",
    resource: { group: "", version: "v1", resource },
    subresource,
    // A request for a Namespace has that namespace's own name.
    namespace: resource === "nodes" ? "" : "shop",
  });
}

function asToleration(value: unknown): Toleration {
  const { key, effect } = asFields(value);
  return {
    operator: "Exists",
    ...(key !== undefined && { key: asText(key) }),
    ...(effect !== undefined && { effect: asOneOf(effect, ["NoSchedule", "NoExecute"]) }),
  };
}

function asRule(value: unknown): RuleWithOperations {
  const fields = asFields(value);
  const scopes = ["Namespaced", "Cluster", "*"] as const;
  return {
    operations: ["*"],
    apiGroups: ["*"],
    apiVersions: ["*"],
    resources: asList(fields["resources"], (pattern) => asOneOf(pattern, patterns)),
    ...(fields["scope"] !== undefined && { scope: asOneOf(fields["scope"], scopes) }),
  };
}

export default function createDriver(modules: Modules): Driver<Steps> {
  return {
    async admit(names, asking) {
      const askers = asList(asking, asName);
      const calls: string[] = [];
      const plugins = asList(names, asName).map((name): AdmissionPlugin => ({
        name,
        handles: () => true,
        async admit({ reinvocation }) {
          calls.push(name);
          if (reinvocation && askers.includes(name)) reinvocation.shouldReinvoke = true;
        },
      }));
      await new modules.admission_chain.AdmissionChain(plugins).admit(request());
      return calls;
    },
    async addDefaults(path, tolerations) {
      const object = pod({}, { containers: [], tolerations: asList(tolerations, asToleration) });
      const update = createUpdate(asOneOf(path, ["pods", "pods/status"]));
      const plugin = new modules.default_toleration_seconds.DefaultTolerationSeconds();
      await plugin.admit({ ...update, object });
      return (object.spec?.tolerations ?? []).map(({ key = "" }) => key);
    },
    matches: (rule, path) =>
      modules.rules.matchesRule(asRule(rule), createUpdate(asOneOf(path, paths))),
    async call(value) {
      const fields = asFields(value);
      const response = asOneOf(fields["response"], ["allows", "denies", "times out"]);
      const policy = fields["failurePolicy"];
      const hook = webhook(
        "policy",
        policy === undefined ? {} : { failurePolicy: asOneOf(policy, ["Ignore", "Fail"]) },
      );
      // The faulty version has its own copy of the given file, and `instanceof` tells the two apart.
      const isReference = modules.failure_policy.underFailurePolicy === underFailurePolicy;
      const { CallingWebhookError } = isReference ? errors : modules.webhook_errors;
      const denial = new Error("denied");
      async function respond(): Promise<void> {
        if (response === "denies") throw denial;
        if (response === "times out") throw new CallingWebhookError(hook.name, "timeout");
      }
      try {
        await modules.failure_policy.underFailurePolicy(hook, silentLog, respond);
        return "admitted";
      } catch (error) {
        return error === denial ? "denied" : "internal error";
      }
    },
  };
}
