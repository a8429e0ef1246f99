import { mutantsFile } from "@/lib/contract/source-changes";
import { editableYaml } from "@/lib/yaml/document";
import type { ContentFiles } from "../files/files";

/** Whether a lab lists the mutant that is named as `lab/mutant`. The lab's check says whether it is valid. */
export async function hasMutant(files: ContentFiles, bug: string): Promise<boolean> {
  const [lab, name] = bug.split("/");
  const listed = await files.read(`labs/${lab}/${mutantsFile}`);
  return listed !== null && editableYaml(listed).has(name);
}
