import type { Container, Pod } from "@reconcile/api";
import { attaching, attachWhenStarted, containersOf, wantsAttach } from "./attach";
import { keyValues, type Commands, type Invocation } from "./command";
import { envOf } from "./run";
import { manifestTarget, targets, type Target } from "./targets";
import { copyOf, create, patch, strategicPatch } from "./writes";

interface Profile {
  readonly securityContext?: object;
  /** The capabilities that a container gets when it debugs a pod, and not a node. */
  readonly forPods?: object;
  /** What a node's debugging pod shares with the node. */
  readonly shares?: "namespaces" | "namespaces and files";
}

const profiles: ReadonlyMap<string, Profile> = new Map(
  Object.entries<Profile>({
    legacy: { shares: "namespaces and files" },
    general: { shares: "namespaces and files", forPods: { capabilities: { add: ["SYS_PTRACE"] } } },
    baseline: {},
    restricted: {
      securityContext: {
        runAsNonRoot: true,
        capabilities: { drop: ["ALL"] },
        allowPrivilegeEscalation: false,
        seccompProfile: { type: "RuntimeDefault" },
      },
    },
    netadmin: {
      shares: "namespaces",
      securityContext: { capabilities: { add: ["NET_ADMIN", "NET_RAW"] } },
    },
    sysadmin: { shares: "namespaces and files", securityContext: { privileged: true } },
  }),
);

const profileOf = ({ flag }: Invocation): Profile => profiles.get(flag("profile")!)!;

/** The pod with the debugging container, and that container's name. */
type Debugged = readonly [pod: Target, container: string | undefined];

/** Kubernetes leaves the vowels out of generated names. */
const nameCharacters = "bcdfghjklmnpqrstvwxz2456789";
const randomSuffix = ({ random }: Invocation): string =>
  Array.from({ length: 5 }, () => nameCharacters[random.int(0, nameCharacters.length - 1)]).join(
    "",
  );

function chooseContainerName(call: Invocation): string {
  const name = call.flag("container") ?? `debugger-${randomSuffix(call)}`;
  if (!call.has("container") && !call.has("quiet"))
    call.print(`Defaulting debug container name to ${name}.`);
  return name;
}

/** A new container, or an existing one with the changes that the flags ask for. */
function debugContainer(call: Invocation, base: Container, isForPod = true): Container {
  const { flag, has, rest } = call;
  const { securityContext, forPods } = profileOf(call);
  const profileContext = securityContext ?? (isForPod ? forPods : undefined);
  const keptContext = /^(baseline|restricted)$/.test(flag("profile")!)
    ? undefined
    : base.securityContext;
  return {
    terminationMessagePolicy: "File",
    ...base,
    ...(rest.length > 0 &&
      (has("arguments-only") ? { args: rest } : { command: rest, args: undefined })),
    env: envOf(call.list("env")) ?? base.env,
    image: flag("image") ?? base.image,
    ...(has("image-pull-policy") && { imagePullPolicy: flag("image-pull-policy") }),
    stdin: has("stdin") || undefined,
    tty: has("tty") || undefined,
    securityContext: (keptContext ?? profileContext) && { ...keptContext, ...profileContext },
  } as Container;
}

const createPod = async (call: Invocation, metadata: object, spec: object): Promise<Target> =>
  create(
    call,
    await manifestTarget(call, { apiVersion: "v1", kind: "Pod", metadata, spec } as Pod),
  );

async function addEphemeralContainer(call: Invocation, pod: Target<Pod>): Promise<Debugged> {
  const name = chooseContainerName(call);
  const container = { ...debugContainer(call, { name }), targetContainerName: call.flag("target") };
  // The earlier containers are listed so that the new one comes last.
  const earlier = (pod.object.spec?.ephemeralContainers ?? []).filter((one) => one.name !== name);
  const body = { spec: { ephemeralContainers: [...earlier, container] } };
  await patch(call, { ...pod, path: `${pod.path}/ephemeralcontainers` }, body, strategicPatch);
  return [pod, name];
}

