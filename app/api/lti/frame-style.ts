/** These pages load no stylesheet, so they repeat a few of lib/ui/tokens.css's colors. A test compares them. */
export const frameColors = {
  "surface-0": ["#faf9f6", "#14171a"],
  "surface-1": ["#ffffff", "#1b1f23"],
  "surface-2": ["#f2f0ea", "#23282d"],
  line: ["#d9d5ca", "#363d44"],
  "line-strong": ["#8d8878", "#7b858f"],
  "ink-1": ["#1d2126", "#e9ebec"],
  "ink-2": ["#4a5058", "#b9c0c6"],
  "ink-inverse": ["#ffffff", "#10151a"],
  accent: ["#0b5c78", "#6cc3dd"],
  "accent-soft": ["#dcecf1", "#16343f"],
} as const;

const variables = (theme: 0 | 1): string =>
  Object.entries(frameColors)
    .map(([name, values]) => `--${name}: ${values[theme]};`)
    .join("");

export const frameStyle = `
:root { color-scheme: light dark; ${variables(0)} }
@media (prefers-color-scheme: dark) { :root { ${variables(1)} } }
* { box-sizing: border-box; }
[hidden] { display: none !important; }
body { margin: 0; background: var(--surface-0); color: var(--ink-1); font: 1rem/1.5 system-ui, sans-serif; }
main { max-width: 36rem; margin: 2rem auto; padding: 0 1rem; overflow-wrap: anywhere; }
h1 { margin: 0 0 .5rem; font-size: 1.375rem; line-height: 1.3; }
p { margin: 0 0 1rem; color: var(--ink-2); }
code { font-size: .875rem; }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
button, .button { display: inline-block; padding: .625rem 1rem; border: 1px solid transparent; border-radius: 8px;
  background: var(--accent); color: var(--ink-inverse); font: inherit; font-weight: 500; text-decoration: none; cursor: pointer; }
button:disabled { border-color: var(--line); background: var(--surface-2); color: var(--ink-2); cursor: not-allowed; }
.field { width: 100%; margin: .25rem 0 1rem; padding: .5rem .75rem; border: 1px solid var(--line-strong); border-radius: 8px;
  background: var(--surface-1); color: inherit; font: inherit; }
.field::placeholder { color: var(--ink-2); }
`;
