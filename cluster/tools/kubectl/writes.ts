/** What the commands that change objects have in common: dry runs, field managers and output. */
import type { KubernetesObject } from "@reconcile/api";
import { threeWayPatch } from "@/labs/helm/solution/update";
import { patchSchemaOf } from "@/labs/world/patch/schema";
import { pathOf } from "./api";
import type { Invocation } from "./command";
import { printing, printObject } from "./output";
import { targetOf, type Target } from "./targets";

export const writing = `dry-run field-manager= ${printing}`;
export const strategicPatch = "application/strategic-merge-patch+json";
export const mergePatch = "application/merge-patch+json";
export const jsonPatch = "application/json-patch+json";

export function dryRunOf({ flag }: Invocation): "none" | "client" | "server" {
  const mode = (flag("dry-run") ?? "none").replace("true", "client").replace("false", "none");
  if (mode === "none" || mode === "client" || mode === "server") return mode;
  throw new Error(`Invalid dry-run value (${mode}). Must be "none", "server", or "client".`);
}

export const dryRunSuffix = (call: Invocation) =>
  ({ none: "", client: " (dry run)", server: " (server dry run)" })[dryRunOf(call)];

const validations = new Map(
  Object.entries({
    true: "Strict",
    strict: "Strict",
    warn: "Warn",
    false: "Ignore",
    ignore: "Ignore",
  }),
);

export function writeQuery(call: Invocation): Record<string, string | undefined> {
  const validate = call.flag("validate");
  if (validate !== undefined && !validations.has(validate)) {
    throw new Error(
      `invalid - validate option "${validate}"; must be one of: strict (or true), warn, ignore (or false)`,
    );
  }
  return {
    fieldManager: call.flag("field-manager"),
    fieldValidation: validations.get(validate ?? ""),
    // Unlike real kubectl, this one leaves even a client's dry run of a patch to the server.
    dryRun: dryRunOf(call) === "none" ? undefined : "All",
  };
}

/** Prints `deployment.apps/web created`, or the object in the format of `-o`. */
export function report(call: Invocation, { label, object }: Target, verb: string): void {
  if (call.flag("output") === "name") call.print(label);
  else if (call.has("output")) printObject(call, object);
  else call.print(`${label} ${verb}${dryRunSuffix(call)}`);
}

export async function create(call: Invocation, target: Target): Promise<Target> {
  if (dryRunOf(call) === "client") return target;
  const { resource, namespace, object: body } = target;
  const options = { body, query: writeQuery(call) };
  return targetOf(resource, await call.api.json("POST", pathOf(resource, namespace), options));
}

export async function patch(
  call: Invocation,
  target: Target,
  body: unknown,
  contentType = mergePatch,
): Promise<Target> {
  const options = { body, contentType, query: writeQuery(call) };
  return { ...target, object: await call.api.json("PATCH", target.path, options) };
}

/** The patch that gives `live` the fields of `wanted`, and removes those that only `previous` has. Undefined if there is nothing to change. */
export function patchBetween(previous: object, wanted: KubernetesObject, live: object) {
  const schema = patchSchemaOf(wanted.apiVersion ?? "", wanted.kind ?? "");
  const body = threeWayPatch(previous, wanted, live, schema);
  if (Object.keys(body).length === 0) return undefined;
  return { body, contentType: schema ? strategicPatch : mergePatch };
}

/** Patches an object into its edited copy. Resolves to undefined if they are equal. */
export async function patchTo(
  call: Invocation,
  target: Target,
  edited: KubernetesObject,
): Promise<Target | undefined> {
  const change = patchBetween(target.object, edited, target.object);
  return change && patch(call, target, change.body, change.contentType);
}

export const copyOf = <T>(value: T) => JSON.parse(JSON.stringify(value)) as T;
