import path from "node:path";

export function isWithin(folder: string, file: string): boolean {
  const relative = path.relative(folder, file);
  return relative.split(path.sep)[0] !== ".." && !path.isAbsolute(relative);
}

/** The folder and those above it, up to `last`. */
export function foldersUpTo(last: string, folder: string): string[] {
  const parent = path.dirname(folder);
  return folder === last || parent === folder ? [folder] : [folder, ...foldersUpTo(last, parent)];
}

/** The path from a folder to a file, with forward slashes on every system. */
export function pathFrom(folder: string, file: string): string {
  return path.relative(folder, file).split(path.sep).join("/").normalize();
}
