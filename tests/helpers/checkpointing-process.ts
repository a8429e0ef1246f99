/** A process that stays in the middle of a checkpoint until a test kills it. */
import { writeSync } from "node:fs";
import { withCheckpointLock } from "@/lib/db/checkpoint-lock";
import { loadSqlite } from "@/lib/db/sqlite-connection";

await loadSqlite();
withCheckpointLock(process.argv[2]!, 0, () => {
  writeSync(1, "checkpointing\n");
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
});
