import boundaries from "eslint-plugin-boundaries";
import jsxA11y from "eslint-plugin-jsx-a11y";
import reactHooks from "eslint-plugin-react-hooks";
import tseslint from "typescript-eslint";

/**
 * Who may import whom; docs/architecture.md says why. Each part may always import itself. A part that is missing from
 * another's list may not be imported from there, and neither may a file that belongs to no part.
 */
const parts = {
  sim: { files: "lib/sim/**", mayImport: [] },
  contract: { files: ["lib/contract/**", "lib/grader/lab.ts"], mayImport: ["sim"] },
  "grader-harness": { files: "lib/grader/harness/**", mayImport: ["sim", "contract"] },
  grader: {
    files: ["lib/grader/!(harness)/**", "lib/grader/!(lab).ts"],
    mayImport: ["sim", "contract", "grader-harness", "config"],
  },
  "labs-api": { files: "labs/api/**", mayImport: ["sim"] },
  "labs-view": {
    files: ["labs/*/view/**", "labs/views.ts"],
    mayImport: ["sim", "labs", "labs-api", "contract", "i18n", "ui"],
  },
  labs: {
    files: "labs/!(api)/!(view)/**",
    mayImport: ["sim", "labs-api", "contract", "grader-harness"],
  },
  browser: { files: "lib/browser/**", mayImport: [] },
  config: { files: "lib/config/**", mayImport: [] },
  i18n: { files: "lib/i18n/**", mayImport: [] },
  server: { files: "lib/server/**", mayImport: ["config", "i18n"] },
  db: { files: "lib/db/**", mayImport: ["config"] },
  content: { files: "lib/content/**", mayImport: ["db", "config", "i18n", "contract"] },
  auth: { files: "lib/auth/**", mayImport: ["db", "config", "i18n"] },
  progress: {
    files: "lib/progress/**",
    mayImport: ["browser", "db", "auth", "config", "i18n", "contract"],
  },
  classes: { files: "lib/classes/**", mayImport: ["db", "auth", "progress", "i18n", "contract"] },
  admin: { files: "lib/admin/**", mayImport: ["db", "auth", "progress", "config", "i18n"] },
  ui: { files: "lib/ui/**", mayImport: ["browser", "sim", "i18n", "contract", "labs-api"] },
  app: {
    files: ["app/**", "proxy.ts", "instrumentation.ts"],
    mayImport: [
      "browser",
      "sim",
      "grader",
      "contract",
      "grader-harness",
      "config",
      "i18n",
      "db",
      "content",
      "classes",
      "auth",
      "progress",
      "server",
      "admin",
      "ui",
      "labs-view",
      "labs-api",
    ],
  },
};

/**
 * Browsers offer these on https and localhost only; a classroom opens the site as http://192.168…. What a page can do
 * without, it may use after asking whether it is there: such a place disables the rule for its line and says so.
 */
const onlyOnHttps = {
  navigator:
    "bluetooth|canShare|clearAppBadge|clipboard|credentials|deviceMemory|geolocation|getBattery|gpu|hid|keyboard|locks|login|mediaDevices|registerProtocolHandler|requestMediaKeySystemAccess|requestMIDIAccess|serial|serviceWorker|setAppBadge|share|storage|storageBuckets|usb|userAgentData|virtualKeyboard|wakeLock|xr",
  anywhere:
    "audioWorklet|cookieStore|getCoalescedEvents|measureUserAgentSpecificMemory|randomUUID|setSinkId|showDirectoryPicker|showOpenFilePicker|showSaveFilePicker|subtle",
  globals: [
    "caches",
    "ClipboardItem",
    "cookieStore",
    "PaymentRequest",
    "SharedArrayBuffer",
    "showDirectoryPicker",
    "showOpenFilePicker",
    "showSaveFilePicker",
    "WebTransport",
  ],
  message:
    "Browsers offer this on https and localhost only. lib/browser has what works everywhere (randomId, copyText).",
};

const othersTests = {
  group: ["@/labs/*/behaviours/*", "../../*/behaviours/*"],
  message: "Another lab's tests are its own: move what both need to labs/world.",
};
const theCluster = {
  group: ["@/labs/cluster/**"],
  message: "The cluster is put together from labs: move what a lab needs of it to labs/world.",
};
const theCapstone = {
  group: ["@/labs/capstone/**"],
  message: "The capstone stands on the cluster and on all labs, so none of them may import it.",
};
const anyLab = {
  regex: "^@/labs/(?!world/)",
  message: "Every lab may stand on labs/world, so it stands on none.",
};

