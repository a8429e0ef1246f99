import type { KubernetesObject, MetricSpec } from "@reconcile/api";
import { select } from "@/cluster/basics/printers/jsonpath";
import { apiVersionOf } from "../api";
import { integer, keyValues, requireFlag, type Commands, type Invocation } from "../command";
import { targets } from "../targets";
import { writing } from "../writes";
import { createObject, generator, intOrString } from "./generator";

export function container(
  call: Invocation,
  name: string,
  image = requireFlag(call, "image"),
  field = "command",
) {
  const port = call.flag("port");
  return {
    name,
    image,
    resources: {},
    ...(port && { ports: [{ containerPort: integer(port) }] }),
    ...(call.rest.length > 0 && { [field]: call.rest }),
  };
}

const jobSpec = (call: Invocation, name: string, restartPolicy: string) => ({
  template: { metadata: {}, spec: { containers: [container(call, name)], restartPolicy } },
});

async function jobFromCronJob(call: Invocation): Promise<object> {
  const [cronJob] = await targets(call, call.flags("from"));
  if (cronJob?.resource.kind !== "CronJob") throw new Error("from must be an existing cronjob");
  const { apiVersion, kind, metadata: { name, uid } = {} } = cronJob.object;
  const { metadata, spec } = select(cronJob.object, ".spec.jobTemplate")[0] as KubernetesObject & {
    spec: object;
  };
  return {
    metadata: {
      labels: metadata?.labels,
      annotations: { "cronjob.kubernetes.io/instantiate": "manual", ...metadata?.annotations },
      ownerReferences: [{ apiVersion, kind, name, uid, controller: true }],
    },
    spec,
  };
}

/** `70%` is a share of the pods' requests, and `500m` an amount. */
function metric(name: string, value: string | undefined, unit: string): MetricSpec[] {
  if (value === undefined) return [];
  const target = value.endsWith("%")
    ? ({ type: "Utilization", averageUtilization: integer(value.slice(0, -1)) } as const)
    : ({ type: "AverageValue", averageValue: value.replace(/^\d+$/, `$&${unit}`) } as const);
  return [{ type: "Resource", resource: { name, target } }];
}

async function autoscale(call: Invocation): Promise<void> {
  const min = integer(call.flag("min") ?? "-1");
  const max = integer(requireFlag(call, "max"));
  if (max < 1) throw new Error(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
  if (max < min) {
    throw new Error(
      `--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`,
    );
  }
  const percent = call.flag("cpu-percent");
  const metrics = [
    ...metric("cpu", percent ? `${percent}%` : call.flag("cpu"), "m"),
    ...metric("memory", call.flag("memory"), "Mi"),
  ];
  for (const { resource, name, path } of await targets(call)) {
    // Fails for a kind that can't be scaled.
    await call.api.send("GET", `${path}/scale`);
    const autoscaler = {
      apiVersion: "autoscaling/v2",
      kind: "HorizontalPodAutoscaler",
      metadata: { name: call.flag("name") ?? name },
      spec: {
        scaleTargetRef: { apiVersion: apiVersionOf(resource), kind: resource.kind, name },
        ...(min > 0 && { minReplicas: min }),
        maxReplicas: max,
        ...(metrics.length > 0 && { metrics }),
      },
    };
    await createObject(call, autoscaler, "autoscaled");
  }
}

export const workloadCommands: Commands = {
  autoscale: {
    summary: {
      en: "Create a HorizontalPodAutoscaler for a workload",
      zh: "为工作负载创建 HorizontalPodAutoscaler",
    },
    usage: "TYPE NAME --max=N [--min=N] [--cpu=70%]",
    flags: `min= max= cpu= cpu-percent= memory= name= filename|f= ${writing}`,
    run: autoscale,
  },
  "create deployment": generator({
    apiVersion: "apps/v1",
    kind: "Deployment",
    usage: "--image=IMAGE [--replicas=N]",
    flags: "image= replicas|r= port=",
    failure: "failed to create deployment: ",
    fields(call, app) {
      requireFlag(call, "image");
      const metadata = { labels: { app } };
      const containers = call.list("image").map((image) =>
        // A container is named after its image, without the registry, the tag and the digest.
        container(call, image.replace(/^.*\/|[:@].*$/g, "").replace(/[_.]/g, "-"), image),
      );
      const replicas = integer(call.flag("replicas") ?? "1");
      return {
        metadata,
        spec: {
          replicas,
          selector: { matchLabels: { app } },
          strategy: {},
          template: { metadata, spec: { containers } },
        },
        status: {},
      };
    },
  }),
  "create job": generator({
    apiVersion: "batch/v1",
    kind: "Job",
    usage: "--image=IMAGE [-- COMMAND…] | --from=cronjob/NAME",
    flags: "image= from=",
    failure: "failed to create job: ",
    fields(call, name) {
      if (call.has("image") === call.has("from"))
        throw new Error("either --image or --from must be specified");
      return call.has("from")
        ? jobFromCronJob(call)
        : { spec: jobSpec(call, name, "Never"), status: {} };
    },
  }),
  "create cronjob": generator({
    apiVersion: "batch/v1",
    kind: "CronJob",
    usage: "--image=IMAGE --schedule='*/5 * * * *' [-- COMMAND…]",
    flags: "image= schedule= restart=",
    failure: "failed to create cronjob: ",
    fields: (call, name) => ({
      spec: {
        schedule: requireFlag(call, "schedule"),
        jobTemplate: {
          metadata: { name },
          spec: jobSpec(call, name, call.flag("restart") ?? "OnFailure"),
        },
      },
      status: {},
    }),
  }),
  "create priorityclass": generator({
    apiVersion: "scheduling.k8s.io/v1",
    kind: "PriorityClass",
    usage: "--value=N",
    flags: "value= global-default description= preemption-policy=",
    failure: "failed to create priorityclass: ",
    fields: (call) => ({
      value: integer(call.flag("value") ?? "0"),
      globalDefault: call.has("global-default") || undefined,
      description: call.flag("description"),
      preemptionPolicy: call.flag("preemption-policy") ?? "PreemptLowerPriority",
    }),
  }),
  "create poddisruptionbudget": generator({
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    usage: "--selector=KEY=VALUE --min-available=N",
    flags: "selector= min-available= max-unavailable=",
    failure: "failed to create poddisruptionbudgets: ",
    fields(call) {
      const [minAvailable, maxUnavailable] = ["min-available", "max-unavailable"].map((name) =>
        intOrString(call.flag(name)),
      );
      if (minAvailable === undefined && maxUnavailable === undefined)
        throw new Error("one of min-available or max-unavailable must be specified");
      const matchLabels = keyValues(requireFlag(call, "selector").split(","));
      return { spec: { selector: { matchLabels }, minAvailable, maxUnavailable } };
    },
  }),
};
