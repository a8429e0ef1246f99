import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { root } from "@/scripts/launcher/root.mjs";

const { packages } = JSON.parse(readFileSync(path.join(root, "package-lock.json"), "utf8"));
const folders = Object.keys(packages).filter(Boolean);

test("every archive has a hash, also those for other systems", () => {
  expect(
    folders.filter((folder) => !packages[folder].integrity && !packages[folder].inBundle),
  ).toEqual([]);
});

test("only packages that work without their install script have one, since none is run", () => {
  expect(folders.filter((folder) => packages[folder].hasInstallScript)).toEqual(
    ["@prisma/engines", "esbuild", "prisma"].map((name) => `node_modules/${name}`),
  );
});
