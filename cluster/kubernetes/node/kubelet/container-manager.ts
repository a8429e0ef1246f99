import { getControllerOf, RpcError } from "@reconcile/api";
import type {
  Clock,
  Container,
  ContainerConfig,
  Node,
  Pod,
  Random,
  RuntimeService,
} from "@reconcile/api";
import { podNameLabel, podNamespaceLabel, podUidLabel } from "@/labs/kubelet/solution/pod_config";
import { StartError } from "@/labs/kubelet/solution/start_error";
import type { ImageUsage } from "@/lib/contract/mission";
import { cgroupSettingsOf } from "./cgroup-settings";
import { containerOf, type NodeContainers } from "./containers";
import {
  declaredEnvironment,
  expandReferences,
  serviceEnvironment,
  withServiceVariables,
  type Variables,
} from "./environment";
import { ignoredFields } from "./ignored-fields";
import { PodVolumes, projectionsOf, type VolumeFiles } from "./pod-volumes";
import {
  terminationMessage,
  terminationMessagePathOf,
  type ExitDetailsOf,
} from "./termination-messages";
import { applicationOf, documentRootOf, entrypointOf, startsShell } from "../applications";
import {
  describeEndlessContainer,
  resolveProgram,
  type ContainerFilter,
} from "../endless-containers";
import { declaredProgram } from "../image-usage";
import type { ContainerSetup } from "../shell-runtime";
import { describeStandIn, portOf, runsDefaultServer } from "../stand-ins";
import { cgroupMount } from "../kernel/cgroup-files";
import type { Kernel } from "../kernel/kernel";
import { repositoryOf } from "@/labs/world/runtime/images";
import { timeOf } from "@/labs/world/apiserver/timestamp";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import type { PodConnector } from "../pod-connector";
import { clusterDomain, resolvConf, resolverOf } from "@/cluster/basics/protocols/dns";
import { messageOf } from "@/lib/contract/message-of";
import type { PodSpec } from "../../apiserver/registry/pod-spec/types";
import { absolutePath, FileSystem, type Mount } from "@/cluster/shell/file-system";
import type { Host } from "@/cluster/shell/process";
import { commandNames, programName, whyUnsupported } from "@/cluster/shell/programs";

/** How often the volumes of containers that run a script are updated, in ms. */
const syncPeriod = 10_000;

/** The machine under a kubelet. */
export interface ContainerMachine extends NodeContainers {
  readonly address: string;
  readonly isProvided: ContainerFilter;
  readonly clock: Clock;
  readonly random: Random;
  readonly volumeFiles: VolumeFiles;
  readonly connector: PodConnector;
  readonly kernel: Kernel;
  readonly usage: readonly ImageUsage[];
}

export interface ContainerManagerOptions {
  readonly clock: Clock;
  readonly client: ClusterClient;
  readonly machine: ContainerMachine;
  readonly node: Node;
  readonly record: RecordEvent;
  /** By `namespace/name`. */
  readonly podAt: (key: string) => Pod | undefined;
  readonly pods: () => readonly Pod[];
  readonly hasSynced: () => boolean;
}

/** Gives containers what the kubelet lab leaves out: their command, environment, mounted files and cgroup. */
export class ContainerManager {
  readonly volumes: PodVolumes;
  readonly #options: ContainerManagerOptions;

  constructor(options: ContainerManagerOptions) {
    this.#options = options;
    const { client, machine, node, record } = options;
    this.volumes = new PodVolumes(client, machine.volumeFiles, node, record);
  }

  /** The runtime as the kubelet gets it. */
  around(runtime: RuntimeService): RuntimeService {
    const own: Partial<RuntimeService> = {
      runPodSandbox: async (config, handler) => {
        const pod = this.#podOf(config);
        if (pod) await this.#prepare(pod);
        return runtime.runPodSandbox(config, handler);
      },
      createContainer: (...args) => this.#create(runtime, ...args),
    };
    return new Proxy(runtime, {
      get: (_, name: keyof RuntimeService) => own[name] ?? runtime[name],
    });
  }

  readonly exitDetailsOf: ExitDetailsOf = (pod, name, id, exitCode) => {
    const { shells } = this.#options.machine;
    const container = containerOf(pod, name);
    const isOOMKill = shells.cgroupOf(id)?.oomKill !== undefined;
    if (!container) return { message: "", isOOMKill };
    const written = shells.readFile(id, absolutePath("", terminationMessagePathOf(container)));
    const { lastWords } = applicationOf(shells.setupOf(id)?.image ?? "") ?? {};
    const log = shells.logOf(id)?.lines.map(([, text]) => text) ?? (lastWords ? [lastWords] : []);
    return { message: terminationMessage(container, written ?? "", log, exitCode), isOOMKill };
  };

