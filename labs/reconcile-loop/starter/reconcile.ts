export function reconcile(
  desired: number, // how many pods you want: 3
  actual: string[], // what you have: ["web-a", "web-b"]
) {
  // How many pods are missing?
  const missing = 0;
  // Which pods are extra? List their names.
  const extra: string[] = [];

  return { create: missing, delete: extra };
}
