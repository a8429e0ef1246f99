/** deploy/kubernetes on a real API server. No pod runs there: it has no nodes. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { V1Deployment, V1Ingress, V1NetworkPolicy, V1PodSpec } from "@kubernetes/client-node";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { root } from "@/scripts/launcher/root.mjs";
import {
  type ApiServer,
  apiServerMissing,
  startApiServer,
} from "@/scripts/shared/control-plane/api-server";

const manifests = path.join(root, "deploy", "kubernetes");

describe.skipIf(apiServerMissing)(
  `a real API server${apiServerMissing ? `: skipped, ${apiServerMissing}` : ""}`,
  () => {
    let server: ApiServer;
    const kubectl = (args: string[], input?: string) => {
      const { status, stdout, stderr } = server.kubectl(["-n", "reconcile", ...args], input);
      // Pod Security and deprecations speak through warnings.
      if (status !== 0 || stderr !== "") throw new Error(stderr);
      return stdout;
    };
    const list = <T>(kind: string) =>
      (JSON.parse(kubectl(["get", kind, "-o=json"])) as { items: T[] }).items;
    const podSpecs = () =>
      new Map(
        list<V1Deployment>("deploy").map((each) => [
          each.metadata?.name,
          each.spec!.template.spec!,
        ]),
      );
    /** `enforce` judges only pods, and no controller is here to create them. */
    const admit = (specs: Iterable<V1PodSpec>) => {
      const pod = { apiVersion: "v1", kind: "Pod", metadata: { generateName: "pod-" } };
      const pods = [...specs].map((spec) => JSON.stringify({ ...pod, spec }));
      return kubectl(["create", "--dry-run=server", "-o=name", "-f", "-"], pods.join("\n"));
    };

    beforeAll(async () => {
      server = await startApiServer();
      kubectl(["apply", "-f", path.join(manifests, "namespace.yaml")]);
      kubectl(["create", "serviceaccount", "default"]);
      kubectl(["apply", "-k", manifests]);
    });
    afterAll(() => server?.stop());

    it("admits every pod at the restricted level, which it enforces", () => {
      const specs = podSpecs();
      expect(admit(specs.values()).match(/^pod\//gm)).toHaveLength(3);
      expect(() => admit([{ ...specs.get("web")!, securityContext: {} }])).toThrow(
        /forbidden: violates PodSecurity "restricted/,
      );
    });

    it("has an Ingress with a class, and lets pods reach any DNS server, PostgreSQL and PgBouncer", () => {
      expect(list<V1Ingress>("ingress")[0]?.spec?.ingressClassName).toBe("traefik");
      const policy = list<V1NetworkPolicy>("netpol").find(
        (each) => each.metadata?.name === "database-only",
      );
      const ports = policy?.spec?.egress?.flatMap((rule) => rule.ports?.map(({ port }) => port));
      expect(ports).toEqual([53, 53, 5353, 5353, 5432, 6432]);
      expect(policy?.spec?.egress?.filter((rule) => rule.to)).toEqual([]);
    });

    it("keeps backups on a persistent volume once that component is turned on", () => {
      const copy = mkdtempSync(path.join(tmpdir(), "reconcile-manifests-"));
      onTestFinished(() => rmSync(copy, { recursive: true }));
      cpSync(manifests, copy, { recursive: true });
      const file = path.join(copy, "kustomization.yaml");
      writeFileSync(file, readFileSync(file, "utf8").replace("# components:", "components:"));
      kubectl(["apply", "-k", copy]);

      const specs = podSpecs();
      admit(specs.values());
      for (const { containers, volumes } of [specs.get("web")!, specs.get("restore")!]) {
        const [{ envFrom, volumeMounts }] = containers as [(typeof containers)[0]];
        const settings = `configmap/${envFrom?.[0]?.configMapRef?.name}`;
        const folder = kubectl(["get", settings, "-o=jsonpath={.data.BACKUP_DIR}"]);
        const mount = volumeMounts?.find(({ mountPath }) => mountPath === folder);
        const claim = volumes?.find(({ name }) => name === mount?.name)?.persistentVolumeClaim;
        expect(kubectl(["get", `pvc/${claim?.claimName}`, "-o=name"])).toContain("backups");
      }
      // Graders run students' code, and a backup holds the site's keys.
      expect(specs.get("grader")?.volumes?.map(({ name }) => name)).toEqual(["tmp"]);
    });
  },
);
