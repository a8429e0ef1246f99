/** Tests the shell, the editor and commands that need nodes, which tests/kubernetes cannot cover. */
import { beforeAll, describe, expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { RecordedSession, replay } from "@/cluster/session/recording";
import type { Input } from "@/lib/contract/recording";

const stage = { kit: readClusterBundle(), drain, nodes: 1 };
const lineup = { own: [], mistakes: [] };
const recorded = new RecordedSession(stage, { seed: 1, locale: "en", lineup }, {});
const { session } = recorded;

async function send(input: Input): Promise<string> {
  await recorded.apply(input);
  await session.tick(0);
  const printed = session.takeOutput().filter(({ kind }) => kind !== "command");
  return printed.map(({ text }) => text).join("");
}

const run = (line: string) => send({ type: "run", lines: [line], isFast: false });

beforeAll(() => session.tick(0));

describe("kubectl edit", () => {
  const save = (from: string, to: string) =>
    send({ type: "edit", text: session.shell.draft?.text.replace(from, to) });

  it("stays open until the text is accepted, and is replayed", async () => {
    await run("kubectl create configmap menu --from-literal=soup=miso && kubectl edit cm menu");
    expect(session.shell.draft?.text).not.toContain("managedFields");
    await save("name: menu", "name: other");
    expect(session.shell.draft?.problem).toContain("name was changed");
    await save("name: other", "name: menu\n  labels: {a: b c}");
    expect(session.shell.draft?.problem).toContain('The ConfigMap "menu" is invalid');
    expect(await save("b c", "edited")).toBe("configmap/menu edited\n");
    expect(session.shell.draft).toBeUndefined();

    const again = await replay(stage, JSON.parse(JSON.stringify(recorded.recording)), {});
    expect(await again.play(["kubectl get cm -l a=edited -o name"])).toContain("configmap/menu");
  });

  it.each(["edit", "interrupt"] as const)("keeps a refused text for replace (%s)", async (type) => {
    await run(`kubectl run ${type} --image=busybox -- sleep 100; kubectl edit pod ${type}`);
    await save('"100"', '"200"');
    const [path] = /\/tmp\/kubectl-edit-\d+\.yaml/.exec(session.shell.draft!.problem!) ?? [];
    const ending = `A copy of your changes has been stored to "${path}"\nerror: Edit cancelled, no valid changes were saved.\n`;
    expect((await send({ type })).endsWith(ending)).toBe(type === "edit");

    expect(await session.play([`kubectl replace --force -f ${path}`])).toContain("replaced");
    expect(await run(`kubectl get pod ${type} -o jsonpath={..args}`)).toContain("200");
    await session.play([`kubectl delete -f ${path}; rm ${path}`]);
    expect(await run("ls /tmp")).toBe("");
  });

  it("fails when it is cancelled after a refusal", async () => {
    await run("kubectl edit node n1; echo exit $?; rm /tmp/kubectl-edit-*");
    await save("kind: Node", "kind: Other");
    expect(await send({ type: "edit" })).toContain("exit 1");
  });

  it("changes nothing when it is cancelled or interrupted", async () => {
    await run("kubectl edit node n1");
    expect(await send({ type: "edit" })).toBe("Edit cancelled, no changes made.\n");
    await run("kubectl edit node n1; echo never");
    expect(await send({ type: "interrupt" })).toBe("");
    expect([session.shell.draft, session.isBusy]).toEqual([undefined, false]);
  });
});

it.each([
  ["events --for node/n1 -A", 0, "is not simulated"],
  ["events --types=Foo", 0, "valid --types are Normal or Warning"],
  ["label node n1 'a=b c'", 0, "invalid label value"],
])("kubectl %s sends %i requests", async (command, count, error) => {
  const output = await run(`kubectl ${command} -v=6`);
  expect(output).toContain(error);
  expect(output.match(/ milliseconds$/gm) ?? []).toHaveLength(count);
});

describe("yq", () => {
  it.each([
    [".grace = 600", "mode: 0600\ncpu: [2.0, 2]\nnone: ~\ngrace: 600\n"],
    [".cpu | length", "2\n"],
    [".mode, .none, .missing, .mode + 0, .cpu[-1]", "0600\n~\nnull\n600\n2\n"],
    [".mode = 600 | .mode", "600\n"],
    [".a = .mode | .b = 0644 | (.a, .b)", "0600\n0644\n"],
    ['.mode as $m | {"a": [$m, 600]} | .a[]', "0600\n600\n"],
    ["del(.cpu[0]) | .cpu[]", "2\n"],
    [".cpu + [2] | reverse | .[]", "2\n2\n2.0\n"],
    ["with_entries(.) | .mode", "0600\n"],
  ])("keeps a spelling only for the value that had it: %s", async (expression, expected) => {
    const input = String.raw`mode: 0600\ncpu: [2.0, 2]\nnone: ~\n`;
    expect(await run(`printf '${input}' | yq '${expression}'`)).toBe(expected);
  });
});

describe("kubectl -o go-template", () => {
  const print = (template: string) =>
    run(
      `kubectl create secret generic s --from-literal=a=x --from-literal=b=é --dry-run=client -o go-template='${template}{{"\\n"}}'`,
    );

  it.each([
    ["{{range $k, $v := .data}}{{$k}}={{$v | base64decode}} {{end}}", "a=x b=é \n"],
    ['{{.spec.a.b}} {{exists . "data" "a"}} {{slice .kind 1 3}}', "<no value> true ec\n"],
    ["{{.kind | b64dec}}", expect.stringContaining('output:1: function "b64dec" not defined')],
    ["{{base64decode .kind}}", expect.stringContaining("illegal base64 data at input byte 4")],
    ['{{define "a"}}{{template "a"}}{{end}}{{template "a"}}', expect.stringContaining("depth")],
    ["{{range 9999}}{{range 9999}}{{end}}{{end}}", expect.stringContaining("more computation")],
    ['{{if printf "%0-99999999d" 1}}{{end}}', expect.stringContaining("more computation")],
    ['{{if printf (printf "%%%020000d" 0)}}{{end}}', expect.stringContaining("more computation")],
    [
      '{{$s := "a"}}{{range 99}}{{$s = print $s $s}}{{end}}',
      expect.stringContaining("more computation"),
    ],
  ])("%s", async (template, expected) => expect(await print(template)).toEqual(expected));
});

it("replaces an immutable object with --force", async () => {
  const replace = (value: string, flags: string) =>
    run(
      `echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: fixed, resourceVersion: "1"}, immutable: true, data: {a: ${value}}}' | kubectl replace -f - ${flags}`,
    );
  expect(await replace("old", "--force")).toBe("configmap/fixed replaced\n");
  expect(await replace("new", "--force --dry-run=server")).toContain("can not be used");
  expect(await replace("new", "--force")).toBe(
    'configmap "fixed" deleted from default namespace\nconfigmap/fixed replaced\n',
  );
  expect(await run("kubectl get cm fixed --template='{{println .data.a}}'")).toBe("new\n");
});

it.each([
  [
    "curl --resolve a.test:80:x a.test",
    "curl: (49) Could not parse CURLOPT_RESOLVE entry 'a.test:80:x'\n",
  ],
  ["curl --resolve a.test:81:10.96.0.1 a.test", expect.stringContaining("(6) Could not resolve")],
  ["curl --resolve a.test:443:10.96.0.1 https://a.test", expect.stringContaining("the API server")],
  ["echo a && echo b || echo c; echo d;", "a\nb\nd\n"],
  [
    "kubectl get node n9 && echo a || echo b",
    'Error from server (NotFound): nodes "n9" not found\nb\n',
  ],
  ["kubectl auth can-i get pods --as=bob || echo denied", "no\ndenied\n"],
  ["echo a | grep b && echo found; echo a | grep b | wc -l && echo counted", "0\ncounted\n"],
  ["kubectl get jobs | wc -l", "No resources found in default namespace.\n0\n"],
  ["echo kept > f; cat missing > f || cat f", expect.stringMatching(/\nkept\n$/)],
  ["echo a &&", "bash: syntax error: unexpected end of file\n"],
  ["echo a; echo $(ls", "bash: syntax error: unexpected end of file\n"],
  [`echo b > b && echo $(echo "a  $(cat b)")c "$(echo 'd  )')" '$(e)'`, "a bc d  ) $(e)\n"],
  ["kubectl get node n9 2>/dev/null || echo $?", "1\n"],
  [
    "kubectl create cm c --from-literal=a=#1 --from-literal=b=x#2 -o jsonpath='{.data}'",
    '{"a":"#1","b":"x#2"}\n',
  ],
  [
    "kubectl apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: $USER}\nEOF",
    "configmap/root created\n",
  ],
  ["seq 2 | while read n; do kubectl get node n1 -o name; done", "node/n1\nnode/n1\n"],
  [
    "curl -s nowhere 2>/dev/null || echo $?; curl -so /dev/null -w '%{http_code}\\n' nowhere",
    "6\n000\n",
  ],
  ["N=1; echo again", "again\n"],
  ["!! $N", "N=1; echo again $N\nagain 1\n"],
  [`echo ${"a".repeat(60)}! | grep -E '^(a+)+$' || echo no`, "no\n"],
  ["awk 'BEGIN { while (1); }'", expect.stringContaining("more computation")],
  ["jq -n 'def f: f; f'", expect.stringContaining("recursion this deep")],
  ["kubectl diff -f missing.yaml 2>/dev/null; echo $?", "2\n"],
  ["kubectl apply -f https://example.com/a.yaml", expect.stringContaining("can't download")],
  [
    "kubectl create secret generic s --from-literal=k=你好 --dry-run=client -o yaml | kubectl apply -f - && kubectl get secret s -o jsonpath={.data.k} | base64 -d",
    "secret/s created\n你好\n",
  ],
])("runs %s", async (line, output) => {
  expect(await run(line)).toEqual(output);
});

it.each([
  ["kind:\u00a0Pod\napiVersion: v1", "Line 1 has a no-break"],
  ["apiVersion: v1\nkind：Pod", "Line 2 has a full-width colon"],
  ["```yaml\nkind: Pod\n```", "Line 1 is a Markdown code fence"],
])("names the cause when %j can't be parsed", async (text, advice) => {
  await send({ type: "save", files: { "pasted.yaml": text } });
  expect(await run("kubectl apply -f pasted.yaml")).toContain(advice);
});

it.each([
  ["kubectl get cm -w | grep late | awk '{print $1}' | sed s/l/L/", "Late\n"],
  ["while true; do :; done", ""],
  ["while :; do kubectl get cm late -o name 2>/dev/null; sleep 1; done | uniq", "configmap/late\n"],
])("lets time pass during %s, until Ctrl+C", async (line, output) => {
  await run("kubectl delete cm late --ignore-not-found");
  await run(line);
  const early = await send({ type: "aside", line: "kubectl create cm late > /dev/null" });
  await session.tick(3_000);
  expect(
    early +
      session
        .takeOutput()
        .map(({ text }) => text)
        .join(""),
  ).toBe(output);
  expect(session.isBusy).toBe(true);
  await send({ type: "interrupt" });
  expect(session.isBusy).toBe(false);
});

it("uses the namespace of the current context", async () => {
  await run("kubectl config set-context --current --namespace=kube-public");
  await run("kubectl create secret generic here");
  expect(await run("kubectl get secrets -n kube-public -o name")).toBe("secret/here\n");
  expect(session.shell.complete("ls && kubectl get secret ")).toEqual(["here"]);
  await run("kubectl config set-context --current --namespace=default");
  expect(await run("kubectl config get-contexts")).toMatch(/^\* .* default$/m);
});

it("rolls out, measures, describes and drains a DaemonSet", async () => {
  const labels = { app: "agent" };
  const template = {
    metadata: { labels },
    spec: { containers: [{ name: "agent", image: "agent:1" }] },
  };
  const spec = { selector: { matchLabels: labels }, template };
  const set = { apiVersion: "apps/v1", kind: "DaemonSet", metadata: { name: "agent" }, spec };
  const play = (line: string) => session.play([line]);
  await play(`echo '${JSON.stringify(set)}' | kubectl apply -f -`);
  expect(await play("kubectl rollout status ds/agent")).toContain(
    '"agent" successfully rolled out',
  );
  await play("kubectl set image ds/agent agent=agent:2 && kubectl rollout status ds/agent");
  await play("kubectl rollout undo ds/agent && kubectl rollout status ds/agent && sleep 30");
  expect(await play("kubectl describe ds ag")).toMatch(/1 Running \/ 0 Waiting[^]*Image: +agent:1/);
  expect(await play("kubectl top pods")).toMatch(/^agent-\w+ +\d+m +\d+Mi$/m);
  expect(await play("kubectl top nodes")).toMatch(/^n1 +\d+m +\d+% +\d+Mi +\d+%$/m);
  expect(await play("kubectl drain n1")).toContain("cannot delete DaemonSet-managed Pods");
  expect(await play("kubectl drain n1 --ignore-daemonsets")).toMatch(
    /ignoring DaemonSet[^]*drained/,
  );
});

it("lists only a Deployment's own revisions", async () => {
  await session.play([
    "kubectl create deployment shop --image=shop:1 --replicas=0",
    "kubectl create deployment blog --image=blog:1 --replicas=0 && sleep 2",
    "kubectl set image deploy/blog blog=blog:2 && sleep 2",
  ]);
  const revisions = async (name: string) =>
    (await session.play([`kubectl rollout history deploy/${name}`])).match(/^\d+/gm);
  expect(await revisions("shop")).toEqual(["1"]);
  expect(await revisions("blog")).toEqual(["1", "2"]);
});

it("has an event for a container's start, and one for its end", async () => {
  const reasons = async () => {
    const events = await session.play(["kubectl events --for pod/brief"]);
    return events.match(/(?<=Normal +)(Started|Killing)/g);
  };
  await session.play(["kubectl uncordon n1", "kubectl run brief --image=web && sleep 10"]);
  expect(await reasons()).toEqual(["Started"]);
  await session.play(["kubectl delete pod brief && sleep 2"]);
  expect(await reasons()).toEqual(["Started", "Killing"]);
});

it("adds up a node's requests and limits", async () => {
  const resources = '{"requests":{"cpu":"250m"},"limits":{"memory":"1Gi"}}';
  const overrides = `{"spec":{"containers":[{"name":"a","image":"web","resources":${resources}}]}}`;
  await session.play([
    `for name in one two; do kubectl run $name --image=web --overrides='${overrides}'; done; sleep 3`,
  ]);
  expect(await session.play(["kubectl describe node n1 | grep -A4 ^Allocated"])).toMatch(
    /cpu +500m \(12%\) +0 \(0%\)\n +memory +2Gi \(12%\) +2Gi \(12%\)/,
  );
});

it("shows only changes with --watch-only, until the --request-timeout", async () => {
  const watched = await session.play([
    "(sleep 1; kubectl label pod two a=b > /dev/null) & kubectl get pods --watch-only -o name --request-timeout=3s",
  ]);
  expect(watched.match(/^pod\/.*/gm)).toEqual(["pod/two"]);
});

it.each(["kubectl\u3000get pods", "kubectl get\u00a0pods"])(
  "names the space in %j",
  async (line) => {
    expect(await run(line)).toContain("no-break or full-width space");
  },
);