  /** Updates the files that scripts and web servers may be reading, and removes those of deleted pods. */
  async run(): Promise<never> {
    const { clock, machine, pods, hasSynced } = this.#options;
    for (;;) {
      await clock.sleep(syncPeriod);
      if (machine.volumeFiles.pods.size === 0 || !hasSynced()) continue;
      this.volumes.keepOnly(pods());
      const running = await machine.runtime.listContainers({ state: "CONTAINER_RUNNING" });
      const { shells } = machine;
      const readers = running.filter(
        ({ id }) => shells.logOf(id) ?? shells.setupOf(id)?.servesVolume,
      );
      for (const pod of new Set(readers.map((one) => this.#podOf(one))))
        if (pod) await this.volumes.refresh(pod);
    }
  }

  #podOf({ labels = {} }: Pick<ContainerConfig, "labels">): Pod | undefined {
    const pod = this.#options.podAt(`${labels[podNamespaceLabel]}/${labels[podNameLabel]}`);
    return pod?.metadata?.uid === labels[podUidLabel] ? pod : undefined;
  }

  async #prepare(pod: Pod): Promise<void> {
    const { record } = this.#options;
    try {
      await this.volumes.mount(pod);
    } catch (error) {
      record(pod, "Warning", "FailedMount", messageOf(error));
      // The kubelet tries the pod again.
      throw new RpcError("UNAVAILABLE", messageOf(error));
    }
    for (const text of ignoredFields(pod.spec as PodSpec, this.#options.machine.oldBehaviors))
      record(pod, "Warning", "NotSimulated", text);
  }

  async #create(
    runtime: RuntimeService,
    ...[sandboxId, config, sandboxConfig]: Parameters<RuntimeService["createContainer"]>
  ): Promise<string> {
    const { client, machine, node, record } = this.#options;
    const found = this.#podOf(config);
    const container = found && containerOf(found, config.metadata.name);
    if (!container) return runtime.createContainer(sandboxId, config, sandboxConfig);

    const podIP = (await machine.runtime.podSandboxStatus(sandboxId)).network.ip || machine.address;
    const pod = { ...found, status: { podIP } };
    const services = () => serviceEnvironment(pod, machine.connector.services());
    const env = await declaredEnvironment(client, pod, container, node, services).catch(
      (error: unknown) => {
        record(pod, "Warning", "Failed", `Error: ${messageOf(error)}`);
        throw new StartError("CreateContainerConfigError", messageOf(error));
      },
    );
    const variables = withServiceVariables(env, services);
    const mounts = this.#mountsOf(pod, container, variables);

    const { image = "", args = [], workingDir = "/", stdin = false, tty = false } = container;
    const command = container.command ?? entrypointOf(image);
    const daemon = container.command ? undefined : machine.connector.daemonFor?.(pod, container);
    const words = daemon
      ? []
      : [...command, ...args].map((word) => expandReferences(word, variables));
    if (words.length === 0 && stdin && startsShell(image)) words.push("sh");

    const argv = machine.oldBehaviors.ignoresProgramPaths
      ? words
      : resolveProgram(words, workingDir);
    const readFile = (name: string) =>
      this.#filesOf(pod, container, mounts).read(absolutePath(workingDir, name));
    const obstacle = argv.length > 0 ? whyUnsupported(argv, readFile) : undefined;
    const isScript = argv.length > 0 && !obstacle;
    if (isScript || daemon) await this.volumes.refresh(pod);

    const id = await runtime.createContainer(
      sandboxId,
      isScript ? { ...config, command: ["/bin/sh"] } : config,
      sandboxConfig,
    );
    const createdAt = machine.clock.now();

    const ignored = obstacle && `command is ignored, and a stand-in server runs: ${obstacle}`;
    if (ignored)
      record(pod, "Warning", "NotSimulated", `In container ${container.name}, the ${ignored}`);
    const whyEndless = this.#reportIfEndless(pod, container, obstacle);

    const root = documentRootOf(image);
    const name = programName(argv[0] ?? repositoryOf(image));
    const standIn = describeStandIn(container, machine);
    const notices = [standIn && `(simulated) ${standIn}`, ignored && `the container's ${ignored}`];

    machine.shells.setUp(id, {
      image,
      argv: isScript ? argv : undefined,
      daemon,
      hasStdin: stdin,
      hasTty: tty,
      notice: notices.filter(Boolean).join("\n") || undefined,
      whyEndless,
      socket: machine.hasRealPorts ? socketOf(pod, container, sandboxId) : undefined,
      servesVolume: Boolean(
        root && container.volumeMounts?.some((one) => one.mountPath.startsWith(root)),
      ),
      cgroup: cgroupSettingsOf(found, container, name, machine.kernel.capacity),
      program: declaredProgram(machine.usage, image, env),
      newHost: (cgroup) => {
        const all = cgroup ? [...mounts, () => cgroupMount(cgroup)] : mounts;
        return { ...this.#hostOf(pod, container, env, all, createdAt), workingDir, cgroup };
      },
    });
    return id;
  }

  /** Records why a container that has to exit never will, and returns that text. */
  #reportIfEndless(pod: Pod, container: Container, obstacle?: string): string | undefined {
    const { machine, record } = this.#options;
    if (machine.isProvided(container)) return undefined;
    const owner = getControllerOf(pod);
    const job = owner?.kind === "Job" ? owner : undefined;
    const text = describeEndlessContainer(pod.spec!, container, { isInJob: !!job, obstacle });
    if (!text || machine.oldBehaviors.omitsEndlessContainerEvents) return text;
    // An ignored command has an event of its own.
    if (!obstacle) record(pod, "Warning", "NotSimulated", text);
    if (job) {
      const { apiVersion, kind, name, uid } = job;
      const metadata = { name, uid, namespace: pod.metadata?.namespace };
      record({ apiVersion, kind, metadata }, "Warning", "NotSimulated", text);
    }
    return text;
  }

  /** Returns functions, because most containers never look at their files. A `subPath` of a ConfigMap is copied now, and gets no updates. */
  #mountsOf(pod: Pod, { volumeMounts = [] }: Container, env: Variables): (() => Mount)[] {
    return volumeMounts.map(({ name, mountPath, readOnly = false, subPath, subPathExpr = "" }) => {
      const volume = pod.spec?.volumes?.find((one) => one.name === name);
      const isProjected = volume !== undefined && projectionsOf(volume) !== undefined;
      const part = absolutePath("", subPath || expandReferences(subPathExpr, env));
      const copy = isProjected && part ? new Map(this.volumes.rootOf(pod, name).files) : undefined;
      return () => {
        const root = this.volumes.rootOf(pod, name);
        return {
          path: absolutePath("", mountPath),
          files: copy ?? root.files,
          subPath: root.path + part,
          isReadOnly: readOnly || isProjected,
        };
      };
    });
  }

  #filesOf(pod: Pod, container: Container, mounts: readonly (() => Mount)[]): FileSystem {
    const isReadOnly = container.securityContext?.readOnlyRootFilesystem ?? false;
    const files = new Map([
      ...commandNames.map((name) => [`/bin/${name}`, ""] as const),
      ["/etc/hostname", `${hostnameOf(pod)}\n`],
      ["/etc/hosts", hostsFile(pod)],
      ["/etc/resolv.conf", resolvConf(resolverOf(pod))],
      ["/tmp/", ""],
    ]);
    const root = documentRootOf(container.image ?? "");
    if (root) files.set(`${root}/`, "");
    const terminationLog: Mount = {
      path: absolutePath("", terminationMessagePathOf(container)),
      files: new Map([["", ""]]),
      isReadOnly: false,
    };
    return new FileSystem([
      ...mounts.map((one) => one()),
      { path: "", files, isReadOnly },
      terminationLog,
    ]);
  }

