/** Tests the commands that connect the terminal to a container, and background jobs. */
import { beforeAll, describe, expect, it } from "vitest";
import { endOfInput, type Input } from "@/lib/contract/recording";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import type { Output } from "@/cluster/session/session";
import { RecordedSession } from "@/cluster/session/recording";

const stage = { kit: readClusterBundle(), drain, nodes: 1, addons: [] };
const opening = { seed: 1, locale: "en", lineup: { own: [], mistakes: [] } } as const;
const recorded = new RecordedSession(stage, opening, {});
const { session } = recorded;
const transcript: Output[] = [];

/** Returns the output up to the next prompt. @param waits false for a command that never ends */
async function send(input: Input, waits = true): Promise<string> {
  await recorded.apply(input);
  await session.tick(0);
  for (let seconds = 0; waits && session.isBusy && seconds < 90; seconds++)
    await session.tick(1_000);
  const output = session.takeOutput();
  transcript.push(...output);
  return output.map(({ kind, text }) => (kind === "command" ? "" : text)).join("");
}

const type = (...lines: string[]) => send({ type: "run", lines, isFast: false });
const start = (line: string) => send({ type: "run", lines: [line], isFast: false }, false);

beforeAll(async () => {
  await session.tick(0);
  await type(
    "kubectl run web --image=guestbook:1.0 --env=COLOR=blue",
    "kubectl expose pod web --port=80 --target-port=8080 && sleep 6",
  );
});

describe("kubectl exec -it", () => {
  it("passes lines to the container's shell until it exits", async () => {
    expect([await type("kubectl exec -it web -- sh"), session.prompt]).toEqual(["", "/ # "]);
    expect(await type("cd /tmp", "echo $COLOR")).toBe("/ # cd /tmp\n/tmp # echo $COLOR\nblue\n");
    expect([await type("echo 'a"), session.prompt]).toEqual(["/tmp # echo 'a\n", "> "]);
    expect(await type("b'")).toBe("> b'\na\nb\n");
    expect(await type("cat > note\nhello", endOfInput, "cat note")).toMatch(/cat note\nhello\n$/);
    expect(await type("exit 3\necho $? $USER")).toBe(
      "/tmp # exit 3\ncommand terminated with exit code 3\n3 root\n",
    );
    expect(session.prompt).toBeUndefined();
  });

  it("lets Ctrl+C end a command in the container, and Ctrl+D the shell", async () => {
    await type("kubectl exec -it web -- sh; echo left");
    await start("sleep 600");
    expect(session.isBusy).toBe(true);
    await send({ type: "interrupt" });
    expect(await type("echo $?")).toBe("/ # echo $?\n130\n");
    expect(await type(endOfInput)).toBe("/ # ^D\nleft\n");
  });

  it("returns to the terminal when the pod is deleted", async () => {
    await type("kubectl run brief --image=web && sleep 2 && kubectl exec -it brief -- sh");
    await send({ type: "aside", line: "kubectl delete pod brief --wait=false" });
    await session.tick(3_000);
    expect(session.prompt).toBeUndefined();
    expect(await type("echo $?")).toMatch(/exit code 137\n137\n$/);
  });
});

describe("kubectl run", () => {
  it("opens a shell in a new pod, and removes the pod afterward", async () => {
    await type("kubectl run tmp --rm -it --image=busybox");
    expect(await type("wget -qO- web")).toContain("Hello from web");
    expect(await type("exit")).toMatch(/Session ended.*\npod "tmp" deleted from default namespace/);
    expect(await type("sleep 2; kubectl get pods -o name")).toBe("pod/web\n");
  });

  it("prints the output of a short command, and ends with its exit code", async () => {
    const run = "kubectl run once --rm -i -q --restart=Never --image=busybox --";
    expect(await type(`${run} sh -c 'echo hi; exit 7'; echo $?; sleep 1`)).toBe(
      "hi\npod default/once terminated (Error)\n7\n",
    );
    expect(await type(`echo b a | ${run} tr ' ' -`)).toBe("b-a\n");
  });

  it("can be attached to later, and has the session in its log", async () => {
    await type("kubectl run kept -it --attach=false --image=alpine && sleep 2");
    await type("kubectl attach -itq kept", "echo again", "exit");
    expect(await type("sleep 3; kubectl logs kept -p")).toBe("/ # echo again\nagain\n/ # exit\n");
  });
});

