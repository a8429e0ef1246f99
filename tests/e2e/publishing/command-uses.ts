import type * as commands from "@/scripts/commands";
import { lab, lesson, mission, solutionFiles } from "./author";

/** The name under which each command is exported, which the compiler compares with the table. `validate` is made of `build` and the checks. */
type CommandName = Exclude<keyof typeof commands, "dev" | "start" | "update" | "validate">;

type Use = readonly [line: string, exitCode: number, exitCodeInCheckout?: number];

const solutionPaths = solutionFiles.map((name) => `labs/${lab}/solution/${name}`);

/** A use of every command that ends by itself. The students' commands have no lab folder here, and mostly refuse. */
export const commandUses: Record<CommandName, Use> = {
  check: [`check ${lab} --quick`, 0],
  build: ["build", 0],
  exportSite: ["export", 0],
  checkContent: [`check-content ${lesson}`, 0],
  generate: [`generate ${lab}`, 0],
  grade: [`grade ${lab} ${solutionPaths.join(" ")}`, 0],
  mutant: [`mutant ${lab} replies-first`, 1],
  mutate: [`mutate ${lab}`, 0],
  mission: [`mission ${mission} --solution`, 0],
  cluster: [`cluster --mission ${mission} --port=0`, 3],
  gallery: [`gallery ${lab}`, 0],
  scenes: [`scenes ${lesson} --text`, 0],
  figureHeights: [`figure-heights http://localhost:$PORT ${lesson}`, 0],
  readingTime: [`reading-time ${lesson}`, 0],
  stampTranslation: [`stamp-translation ${lesson}`, 0],
  override: ["override", 0, 2],
  create: ["new lesson another --module extras", 0],
  importNotes: ["import notes.md imported", 0],
  docs: ["docs", 0],
  admin: ["admin users", 0],
  backup: ["backup site.backup", 0],
  restore: ["restore site.backup", 1],
  doctor: ["doctor notes.md", 2],
  run: ["run --print-rbac", 2],
  get: [`get ${lab}`, 2, 0],
  test: ["test", 2],
  submit: ["submit", 2],
  status: ["status", 0],
  login: ["login http://localhost:$PORT", 2],
  logout: ["logout", 0],
};
