/** Tests the responses that a client gets when the API server restarts, is slow, or can't call a webhook. */
import { expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { Session } from "@/cluster/session/session";

const session = new Session({ kit: readClusterBundle(), drain, nodes: 1, addons: [] });
const { sim, roundTrip } = session.live;
const run = (...lines: string[]) => session.play(lines);

/** Registers a webhook for new Secrets, in place of the previous one. */
async function register(clientConfig: object, failurePolicy = "Fail"): Promise<string> {
  const rule = { apiGroups: [""], apiVersions: ["v1"], resources: ["secrets"] };
  const webhook = {
    name: "hook.example.com",
    clientConfig,
    failurePolicy,
    sideEffects: "None",
    admissionReviewVersions: ["v1"],
    rules: [{ ...rule, operations: ["CREATE"] }],
  };
  const configuration = {
    apiVersion: "admissionregistration.k8s.io/v1",
    kind: "MutatingWebhookConfiguration",
    metadata: { name: "hook" },
    webhooks: [webhook],
  };
  session.shell.files.set("hook.json", JSON.stringify(configuration));
  return run("kubectl apply -f hook.json", "sleep 1");
}

it("ends a watch from before a restart with an ERROR event", async () => {
  await run("kubectl create configmap a", "fault kill apiserver", "sleep 8");
  const url = "/api/v1/configmaps?watch=1&resourceVersion=1";
  const { status, body } = await sim.drive(() => roundTrip({ method: "GET", url, headers: {} }));
  expect(status).toBe(200);
  if (typeof body === "string") throw new Error(body);
  expect(JSON.parse((await sim.drive(() => body.read())) ?? "")).toMatchObject({
    type: "ERROR",
    object: { kind: "Status", apiVersion: "v1", code: 410, reason: "Expired" },
  });
  expect(await sim.drive(() => body.read())).toBeUndefined();
});

it("says that a webhook's URL can't be reached, and then follows its failurePolicy", async () => {
  const url = "https://hooks.example.com/check";
  expect(await register({ url })).toMatch(/Warning: webhooks\[0\].clientConfig.url: not simulated/);
  expect(await run("kubectl create secret generic a")).toMatch(
    /failed calling webhook "hook.example.com".*reaches no server outside/,
  );
  await register({ url }, "Ignore");
  expect(await run("kubectl create secret generic a")).toContain("secret/a created");
});

it("warns that a webhook with a ready endpoint was not called", async () => {
  await run("kubectl run hook --image=hook", "kubectl expose pod hook --port=443", "sleep 5");
  await register({ service: { namespace: "default", name: "hook" } });
  expect(await run("kubectl create secret generic b")).toMatch(
    /Warning: the webhook behind the Service default\/hook is not simulated.*\nsecret\/b created/,
  );
  // A controller's requests show their warnings to nobody.
  expect(await run("sleep 1", "kubectl events --for service/hook")).toMatch(
    /Warning +NotSimulated/,
  );
});

it("waits for a write for as long as the API server works on it", async () => {
  for (let i = 0; i < 12; i++) await run(`kubectl create configmap slow-${i} -n kube-public`);
  const delayEtcd = (max: number) =>
    sim.link("apiserver", "etcd", { delay: { kind: "uniform", min: max, max } });
  delayEtcd(400);
  const start = sim.now;
  const url = "/api/v1/namespaces/kube-public/configmaps";
  const { status } = await sim.drive(() => roundTrip({ method: "DELETE", url, headers: {} }));
  delayEtcd(1);
  expect(sim.now - start).toBeGreaterThan(8_000);
  expect(status).toBe(200);
});

it("says that a write without a response may have taken effect", async () => {
  await run("fault stop apiserver");
  const start = sim.now;
  expect(await run("kubectl create configmap lost")).toMatch(
    /Unable to connect to the server: no answer from apiserver.*may have taken effect/,
  );
  expect(sim.now - start).toBeLessThan(9_000);
});