const onlyOnHttpsSyntax = [
  `MemberExpression:matches([object.name="navigator"], [object.property.name="navigator"])[property.name=/^(${onlyOnHttps.navigator})$/]`,
  `VariableDeclarator:matches([init.name="navigator"], [init.property.name="navigator"]) > ObjectPattern > Property[key.name=/^(${onlyOnHttps.navigator})$/]`,
  `:matches(MemberExpression[property.name=/^(${onlyOnHttps.anywhere})$/], ObjectPattern > Property[key.name=/^(${onlyOnHttps.anywhere})$/])`,
].map((selector) => ({ selector, message: onlyOnHttps.message }));

const inPart = (names) => ({ file: { categories: { anyOf: names } } });

export default tseslint.config(
  {
    ignores: [
      "node_modules/",
      ".next/",
      ".releases/",
      "**/.reconcile/",
      "build/",
      "data/",
      "public/",
      "lib/db/generated/",
      "next-env.d.ts",
      "test-results/",
    ],
  },
  ...tseslint.configs.recommended,
  {
    // These rules are slow, so they run only where components and hooks can be.
    files: ["**/*.tsx", "{app,lib/ui,lib/progress/client,labs/*/view}/**/*.ts"],
    plugins: { "react-hooks": reactHooks, "jsx-a11y": jsxA11y },
    rules: {
      ...reactHooks.configs.recommended.rules,
      ...jsxA11y.flatConfigs.recommended.rules,
    },
  },
  {
    files: ["**/*.{ts,tsx}"],
    rules: {
      "@typescript-eslint/consistent-type-imports": "error",
      "@typescript-eslint/no-unused-vars": [
        "error",
        { argsIgnorePattern: "^_", varsIgnorePattern: "^_" },
      ],
      "max-lines": ["error", { max: 600, skipBlankLines: true, skipComments: true }],
    },
  },
  {
    files: ["{app,lib,labs}/**/*.{ts,tsx}"],
    ignores: ["**/*.test.{ts,tsx}"],
    rules: {
      "no-restricted-globals": [
        "error",
        ...onlyOnHttps.globals.map((name) => ({ name, message: onlyOnHttps.message })),
      ],
      "no-restricted-syntax": [
        "error",
        ...onlyOnHttpsSyntax,
        {
          selector: '[accessibility="private"]',
          message: "Private members are written #name.",
        },
      ],
    },
  },
  // Every event of every grade passes through these classes, and the server's engine reads #name more slowly (docs/architecture.md).
  {
    files: [
      "lib/sim/{check,core,disk,network,random,record,search}/*.ts",
      "lib/grader/{harness,__fixtures__}/**/*.ts",
    ],
    ignores: ["**/*.test.ts"],
    rules: { "no-restricted-syntax": ["error", ...onlyOnHttpsSyntax] },
  },
  // What tests of several labs need stands in labs/world, which stands on no lab; labs/cluster stands on all of them.
  {
    files: ["labs/**/*.{ts,tsx}"],
    rules: {
      "no-restricted-imports": ["error", { patterns: [othersTests, theCluster, theCapstone] }],
    },
  },
  {
    files: ["labs/capstone/**/*.{ts,tsx}"],
    rules: { "no-restricted-imports": ["error", { patterns: [othersTests] }] },
  },
  {
    files: ["labs/cluster/**/*.ts"],
    ignores: [
      "**/*.test.ts",
      "labs/cluster/{cluster,parts,autoscaling-parts,programs,figure}.ts",
      "labs/cluster/processes/{*-process,machine}.ts",
      "labs/cluster/{scenarios,testing,view}/**",
    ],
    rules: {
      "no-restricted-syntax": [
        "error",
        {
          selector: "Program",
          message:
            "labs/cluster only wires components together. Put this in labs/world if it imports no lab, or in labs/<lab>/in-cluster.",
        },
      ],
    },
  },
  {
    files: ["labs/world/**/*.{ts,tsx}"],
    ignores: ["**/*.test.ts"],
    rules: { "no-restricted-imports": ["error", { patterns: [anyLab] }] },
  },
  // A starter's blanks do not use their parameters yet.
  { files: ["**/labs/*/starter/**"], rules: { "@typescript-eslint/no-unused-vars": "off" } },
  {
    files: ["{app,lib,labs}/**/*.{ts,tsx}", "proxy.ts", "instrumentation.ts"],
    ignores: ["**/*.test.{ts,tsx}", "lib/grader/__fixtures__/**"],
    plugins: { boundaries },
    settings: {
      "import/resolver": { typescript: { alwaysTryTypes: true } },
      "boundaries/files": Object.entries(parts).map(([category, { files }]) => ({
        category,
        pattern: files,
      })),
    },
    rules: {
      "boundaries/dependencies": [
        "error",
        {
          default: "disallow",
          policies: Object.entries(parts).map(([part, { mayImport }]) => ({
            from: inPart([part]),
            allow: { to: inPart([part, ...mayImport]) },
          })),
        },
      ],
    },
  },
);
