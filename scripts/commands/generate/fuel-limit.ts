/** Sets `limits.fuel` in the text of a formatted lab.ts that has a `referenceFuel`. */
export function withFuelLimit(source: string, limit: number): string {
  const field = `fuel: ${limit}`;
  // Only the lab's own field: a stage may be called `limits` too.
  const limits = /^ {2}limits: \{[^}]*\}/m;
  if (!limits.test(source))
    return source.replace(/^( *)referenceFuel:.*\n/m, `$&$1limits: { ${field} },\n`);
  return source.replace(limits, (text) =>
    /\bfuel:/.test(text)
      ? text.replace(/\bfuel: *[\d_]+/, field)
      : text.replace(/\{(\s*)/, `{$1${field},$1`),
  );
}
