/** Sends generated manifests as dry runs, and reads and writes what a real server said about them. */
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import pLimit from "p-limit";
import {
  applyJSONPatch,
  type HttpResponse,
  type KubernetesObject,
  type Status,
} from "@reconcile/api";
import { servedKinds } from "@/cluster/kubernetes/apiserver/registry/kinds";
import { prepare, type Player } from "../player";
import type { Area } from "../suite";
import { describeSample, generate, manifests, type Sample } from "./samples";

const namespace = "generated";
const file = path.join(import.meta.dirname, "verdicts.txt");

/** They are recorded and played along with one area of the cases. */
export const includesGenerated = (areas: readonly Area[]): boolean =>
  areas.some(({ name }) => name === "validation");

/** For a longer search, record and play with other values. */
const samples = () => generate(Number(process.env.SEED ?? 1), Number(process.env.SAMPLES ?? 400));

function collectionOf({ apiVersion, kind }: KubernetesObject): string {
  const { resource, namespaced } = servedKinds.find(
    ({ strategy }) => strategy.kind.kind === kind,
  )!.strategy;
  return `/${apiVersion === "v1" ? "api" : "apis"}/${apiVersion}${namespaced ? `/namespaces/${namespace}` : ""}/${resource.resource}`;
}

const send = (
  { roundTrip }: Player,
  method: string,
  url: string,
  body: unknown,
): Promise<HttpResponse> =>
  roundTrip({
    method,
    url,
    headers: {
      accept: "application/json",
      "content-type": method === "PATCH" ? "application/json-patch+json" : "application/json",
    },
    body: JSON.stringify(body),
  });

/** Stores the manifests, for the samples that update them. */
export async function storeManifests(player: Player): Promise<void> {
  await prepare(player, { namespace });
  for (const manifest of manifests) {
    const { status, body } = await send(player, "POST", collectionOf(manifest), manifest);
    if (status !== 201)
      throw new Error(`Can't create the ${manifest.kind} of manifests.yaml: ${String(body)}`);
  }
}

export function dryRun(player: Player, { manifest, verb, edits }: Sample): Promise<HttpResponse> {
  const { name } = manifest.metadata!;
  const url = collectionOf(manifest);
  if (verb === "update") return send(player, "PATCH", `${url}/${name}?dryRun=All`, edits);
  const renamed = { ...manifest, metadata: { ...manifest.metadata, name: `${name}-new` } };
  return send(player, "POST", `${url}?dryRun=All`, applyJSONPatch(renamed, edits));
}

function verdictOf({ status, body }: HttpResponse): string {
  if (status < 300) return "accepted";
  const { causes = [] } = (JSON.parse(String(body)) as Status).details ?? {};
  return [status, ...new Set(causes.map(({ field }) => field).sort())].join(" ");
}

/** A line for each sample: what it is, and whether it is accepted, or the status code and the invalid fields. */
export async function verdictsOf(player: Player): Promise<string[]> {
  await storeManifests(player);
  return pLimit(10).map(
    await samples(),
    async (sample) => `${describeSample(sample)} => ${verdictOf(await dryRun(player, sample))}`,
  );
}

export const recordedVerdicts = (): string[] => readFileSync(file, "utf8").trimEnd().split(/\r?\n/);

export async function recordVerdicts(player: Player): Promise<void> {
  writeFileSync(file, `${(await verdictsOf(player)).join("\n")}\n`);
}
