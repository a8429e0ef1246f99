import { replaceDirectives, type Template } from "./template";

/** remark-code-import fills an empty code block from the file that the block names. */
export function expandCodeImports(text: string, template: Template, site: string): string {
  return replaceDirectives(
    text,
    /^```(?<language>\w*).* file=["']?(?<name>[^\s"'#]+)["']?(?: .*)?\n\s*```$/gm,
    ({ written, groups, isInCode }) => {
      const name = groups.name!.replace("<rootDir>", "");
      const folders = [template.folder, site];
      return isInCode ? undefined : template.includeAsCode(written, name, folders, groups.language);
    },
  );
}
