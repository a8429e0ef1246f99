/** Generated JSONPath templates get the same output or error from us and from real kubectl. */
// @isolated: a process that other tests have made large is slow to start kubectl.
import { spawnSync } from "node:child_process";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { printJsonPath } from "@/cluster/tools/kubectl/jsonpath/print";
import { toJson } from "@/cluster/tools/kubectl/output";
import { kubectlProgram } from "@/scripts/shared/control-plane/api-server";
import { kubectlSkipReason } from "@/scripts/shared/control-plane/version";

const object = {
  apiVersion: "example.com/v1",
  kind: "Shop",
  metadata: { name: "shop", labels: { "app.io/name": "a<b" } },
  pods: [
    { name: "n1", port: 80, load: 0.5, ready: true, ports: [1, 2, 3], owner: { name: "web" } },
    { name: "n2", port: 443, load: 1.5, ready: false, ports: [], note: null },
    { name: "http", port: 8080, ports: [4] },
  ],
  none: [],
};

const oneOf = (text: string) => fc.constantFrom(...text.split(" "));
const concat = (...parts: (string | fc.Arbitrary<string>)[]) =>
  fc
    .tuple(...parts.map((part) => (typeof part === "string" ? fc.constant(part) : part)))
    .map((texts) => texts.join(""));

const field = oneOf(".name .port .load .ready .ports .owner .owner.name .note .missing");
const subscript = oneOf(
  `[*] [*] [0] [1] [-1] [3] [-4] [0:2] [1:] [:-1] [2:1] [0:4] [0:3:2] [::2] [::0] [1:1] [0,2] [] [-] [x] ["name"] ['name'] ['name','port'] [0`,
);
const comparison = concat(
  "@",
  field,
  oneOf("== == == != < <= > >= = =~"),
  oneOf(`"n1" 'n2' "a)b" http 80 443 -1 0.5 1.0 true @.port "80" /n/`),
);
const filter = concat(
  "[?(",
  fc.oneof(
    { arbitrary: comparison, weight: 5 },
    concat("@", field),
    concat("@.ports", subscript),
    concat(comparison, oneOf("&& ||"), comparison),
  ),
  ")]",
);
// A wildcard or a descent is never applied to a map of several keys, whose order in Go is random.
const list = concat(
  oneOf(".pods .pods .pods $.pods .none ..pods .kind"),
  fc.oneof(subscript, filter),
);
const path = fc.oneof(
  concat(list, field),
  concat(list, ".ports", subscript),
  list,
  oneOf(
    String.raw`. @.kind kind .metadata.labels.* .metadata.labels.app\.io/name .metadata.labels['app.io/name'] .metadata.labels['app\.io/name'] .pods.*.name .kind.* ..port ....port .kind,.kind 7 1.50 - true "a\tb" 'a\'b' "\q" "a end .kind|x (.kind)`,
  ),
);
const template = fc.oneof(
  { arbitrary: concat("{", path, "}"), weight: 4 },
  concat("a {", path, "}:{", path, oneOf("} } } }} x")),
  concat("{range ", list, "}{", oneOf("$ @ @"), field, '}{"\\n"}', oneOf("{end} {end} {end}. .")),
  concat("{range ", list, "}[{range .ports", subscript, "}{@},{end}]{end}"),
);

function askKubectl(output: string) {
  const args = ["patch", "--local", "-f", "-", "--type=merge", "-p", "{}", "-o", output];
  const env = {
    NODE_ENV: "test",
    PATH: process.env.PATH,
    KUBECONFIG: "/dev/null",
    GOGC: "off",
  } as const;
  const { status, stdout, stderr } = spawnSync(kubectlProgram, args, {
    input: JSON.stringify(object),
    encoding: "utf8",
    env,
  });
  return status === 0 ? stdout : stderr.trimEnd();
}

function askOurs(text: string, asJson: boolean) {
  try {
    return printJsonPath(text, JSON.parse(toJson(object)), asJson);
  } catch (error) {
    return `error: ${(error as Error).message}`.trimEnd();
  }
}

const skipNote = kubectlSkipReason ? `: skipped, ${kubectlSkipReason}` : "";

it.skipIf(kubectlSkipReason)(
  `agrees with kubectl on generated templates${skipNote}`,
  async () => {
    const seed = Number(process.env.WALK_SEED ?? 1);
    const templates = new Set(await fc.sample(template, { seed, numRuns: 400 }));

    const joinable: string[] = [];
    [...templates].forEach((text, index) => {
      const asJson = index % 10 === 0;
      const ours = askOurs(text, asJson);
      if (asJson || ours.startsWith("error: ") || /range|end/.test(text)) {
        const real = askKubectl(`${asJson ? "jsonpath-as-json" : "jsonpath"}=${text}`);
        expect.soft(ours, text).toBe(real);
      } else {
        joinable.push(text);
      }
    });

    // Without an error or a range, no template affects the next, so one command answers them all.
    const separator = "\n---\n";
    const answers = askKubectl(`jsonpath=${joinable.join(separator)}`).split(separator);
    expect(joinable.map((text) => [text, askOurs(text, false)])).toEqual(
      joinable.map((text, index) => [text, answers[index]]),
    );
  },
  300_000,
);
