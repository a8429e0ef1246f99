/** Points `npx prisma studio` at the site's database. For migrations, see lib/db/README.md. */
import { defineConfig } from "prisma/config";
import { tsImport } from "tsx/esm/api";
import { readEnvironment } from "./lib/config/environment";
import type * as Settings from "./scripts/shared/settings/load";

// Prisma's own loader does not know the `@/` paths that the settings' code imports.
const { loadSettings }: typeof Settings = await tsImport(
  "./scripts/shared/settings/load.ts",
  import.meta.url,
);
loadSettings();
const { database } = readEnvironment(process.env);

// Studio recognizes a protocol only by `://`, and does not decode the path.
const url = database.url.replace(/^file:/, "file://");

// `prisma migrate dev` and `db push` get no URL. They do not know the site's own migrations, and
// would offer to reset its database.
const isStudio = process.argv.includes("studio");

export default defineConfig(isStudio ? { datasource: { url } } : {});
