/**
 * Tests and authors' commands run the cluster with Node's built-ins, and students run it with the
 * sandbox's. The same commands must print the same in both, also through the cluster's libraries.
 */
import path from "node:path";
import vm from "node:vm";
import { build } from "esbuild";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { Session } from "@/cluster/session/session";
import { variantOf } from "@/lib/contract/mission-variant";
import { drain } from "@/lib/sim/testing/drain";
import { withoutOwnPrograms } from "@/scripts/build-tools/cluster/cluster-bundle";
import { root } from "@/scripts/launcher/root.mjs";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { playable } from "@/scripts/shared/missions/testing";
import shellCases from "@/tests/shell/cases.json";

interface Realm {
  readonly Session: typeof Session;
  readonly kit: ClusterBundle;
}

const node: Realm = { Session, kit: readClusterBundle() };
let sandbox: Realm;

beforeAll(async () => {
  // This zone is far from UTC, and changes for the summer.
  vi.stubEnv("TZ", "America/Los_Angeles");
  const contents = `
    export { Session } from "./cluster/session/session";
    export { replaceBuiltins } from "./lib/grader/harness/builtins";
    export { freezeRealm } from "./lib/grader/harness/freeze";
    export { reduceGlobals } from "./lib/grader/harness/globals";`;
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: root },
    bundle: true,
    write: false,
    globalName: "bundled",
    plugins: [withoutOwnPrograms],
    inject: [path.join(root, "lib/grader/harness/text-encoding.ts")],
  });
  const context = vm.createContext(vm.constants.DONT_CONTEXTIFY);
  const inSandbox = <T>(code: string) => vm.runInContext(`"use strict";${code}`, context) as T;
  const kit = inSandbox<JSON>("JSON").parse(JSON.stringify(node.kit)) as ClusterBundle;
  for (const module of Object.values(kit.table))
    Object.assign(module, { code: inSandbox(`(${String(module.code)})`) });
  const bundled = inSandbox<Pick<Realm, "Session">>(`(() => {
    ${outputFiles[0]?.text}
    bundled.reduceGlobals(globalThis);
    bundled.replaceBuiltins(globalThis);
    bundled.freezeRealm(globalThis, []);
    return bundled;
  })()`);
  sandbox = { Session: bundled.Session, kit };
});
afterAll(() => void vi.unstubAllEnvs());

/** The output, once it is known to be the same in both realms. */
async function play(lines: readonly string[]): Promise<string> {
  const playIn = ({ Session, kit }: Realm) =>
    new Session({ kit, drain, nodes: 2, addons: [], causes: false }).play(lines);
  const output = await playIn(node);
  expect(await playIn(sandbox)).toBe(output);
  return output;
}

it("runs the shell's commands alike", async () => {
  const output = await play([
    ...shellCases.map(({ line }) => line),
    "echo a > a; echo b > b; diff a b",
    `awk 'BEGIN { for (i = 1; i < 40; i++) printf "%.17g %.17g %.17g\\n", exp(i / 7), log(i / 7), 1.1 ^ i }'`,
    "jq -n 'range(40) | pow(1.1; .)'",
    "echo 'a: !!binary YQ==' | yq .a",
  ]);
  expect(output).toContain("1c1\n< a\n---\n> b\n");
});

it("runs kubectl and the machines' commands alike", async () => {
  const files = ["guestbook", "database", "ledger", "migration", "hpa", "backup-crd", "backup"];
  const kinds = "all,nodes,pv,pvc,leases,events,crds,backups";
  const output = await play([
    ...files.map((file) => `kubectl apply -f ${file}.yaml; sleep 1`),
    "kubectl create cronjob tick --image=hello-world --schedule='* 0 1 1 *'; sleep 70",
    "sed 's/replicas: 3/replicas: 4/' guestbook.yaml | kubectl diff -f -",
    ...["describe", "get -o wide", "get -o yaml"].map((verb) => `kubectl ${verb} ${kinds} -A`),
    "for n in 9 b 7 a 10 3 c 1; do kubectl create configmap m$((++i)) --from-literal=n=$n; done",
    "kubectl get configmaps --sort-by=.data.n -o jsonpath={..data.n}",
    "kubectl logs deploy/guestbook --timestamps; kubectl top pods; kubectl events",
    "ssh n1 'journalctl -u kubelet; systemctl status kubelet; crictl ps; nft list ruleset'",
  ]);
  expect(output).toMatch(/^ +Started: +Thu, 01 Jan 2026 00:00:\d\d \+0000$/m);
  expect(output).toContain("1 3 7 9 10 a b c");
  // The autoscaler has scaled the idle Deployment down.
  expect(output).toContain("-  replicas: 1\n+  replicas: 4\n");
});

const timeRules = [
  'timestamp("2026-03-08T02:30:00Z").getHours("UTC") == 2',
  'timestamp("2026-03-02T02:00:00Z").getHours("+08:00") == 10',
  'timestamp("2026-07-01T00:00:00Z").getDayOfYear() == 181',
];

it("applies a definition's rules about time alike, and warns of a named time zone", async () => {
  const rules = [...timeRules, 'timestamp(0).getHours("Asia/Shanghai") == 8'];
  const schema = { type: "object", "x-kubernetes-validations": rules.map((rule) => ({ rule })) };
  const definition = {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: "slots.example.com" },
    spec: {
      group: "example.com",
      scope: "Cluster",
      names: { plural: "slots", kind: "Slot" },
      versions: [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: schema } }],
    },
  };
  const slot = { apiVersion: "example.com/v1", kind: "Slot", metadata: { name: "ten" } };
  const output = await play(
    [definition, slot].map((one) => `echo '${JSON.stringify(one)}' | kubectl apply -f -; sleep 2`),
  );
  expect(output.match(/\[\d\]\.rule is ignored/g)).toEqual(["[3].rule is ignored"]);
  expect(output).toContain("slot.example.com/ten created");
});

it("evaluates a mission's expressions alike", async () => {
  const mission = variantOf((await playable("deploy")).mission, 1);
  for (const { Session, kit } of [node, sandbox]) {
    const session = new Session({ kit, drain, mission, causes: false });
    await session.tick(0);
    const evaluate = (source: string) => session.attempt?.expressions.evaluate(source);
    for (const source of [...timeRules, 'bytes("é").base64() == "w6k="'])
      expect(evaluate(source), source).toBe(true);
    expect(() => evaluate('timestamp(0).getHours("Asia/Shanghai")')).toThrow("not simulated");
    expect(() => evaluate('timestamp("March 2, 2026 10:00:00")')).toThrow("conversion error");
  }
});
