import { beforeAll, describe, expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { Session } from "@/cluster/session/session";

const session = new Session({ kit: readClusterBundle(), drain, nodes: 2 });

/** The commands' output, without the commands themselves. */
const run = async (...lines: string[]) =>
  (await session.play(lines)).replace(/^\$ .*\n/gm, "").trim();
const sh = (pod: string, script: string) => run(`kubectl exec ${pod} -- sh -c '${script}'`);
const read = (object: string, path: string) => run(`kubectl get ${object} -o 'jsonpath={${path}}'`);

async function apply(...items: object[]): Promise<void> {
  session.shell.files.set("test.json", JSON.stringify({ apiVersion: "v1", kind: "List", items }));
  expect(await run("kubectl apply -f test.json")).not.toMatch(/error|invalid/i);
}

const object = (kind: string, name: string, rest: object) => ({
  apiVersion: /^(Ingress|NetworkPolicy)/.test(kind) ? "networking.k8s.io/v1" : "v1",
  kind,
  metadata: { name, labels: { app: name } },
  ...rest,
});
const pod = (name: string, container: object = {}, spec: object = {}) =>
  object("Pod", name, {
    spec: { containers: [{ name: "app", image: "busybox", ...container }], ...spec },
  });
const script = (text: string) => ({ command: ["sh", "-c", text] });
const service = (name: string, spec: object = {}) =>
  object("Service", name, {
    spec: { selector: { app: "web" }, ports: [{ port: 80, targetPort: 8080 }], ...spec },
  });
const path = (path: string, pathType: string, name: string) => ({
  path,
  pathType,
  backend: { service: { name, port: { number: 80 } } },
});
const hello = "Hello from web on n2 (web)";

beforeAll(async () => {
  await apply(
    object("ConfigMap", "settings", { data: { color: "red" } }),
    object("Secret", "login", { data: { password: "c2VzYW1l" } }),
    pod(
      "web",
      { image: "web", ports: [{ name: "http", containerPort: 8080 }] },
      { nodeName: "n2", hostname: "web-0", subdomain: "peers" },
    ),
    service("web"),
    service("peers", { clusterIP: "None" }),
    service("empty", { selector: { app: "nobody" } }),
    service("alias", { type: "ExternalName", externalName: "web.default.svc.cluster.local" }),
    service("public", {
      type: "LoadBalancer",
      externalTrafficPolicy: "Local",
      ports: [{ port: 80, targetPort: 8080, nodePort: 30080 }],
    }),
    object("Ingress", "shop", {
      spec: {
        rules: [
          {
            host: "shop.test",
            http: { paths: [path("/", "Exact", "empty"), path("/api", "Prefix", "web")] },
          },
        ],
      },
    }),
    object("Ingress", "lost", {
      spec: { ingressClassName: "none", defaultBackend: path("/", "Prefix", "web").backend },
    }),
    pod(
      "client",
      {
        command: ["sleep", "infinity"],
        envFrom: [{ configMapRef: { name: "settings" } }],
        env: [
          { name: "NODE", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } },
          { name: "BOTH", value: "$(color)@$(NODE)" },
        ],
        volumeMounts: [
          { name: "settings", mountPath: "/config" },
          { name: "settings", mountPath: "/etc/color", subPath: "color" },
          { name: "more", mountPath: "/more" },
        ],
      },
      {
        nodeName: "n1",
        volumes: [
          { name: "settings", configMap: { name: "settings" } },
          {
            name: "more",
            projected: {
              sources: [
                { secret: { name: "login" } },
                {
                  downwardAPI: {
                    items: [{ path: "labels", fieldRef: { fieldPath: "metadata.labels" } }],
                  },
                },
              ],
            },
          },
        ],
      },
    ),
    pod(
      "batch",
      {
        ...script("cat /scratch/note; exit 3"),
        volumeMounts: [{ name: "work", mountPath: "/scratch" }],
      },
      {
        restartPolicy: "Never",
        volumes: [{ name: "work", emptyDir: {} }],
        initContainers: [
          {
            name: "wait",
            image: "busybox",
            volumeMounts: [{ name: "work", mountPath: "/scratch" }],
            ...script("until wget -qO /scratch/note web; do sleep 1; done"),
          },
        ],
      },
    ),
    pod("server", { image: `redis@sha256:${"ab".repeat(32)}`, command: ["redis-server"] }),
    pod("no-env", { envFrom: [{ secretRef: { name: "late" } }] }),
    pod("no-volume", {}, { volumes: [{ name: "v", secret: { secretName: "late" } }] }),
    pod("probed", {
      ...script("touch /tmp/ready; sleep 1h"),
      readinessProbe: { exec: { command: ["cat", "/tmp/ready"] }, periodSeconds: 1 },
    }),
  );
  await run("sleep 20");
});

