import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import type { V1Deployment, V2HorizontalPodAutoscaler } from "@kubernetes/client-node";
import { expect, it } from "vitest";
import { parse, parseAllDocuments } from "yaml";

interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string };
}

const folder = path.join(import.meta.dirname, "../../deploy/kubernetes");
const read = (file: string) => readFileSync(path.join(folder, file), "utf8");
const { resources } = parse(read("kustomization.yaml")) as { resources: string[] };
const manifests = resources.flatMap((file) =>
  parseAllDocuments(read(file)).map((each) => each.toJS() as Manifest),
);

it("lists every manifest in the kustomization", () => {
  const files = readdirSync(folder).filter((file) => file.endsWith(".yaml"));
  expect([...resources, "kustomization.yaml"].sort()).toEqual(files.sort());
});

it.each(manifests)(
  "$kind $metadata.name has only fields that Kubernetes knows",
  async (manifest) => {
    const { apiVersion, kind } = manifest;
    // The official client drops unknown fields, which exposes a misspelled one.
    const { ObjectSerializer } =
      await import("@kubernetes/client-node/dist/gen/models/ObjectSerializer.js");
    const type = path.basename(apiVersion).toUpperCase() + kind;
    expect(
      ObjectSerializer.serialize(ObjectSerializer.deserialize(manifest, type, ""), type, ""),
    ).toEqual(manifest);
  },
);

function describeRole(name: string) {
  const find = (kind: string): unknown =>
    manifests.find((each) => each.kind === kind && each.metadata.name === name);
  const deployment = (find("Deployment") as V1Deployment).spec!;
  const { requests, limits } = deployment.template.spec!.containers[0]!.resources!;

  return {
    autoscaler: (find("HorizontalPodAutoscaler") as V2HorizontalPodAutoscaler).spec!,
    extraPods: Number(deployment.strategy!.rollingUpdate!.maxSurge),
    millicores: parseFloat(requests!.cpu!) * (requests!.cpu!.endsWith("m") ? 1 : 1000),
    limits,
  };
}

it("fits one node with two cores, also during an update", () => {
  // The requests of kubeadm's control plane, two DNS pods, metrics-server and Calico.
  const room = 2000 - 650 - 200 - 100 - 250;
  const requested = ["web", "grader"]
    .map(describeRole)
    .map((role) => (role.autoscaler.minReplicas! + role.extraPods) * role.millicores)
    .reduce((sum, each) => sum + each);

  expect(requested).toBeLessThanOrEqual(room);
});

it("lets a busy grader use idle cores, and adds graders before they have used up their request", () => {
  const { autoscaler, limits } = describeRole("grader");

  expect(limits).not.toHaveProperty("cpu");
  // A metric that nothing serves would keep the autoscaler from scaling down.
  expect(autoscaler.metrics).toMatchObject([{ resource: { name: "cpu" } }]);
  // The autoscaler ignores a usage that is within a tenth of the target.
  expect(autoscaler.metrics![0]!.resource!.target.averageUtilization! * 1.1).toBeLessThan(100);
});
