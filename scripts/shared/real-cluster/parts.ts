import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import type { CustomResourceDefinition } from "@reconcile/api";
import type { Host, Program } from "@/cluster/real-cluster/host";
import type * as standalone from "@/cluster/real-cluster/programs";
import type { Text } from "@/lib/contract/text";
import { message } from "./messages";
import { loadProject } from "./project";
import { rule, type Rights } from "./rights";

/** Something that `reconcile run` can run. */
export interface Part {
  /** The labs whose code it uses. */
  readonly labs: readonly string[];
  /** Everything that its code may do. */
  readonly rights: Rights;
  /** If set, it may change only the pods that have this `spec.schedulerName`. */
  readonly schedulerName?: string;
  readonly crd?: CustomResourceDefinition;
  /** Its source files, apart from the labs'. */
  readonly files?: readonly string[];
  /** Tells the student what to try, with the given kubectl command. */
  hint(kubectl: string): Text;
  program(programs: typeof standalone, host: Host): Program;
}

interface Place {
  readonly namespace: string;
  /** The controller's project. */
  readonly folder: string;
}

const leaseName = "leader-election";
const readVerbs = ["list", "watch"];

/** Its `hostPort` lets a second copy preempt it, as docs/real-cluster.md shows. */
const examplePod = (namespace: string): string => `apiVersion: v1
kind: Pod
metadata:
  name: hello
  namespace: ${namespace}
spec:
  schedulerName: ${namespace}
  containers:
    - name: app
      image: registry.k8s.io/pause:3.10
      ports:
        - containerPort: 8080
          hostPort: 8080
`;

const parts = {
  informer: (): Part => ({
    labs: ["rest-client", "informer"],
    rights: { namespaced: [rule("", ["configmaps"], readVerbs)], clusterWide: [] },
    hint: (kubectl) => message("tryInformer", { kubectl }),
    program: (programs, host) => programs.informerProgram(host),
  }),

  scheduler: ({ namespace }: Place): Part => ({
    labs: [
      ...["rest-client", "informer", "resync"],
      ...["scheduler", "scheduling-queue", "scheduling-framework", "preemption"],
    ],
    rights: {
      namespaced: [
        rule("", ["pods"], ["get", "delete"]),
        rule("", ["pods/binding"], ["create"]),
        rule("", ["pods/status"], ["patch"]),
        rule("", ["events"], ["create", "patch"]),
      ],
      clusterWide: [
        rule("", ["pods", "nodes", "namespaces"], readVerbs),
        rule("", ["persistentvolumes", "persistentvolumeclaims"], readVerbs),
        rule("policy", ["poddisruptionbudgets"], readVerbs),
        rule("storage.k8s.io", ["storageclasses", "csinodes"], readVerbs),
      ],
    },
    schedulerName: namespace,
    hint: (kubectl) => message("tryScheduler", { kubectl, namespace, pod: examplePod(namespace) }),
    program: (programs, host) => programs.schedulerProgram(host),
  }),

  "leader-election": (): Part => ({
    labs: ["rest-client", "leader-lease"],
    rights: {
      namespaced: [
        // RBAC cannot limit a POST to one name.
        rule("coordination.k8s.io", ["leases"], ["create"]),
        rule("coordination.k8s.io", ["leases"], ["get", "update"], leaseName),
      ],
      clusterWide: [],
    },
    hint: (kubectl) => message("tryLeaderElection", { kubectl, lease: leaseName }),
    program: (programs, host) =>
      programs.leaderElectionProgram(host, leaseName, `${hostname()}_${randomUUID().slice(0, 8)}`),
  }),

  controller: ({ folder }: Place): Part => {
    const { crd, rules, start, files } = loadProject(folder);
    return {
      labs: ["rest-client", "informer", "resync", "workqueue"],
      rights: { namespaced: rules, clusterWide: [] },
      crd,
      files,
      hint: (kubectl) => message("tryController", { kubectl, kind: crd.spec.names.kind }),
      program: (programs, host) => ({
        run: async () => start(programs.controllerEnvironment(host)),
      }),
    };
  },
};

export type PartName = keyof typeof parts;

/** For a controller, this reads and evaluates the project's files. */
export const loadPart = (name: PartName, place: Place): Part => parts[name](place);
