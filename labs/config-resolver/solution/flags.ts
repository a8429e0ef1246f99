import { settings, type Entry, type Layer, type Problem } from "./settings";

/** Stage 1. Parses arguments such as `--ws-port=4000` and `--ws-port 4000`. */
export function parseFlags(args: readonly string[]): Layer {
  const entries = new Map<string, Entry>();
  const problems: Problem[] = [];
  const rest = [...args];
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    const [origin = "", ...inline] = arg.startsWith("--") ? arg.split("=") : [arg];
    const takesNext = origin.startsWith("--") && !rest[0]?.startsWith("--");
    const value = inline.length > 0 ? inline.join("=") : takesNext ? rest.shift() : undefined;
    const setting = settings.find(
      ({ flag, deprecatedFlag }) => origin === flag || origin === deprecatedFlag,
    );
    if (!setting) problems.push({ code: "unknown", origin });
    else if (value === undefined) problems.push({ code: "syntax", origin });
    else {
      if (origin !== setting.flag) problems.push({ code: "deprecated", origin });
      entries.set(setting.name, { name: setting.name, value, origin });
    }
  }
  return { entries: [...entries.values()], problems };
}
