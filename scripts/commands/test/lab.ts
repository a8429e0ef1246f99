import { language } from "../../cli/language";
import { defaultSeed } from "../../shared/grading/messages";
import { defaultInspectPort } from "@/lib/student-folder/launch-configuration";
import { Terminal } from "../../shared/student/terminal";
import { test } from "../../shared/student/test-command";

export { isProject } from "../../shared/controller/new-project";

export interface Options {
  readonly only?: string | true;
  readonly hidden?: boolean;
  readonly watch?: boolean;
  readonly inspect?: boolean;
  readonly inspectPort?: number;
  readonly seed?: number;
  readonly json?: boolean;
}

export function run(folder: string, options: Options): Promise<void> {
  const { only, watch = false, inspect, seed = defaultSeed, json = false } = options;
  const inspectPort = options.inspectPort ?? (inspect ? defaultInspectPort : undefined);
  return new Terminal(language, json).run((terminal) =>
    test(terminal, folder, {
      seed,
      watch,
      hidden: options.hidden,
      only: only === true ? "" : only || undefined,
      inspectPort,
    }),
  );
}
