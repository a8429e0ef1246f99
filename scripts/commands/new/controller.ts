import { language } from "../../cli/language";
import { defaultProjectFolder, newProject } from "../../shared/controller/new-project";
import { Terminal } from "../../shared/student/terminal";
import { typedPath } from "../../shared/typed-path";

export default (folder = defaultProjectFolder): Promise<void> =>
  new Terminal(language, false).run((terminal) => newProject(terminal, typedPath(folder)));
