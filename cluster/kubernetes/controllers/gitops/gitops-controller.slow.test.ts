import { expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { Session } from "@/cluster/session/session";

const manifest = (kind: string, name: string, apiVersion = "v1"): string =>
  JSON.stringify({ apiVersion, kind, metadata: { name } });

it("reports a revision that it cannot sync, and prunes nothing until it can", async () => {
  const session = new Session({ kit: readClusterBundle(), drain, nodes: 1 });
  const output = async (command: string) => (await session.play([command])).replace(/^.*\n/, "");
  const commit = async (data: Record<string, string | null>) => {
    await session.play([`kubectl patch cm repository -p '${JSON.stringify({ data })}'`, "sleep 3"]);
    return output("kubectl get cm repository-status -o jsonpath={.data.result}");
  };
  const owned = () =>
    output("kubectl get svc,sa -l gitops.reconcile/app=default.repository -o name");
  await session.play(["kubectl apply -f repository.yaml", "sleep 3"]);

  expect(await commit({ "service.yaml": "a: [" })).toMatch(/^Failed: service.yaml: yaml: line/);
  expect(await commit({ "service.yaml": "a: b" })).toMatch(/^Failed: .*needs apiVersion/);
  expect(await commit({ "service.yaml": manifest("Widget", "a", "example.com/v1") })).toMatch(
    /^Failed: Widget.example.com\/default\/a: .*not found/,
  );
  expect(await commit({ "service.yaml": manifest("Namespace", "a") })).toMatch(
    /^Failed: Namespace\/\/a: .*forbidden: User "system:serviceaccount:default:gitops"/,
  );
  expect(await commit({ "service.yaml": manifest("Service", "hello/x") })).toMatch(/invalid/);
  const account = manifest("ServiceAccount", "a");
  expect(await commit({ "service.yaml": account, "again.yaml": account })).toMatch(/twice/);
  expect(await owned()).toBe("service/hello\n");

  expect(await commit({ "again.yaml": null })).toMatch(/^Synced/);
  expect(await owned()).toBe("serviceaccount/a\n");

  await session.play(["kubectl label cm repository gitops.reconcile/sync-"]);
  await commit({ "service.yaml": null });
  expect(await owned()).toBe("serviceaccount/a\n");
});
