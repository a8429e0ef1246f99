/** Plans how to get to `desired` pods. It keeps the first pods in `actual`. */
export function reconcile(desired: number, actual: string[]) {
  const missing = desired - actual.length;

  return {
    create: Math.max(missing, 0),
    delete: actual.slice(desired),
  };
}
