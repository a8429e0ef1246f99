/** Reads the list of all that the browser stores. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { root } from "@/scripts/launcher/root.mjs";

export const storageList = readFileSync(path.join(root, "lib/progress/client/README.md"), "utf8");

/** The names of the stores, keys and cookies: the first column of each table. */
export const listedNames = [...storageList.matchAll(/^\| (`[^|]+)/gm)].flatMap(([, cell = ""]) =>
  cell.split(",").map((name) => name.trim().slice(1, -1)),
);

export const isListed = (name: string): boolean =>
  listedNames.some((listed) =>
    listed.endsWith("*") ? name.startsWith(listed.slice(0, -1)) : name === listed,
  );
