export function reconcile(
  desired: number, // how many pods you want: 3
  actual: string[], // what you have: ["web-a", "web-b"]
) {
  // How many pods are missing?
  const missing = 0;
  // Later: the names of the pods that have to go.
  const extra: string[] = [];

  return { create: missing, delete: extra };
}
