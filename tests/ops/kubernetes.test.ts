import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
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
