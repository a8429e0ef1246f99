import { createRequire, isBuiltin } from "node:module";
import path from "node:path";
import { layerViolation } from "./layers.mjs";
import { parts } from "./parts.mjs";

const patterns = Object.entries(parts).map(([name, { files }]) => ({
  name,
  pattern: new RegExp(`^(?:${files})(?:/|(?:\\.[jt]sx?)?$)`),
}));

function partOf(file) {
  return patterns.find(({ pattern }) => pattern.test(file))?.name;
}

/** Where an import leads, from the project's root, as tsconfig.json has it. Undefined for a package. */
export function targetOf(file, source) {
  if (source === "@reconcile/api") return "labs/api";
  if (source.startsWith("@/")) return path.posix.normalize(source.slice(2));
  return source.startsWith(".") ? path.posix.join(path.posix.dirname(file), source) : undefined;
}

function partViolation(from, target) {
  if (!from)
    return "This file belongs to no part. Add its folder to scripts/dev-tools/lint/parts.mjs.";
  const allowed = [from, ...parts[from].mayImport];
  if (allowed.includes(partOf(target))) return undefined;
  return `The part "${from}" may not import ${target}, only from: ${allowed.join(", ")}. See docs/architecture.md.`;
}

const commandOf = (file) => /^scripts\/commands\/([^/.]+)/.exec(file)?.[1];

function scriptViolation(file, target) {
  if (file.startsWith("scripts/launcher/") && !target.startsWith("scripts/launcher/"))
    return "The launcher runs before anything is installed or compiled, so it imports only itself.";
  if (commandOf(file) && /^scripts\/commands(\/index)?$/.test(target))
    return "A command may not import the table of commands.";
  if (!commandOf(target) || [commandOf(target), "index"].includes(commandOf(file)))
    return undefined;
  return "Only the table in scripts/commands/index.ts may import a command's code. Move what is shared to scripts/shared.";
}

const manifest = createRequire(import.meta.url)("../../../package.json");
const declared = { ...manifest.dependencies, ...manifest.devDependencies };

function packageViolation(_file, source) {
  if (/^(?:$|\.|@\/|@reconcile\/|data:)/.test(source) || isBuiltin(source)) return undefined;
  const name = source.split("/", source.startsWith("@") ? 2 : 1).join("/");
  if (name in declared || `@types/${name}` in declared) return undefined;
  return `Add ${name} to package.json. A package that is installed only for another one can change or disappear.`;
}

export const imports = projectImportRule(
  (file, target) => partViolation(partOf(file), target) ?? layerViolation(file, target),
);
export const scriptImports = projectImportRule(scriptViolation);
export const declaredPackages = importRule(packageViolation);

/** @param violation returns a message if the file may not import the target, a file of the project */
function projectImportRule(violation) {
  return importRule((file, source) => {
    const target = targetOf(file, source);
    return target === undefined || target.endsWith(".json") ? undefined : violation(file, target);
  });
}

/** @param violation returns a message if the file may not import the source */
export function importRule(violation) {
  return {
    create(context) {
      const file = path.relative(context.cwd, context.filename).replaceAll(path.sep, "/");
      const check = (node) => {
        const source = node?.value ?? node?.quasis?.[0].value.cooked;
        const message = typeof source === "string" && violation(file, source);
        if (message) context.report({ node, message });
      };
      const checkSource = (node) => check(node.source);
      return {
        ImportDeclaration: checkSource,
        ImportExpression: checkSource,
        ExportNamedDeclaration: checkSource,
        ExportAllDeclaration: checkSource,
        TSImportType: checkSource,
      };
    },
  };
}
