import { siteUrl } from "@/lib/browser/site-url";
import type { LabManifest } from "@/lib/contract/lab";
import { listLabOptions, typeCheckOptions } from "@/lib/grader/compile/options";
import type { Locale } from "@/lib/i18n/locales";
import type { EditorSetup } from "@/lib/ui/workspace/types";
import project from "@/package.json" with { type: "json" };
import { apiTypesUrl } from "@/lib/site/labs";
import { primerPage } from "@/lib/site/primer";

/** The editor checks types with the options and declarations that `npm run check` has. */
export async function editorSetup(locale: Locale, lab?: LabManifest): Promise<EditorSetup> {
  return {
    // Pinned to one version there, and copied to the public folder under it by scripts/build-tools/editor.ts.
    vs: siteUrl(`/_reconcile/monaco/${project.devDependencies["monaco-editor"]}/vs`),
    compilerOptions: { ...typeCheckOptions, ...(lab && listLabOptions(lab)) },
    // Declares the module and the globals of lab code; all in one file.
    libraries: { "file:///reconcile-api.d.ts": await apiTypesUrl(locale) },
    hasTimers: lab?.hasTimers ?? false,
    primer: await primerPage(locale),
  };
}
