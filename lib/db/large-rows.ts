/**
 * Runs a query whose rows are large, and are needed only briefly. V8 keeps the result of a Prisma
 * call until its next full collection, so reading many megabytes would cause many of those. This
 * moves the rows out of that result, and they are then collected as cheaply as other young garbage.
 */
export async function readLargeRows<Row>(query: Promise<Row[]>): Promise<Row[]> {
  return (await query).splice(0);
}
