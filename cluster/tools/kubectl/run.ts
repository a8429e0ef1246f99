import type { Pod } from "@reconcile/api";
import { attaching, attachWhenStarted, wantsAttach, waitForPod } from "./attach";
import { keyValues, type Commands, type Invocation } from "./command";
import { onlyName, applyOverrides } from "./create/generator";
import { container } from "./create/workloads";
import { ExitError } from "./errors";
import { manifestTarget, type Target } from "./targets";
import { create, dryRunOf, report, writing } from "./writes";

export function envOf(pairs: readonly string[]): { name: string; value: string }[] | undefined {
  const env = Object.entries(keyValues(pairs)).map(([name, value]) => ({ name, value }));
  return env.length > 0 ? env : undefined;
}

function podFrom(call: Invocation, name: string): object {
  const { has, flag } = call;
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { labels: has("labels") ? keyValues(call.list("labels")) : { run: name }, name },
    spec: {
      dnsPolicy: "ClusterFirst",
      restartPolicy: flag("restart") ?? "Always",
      containers: [
        {
          ...container(call, name, undefined, has("command") ? "command" : "args"),
          imagePullPolicy: flag("image-pull-policy"),
          env: envOf(call.flags("env")),
          ...(has("stdin") && { stdin: true }),
          ...(has("stdin") && !has("leave-stdin-open") && { stdinOnce: true }),
          ...(has("tty") && { tty: true }),
        },
      ],
    },
    status: {},
  };
}

/** Attaches to a new pod. If the pod is never restarted, kubectl ends with its exit code. */
async function attachAndWait(call: Invocation, target: Target<Pod>): Promise<void> {
  const { namespace, name, object } = target;
  await attachWhenStarted(call, target, object.spec!.containers[0]!.name);
  if (object.spec?.restartPolicy !== "Never" || call.has("leave-stdin-open")) return;
  const { status } = await waitForPod(call, target, (pod) =>
    ["Succeeded", "Failed"].includes(pod.status?.phase ?? ""),
  );
  if (status?.phase === "Succeeded") return;
  const { exitCode, reason, message } = status?.containerStatuses?.[0]?.state?.terminated ?? {};
  if (!exitCode) throw new Error(`pod ${namespace}/${name} failed with unknown exit code`);
  const text = `pod ${namespace}/${name} terminated (${reason})`;
  throw new ExitError(message ? `${text}\n${message}` : text, exitCode);
}

async function run(call: Invocation): Promise<void> {
  const pod = applyOverrides(call, podFrom(call, onlyName(call)));
  const attaches = wantsAttach(call);
  if (call.has("rm") && !attaches)
    throw new Error("--rm should only be used for attached containers");
  if (attaches && dryRunOf(call) !== "none") {
    throw new Error(
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    );
  }
  const created = await create(call, await manifestTarget(call, pod));
  if (!attaches) return report(call, created, "created");
  try {
    await attachAndWait(call, created);
  } finally {
    if (call.has("rm")) {
      await call.api.send("DELETE", created.path, { body: { propagationPolicy: "Background" } });
      if (!call.has("quiet"))
        call.print(`pod "${created.name}" deleted from ${created.namespace} namespace`);
    }
  }
}

export const runCommands: Commands = {
  run: {
    summary: { en: "Create a Pod", zh: "创建 Pod" },
    usage: "NAME --image=IMAGE [--rm -it] [-- ARGUMENT…]",
    flags: `image= port= labels|l= env= restart= image-pull-policy= command overrides= override-type= rm attach leave-stdin-open ${attaching} ${writing}`,
    run,
  },
};
