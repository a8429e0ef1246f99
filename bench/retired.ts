const gradersTests = "npm test -- grader";

/** The benchmarks that a release documented and that are gone, each with the closest command. */
export const replacements: ReadonlyMap<string, string> = new Map([
  ["busy", gradersTests],
  ["busy-browser", gradersTests],
  ["capstone", "npm run bench -- cluster-scale rewind"],
  ["classes", "npm test -- classes"],
  ["crashes", "npx vitest run lib/progress/queue.core.test.ts"],
  ["exam", "npm run bench -- exam-tasks"],
  ["hostile", "npx vitest run tests/attacks lib/progress/queue.scheduling.test.ts"],
  ["kernel", "npm run bench -- grader"],
  ["queue", "npm run bench -- load 1000 60 crowded"],
  ["rush", "npm run bench -- load 300 60"],
  ["sign-ups", "npx vitest run lib/auth/accounts.core.test.ts"],
]);

/** Exits if the benchmark is retired. Some were documented as files, which remain to call this. */
export function refuseRetired(name: string): void {
  if (!replacements.has(name)) return;
  console.error(`The benchmark "${name}" is retired. Run this instead: ${replacements.get(name)}`);
  process.exit(2);
}