describe("kubectl debug", () => {
  it("starts an ephemeral container in the pod's network", async () => {
    await type("kubectl debug -it web --image=busybox --target=web -c probe");
    expect(await type("curl localhost:8080", "exit")).toContain("Hello from web");
    expect(await type("sleep 2; kubectl describe pod web")).toMatch(
      /Ephemeral Containers:\n +probe:[^]*Terminated[^]*Conditions/,
    );
  });

  it("replaces a container's command in a copy of the pod", async () => {
    await type("kubectl debug web -it --copy-to=copy --container=web -- sh");
    expect(await type("echo $COLOR $HOSTNAME", "exit")).toContain("\nblue copy\n");
  });

  it("starts a pod on a node", async () => {
    expect(await type("kubectl debug node/n1 -it --image=ubuntu")).toMatch(
      /Creating debugging pod node-debugger-n1-\w{5} with container debugger on node n1/,
    );
    expect(await type("hostname", "exit")).toContain("hostname\nn1\n");
  });
});

describe("kubectl port-forward", () => {
  it("serves curl from a background job until that is killed", async () => {
    expect(await type("kubectl port-forward svc/web 8000:80 &", "curl localhost:8000")).toMatch(
      /^\[1\] \d+\nForwarding from 127.0.0.1:8000 -> 8080\n.*\nHandling connection for 8000\nHello from web/,
    );
    expect(await type("kubectl port-forward web 8000:8080")).toContain("address already in use");
    expect(await type("jobs", "kill %1", "curl localhost:8000")).toBe(
      [
        "[1]+  Running                 kubectl port-forward svc/web 8000:80 &",
        "[1]+  Terminated              kubectl port-forward svc/web 8000:80",
        "curl: (7) Failed to connect to localhost port 8000: Connection refused\n",
      ].join("\n"),
    );
  });

  it("ends when nothing listens in the pod", async () => {
    const output = await type(
      "kubectl port-forward web 81 &",
      "curl localhost:81; wait $!; echo $?",
    );
    expect(output).toContain("curl: (52) Empty reply from server");
    expect(output).toMatch(/lost connection to pod\n[^]*^1$/m);
  });

  it.each([
    ["svc/web 8080", "does not have a service port 8080"],
    ["web 8080 --as=nobody", "forbidden"],
  ])("refuses %s", async (args, message) => {
    expect(await type(`kubectl port-forward ${args}`)).toContain(message);
  });
});

it("keeps a background job running after Ctrl+C, without skipping its sleep", async () => {
  await type("(sleep 3; echo late) &");
  await start("sleep 1; kubectl get pods -w > /dev/null");
  expect(await send({ type: "interrupt" })).toBe("");
  expect(await type("wait")).toBe("late\n");
});

it("records each text of a file that a background job has read", async () => {
  await type("while :; do cat note 2>/dev/null; sleep 1; done &");
  for (const text of ["first\n", "second\n"]) {
    await send({ type: "save", files: { note: text } });
    await session.tick(1_500);
  }
  expect(await type("kill %1")).toContain("second");
});

it("prints the same when its recording is replayed", async () => {
  const again = new RecordedSession(stage, opening, {});
  await again.repeat(JSON.parse(JSON.stringify(recorded.recording)));
  expect(again.session.takeOutput()).toEqual(transcript);
});

it("refuses in an old recording what was refused when it was made", async () => {
  const old = new RecordedSession({ ...stage, nodes: 0 }, opening, {});
  const lines = [
    "kubectl exec -it web -- sh",
    "kubectl run a --rm -it --image=busybox",
    "kubectl port-forward web 80",
    "sleep 1 &",
    "kubectl get pods",
  ];
  await old.repeat({
    ...opening,
    inputs: [{ type: "run", lines, isFast: false, at: 0 }],
    end: 6_000,
  });
  expect(
    old.session.takeOutput().flatMap(({ kind, text }) => (kind === "command" ? [] : text)),
  ).toEqual(
    ["has no input", "was not available", "was not available", "not simulated", "No resources"].map(
      (text) => expect.stringContaining(text),
    ),
  );
});
