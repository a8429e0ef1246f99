/** The build step for labs. Arguments name the labs to build; without any, it builds all. */
import { LabError } from "@/lib/grader/publish/publish-lab";
import { buildLabs } from "./labs";

try {
  for (const name of await buildLabs(process.argv.slice(2))) console.log(`built ${name}`);
} catch (error) {
  // esbuild's errors name the place in the lab's code, so they need no stack trace either.
  if (!(error instanceof LabError || (error instanceof Error && "errors" in error))) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
