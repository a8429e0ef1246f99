/** A new key or store has to be entered in lib/progress/client/README.md, which says what may stay out of the account. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { storeNames } from "@/lib/progress/client/storage";
import { root } from "@/scripts/launcher/root.mjs";
import { isListed, listedNames, storageList } from "@/tests/helpers/stored-names";

const writesStorage =
  /\.setItem\(|\b(createStored|openDB|useDefaultLayout)(<.*>)?\(|indexedDB\.open|document\.cookie =|"set-cookie"|(cookies|cookies\(\)\)|jar)\.set\(/;

const writers = ["app", "lib", "cluster/ui", "scripts/commands/export"]
  .flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, encoding: "utf8" }).map((name) =>
      path.posix.join(folder, name.replaceAll("\\", "/")),
    ),
  )
  .filter((file) => /(?<!\.test)\.tsx?$/.test(file) && !file.includes("/generated/"))
  .map((file) => ({ file, source: readFileSync(path.join(root, file), "utf8") }))
  .filter(({ source }) => writesStorage.test(source));

it("lists every file that writes to the browser's storage, and only files that exist", () => {
  const listed = [...storageList.matchAll(/`((?:app|lib|cluster|scripts)\/[^`]+)`/g)].map(
    ([, file = ""]) => file,
  );
  expect(writers.map(({ file }) => file).filter((file) => !listed.includes(file))).toEqual([]);
  expect(listed.filter((file) => !existsSync(path.join(root, file)))).toEqual([]);
});

it("lists every key that those files name", () => {
  const keys = writers
    .flatMap(({ source }) => source.split("\n"))
    .filter((line) => !/BroadcastChannel|\bid: /.test(line))
    .flatMap((line) => line.match(/(?<=["`])reconcile[-.][\w./:-]+/g) ?? []);
  expect(keys).toContain("reconcile-device");
  expect(keys.filter((key) => !isListed(key))).toEqual([]);
});

it("lists exactly the stores of IndexedDB", () => {
  expect(listedNames.slice(0, storeNames.length).toSorted()).toEqual(storeNames.toSorted());
  expect(listedNames[storeNames.length]).toMatch(/^reconcile/);
});
