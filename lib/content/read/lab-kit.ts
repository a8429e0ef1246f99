import type { LabManifest } from "@/lib/contract/lab";
import type { Locale } from "@/lib/i18n/locales";
import type { ContentFiles } from "../files/files";

/** Everything needed to work on a lab outside the browser. It holds no more than the lab's page does. */
export interface LabKit {
  /** Lists the visible tests only, and names their bundle as the one to run. */
  readonly manifest: LabManifest;
  /** Their titles only. */
  readonly hiddenTests: LabManifest["tests"];
  readonly bundle: string;
  /** The declarations of `@reconcile/api`. */
  readonly types: string;
  readonly instructions: string;
  readonly hints: string;
}

export async function labKit(
  files: ContentFiles,
  lab: LabManifest,
  locale: Locale,
): Promise<LabKit> {
  const read = async (file: string) => {
    const text = await files.read(file);
    if (text === null) throw new Error(`${file} is missing from this installation.`);
    return text;
  };
  const { visible } = lab.bundles;
  return {
    manifest: {
      ...lab,
      tests: lab.tests.filter((test) => !test.hidden),
      bundles: { visible, full: visible },
    },
    hiddenTests: lab.tests.filter((test) => test.hidden),
    bundle: await read(`build/labs/${lab.id}/${visible}`),
    types: await read("build/api/reconcile-api.d.ts"),
    instructions: await read(`labs/${lab.id}/instructions/${locale}.mdx`),
    hints: await read(`labs/${lab.id}/hints/${locale}.mdx`),
  };
}
