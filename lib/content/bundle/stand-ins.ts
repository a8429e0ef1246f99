/**
 * Provides the supported modules of other tools to a text's code. The reader replaces the elements
 * in a text's prose, so these plain ones show only inside an expression or an author's component.
 */
import type { Plugin } from "esbuild";
import { siteModules } from "../markdown/site-components";

const components = `
import { Children, cloneElement, isValidElement } from "react";

const Tab = ({ label, title, value, children }) => (
  <details open><summary>{label ?? title ?? value}</summary>{children}</details>
);
const Tabs = /* @__PURE__ */ Object.assign(({ items, values, children }) => {
  const tabs = Children.toArray(children).filter(isValidElement);
  return tabs.map((tab, index) => {
    const item = (items ?? values)?.[index];
    return item ? cloneElement(tab, { label: item.label ?? item }) : tab;
  });
}, { Tab });
const Callout = ({ title, children }) => (
  <blockquote role="note">{title && <p><strong>{title}</strong></p>}{children}</blockquote>
);
const Link = ({ href, to, prefetch, scroll, replace, passHref, legacyBehavior, ...props }) => (
  <a {...props} href={href?.pathname ?? href ?? to} />
);
const Card = ({ href, title, description, children }) => (
  <div><Link href={href}>{title}</Link> {description}{children}</div>
);
const Cards = /* @__PURE__ */ Object.assign(({ children }) => children, { Card });
const Image = ({ src, img, sources, fill, priority, quality, unoptimized, placeholder, ...props }) => (
  <img {...props} src={src ?? img ?? sources?.light} />
);
const url = (address) => address;
`;

const namespace = "stand-in";

export const standIns: Plugin = {
  name: "stand-ins",
  setup(build) {
    const filter = new RegExp(`^(?:${[...siteModules.keys()].join("|")})$`);
    build.onResolve({ filter }, ({ path }) => ({ path, namespace, sideEffects: false }));
    build.onLoad({ filter: /./, namespace }, ({ path }) => {
      const roles = Object.entries(siteModules.get(path) ?? {});
      const exported = roles.map(([name, role]) => `${role} as ${name}`).join(", ");
      return { contents: `${components}export { ${exported} };`, loader: "jsx" };
    });
  },
};