describe("a container", () => {
  it("runs its shell command, logs the output and exits with its code", async () => {
    expect(await run("kubectl logs batch -c app")).toBe(hello);
    expect(await read("pod batch", ".status.containerStatuses[0].state.terminated.exitCode")).toBe(
      "3",
    );
  });

  it("runs a server in place of a command that isn't simulated, also from an image pinned by digest", async () => {
    expect(await run("kubectl logs server")).toMatch(
      /"redis-server" is not a simulated command\n.*\nready/,
    );
  });

  it("keeps the log of its own image after the pod's image has changed", async () => {
    await run("kubectl run changed --image=nginx:1.26", "sleep 5");
    await run("kubectl set image pod/changed changed=hello-world:unknown", "sleep 15");
    expect(await run("kubectl logs changed --previous")).toContain(
      "starting nginx:1.26\nlistening on :80\nshutting down",
    );
    expect(await run("kubectl events --for pod/changed")).toMatch(/Killing .*definition changed/);
  });

  it("waits for a missing Secret, and starts once it exists", async () => {
    expect(await run("kubectl get pod no-env")).toContain("CreateContainerConfigError");
    expect(await run("kubectl describe pod no-volume")).toMatch(
      /FailedMount.*secret "late" not found/,
    );
    await run("kubectl create secret generic late", "sleep 15");
    expect(await read("pods no-env no-volume", ".items[*].status.phase")).toBe("Running Running");
  });

  it("is ready for as long as its exec probe succeeds", async () => {
    const isReady = () => read("pod probed", ".status.containerStatuses[0].ready");
    expect(await isReady()).toBe("true");
    await run("kubectl exec probed -- rm /tmp/ready", "sleep 5");
    expect(await isReady()).toBe("false");
  });

  it("sees a changed ConfigMap in its volume, but not in a subPath or its environment", async () => {
    const show = () => sh("client", "echo $BOTH $(cat /config/color) $(cat /etc/color)");
    expect(await show()).toBe("red@n1 red red");
    await run(`kubectl patch configmap settings -p '{"data":{"color":"blue"}}'`);
    expect(await show()).toBe("red@n1 blue red");
    expect(await sh("client", "cat /more/*")).toBe('app="client"sesame');
  });

  it("expands a Service's variables in its own variables and its command, unless links are off", async () => {
    const container = {
      env: [
        { name: "WEB_PORT", value: "$(WEB_SERVICE_PORT)" },
        { name: "COPY", value: "$(WEB_PORT)/$(WEB_PORT_80_TCP_PROTO)" },
      ],
      command: ["echo", "$(COPY)", "$(WEB_SERVICE_PORT)", "$$(COPY)", "$(KUBERNETES_SERVICE_PORT)"],
    };
    await apply(
      pod("linked", container, { restartPolicy: "Never" }),
      pod("unlinked", container, { restartPolicy: "Never", enableServiceLinks: false }),
    );
    expect(await run("sleep 5", "kubectl logs linked")).toBe("80/tcp 80 $(COPY) 443");
    expect(await run("kubectl logs unlinked")).toBe(
      "$(WEB_SERVICE_PORT)/$(WEB_PORT_80_TCP_PROTO) $(WEB_SERVICE_PORT) $(COPY) 443",
    );
  });

  it("has the token of its service account", async () => {
    expect(
      await sh(
        "client",
        "cd /var/run/secrets/kubernetes.io/serviceaccount; test -s token && cat namespace",
      ),
    ).toBe("default");
  });

  it("calls the API server as its service account", async () => {
    const token = "$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)";
    const url = "https://kubernetes/api/v1/namespaces/default/pods?labelSelector=app=web";
    const list = (filter: string) =>
      sh("client", `curl -sk -H "Authorization: Bearer ${token}" "${url}" | jq -r "${filter}"`);
    expect(await list(".message")).toContain(
      'User "system:serviceaccount:default:default" cannot list resource "pods"',
    );
    await run(
      "kubectl create rolebinding reader --clusterrole=view --serviceaccount=default:default",
      "sleep 1",
    );
    expect(await list(".items[].metadata.name")).toBe("web");
    expect(
      await sh("client", `curl -k -X DELETE -H "Authorization: Bearer ${token}" "${url}" 2>&1`),
    ).toContain("can only get and list");
    await run("kubectl delete rolebinding reader");
  });
});

