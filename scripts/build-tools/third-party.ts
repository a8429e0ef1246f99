/**
 * Lists the packages that a release contains. They are development dependencies, because the
 * package and the image ship them bundled, so `npm audit --omit=dev` does not see them.
 */
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import { licenseSection } from "./licenses";
import { listVitestLabFolders, sourceFiles } from "./project-files";

interface LockEntry {
  readonly name?: string;
  readonly version: string;
  readonly license?: string;
  readonly dependencies?: Record<string, string>;
  readonly devDependencies?: Record<string, string>;
  readonly optionalDependencies?: Record<string, string>;
}

export interface ShippedPackage {
  readonly name: string;
  readonly version: string;
  readonly license: string | undefined;
  /** Relative to the project's root. */
  readonly folder: string;
}

/** The lock file omits a license that a package names in npm's former format. */
const undeclaredLicenses: Readonly<Record<string, string>> = { format: "MIT" };

const shippedFolders = [
  "app",
  "cluster",
  "labs",
  "lib",
  "scripts/cli",
  "scripts/commands",
  "scripts/shared",
];
/** The files in under-vitest use the Vitest that a course's author has installed. */
const notShipped =
  /\.(type-)?test\.|\/(testing|__fixtures__)[/.]|^lib\/grader\/(publish\/engine|under-vitest)\//;
/** The build copies or bundles files from these, and no shipped source imports them. */
const copiedPackages = ["monaco-editor", "@kubernetes/client-node"];
/** The native libraries of sharp, which web.ts removes from the server. */
const removedPackages = /^@img\//;
/** A style sheet names a font by its path. */
const urlPattern = /url\("[./]*node_modules\/((?:@[\w.-]+\/)?[\w.-]+)/g;
const importPattern =
  /(?:^(?:import|export) (?!type )[^;"=]*|import\(|resolve\(\s*)"((?:@[\w.-]+\/)?\w[\w.-]*)[/"]/gm;

/** Every installed package that shipped code imports, with all of its dependencies. */
export function shippedPackages(root: string): ShippedPackage[] {
  const lock = readFileSync(path.join(root, "package-lock.json"), "utf8");
  const { packages } = JSON.parse(lock) as { packages: Record<string, LockEntry> };
  const found = new Map<string, ShippedPackage>();
  const visit = (name: string, from: string): void => {
    const folder = path.posix.join(from, "node_modules", name);
    const entry = packages[folder];
    // As Node does, look in the enclosing package next.
    if (!entry)
      return from ? visit(name, from.replace(/\/?node_modules\/(@[^/]+\/)?[^/]+$/, "")) : undefined;
    const id = `${entry.name ?? name}@${entry.version}`;
    if (removedPackages.test(name) || found.has(id) || !existsSync(path.join(root, folder))) return;
    found.set(id, {
      name: entry.name ?? name,
      version: entry.version,
      license: entry.license ?? undeclaredLicenses[name],
      folder,
    });
    for (const next of Object.keys({ ...entry.dependencies, ...entry.optionalDependencies }))
      visit(next, folder);
  };
  for (const name of [
    ...Object.keys(packages[""]?.dependencies ?? {}),
    ...copiedPackages,
    ...importedPackages(root),
  ])
    visit(name, "");
  return [...found.keys()].sort().map((id) => found.get(id)!);
}

function importedPackages(root: string): string[] {
  const files = sourceFiles(root, shippedFolders);
  // The grader has its own stand-in for the "vitest" that these import.
  const labTests = [...listVitestLabFolders(files), "scripts/shared/templates/lab-files.ts"];

  return files
    .filter((file) => !labTests.some((start) => file.startsWith(start)))
    .filter((file) => /\.(tsx?|css)$/.test(file) && !notShipped.test(file))
    .flatMap((file) => {
      const pattern = file.endsWith(".css") ? urlPattern : importPattern;
      return [...readFileSync(path.join(root, file), "utf8").matchAll(pattern)];
    })
    .map(([, name = ""]) => name);
}

/** Writes a CycloneDX bill of materials for vulnerability scanners, and the packages' license texts. */
export function writeThirdPartyFiles(root: string, target: string): void {
  const packages = shippedPackages(root);
  const components = packages.map(({ name, version, license }) => ({
    type: "library",
    name,
    version,
    purl: `pkg:npm/${name.replace("@", "%40")}@${version}`,
    ...(license && { licenses: [{ expression: license }] }),
  }));
  const bom = { bomFormat: "CycloneDX", specVersion: "1.5", version: 1, components };
  writeFileAtomic(path.join(target, "sbom.cdx.json"), `${JSON.stringify(bom, null, 2)}\n`);
  writeFileAtomic(
    path.join(target, "THIRD-PARTY-LICENSES.txt"),
    packages.map((each) => licenseSection(root, each)).join(`\n${"=".repeat(80)}\n\n`),
  );
}
