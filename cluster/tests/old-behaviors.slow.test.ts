/** A new run answers as Kubernetes does, and a run that began in release 1.5 as it did there. */
import { describe, expect, it } from "vitest";
import { latestBehaviorVersion, oldBehaviorsOf } from "@/cluster/basics/old-behaviors";
import { Session } from "@/cluster/session/session";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";

const kit = readClusterBundle();
const requests = "-v=6 2>&1 | grep -c milliseconds";
const sharedNamespace = `--overrides='{"spec":{"shareProcessNamespace":true}}'`;

/** Each row has a line, and a pattern for its output in a new run and in an old one. */
const differences: [string, RegExp, RegExp][] = [
  ["kubectl events --types=Foo; echo exit $?", /exit 1/, /exit 0/],
  [`kubectl label node n1 'a=b c' ${requests}`, /^0$/m, /^2$/m],
  ["kubectl rollout undo deploy/web --to-revision=1 -v=6", /^(?![^]*PATCH)/, /PATCH/],
  ["kubectl describe deploy/web -v=6", /GET.*replicasets/, /^(?![^]*GET.*replicasets)/],
  ["kubectl describe node n1", /RenewTime:[^]*LastHeartbeatTime/, /^(?![^]*Lease)/],
  ["kubectl get node n1 -o jsonpath={.status.capacity}", /ephemeral-storage/, /^(?!.*ephemeral)/],
  [`kubectl get node n1 -o jsonpath="<{['metadata.name']}>"`, /<n1>/, /<>/],
  [`kubectl get nodes -o jsonpath='<{.items[1].kind}>'`, /index out of bounds/, /<>/],
  [
    `kubectl get nodes -o 'custom-columns=A:.a[?(@.b==1 || @.c)]'`,
    /unrecognized character/,
    /<none>/,
  ],
  [`kubectl wait node n1 --for='jsonpath={.metadata.name}="n1"' --timeout=1s`, /met/, /timed out/],
  [
    "kubectl expose deploy/web --port=80 && kubectl set selector svc web a=b,c==d -o jsonpath={.spec.selector}",
    /\{"a":"b","c":"d"\}/,
    /no command "set selector"/,
  ],
  [
    "kubectl create rolebinding b --role=r --user=ada && kubectl set subject rolebinding b --user=ada --serviceaccount=ci:bot -o jsonpath={.subjects[*].name}",
    /^ada bot$/m,
    /no command "set subject"/,
  ],
  ["kubectl version --client", /^Client Version: v[\d.]+\n$/, /--client/],
  ["kubectl version", /^Client Version.*\nServer Version/, /^Server Version/],
  [
    "ls zzz aaa burst.yaml; echo exit $?",
    /^ls: zzz: No such.*\nls: aaa: No such.*\nburst.yaml\nexit 2/,
    /^ls: aaa: No such.*\nexit 2/,
  ],
  ["kubectl logs -p once", /previous terminated container "once".* not found/, /^done$/m],
  ["kubectl events --for pod/once", /no effect here: shareProcessN/, /^(?![^]*no effect)/],
  [
    "kubectl run again --image=nginx",
    /^pod\/again created/,
    /^Warning.*It always starts, answers on/,
  ],
];

describe.each([latestBehaviorVersion, 3])("version %i", (version) => {
  const oldBehaviors = oldBehaviorsOf(version);
  const shape = { nodes: 1, addons: [], listRate: 1e9, warnsOfReplacements: true };
  const session = new Session({ kit, drain, oldBehaviors, ...shape });
  const run = async (line: string) => (await session.play([line])).replace(/^\$ .*\n/gm, "");

  it("starts its workloads", async () => {
    await run("kubectl create deployment web --image=nginx");
    await run(`kubectl run once --image=busybox --restart=Never ${sharedNamespace} -- echo done`);
    expect(await run("sleep 10; kubectl get pods")).toMatch(/Completed[^]*Running/);
  });

  it.each(differences)("answers %s", async (line, today, earlier) => {
    expect(await run(line)).toMatch(version === latestBehaviorVersion ? today : earlier);
  });
});
