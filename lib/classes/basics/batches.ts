/** Splits a list, to bound a query's parameters and the memory that its result takes. */
export function splitIntoBatches<T>(list: readonly T[], size: number): T[][] {
  return Array.from({ length: Math.ceil(list.length / size) }, (_, index) =>
    list.slice(index * size, (index + 1) * size),
  );
}
