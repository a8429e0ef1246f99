import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import {
  bindMigrationAwareSqlAdapterFactory,
  type SqlDriverAdapter,
} from "@prisma/driver-adapter-utils";
import type { SchemaEngine } from "@prisma/schema-engine-wasm";
import type * as bindingsType from "@prisma/schema-engine-wasm/schema_engine_bg";
import { drivers } from "./adapter";
import { type Provider, schemaSource } from "./schema-source";

/**
 * Runs `work` with the WebAssembly build of Prisma's schema engine, which needs no download. It is
 * looked up in the project's `root` and in the built server's folder. Throws if it is missing.
 */
export async function withSchemaEngine<T>(
  root: string,
  provider: Provider,
  connection: SqlDriverAdapter,
  work: (engine: SchemaEngine) => Promise<T>,
): Promise<T> {
  const bindings = await import("@prisma/schema-engine-wasm/schema_engine_bg");
  await load(bindings, root);
  const schema: [string, string] = ["schema.prisma", schemaSource(root, provider)];
  const engine = await bindings.SchemaEngine.new(
    { datamodels: [schema] },
    () => undefined,
    bindMigrationAwareSqlAdapterFactory({
      ...drivers[provider],
      // The caller owns the connection, so the engine must not close it.
      connect: async () => Object.create(connection, { dispose: { value: async () => undefined } }),
      connectToShadowDb: () => Promise.reject(new Error("No shadow database is used.")),
    }),
  );
  try {
    return await work(engine);
  } finally {
    engine.free();
  }
}

type Bindings = typeof bindingsType;
let loaded: Promise<void> | undefined;

function load(bindings: Bindings, root: string): Promise<void> {
  return (loaded ??= (async () => {
    const relative = path.join(
      "node_modules",
      "@prisma",
      "schema-engine-wasm",
      "schema_engine_bg.wasm",
    );
    const file = [root, process.cwd()]
      .map((folder) => path.join(/* turbopackIgnore: true */ folder, relative))
      .find((candidate) => existsSync(candidate));
    if (!file) {
      throw new Error(
        `Prisma's schema engine is missing: ${relative} is neither in ${root} nor in ${process.cwd()}.`,
      );
    }
    const { instance } = await WebAssembly.instantiate(readFileSync(file), {
      "./schema_engine_bg.js": bindings,
    } as unknown as WebAssembly.Imports);
    bindings.__wbg_set_wasm(instance.exports);
    (instance.exports["__wbindgen_start"] as () => void)();
  })());
}
