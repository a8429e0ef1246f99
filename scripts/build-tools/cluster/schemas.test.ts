import { expect, it } from "vitest";
import { root } from "@/scripts/launcher/root.mjs";
import { readSchemas } from "./schemas";

it("describes fields as Kubernetes 1.34 does, whichever client is installed", () => {
  const { properties } = readSchemas(root)["io.k8s.api.core.v1.SecurityContext"]!;
  // Later versions have no such feature gate.
  expect(properties?.["procMount"]?.description).toContain("requires the ProcMountType feature");
});
