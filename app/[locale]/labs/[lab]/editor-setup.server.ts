import type { LabManifest } from "@/lib/contract/lab";
import { readSandboxIndex, sandboxUrls } from "@/lib/grader/browser/assets.server";
import { listLabOptions, typeCheckOptions } from "@/lib/grader/compile/options";
import type { Locale } from "@/lib/i18n/locales";
import { apiPath } from "@/lib/ui/workspace/files/file-list";
import type { EditorSetup } from "@/lib/ui/workspace/types";
import { apiTypesUrl, editorFolderUrl } from "@/lib/site/labs";
import { primerPage } from "@/lib/site/primer";

/** The editor checks types with the options and declarations that `npm run check` has. */
export async function editorSetup(locale: Locale, lab?: LabManifest): Promise<EditorSetup> {
  return {
    folder: editorFolderUrl(),
    typescript: sandboxUrls(await readSandboxIndex()).typescript,
    compilerOptions: { ...typeCheckOptions, ...(lab && listLabOptions(lab)) },
    // Declares the module and the globals of lab code; all in one file.
    libraries: { [apiPath]: await apiTypesUrl(locale) },
    hasTimers: lab?.hasTimers ?? false,
    primer: await primerPage(locale),
  };
}
