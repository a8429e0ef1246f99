/** Choosing a connection opens no socket, so these tests contact none of the servers that they name. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { chooseConnection } from "./kubeconfig";
import { chooseNamespace } from "./ownership";

const folder = mkdtempSync(path.join(tmpdir(), "reconcile-kubeconfig-"));
afterAll(() => rmSync(folder, { recursive: true }));

function fileWith(text: string): string {
  const file = path.join(folder, "config");
  writeFileSync(file, text);
  return file;
}

function kubeconfigOf(clusters: Record<string, object>): string {
  const names = Object.keys(clusters);
  return fileWith(
    JSON.stringify({
      "current-context": names[0],
      clusters: names.map((name) => ({ name, cluster: clusters[name] })),
      users: [{ name: "me", user: {} }],
      contexts: names.map((name) => ({ name, context: { cluster: name, user: "me" } })),
    }),
  );
}

const local = { server: "https://127.0.0.1:6443" };
const remote = { server: "https://cluster.invalid" };

it("has no default kubeconfig", () => {
  expect(() => chooseConnection({ kubeconfig: undefined })).toThrow("There is no default");
});

it("ignores current-context", () => {
  const kubeconfig = kubeconfigOf({ one: local, two: local });
  expect(() => chooseConnection({ kubeconfig })).toThrow("Choose one with --context: one, two");
  expect(chooseConnection({ kubeconfig, context: "two" }).config.currentContext).toBe("two");
  expect(() => chooseConnection({ kubeconfig, context: "six" })).toThrow('no context "six"');
});

it.each(["https://127.0.0.1:6443", "https://localhost:6443", "https://[::1]:6443"])(
  "accepts %s without a flag",
  (server) => {
    const kubeconfig = kubeconfigOf({ kind: { server: `${server}/` } });
    expect(chooseConnection({ kubeconfig }).server).toBe(server);
  },
);

it.each([
  remote,
  { server: "https://192.0.2.1:8443" },
  { server: "https://127.0.0.1.invalid" },
  { server: "https://localhost@cluster.invalid" },
  { ...local, "proxy-url": "http://proxy.invalid" },
])("needs --allow-remote for %j", (cluster) => {
  const kubeconfig = kubeconfigOf({ work: cluster });
  expect(() => chooseConnection({ kubeconfig })).toThrow("--allow-remote work");
  expect(chooseConnection({ kubeconfig, allowRemote: "work" }).context).toBe("work");
});

it("allows only the context that the flag names", () => {
  const kubeconfig = kubeconfigOf({ work: remote, minikube: remote });
  expect(() => chooseConnection({ kubeconfig, context: "work", allowRemote: "minikube" })).toThrow(
    "--allow-remote work",
  );
});

it.each([
  ["", "it has no contexts"],
  ["kind: Pod", "it has no contexts"],
  ["clusters: [{ name: a }]", "is not a valid kubeconfig: clusters[0].cluster"],
  ["contexts: [{ name: a, context: { cluster: gone } }]", 'The context "a" in'],
])("explains the file %j", (text, expected) => {
  expect(() => chooseConnection({ kubeconfig: fileWith(text) })).toThrow(expected);
});

it("explains a missing file, and does not quote a damaged one", () => {
  expect(() => chooseConnection({ kubeconfig: path.join(folder, "none") })).toThrow("(ENOENT)");
  expect(() => chooseConnection({ kubeconfig: fileWith("token: hush\n  a: [") })).toThrow(
    /^(?![^]*hush).*is not a valid kubeconfig/,
  );
});

it.each(["default", "kube-system", "reconcile", "reconcile-run-", "reconcile-run-a/b"])(
  "refuses the namespace %s",
  (namespace) => {
    expect(() => chooseNamespace(namespace)).toThrow("The namespace must be reconcile-run");
  },
);
