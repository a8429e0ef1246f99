import type { LabManifest } from "@/lib/contract/lab";
import { locales, type Locale } from "@/lib/i18n/locales";
import type { ContentFiles } from "../files/files";
import { textFileNames } from "./text-file";

/** Everything needed to work on a lab outside the browser. It holds no more than the lab's page does. */
export interface LabKit {
  /** The language to show the lab in. Older sites do not send it. */
  readonly locale?: Locale;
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
  /** The first of these files that exists. */
  const read = async (...choices: string[]) => {
    for (const file of choices) {
      const text = await files.read(file);
      if (text !== null) return text;
    }
    throw new Error(`${choices[0]} is missing from this installation.`);
  };
  const readText = (kind: string) =>
    read(...[locale, ...locales].flatMap((each) => textFileNames(`labs/${lab.id}/${kind}`, each)));
  const { visible } = lab.bundles;
  return {
    locale,
    manifest: {
      ...lab,
      tests: lab.tests.filter((test) => !test.hidden),
      bundles: { visible, full: visible },
    },
    hiddenTests: lab.tests.filter((test) => test.hidden),
    bundle: await read(`build/labs/${lab.id}/${visible}`),
    types: await read("build/api/reconcile-api.d.ts"),
    instructions: await readText("instructions"),
    hints: await readText("hints"),
  };
}
