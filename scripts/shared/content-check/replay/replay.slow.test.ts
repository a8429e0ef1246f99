import { expect, test } from "vitest";
import { parseMdxText } from "@/lib/content/document/lesson-document";
import { predictionScripts, replayedCommands } from "@/lib/content/document/replayed-commands";
import { readClusterBundle } from "../../cluster/built";
import { matchesOutput } from "./output";
import { replay } from "./replay";
import { simulatedTerminal } from "./simulated-terminal";

test.each([
  ["web-7c56b9d8f4-x2k9z  1/1  Running  5s", "web-6d4cf56db6-bb7qp 1/1 Running 2m3s", true],
  ["web  1/1  Running", "web  0/1  Running", false],
  ["a\n...\nd", "a\nb\nc\nd", true],
  ["a\n...\nd", "a\nd", true],
  ["a\n...\nd", "a\nd\ne", false],
  ["a", "a\nb", false],
  ["a\nb", "a", false],
  ["Error: ... (x)", "Error: it broke (x)", true],
  ["a.c", "abc", false],
  ["", "a", false],
])("the shown output %j and the actual output %j match: %s", (shown, actual, matches) => {
  expect(matchesOutput(shown, actual)).toBe(matches);
});

const lesson = `
~~~yaml title="settings.yaml"
apiVersion: v1
kind: ConfigMap
metadata: { name: settings }
~~~

~~~console replay="both"
$ kubectl apply -f settings.yaml
configmap/settings created
$ kubectl create deployment web \\
    --image=nginx
deployment.apps/web created
~~~

~~~console replay="real"
$ kubectl version
~~~

~~~console replay="simulated"
$ kubectl get pods
NAME                   READY   STATUS    RESTARTS   AGE
web-7c56b9d8f4-x2k9z   1/1     Running   0          5s
$ kubectl delete -f settings.yaml
secret "settings" deleted
~~~
`;

test("a replay uses the lesson's files, waits for controllers, and reports stale output at its line", async () => {
  const commands = replayedCommands(parseMdxText("en.mdx", lesson).document!, "simulated");
  const issues = await replay("en.mdx", commands, await simulatedTerminal(readClusterBundle()));
  expect(issues).toMatchObject([
    {
      code: "output-differs",
      line: 24,
      message: expect.stringContaining('configmap "settings" deleted'),
    },
  ]);
});

test("a command that outlasts the time limit fails, although the next output would prove the prediction", async () => {
  const text = `<Predict id="p" kind="number" answer="0">

How many pods are there after six minutes?

~~~console
$ sleep 6m
$ kubectl get pods -o name | wc -l
0
~~~

</Predict>`;
  const [script] = predictionScripts(parseMdxText("en.mdx", text).document!);
  const issues = await replay(
    "en.mdx",
    script!.commands,
    await simulatedTerminal(readClusterBundle()),
  );
  expect(issues).toMatchObject([
    {
      code: "prediction-unproven",
      line: 6,
      message: expect.stringMatching(/did not finish within 5 minutes.*\n\$ sleep 6m$/),
    },
  ]);
});

test("a transcript that proves nothing may show a command that has to be interrupted", async () => {
  const text = `~~~console replay="simulated"
$ echo waiting && sleep 1h
waiting
...
$ echo next
stale
~~~`;
  const commands = replayedCommands(parseMdxText("en.mdx", text).document!, "simulated");
  const issues = await replay("en.mdx", commands, await simulatedTerminal(readClusterBundle()));
  expect(issues).toMatchObject([{ code: "output-differs", line: 5 }]);
});