async function copyPod(call: Invocation, original: Target<Pod>): Promise<Debugged> {
  const { flag, has } = call;
  const isLegacy = flag("profile") === "legacy";
  // If only images change, no profile is applied, and the copy keeps even its labels.
  const hasProfile =
    has("image") || containersOf(original.object).some(({ name }) => name === flag("container"));
  const keeps = (part: string) =>
    !hasProfile || (isLegacy ? part !== "labels" : has(`keep-${part}`));
  const { metadata = {}, spec } = copyOf(original.object);
  const images = keyValues(call.list("set-image"));
  const containers = spec!.containers.map((one): Container => ({
    ...one,
    image: images[one.name] ?? images["*"] ?? one.image,
    livenessProbe: keeps("liveness") ? one.livenessProbe : undefined,
    readinessProbe: keeps("readiness") ? one.readinessProbe : undefined,
    startupProbe: keeps("startup") ? one.startupProbe : undefined,
  }));
  const initContainers = keeps("init-containers") ? spec!.initContainers : undefined;
  let chosen = containersOf({ spec: { containers, initContainers } }).find(
    ({ name }) => name === flag("container"),
  );
  if (!chosen && has("image")) containers.push((chosen = { name: chooseContainerName(call) }));
  if (!chosen && !has("set-image"))
    throw new Error("you must specify image when creating new container");
  if (chosen) Object.assign(chosen, debugContainer(call, chosen));
  const sharesByDefault = (spec as { shareProcessNamespace?: boolean }).shareProcessNamespace;
  const copy = await createPod(
    call,
    {
      name: flag("copy-to"),
      labels: keeps("labels") ? metadata.labels : undefined,
      annotations: keeps("annotations") ? metadata.annotations : undefined,
    },
    {
      ...spec,
      containers,
      initContainers,
      ephemeralContainers: undefined,
      nodeName: has("same-node") ? spec!.nodeName : undefined,
      shareProcessNamespace:
        flag("share-processes") === undefined
          ? (sharesByDefault ?? (isLegacy || !hasProfile ? undefined : true))
          : has("share-processes"),
    },
  );
  if (has("replace"))
    await call.api.send("DELETE", original.path, { body: { gracePeriodSeconds: 0 } });
  return [copy, chosen?.name];
}

async function debugNode(call: Invocation, node: Target): Promise<Debugged> {
  const name = call.flag("container") ?? "debugger";
  const podName = `node-debugger-${node.name}-${randomSuffix(call)}`;
  if (!call.has("quiet"))
    call.print(`Creating debugging pod ${podName} with container ${name} on node ${node.name}.`);
  const { shares } = profileOf(call);
  const hasFiles = shares === "namespaces and files";
  const volumeMounts = hasFiles ? [{ name: "host-root", mountPath: "/host" }] : undefined;
  const pod = await createPod(
    call,
    { name: podName, labels: { "app.kubernetes.io/managed-by": "kubectl-debug" } },
    {
      containers: [debugContainer(call, { name, volumeMounts }, false)],
      nodeName: node.name,
      restartPolicy: "Never",
      tolerations: [{ operator: "Exists" }],
      ...(shares && { hostNetwork: true, hostPID: true, hostIPC: true }),
      ...(hasFiles && { volumes: [{ name: "host-root", hostPath: { path: "/" } }] }),
    },
  );
  return [pod, name];
}

function checkFlags({ flag, has, args, rest }: Invocation): void {
  if (!profiles.has(flag("profile")!)) throw new Error(`unknown profile: ${flag("profile")}`);
  const hasContainer = has("container") || has("image");
  const misplaced = ["replace", "same-node", "set-image"].find(has);
  const problem = [
    ...(has("copy-to")
      ? [
          !has("image") &&
            !has("set-image") &&
            rest.length === 0 &&
            "you must specify --image, --set-image or command arguments.",
          rest.length > 0 &&
            !hasContainer &&
            "you must specify an existing container or a new image when specifying args.",
          has("target") &&
            "--target is incompatible with --copy-to. Use --share-processes instead.",
        ]
      : [
          misplaced && `--${misplaced} may only be used with --copy-to.`,
          !has("image") && "you must specify --image when not using --copy-to.",
        ]),
    args.length === 0 && "NAME or filename is required for debug",
  ].find(Boolean);
  if (problem) throw new Error(problem);
}

async function debug(call: Invocation): Promise<void> {
  const { flag, has } = call;
  checkFlags(call);
  if (has("target") && !has("quiet")) {
    call.print(
      `Targeting container "${flag("target")}". If you don't see processes from this container it may be because the container runtime doesn't support this feature.`,
    );
  }
  const attaches = wantsAttach(call);
  if (flag("profile") === "legacy") {
    call.warn(
      '--profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a profile, for example "--profile=general".',
    );
  }
  const names = call.args.map((name) => (name.includes("/") ? name : `pods/${name}`));
  for (const target of await targets(call, names)) {
    const { group, version, kind } = target.resource;
    if (kind !== "Pod" && kind !== "Node")
      throw new Error(`"${group}/${version}, Kind=${kind}" not supported by debug`);
    const start = kind === "Node" ? debugNode : has("copy-to") ? copyPod : addEphemeralContainer;
    const [pod, container] = await start(call, target);
    if (attaches && container) await attachWhenStarted(call, pod, container);
  }
}

export const debugCommands: Commands = {
  debug: {
    summary: {
      en: "Start a debugging container in a pod, in a copy of it, or on a node",
      zh: "在 Pod、Pod 的副本或节点上启动调试容器",
    },
    usage: "[-it] POD|node/NAME --image=IMAGE [--target=CONTAINER | --copy-to=NAME] [-- COMMAND…]",
    flags: `image= image-pull-policy= container|c= env= target= profile= arguments-only attach ${attaching} copy-to= set-image= replace same-node share-processes keep-labels keep-annotations keep-liveness keep-readiness keep-startup keep-init-containers`,
    defaults: { profile: "legacy", "keep-init-containers": "true" },
    run: debug,
  },
};
