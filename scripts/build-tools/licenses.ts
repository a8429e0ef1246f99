/** Finds the license texts of a shipped package, and of the fonts and programs that it contains. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import type { ShippedPackage } from "./third-party";

interface Part {
  readonly name: string;
  /** An SPDX id that license-texts/ has a file for. */
  readonly license: string;
  readonly copyright: string;
}

/** The parts of a package that have a license of their own, whose text the package omits. */
const containedParts: Readonly<Record<string, readonly Part[]>> = {
  "@bufbuild/protobuf": [
    { name: "The varint code", license: "BSD-3-Clause", copyright: "2008 Google Inc." },
  ],
  katex: [
    {
      name: "KaTeX's fonts",
      license: "OFL-1.1",
      copyright:
        "2009-2010 Design Science, Inc., 2014-2018 Khan Academy, with Reserved Font Names KaTeX_AMS, KaTeX_Caligraphic, KaTeX_Fraktur, KaTeX_Main, KaTeX_Math, KaTeX_SansSerif, KaTeX_Script, KaTeX_Size1 to KaTeX_Size4, and KaTeX_Typewriter",
    },
  ],
  "monaco-editor": [
    { name: "The Codicons font", license: "CC-BY-4.0", copyright: "Microsoft Corporation" },
  ],
  next: [
    { name: "The Geist font", license: "OFL-1.1", copyright: "2024 The Geist Project Authors" },
  ],
  "quickjs-wasi": [
    {
      name: "The QuickJS-NG engine",
      license: "MIT",
      copyright:
        "2017-2026 Fabrice Bellard, 2017-2024 Charlie Gordon, 2023-2026 Ben Noordhuis, 2023-2026 Saúl Ibarra Corretgé",
    },
    { name: "Its Unicode tables", license: "Unicode-3.0", copyright: "1991-2026 Unicode, Inc." },
    {
      name: "Its C library, wasi-libc",
      license: "MIT",
      copyright: "the wasi-libc authors, and Rich Felker and the other authors of musl",
    },
  ],
};

const licenseFile = /^((un)?licen[cs]e|copying|notice|third_?party)/i;
/** Next keeps copies of other packages here, each with its license file. */
const vendoredFolder = "dist/compiled";

/** A package's entry in THIRD-PARTY-LICENSES.txt. */
export function licenseSection(root: string, shipped: ShippedPackage): string {
  const folder = path.join(root, shipped.folder);
  const read = (file: string) => readFileSync(path.join(folder, file), "utf8").trim();
  const ownTexts = readdirSync(folder, { withFileTypes: true })
    .filter((file) => file.isFile() && licenseFile.test(file.name))
    .map((file) => read(file.name));
  const vendored = vendoredLicenses(folder).map((file) => `--- ${file}\n\n${read(file)}`);
  const parts = (containedParts[shipped.name] ?? []).map(
    ({ name, license, copyright }) =>
      `--- ${name} (${license})\n\nCopyright (c) ${copyright}\n\n${standardText(root, license)}`,
  );
  const title = `${shipped.name} ${shipped.version} (${shipped.license ?? "no license declared"})`;
  // A file that only names a license lacks its disclaimer of warranty.
  const isWhole = ownTexts.some((text) => /warrant/i.test(text));
  const texts = isWhole ? ownTexts : [...ownTexts, ...declaredLicense(root, shipped)];
  return `${[title, ...texts, ...parts, ...vendored].join("\n\n")}\n`;
}

function vendoredLicenses(folder: string): string[] {
  if (!existsSync(path.join(folder, vendoredFolder))) return [];
  return readdirSync(path.join(folder, vendoredFolder), { recursive: true, encoding: "utf8" })
    .filter((file) => path.basename(file) === "LICENSE")
    .map((file) => path.posix.join(vendoredFolder, ...file.split(path.sep)))
    .sort();
}

/** For a package without its license's text: its copyright holder, and the text of the license that it names. */
function declaredLicense(root: string, { name, license, folder }: ShippedPackage): string[] {
  const read = (file: string) => readFileSync(path.join(root, folder, file), "utf8");
  const { author } = JSON.parse(read("package.json")) as { author?: string | { name: string } };
  const holder = (typeof author === "string" ? author : author?.name) ?? `the authors of ${name}`;
  const readme = readdirSync(path.join(root, folder)).find((file) => /^readme/i.test(file));
  const notice = readme && /^Copyright .*/m.exec(read(readme))?.[0];
  const ids = license?.match(/[\w.-]+/g)?.filter((word) => !/^(AND|OR)$/.test(word)) ?? [];
  return [notice || `Copyright (c) ${holder}`, ...ids.map((id) => standardText(root, id))];
}

/** SPDX's text of a license. A missing one fails this file's test, but never a user's build. */
function standardText(root: string, id: string): string {
  const file = path.join(root, "scripts/build-tools/license-texts", `${id}.txt`);
  return existsSync(file) ? readFileSync(file, "utf8").trim() : `https://spdx.org/licenses/${id}`;
}
