/**
 * Makes of Next's standalone folder what containers and the package run: puts there what it serves as files, our server around it,
 * and the commands.
 */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
} from "node:fs";
import path from "node:path";
import { root } from "../root.mjs";
import { bundleCommands } from "./bundle-commands";
import { writeThirdPartyFiles } from "./third-party";

const standalone = path.join(root, ".next", "standalone");

for (const [from, to] of [
  ["public", "public"],
  [".next/static", ".next/static"],
] as const) {
  rmSync(path.join(standalone, to), { recursive: true, force: true });
  cpSync(path.join(root, from), path.join(standalone, to), { recursive: true });
}
// Next copies .env, and any file whose name the code mentions. A site's secrets must not end up in a package or an image.
for (const own of [".env", "data", ".releases"])
  rmSync(path.join(standalone, own), { recursive: true, force: true });
// For shrinking images, which next.config.mjs turns off; as large as all else.
for (const unused of ["sharp", "@img"])
  rmSync(path.join(standalone, "node_modules", unused), { recursive: true, force: true });

// Next's bundles find some packages by links, which npm leaves out of packages: what was linked moves there.
const links = path.join(standalone, ".next", "node_modules");
for (const entry of readdirSync(links, { recursive: true, withFileTypes: true })) {
  if (!entry.isSymbolicLink()) continue;
  const link = path.join(entry.parentPath, entry.name);
  const target = realpathSync(link);
  rmSync(link);
  renameSync(target, link);
  // Read by its name, not imported (lib/db/schema-engine.ts).
  const engine = "schema_engine_bg.wasm";
  if (!existsSync(path.join(link, engine))) continue;
  mkdirSync(target);
  renameSync(path.join(link, engine), path.join(target, engine));
}

writeThirdPartyFiles(root, standalone);

/** The commands that work without a checkout. */
const shipped = [
  "admin",
  "check",
  "cluster",
  "data",
  "doctor",
  "export",
  "grade",
  "run",
  "student",
  "supervisor",
];

// A running course may share these files as hard links, so they are replaced and not overwritten.
for (const name of ["serve", ...shipped])
  rmSync(path.join(standalone, `${name}.mjs`), { force: true });
await bundleCommands({
  entryPoints: {
    serve: path.join(root, "lib", "server", "serve.ts"),
    ...Object.fromEntries(
      shipped.map((name) => [name, path.join(root, "scripts", "commands", `${name}.ts`)]),
    ),
  },
  outdir: standalone,
  // This leaves out the compiler that lib/content has for development.
  define: { "process.env.NODE_ENV": '"production"' },
  // Next is in the folder already, and the others are native.
  external: ["next", "esbuild", "libsql", "pg-native"],
  // Prisma's adapter imports this client, which lib/db replaces. Its Node version would load libsql even on PostgreSQL.
  alias: { "@libsql/client": "@libsql/client/web" },
});