describe("kubectl exec", () => {
  it("passes on input and the exit code", async () => {
    session.shell.files.set("input", "hostname; exit 7");
    expect(await run("cat input | kubectl exec -i web -- sh")).toBe(
      "web-0\ncommand terminated with exit code 7",
    );
  });

  it("needs the permission for pods/exec", async () => {
    await run(
      "kubectl create role reader --verb get --resource pods",
      "kubectl create rolebinding reader --role reader --user ann",
    );
    expect(await run("kubectl exec web --as ann -- env")).toContain(
      'cannot create resource "pods/exec"',
    );
  });
});

describe("the network", () => {
  it("resolves Services, the pods of a headless Service, and aliases", async () => {
    const clusterIP = await read("service web", ".spec.clusterIP");
    const podIP = await read("pod web", ".status.podIP");
    const lookUp = (name: string) => sh("client", `nslookup ${name} | tail -1`);
    expect(await lookUp("web.default")).toBe(`Address: ${clusterIP}`);
    expect(await lookUp("alias")).toBe(`Address: ${clusterIP}`);
    expect(await lookUp("peers")).toBe(`Address: ${podIP}`);
    expect(await lookUp("web-0.peers")).toBe(`Address: ${podIP}`);
    expect(await lookUp("web.kube-system")).toContain("NXDOMAIN");
    expect(await run("kubectl get endpoints web")).toContain(`${podIP}:8080`);
  });

  it("carries requests to a load balancer, and to a Local node port only where a pod is", async () => {
    expect(
      await run(`curl ${await read("service public", ".status.loadBalancer.ingress[0].ip")}`),
    ).toBe(hello);
    expect(await run("curl n2:30080")).toBe(hello);
    expect(await run("curl n1:30080")).toContain("timed out");
    expect(await run("curl n1:30081")).toContain("refused");
  });

  it("routes by an Ingress's host and path, unless its class is missing", async () => {
    const address = await read("ingress shop", ".status.loadBalancer.ingress[0].ip");
    expect(await run(`curl -H 'Host: shop.test' ${address}/api/cart`)).toBe(hello);
    expect(await run("curl shop.test/", "curl shop.test/apis", `curl ${address}/api`)).toBe(
      "503 Service Unavailable\n404 Not Found\n404 Not Found",
    );
    await apply(object("IngressClass", "none", { spec: { controller: "example.com/edge" } }));
    expect(await run("sleep 16", `curl ${address}`)).toBe(hello);
  });

  const client = { podSelector: { matchLabels: { app: "client" } } };
  const dns = {
    to: [{ namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "kube-system" } } }],
    ports: [{ protocol: "UDP", port: 53 }],
  };
  const out = (...egress: object[]) => ({ ...client, policyTypes: ["Egress"], egress });
  it.each<[string, object, exitCode: number]>([
    ["no ingress rule", {}, 28],
    [
      "the client's labels and a named port",
      { ingress: [{ from: [client], ports: [{ port: "http" }] }] },
      0,
    ],
    ["the Service's port in place of the pod's", { ingress: [{ ports: [{ port: 80 }] }] }, 28],
    ["another namespace", { ingress: [{ from: dns.to }] }, 28],
    ["a block with the client", { ingress: [{ from: [{ ipBlock: { cidr: "10.0.0.0/8" } }] }] }, 0],
    [
      "a block except the client",
      { ingress: [{ from: [{ ipBlock: { cidr: "10.0.0.0/8", except: ["10.128.1.0/24"] } }] }] },
      28,
    ],
    ["egress to pods but not to DNS", out({ to: [{ podSelector: {} }] }), 6],
    ["egress to DNS only", out(dns), 28],
    ["egress to DNS and a range of ports", out(dns, { ports: [{ port: 8000, endPort: 9000 }] }), 0],
  ])("enforces a NetworkPolicy with %s", async (_name, spec, exitCode) => {
    await apply(object("NetworkPolicy", "rule", { spec: { podSelector: {}, ...spec } }));
    const result = await sh("client", "curl -s -m 0.1 -o /dev/null web; echo $?");
    await run("kubectl delete networkpolicy rule");
    expect(result).toBe(String(exitCode));
  });

  it("lists a node's rules, and keeps them while the node is cut off", async () => {
    const ingress = [{ from: [client], ports: [{ port: "http" }] }];
    await apply(object("NetworkPolicy", "rule", { spec: { podSelector: {}, ingress } }));
    const address = await read("pod client", ".status.podIP");
    const rule = `ip saddr { ${address} } tcp dport 8080 accept comment "default/rule"`;
    await run("fault cut n2", "kubectl delete networkpolicy rule");
    expect(await run("ssh n2 nft list ruleset")).toContain(rule);
    expect(await run("fault heal", "ssh n2 nft list ruleset")).not.toContain("drop");
  });
});

