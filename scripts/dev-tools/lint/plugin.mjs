/** The project's own lint rules. .oxlintrc.json says where each applies. */
import { forbid } from "./forbid.mjs";
import { declaredPackages, imports, scriptImports } from "./imports.mjs";
import { publicImports } from "./public-imports.mjs";
import { styleRules } from "./style.mjs";
import { survivesTranslation } from "./translation.mjs";
import { windowsRules } from "./windows.mjs";

// Browsers offer these members only in a secure context: on https or localhost.
const secureNavigatorMembers =
  /^(bluetooth|canShare|clearAppBadge|clipboard|credentials|deviceMemory|geolocation|getBattery|gpu|hid|keyboard|locks|login|mediaDevices|registerProtocolHandler|requestMediaKeySystemAccess|requestMIDIAccess|serial|serviceWorker|setAppBadge|share|storage|storageBuckets|usb|userAgentData|virtualKeyboard|wakeLock|xr)$/;
const otherSecureMembers =
  /^(audioWorklet|cookieStore|getCoalescedEvents|measureUserAgentSpecificMemory|randomUUID|setSinkId|showDirectoryPicker|showOpenFilePicker|showSaveFilePicker|subtle)$/;

export default {
  meta: { name: "reconcile" },
  rules: {
    imports,
    "script-imports": scriptImports,
    "declared-packages": declaredPackages,
    "public-imports": publicImports,
    "survives-translation": survivesTranslation,
    ...styleRules,
    ...windowsRules,
    // A classroom may open the site as http://192.168…. A page may still use an optional feature after testing for it.
    // Such a line disables this rule, and says why.
    "works-over-http": forbid(
      [
        `MemberExpression[property.name=${secureNavigatorMembers}]:matches([object.name="navigator"], [object.property.name="navigator"])`,
        `VariableDeclarator:matches([init.name="navigator"], [init.property.name="navigator"]) > ObjectPattern > Property[key.name=${secureNavigatorMembers}]`,
        `MemberExpression[property.name=${otherSecureMembers}]`,
        `ObjectPattern > Property[key.name=${otherSecureMembers}]`,
      ],
      "Browsers offer this on https and localhost only. lib/browser has what works everywhere (randomId, copyText).",
    ),
    "number-input": forbid(
      [
        'JSXAttribute[name.name="type"] Literal[value="number"]',
        'JSXAttribute[name.name="inputMode"] Literal[value=/^(decimal|numeric)$/]',
      ],
      "Use NumberInput from lib/ui/primitives, or NumberField on a class's pages. They read a decimal comma, and ignore the mouse wheel.",
    ),
    "one-yaml-reader": forbid(
      [
        'ImportDeclaration[source.value="yaml"] > ImportSpecifier[imported.name=/^(parse|Parser|Composer)/]',
        'ImportDeclaration[source.value="yaml"] > :matches(ImportDefaultSpecifier, ImportNamespaceSpecifier)',
        'ImportExpression[source.value="yaml"]',
        ":matches(ImportDeclaration, ImportExpression)[source.value=/^(js-yaml|gray-matter)$/]",
      ],
      "Read an author's YAML with lib/yaml, which keeps a text such as 1.30 as it was typed.",
    ),
    "one-bundler": forbid(
      [
        'ImportDeclaration[source.value="esbuild"] > ImportSpecifier[imported.name=/^(build|context)/]',
      ],
      "Use bundle from lib/config/bundle.mjs, which tells the build what a step depends on.",
    ),
    "one-loader": forbid(
      [
        'ImportDeclaration[source.value="react"] > ImportSpecifier[imported.name="lazy"]',
        'MemberExpression[object.name="React"][property.name="lazy"]',
        'ImportDeclaration[source.value="next/dynamic"]',
        "CallExpression[callee.name=/^use(Layout)?Effect$/] ImportExpression",
        'MemberExpression[property.name="then"] > ImportExpression',
      ],
      "Use lazyPart or useLoaded from lib/ui/loading. They report a failed load, and try it again.",
    ),
    "one-boundary": forbid(
      [
        ":matches(MethodDefinition, PropertyDefinition)[key.name=/^(getDerivedStateFromError|componentDidCatch)$/]",
      ],
      "Use Boundary from lib/ui/loading.",
    ),
    "complete-fakes": forbid(
      [
        "Property[key.name=/^(int|pick)$/][value.type=/Function/]",
        'TSAsExpression[typeAnnotation.typeName.name!="const"] > ObjectExpression > Property[value.type=/Function/]',
      ],
      "A correct solution may call any method of a fake. Implement its whole type without a cast, or use labs/world, which has fixedRandom in testing/fakes.",
    ),
    // The page and the server replace some built-ins (lib/grader/harness/builtins.ts). Tests and commands in Node do not.
    "same-in-every-realm": forbid(
      [
        ':matches(NewExpression, CallExpression)[callee.name="Date"]',
        "MemberExpression[object.name=/^(Date|Intl|globalThis)$/]",
        'MemberExpression[object.name="Math"]:not([property.name=/^(abs|ceil|clz32|floor|fround|imul|max|min|round|sign|sqrt|trunc|[A-Z].*)$/])',
        "MemberExpression[property.name=/^(toLocale.*|localeCompare|to(Date|Time)String|[gs]et(FullYear|Month|Date|Day|Hours|Minutes|Seconds|TimezoneOffset)|captureStackTrace)$/]",
      ],
      "This differs between Node and the students' sandbox. Use cluster/basics/time with UTC methods, lib/grader/harness/math, or < for texts.",
    ),
    "private-members": forbid(['[accessibility="private"]'], "Private members are written #name."),
  },
};
