import { execFileSync } from "node:child_process";
import { cpSync, realpathSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { program } from "@/scripts/shared/find-program";

/** Makes the files of a base image without an image registry: Debian, and this Node and npm. */
export function makeBaseRoot(folder: string, registry: URL): void {
  console.log("Making a base image with debootstrap …");
  const partial = `${folder}.partial`;
  rmSync(partial, { recursive: true, force: true });
  execFileSync(program("debootstrap")!, [
    "--variant=minbase",
    "--include=libstdc++6,libatomic1",
    "bookworm",
    partial,
  ]);
  const local = path.join(partial, "usr/local");
  cpSync(process.execPath, path.join(local, "bin/node"));
  const npm = path.resolve(realpathSync(program("npm")!), "../..");
  cpSync(npm, path.join(local, "lib/npm"), { recursive: true });
  symlinkSync("../lib/npm/bin/npm-cli.js", path.join(local, "bin/npm"));
  // The mirror passes on the registry's own URLs of archives, so npm has to replace their host.
  writeFileSync(path.join(partial, "root/.npmrc"), `replace-registry-host=${registry.hostname}\n`);
  renameSync(partial, folder);
}
