import { language } from "../../cli/language";
import { testProject } from "../../shared/controller/test-project";
import { Terminal } from "../../shared/student/terminal";
import type { Options } from "./lab";

export const run = (folder: string, options: Options): Promise<void> =>
  new Terminal(language, false).run((terminal) => testProject(terminal, folder, options));
