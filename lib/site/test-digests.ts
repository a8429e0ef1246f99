import { hash } from "node:crypto";
import { projectRoot } from "@/lib/config/root";
import { diskFiles } from "@/lib/content/files/files";
import { readInstalled } from "@/lib/content/read/hidden-tests";
import type { LabManifest } from "@/lib/contract/lab";
import type { TestSources } from "@/lib/contract/test-sources";
import { findLab } from "./labs";

type Digests = ReadonlyMap<string, string>;

const digestsByLab = new WeakMap<LabManifest, Digests>();

/** A digest of each visible test's title and function, by the test's id. */
export async function loadTestDigests(id: string): Promise<Digests> {
  const lab = await findLab(id);
  if (!lab) return new Map();
  return digestsByLab.get(lab) ?? digestsByLab.set(lab, await readDigests(lab)).get(lab)!;
}

async function readDigests(lab: LabManifest): Promise<Digests> {
  const json = await readInstalled(diskFiles(projectRoot()), `build/labs/${lab.id}/tests.json`);
  const { files, bodies = {} } = JSON.parse(json) as TestSources;
  const entries = lab.tests.flatMap(({ id, title }) => {
    const body = bodies[id];
    const source = body && files.find(({ path }) => path === body.path)?.text.slice(...body.range);
    return source ? [[id, hash("sha256", title.en + source, "base64url")] as const] : [];
  });
  return new Map(entries);
}
