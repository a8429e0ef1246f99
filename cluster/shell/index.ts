/** The shell's exports for the page's terminal. The terminal gets this module from the cluster bundle, so the shell is downloaded only once. */
export { unifiedDiff } from "@/cluster/basics/printers/text-diff";
export { unquotedPartOf } from "./parser";
export { FileSystem } from "./file-system";
export { jobCommands, JobTable } from "./jobs";
export { terminalPace } from "./computation-timer";
export {
  BrokenPipe,
  CommandError,
  Interrupted,
  NotSimulated,
  numberOf,
  parseOptions,
  Signals,
} from "./process";
export { inputOf } from "./input";
export { commandNames, commands } from "./programs";
export { runLine } from "./shell";
export { ShellState } from "./state";
