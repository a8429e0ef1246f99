/** `reconcile test --hidden`: the site decides each time whether the student may run the hidden tests. */
import { rmSync } from "node:fs";
import path from "node:path";
import { diskFiles } from "@/lib/content/files/files";
import { readOpenedTests } from "@/lib/content/read/hidden-tests";
import { type KitLab, listKitTests } from "@/lib/content/read/lab-kit";
import type { OpenedTests } from "@/lib/contract/hidden-tests";
import type { Text } from "@/lib/contract/text";
import { writeFileAtomic } from "@/lib/files";
import { hiddenFolder, listTestFiles } from "@/lib/student-folder/lab-files";
import { ensureLabsBuilt, hasOwnLabs, readManifest, root } from "../built-labs";
import { checkDestination } from "./lab-folder";
import { message, Refusal } from "./messages";
import { ask, type Connection, savedConnection } from "./site";

const routeOf = (lab: string): string => `/api/labs/${lab}/hidden-tests`;

/**
 * Downloads a lab's tests with the hidden ones.
 * @returns the folder that has them, in the layout of a lab's folder
 */
export async function fetchHiddenTests(folder: string, lab: KitLab): Promise<string> {
  const { version, tests, bundle, sources } = await findOpenedTests(lab);
  if (version !== lab.version) throw new Refusal(message("outdated"));

  const manifest = { ...lab, tests };
  const kit = { manifest, bundle, testSources: listKitTests(sources, manifest) };
  const target = path.join(folder, hiddenFolder);
  checkDestination(target, kit);
  rmSync(target, { recursive: true, force: true });
  // A student may publish their repository.
  writeFileAtomic(path.join(target, ".gitignore"), "*\n");
  for (const file of listTestFiles(kit)) writeFileAtomic(path.join(target, file.path), file.text);
  return target;
}

/** They come from the same place as the lab: the student's site, or else this installation. */
async function findOpenedTests(lab: KitLab): Promise<OpenedTests> {
  if (!lab.hiddenTests) throw new Refusal(message("noHiddenTests"));

  const connection = savedConnection();
  if (!connection?.token && hasOwnLabs()) {
    await ensureLabsBuilt();
    const manifest = readManifest(lab.id);
    if (manifest) return readOpenedTests(diskFiles(root), manifest);
  }
  if (!connection) throw new Refusal(message("notSignedIn"));
  if (connection.isStatic) throw new Refusal(message("staticSite", { site: connection.site }));
  return ask<OpenedTests>(connection, routeOf(lab.id));
}

/** The reason why the site would refuse the hidden tests, if it would. */
export async function findHiddenRefusal(
  account: Connection,
  lab: string,
): Promise<Text | undefined> {
  try {
    return (await ask<{ message?: Text }>(account, `${routeOf(lab)}?check`)).message;
  } catch (error) {
    if (error instanceof Refusal) return error.text;
    throw error;
  }
}
