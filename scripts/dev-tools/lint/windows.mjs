/** Rules against code that works on Linux and macOS, and fails on Windows. */
import { forbid } from "./forbid.mjs";

const startsProcess = "/^(spawn|spawnSync|execFile|execFileSync)$/";
const posixAssignment = "/\\b[A-Z][A-Z_]+=\\S* +(npm|npx|node|docker) /";

export const windowsRules = {
  "import-url": forbid(
    [
      'ImportExpression[source.type="CallExpression"]:not([source.callee.object.type="MetaProperty"])',
      'ImportExpression[source.type="Identifier"]:not([source.name=/[uU]rl$/])',
      'ImportExpression[source.type="TemplateLiteral"][source.quasis.0.value.raw=""]',
    ],
    "On Windows, import() takes C: for a URL scheme. Pass pathToFileURL(file).href.",
  ),
  "file-url": forbid(
    [
      'MemberExpression[property.name="pathname"][object.callee.name="URL"]:has(MetaProperty)',
      'TemplateLiteral[quasis.0.value.raw="file://"]',
    ],
    "A Windows path is not the path of its URL. Convert with fileURLToPath and pathToFileURL.",
  ),
  "npm-needs-shell": forbid(
    [
      `CallExpression[callee.name=${startsProcess}][arguments.0.value=/^(npm|npx)$|node_modules.\\.bin/]:not(:has(Property[key.name="shell"]))`,
    ],
    "On Windows this program is a batch file, which needs a shell. Use startNpm (scripts/launcher/children.mjs), or run the package's script with process.execPath.",
  ),
  "no-stop-signal": forbid(
    ['CallExpression[callee.property.name="kill"] > Literal[value=/^SIG(?!KILL)/]'],
    "Windows has no signals: this kills the process on the spot, or throws. Use stopChild (scripts/launcher/children.mjs), or send a message.",
  ),
  "no-posix-advice": forbid(
    [`Literal[value=${posixAssignment}]`, `TemplateElement[value.raw=${posixAssignment}]`],
    "Neither cmd nor PowerShell accepts NAME=value before a command. Tell the reader to set the variable, or to put it in .env.",
  ),
  "one-copy": forbid(
    ['CallExpression:matches([callee.name="cpSync"], [callee.property.name="cpSync"])'],
    "On Windows, some versions of cpSync fail on paths that are not ASCII. Use copyTree.",
  ),
  "fsync-needs-write": {
    createOnce: (context) => ({
      'CallExpression:matches([callee.name=/^open(Sync)?$/], [callee.property.name=/^open(Sync)?$/])[arguments.1.value="r"]'(
        node,
      ) {
        let scope = node;
        while (scope.parent && !scope.type.includes("Function")) scope = scope.parent;
        const code = context.sourceCode.getText(scope);
        if (/\bf(data)?sync|\.(data)?sync\(/.test(code) && !code.includes("win32")) {
          context.report({
            node,
            message:
              'Windows flushes only what is open for writing, and no folders. Open a file with "r+", and skip folders on win32.',
          });
        }
      },
    }),
  },
};
