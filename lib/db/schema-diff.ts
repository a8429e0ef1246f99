import { connect, type DatabaseTarget } from "./adapter";
import { withSchemaEngine } from "./schema-engine";
import { migratedSchemaSource, schemaSource } from "./schema-source";

/**
 * The base of a schema diff: an empty schema, the schema of the newest migration, or the actual
 * database. The last works only for SQLite, because the engine cannot read PostgreSQL's catalog
 * through its adapter.
 */
export type DiffStart = "empty" | "migrated" | "database";

/**
 * The SQL that migrates `start` to prisma/schema.prisma, or nothing if they match. It changes
 * nothing, but `target` must be reachable, because the engine asks the server for its version.
 */
export async function schemaDiff(
  root: string,
  target: DatabaseTarget,
  start: DiffStart,
): Promise<string> {
  const { provider } = target;
  const connection = await connect(target, "maintenance");
  return withSchemaEngine(root, provider, connection, async (engine) => {
    const files = [{ path: "schema.prisma", content: schemaSource(root, provider) }];
    const before = start === "migrated" ? migratedSchemaSource(root, provider) : undefined;
    const { stdout } = await engine.diff({
      from:
        start === "database"
          ? { tag: "schemaDatasource", files, configDir: root }
          : before === undefined
            ? { tag: "empty" }
            : { tag: "schemaDatamodel", files: [{ path: "schema.prisma", content: before }] },
      to: { tag: "schemaDatamodel", files },
      script: true,
      exitCode: null,
      filters: { externalTables: [], externalEnums: [] },
    });
    const sql = (stdout ?? "").trim();
    return sql === "-- This is an empty migration." ? "" : sql;
  }).finally(() => connection.dispose());
}
