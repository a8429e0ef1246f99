/** Publishes KaTeX's style sheet, and its fonts in WOFF2, which every supported browser reads. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { formulasFolder } from "@/lib/content/formulas/folder";
import { copyTree } from "./copy-tree";
import { root } from "../launcher/root.mjs";

const katex = path.join(root, "node_modules", "katex");
const read = (file: string): string => readFileSync(path.join(katex, file), "utf8");
const { version } = JSON.parse(read("package.json")) as { version: string };
const folder = path.join(root, "public", formulasFolder);
rmSync(folder, { recursive: true, force: true });
copyTree(path.join(katex, "dist", "fonts"), path.join(folder, version, "fonts"), {
  filter: (file) => !/\.(woff|ttf)$/.test(file),
});
writeFileSync(
  path.join(folder, version, "katex.css"),
  read("dist/katex.min.css").replace(/,url\([^)]+\.(woff|ttf)\) format\("\w+"\)/g, ""),
);
