/**
 * Builds a namespace object for compiled modules to import. Like a real one, it has no prototype.
 * Its properties are plain values, so freezing it makes them constant. `__esModule` keeps the
 * compiler's import helpers from copying it.
 */
export function namespaceOf(exports: Readonly<Record<string, unknown>>): object {
  const namespace = Object.create(null) as object;
  for (const name of Object.keys(exports).sort())
    Object.defineProperty(namespace, name, { value: exports[name], enumerable: true });
  return Object.defineProperty(namespace, "__esModule", { value: true });
}
