import { readFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { language } from "../../cli/language";
import { typedPath } from "../../shared/typed-path";
import { runDoctor } from "./run";

export default async function main(files: string[], options: object): Promise<void> {
  const { code, output } = await runDoctor(files, options, language, (file) =>
    file === "-" ? buffer(process.stdin) : readFile(typedPath(file)),
  );
  (code === 2 ? console.error : console.log)(output);
  process.exitCode = code;
}
