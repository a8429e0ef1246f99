import path from "node:path";
import { parseArgs } from "node:util";
import { Refusal } from "../../shared/student/messages";
import type { KubeconfigChoice } from "../../shared/real-cluster/kubeconfig";
import { message } from "../../shared/real-cluster/messages";
import { defaultNamespace } from "../../shared/real-cluster/ownership";
import { isPartName, type PartName } from "../../shared/real-cluster/parts";

export interface RunArguments extends KubeconfigChoice {
  readonly action: PartName | "clean-up";
  readonly namespace: string;
  /** The controller's project, or else the current folder. */
  readonly folder: string;
  readonly parts: string | undefined;
  readonly printRbac: boolean;
  readonly skipTests: boolean;
}

const text = { type: "string" } as const;
const flag = { type: "boolean" } as const;
export const options = {
  kubeconfig: text,
  context: text,
  "allow-remote": text,
  namespace: text,
  parts: text,
  "print-rbac": flag,
  "skip-tests": flag,
  lang: text,
  help: { type: "boolean", short: "h" },
} as const;

/** The prefix keeps `--print-rbac | kubectl apply` from granting rights in a namespace such as `default`. */
const namespacePattern = new RegExp(`^${defaultNamespace}(-[a-z0-9-]{0,39}[a-z0-9])?$`);

export function readArguments(args: string[], cwd: string): RunArguments {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const [action = "", folder = "."] = positionals;
  const printRbac = values["print-rbac"] === true;
  if (!isPartName(action) && (action !== "clean-up" || printRbac))
    throw new Refusal(message("usage"));
  if (positionals.length > (action === "controller" ? 2 : 1)) throw new Refusal(message("usage"));
  const { namespace = defaultNamespace } = values;
  if (!namespacePattern.test(namespace)) throw new Refusal(message("badNamespace", { namespace }));
  return {
    action,
    namespace,
    folder: path.resolve(cwd, folder),
    parts: values.parts && path.resolve(cwd, values.parts),
    kubeconfig: values.kubeconfig && path.resolve(cwd, values.kubeconfig),
    context: values.context,
    allowRemote: values["allow-remote"],
    printRbac,
    skipTests: values["skip-tests"] === true,
  };
}