  #hostOf(
    pod: Pod,
    container: Container,
    declared: Host["env"],
    mounts: readonly (() => Mount)[],
    createdAt: number,
  ): Omit<Host, "workingDir"> {
    const { clock, random, connector, oldBehaviors } = this.#options.machine;
    const hostname = hostnameOf(pod);
    const network = connector.connect(pod, pod.status?.podIP ?? "");
    const noticeFor = (host: string) => {
      const notice = network.noticeFor?.(host);
      if (notice) this.#options.record(pod, "Warning", "NotSimulated", notice);
      return notice;
    };
    const olderServices = connector
      .services()
      .filter(({ metadata }) => timeOf(metadata?.creationTimestamp ?? "") <= createdAt);
    return {
      hostname,
      clock,
      random,
      oldBehaviors,
      files: this.#filesOf(pod, container, mounts),
      network: { ...network, noticeFor },
      env: new Map([
        ["PATH", "/usr/local/bin:/usr/bin:/bin"],
        ["HOSTNAME", hostname],
        ...serviceEnvironment(pod, olderServices),
        ...declared,
      ]),
    };
  }
}

/** Returns undefined unless it is certain which port the real program would bind. */
function socketOf(pod: Pod, container: Container, sandboxId: string): ContainerSetup["socket"] {
  const port = portOf(container, true);
  if (!port || !runsDefaultServer(container)) return undefined;
  return { networkNamespace: pod.spec?.hostNetwork ? "host" : sandboxId, port };
}

function hostnameOf({ metadata, spec }: Pod): string {
  return (spec?.hostNetwork ? spec.nodeName : spec?.hostname) || (metadata?.name ?? "");
}

function hostsFile(pod: Pod): string {
  const { metadata, spec, status } = pod;
  const hostname = hostnameOf(pod);
  const domain = `${spec?.subdomain}.${metadata?.namespace}.svc.${clusterDomain}`;
  const { hostAliases = [] } = spec as { hostAliases?: { ip: string; hostnames?: string[] }[] };
  return [
    ["127.0.0.1", "localhost"],
    [status?.podIP, ...(spec?.subdomain ? [`${hostname}.${domain}`] : []), hostname],
    ...hostAliases.map(({ ip, hostnames = [] }) => [ip, ...hostnames]),
  ]
    .map((line) => `${line.join("\t")}\n`)
    .join("");
}
