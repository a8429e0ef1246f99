import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { isExecutable } from "@/scripts/shared/find-program";

/** WebKit's own small browser, which its library brings along in a folder per machine and version. */
export function miniBrowser(): string | undefined {
  const libraries = ["/usr/lib", "/usr/libexec"].flatMap((folder) =>
    existsSync(folder)
      ? [
          folder,
          ...readdirSync(folder)
            .filter((name) => name.includes("-linux-"))
            .map((name) => path.join(folder, name)),
        ]
      : [],
  );
  return libraries
    .flatMap((folder) =>
      readdirSync(folder)
        .filter((name) => name.startsWith("webkit2gtk-"))
        .map((name) => path.join(folder, name, "MiniBrowser")),
    )
    .find(isExecutable);
}
