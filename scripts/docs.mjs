/** `reconcile docs`: copies the guides here, for an author who has only the builder image. */
import { cpSync } from "node:fs";
import path from "node:path";
import { root, say } from "./bootstrap.mjs";

const folder = "reconcile-docs";
// The guides link to the list of built-in ids.
for (const name of ["docs", "content/course.yaml"])
  cpSync(path.join(root, name), path.resolve(process.env.INIT_CWD ?? ".", folder, name), {
    recursive: true,
  });
say(`The guides are in ${folder}/docs. Start with authoring-quick-start.md.`);
say("中文作者请先读 authoring-quick-start.zh.md。");
