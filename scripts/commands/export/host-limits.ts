import { statSync } from "node:fs";
import path from "node:path";
import { listFiles } from "@/lib/content/files/files";

export interface ExportedFile {
  /** Relative to the export's root, with forward slashes. */
  readonly file: string;
  readonly bytes: number;
}

const cloudflareFiles = 20_000;
const cloudflareDragAndDropFiles = 1_000;
const cloudflareFileBytes = 25 * 2 ** 20;
const githubBytes = 1e9;

export function measureFiles(folder: string): ExportedFile[] {
  return listFiles(folder, ".").map((file) => ({
    file,
    bytes: statSync(path.join(folder, file)).size,
  }));
}

/** Warnings about the limits of GitHub Pages and Cloudflare Pages. Other hosts may accept more. */
export function checkHostLimits(files: readonly ExportedFile[]): string[] {
  const warnings = files
    .filter(({ bytes }) => bytes > cloudflareFileBytes)
    .map(({ file }) => `${file} is larger than 25 MiB, the limit of Cloudflare Pages.`);
  if (files.length > cloudflareFiles) {
    warnings.push(`The export has ${files.length} files. Cloudflare Pages accepts 20,000.`);
  } else if (files.length > cloudflareDragAndDropFiles) {
    warnings.push(
      `The export has ${files.length} files, and Cloudflare Pages accepts only 1,000 by drag and drop. To publish there, run: npx wrangler pages deploy <folder>`,
    );
  }
  if (files.reduce((sum, { bytes }) => sum + bytes, 0) > githubBytes)
    warnings.push("The export is larger than 1 GB, the limit of GitHub Pages.");
  return warnings;
}
