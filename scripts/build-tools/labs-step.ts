/** The build step for labs. Arguments name the labs to build; without any, it builds all. */
import { buildLabs } from "./labs";
import { failStep } from "./mistake-in-lab";
import { noteDrafts } from "./note-drafts";
import { root } from "./project";

noteDrafts(root);
try {
  for (const name of await buildLabs(process.argv.slice(2))) console.log(`built ${name}`);
} catch (error) {
  failStep(error);
}
