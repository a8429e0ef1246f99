// @isolated: the driver warns only once in each process.
import { expect, it, vi } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { connect } from "./adapter";
import { ask, endTransaction } from "./postgresql";

onEachDatabase("a transaction", (databases) => {
  it("takes concurrent queries without a warning", async () => {
    await databases.fresh();
    const connection = await connect(databases.target(), "requests");
    const transaction = await connection.startTransaction();
    const warn = vi.spyOn(process, "emitWarning");
    const answers = await Promise.all([1, 2, 3].map((n) => ask(transaction, `SELECT ${n}`)));
    await endTransaction(transaction, true);
    await connection.dispose();
    expect(answers).toEqual([1, 2, 3]);
    expect(warn).not.toHaveBeenCalled();
  });
});
