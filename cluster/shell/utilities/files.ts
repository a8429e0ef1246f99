import { eachLine, printLines } from "../input";
import { CommandError, NotSimulated, parseOptions, type Call, type Command } from "../process";
import { contentOf, writerTo } from "../redirection";

function ls(call: Call): number {
  const { files, path } = call;
  const { options, operands } = parseOptions(call.args, "l a A h 1");
  const isDirectory = (name: string) => Number(files.list(path(name)) !== undefined);
  // The terminal has GNU's ls, and a container has BusyBox's.
  const failure = call.terminal ? 2 : 1;
  const missing = call.oldBehaviors?.lsStopsAtMissingFile
    ? []
    : operands.filter((name) => !files.exists(path(name)));
  for (const name of missing) call.stderr(`ls: ${name}: No such file or directory\n`);

  const names = (operands.length > 0 ? operands : ["."])
    .filter((name) => !missing.includes(name))
    .sort()
    .sort((a, b) => isDirectory(a) - isDirectory(b));
  for (const [i, name] of names.entries()) {
    if (!files.exists(path(name)))
      throw new CommandError(`${name}: No such file or directory`, failure);
    const entries = files.list(path(name));
    if (entries && operands.length > 1) call.stdout(`${i > 0 ? "\n" : ""}${name}:\n`);
    const shown = entries?.filter((one) => options.has("a") || options.has("A") || one[0] !== ".");
    const formatLong = (one: string) => {
      const size = files.read(path(entries ? `${name}/${one}` : one))?.length;
      const mode = size === undefined ? "drwxr-xr-x" : "-rw-r--r--";
      return `${mode} 1 root root ${String(size ?? 4096).padStart(6)} ${one}`;
    };
    printLines(
      call,
      (shown ?? [name]).map((one) => (options.has("l") ? formatLong(one) : one)),
    );
  }

  return missing.length > 0 ? failure : 0;
}

const baseOf = (name: string) => name.split("/").filter(Boolean).at(-1) ?? name.slice(0, 1);

const copyCommand =
  (removesSource: boolean): Command =>
  (call) => {
    const { files, path } = call;
    const { operands } = parseOptions(call.args, "f");
    const target = operands.pop() ?? "";
    const isDirectory = files.list(path(target)) !== undefined;
    if (operands.length === 0 || (operands.length > 1 && !isDirectory))
      throw new CommandError("expected FILE TARGET, or FILE... DIRECTORY");
    for (const name of operands) {
      if (files.list(path(name))) throw new NotSimulated(`${name}/…`);
      const to = path(isDirectory ? `${target}/${baseOf(name)}` : target);
      if (to === path(name)) throw new CommandError(`'${name}' and '${target}' are the same file`);
      files.write(to, contentOf(call, name));
      if (removesSource) files.remove(path(name));
    }
  };

export const fileCommands: Readonly<Record<string, Command>> = {
  pwd: ({ path, stdout }) => stdout(`${path(".") || "/"}\n`),
  ls,
  cp: copyCommand(false),
  mv: copyCommand(true),
  tee(call) {
    const { options, operands } = parseOptions(call.args, "a|append");
    const writers = [
      ...operands.map((name) => writerTo(name, options.has("a"), call, call)),
      call.stdout,
    ];
    return eachLine(call, [], (line, ending) => writers.forEach((write) => write(line + ending)));
  },
  basename({ args, stdout }) {
    const [name = "", suffix = ""] = parseOptions(args, "").operands;
    const base = baseOf(name);
    stdout(
      `${suffix && base !== suffix && base.endsWith(suffix) ? base.slice(0, -suffix.length) : base}\n`,
    );
  },
  dirname({ args: [name = ""], stdout }) {
    const parent = name.slice(0, name.lastIndexOf(baseOf(name)));
    stdout(
      `${parent.length > 1 ? parent.slice(0, -1) : parent || (name[0] === "/" ? "/" : ".")}\n`,
    );
  },
  touch({ args, files, path }) {
    for (const name of args) files.write(path(name), files.read(path(name)) ?? "");
  },
  mkdir({ args, files, path }) {
    const { options, operands } = parseOptions(args, "p");
    for (const name of operands) {
      if (!files.exists(path(name))) files.makeDirectory(path(name));
      else if (!options.has("p"))
        throw new CommandError(`can't create directory '${name}': File exists`);
    }
  },
  rm({ args, files, path }) {
    const { options, operands } = parseOptions(args, "r|R f");
    for (const name of operands) {
      if (files.list(path(name)) && !options.has("r"))
        throw new CommandError(`'${name}' is a directory`);
      if (files.exists(path(name))) files.remove(path(name));
      else if (!options.has("f"))
        throw new CommandError(`can't remove '${name}': No such file or directory`);
    }
  },
};