describe("what isn't simulated", () => {
  const notices = (name: string) =>
    run(`kubectl get events --field-selector reason=NotSimulated,involvedObject.name=${name}`);
  const create = (manifest: object) => {
    session.shell.files.set("one.json", JSON.stringify(manifest));
    return run("kubectl create -f one.json", "sleep 5");
  };

  it("warns of a pod's hooks at once, and of its other ignored fields when it starts", async () => {
    const output = await create(
      pod("strict", {
        lifecycle: {
          postStart: { exec: { command: ["true"] } },
          preStop: { sleep: { seconds: 1 } },
        },
        ports: [{ containerPort: 80, hostPort: 8080 }],
        securityContext: { readOnlyRootFilesystem: true },
      }),
    );
    expect(output.match(/\w+ is not simulated/g)).toEqual(["postStart is not simulated"]);
    expect(await notices("strict")).toMatch(/Warning .*hostPort/);
    expect(await notices("web")).toContain("No resources found");
    expect(await sh("strict", "touch /tmp/a")).toContain("Read-only file system");
  });

  it("warns of an Ingress's controller annotations, resource backends and TLS", async () => {
    const annotations = { "nginx.ingress.kubernetes.io/rewrite-target": "/", owner: "shop" };
    const output = await create(
      object("Ingress", "secure", {
        metadata: { name: "secure", annotations },
        spec: { tls: [{}], defaultBackend: { resource: { kind: "Bucket", name: "files" } } },
      }),
    );
    expect(output.match(/(?<=Warning: )\S+ \S+/g)).toEqual([
      'annotation "nginx.ingress.kubernetes.io/rewrite-target"',
      "resource backends",
    ]);
    expect(await notices("secure")).toContain("spec.tls is ignored");
  });

  it("records an event for a command that a stand-in replaces", async () => {
    await create(pod("pi", { command: ["perl", "-wle", "print 3"] }));
    expect(await notices("pi")).toMatch(
      /Warning .*container app.*"perl" is not a simulated command/,
    );
  });

  it.each([
    ["wrong-tag", "nginx:no-such-tag", "Running"],
    ["other-registry", "registry.k8s.io/guestbook:v3", "Running"],
    ["other-owner", "somebody/guestbook:2.0", "Running"],
    ["catalog", "docker.io/library/guestbook:1.0", "Running"],
    ["advised", "hello-world:unknown", "Pending"],
  ])("makes up any image outside its catalog: %s", async (name, image, phase) => {
    await create(pod(name, { image }));
    expect(await read(`pod ${name}`, ".status.phase")).toBe(phase);
    expect(await run(`kubectl events --for pod/${name}`)).not.toContain("simulated");
  });

  it("says that there is no internet, but not of a missing Service", async () => {
    const names =
      "nothing nothing.default a.b.svc.cluster.local db-0.peers web.dev db-0.db.shop web.default.cluster";
    const inside = `for name in ${names}; do wget -q $name; done`;
    await create(pod("offline", script(`${inside}; wget -q http://info.example.org; sleep 1d`)));
    const outside = /\S+(?= is outside the cluster.*no internet)/g;
    expect((await run("kubectl logs offline")).match(outside)).toEqual(["info.example.org"]);
    expect((await notices("offline")).match(outside)).toEqual(["info.example.org"]);
    expect(await sh("offline", "curl -m 1 8.8.8.8")).toMatch(outside);
    expect(await run("curl example.org")).toMatch(outside);
  });

  it("says what a stand-in doesn't simulate, unless a script runs", async () => {
    await create(pod("bare", { image: "ubuntu" }));
    await create(pod("scripted", script("sleep 1d")));
    const notice = /stand-in.*any port.*never exits/;
    expect(await run("kubectl logs bare")).toMatch(notice);
    expect(await run("kubectl logs scripted; kubectl describe pod scripted")).not.toMatch(notice);
  });

  it.each([
    ["nginx", { image: "nginx:1.27" }, "80"],
    ["httpd", { image: "docker.io/library/httpd" }, "80"],
    ["unofficial", { image: "bitnami/nginx" }, "80\n8080"],
    [
      "configured",
      { image: "nginx", volumeMounts: [{ name: "conf", mountPath: "/etc/nginx/conf.d" }] },
      "80\n8080",
    ],
  ])("answers only on a web server's port, if that is known: %s", async (name, container, open) => {
    await create(pod(`port-${name}`, container, { volumes: [{ name: "conf", emptyDir: {} }] }));
    const scan =
      "for port in 80 8080; do curl -s localhost:$port >/dev/null && echo $port; done; true";
    expect(await sh(`port-${name}`, scan)).toBe(open);
  });

  it.each(["liveness", "startup"])("records a kill for a failed %s probe", async (type) => {
    const probe = { httpGet: { port: 81 }, periodSeconds: 2 };
    await create(pod(type, { image: "guestbook:1.0", [`${type}Probe`]: probe }));
    expect(await run("sleep 10", `kubectl events --for pod/${type}`)).toMatch(
      new RegExp(`Normal +Killing .*Container app failed ${type} probe, will be restarted`),
    );
    await run(`kubectl delete pod ${type}`);
  });

  it.each(["vi", "nano"])("says where to edit a file in place of %s", async (editor) => {
    expect(await run(`${editor} web.yaml; echo $?`)).toMatch(/Files tab.*\n127/);
  });

  it("refuses to resize a pod, and to proxy to a Service", async () => {
    expect(await run("kubectl patch pod web --subresource=resize -p {}")).toContain(
      "resize is not simulated",
    );
    expect(await run("kubectl get --raw /api/v1/namespaces/default/services/web/proxy")).toContain(
      "proxy is not available",
    );
  });

  it("refuses the tar command that kubectl cp sends", async () => {
    expect(await run("kubectl exec web -- tar cf - /etc")).toContain("kubectl cp is not available");
  });
});

describe("kubectl top", () => {
  it("shows each pod's share of the load that its Deployment declares", async () => {
    await run(
      "kubectl create deployment busy --image nginx --replicas 2",
      "kubectl annotate deployment busy load.reconcile/cpu=500m load.reconcile/memory=64Mi",
      "sleep 3",
    );
    expect((await run("kubectl top pods -l app=busy")).match(/250m +32Mi/g)).toHaveLength(2);
    expect(await run("kubectl top nodes")).toMatch(/^n\d +(250|500)m/m);
  });
});
