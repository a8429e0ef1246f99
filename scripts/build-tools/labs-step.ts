/** The build step for labs. Arguments name the labs to build; without any, it builds all. */
import { buildLabs, isMistakeInLab } from "./labs";
import { noteDrafts } from "./note-drafts";
import { root } from "./project";

noteDrafts(root);
try {
  for (const name of await buildLabs(process.argv.slice(2))) console.log(`built ${name}`);
} catch (error) {
  if (!isMistakeInLab(error)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
