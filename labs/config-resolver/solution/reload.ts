import { resolve } from "./resolve";
import type { Problem, Server, Sources } from "./settings";

/**
 * Stage 5. Resolves the sources and applies the resulting configuration to the server, completely
 * or not at all. Returns all errors and warnings.
 */
export function reload(server: Server, sources: Sources): readonly Problem[] {
  const { config, problems } = resolve(sources);
  if (!config) return problems;
  const held = server.config.map(({ port }) => port).filter((port) => port !== 0);
  const opened: number[] = [];
  for (const { port, origin } of config) {
    if (port === 0 || held.includes(port)) continue;
    try {
      server.listen(port);
      opened.push(port);
    } catch {
      for (const undo of opened) server.close(undo);
      return [...problems, { code: "in-use", origin }];
    }
  }
  server.activate(config);
  for (const old of held) if (!config.some(({ port }) => port === old)) server.close(old);
  return problems;
}
