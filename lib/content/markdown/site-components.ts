/** Lists the components of Docusaurus, Starlight, Nextra and Next that have a counterpart here. */

export type Role =
  | "Tabs"
  | "Tab"
  | "Callout"
  | "Link"
  | "Cards"
  | "Card"
  | "Image"
  /** A function that returns the URL which it is given. */
  | "url";

type Roles = Readonly<Record<string, Role>>;

const nextra: Roles = {
  Tabs: "Tabs",
  Tab: "Tab",
  Callout: "Callout",
  Cards: "Cards",
  Card: "Card",
  Link: "Link",
  Image: "Image",
};

/** The role of each supported export, by its module. */
export const siteModules: ReadonlyMap<string, Roles> = new Map<string, Roles>([
  ["@theme/Tabs", { default: "Tabs" }],
  ["@theme/TabItem", { default: "Tab" }],
  ["@theme/Admonition", { default: "Callout" }],
  ["@theme/IdealImage", { default: "Image" }],
  ["@theme/ThemedImage", { default: "Image" }],
  ["@docusaurus/Link", { default: "Link" }],
  ["@docusaurus/useBaseUrl", { default: "url" }],
  [
    "@astrojs/starlight/components",
    { Tabs: "Tabs", TabItem: "Tab", Aside: "Callout", LinkButton: "Link", LinkCard: "Card" },
  ],
  ["astro:assets", { Image: "Image", Picture: "Image" }],
  ["nextra/components", nextra],
  ["nextra-theme-docs", nextra],
  ["next/link", { default: "Link" }],
  ["next/image", { default: "Image" }],
  ["next/legacy/image", { default: "Image" }],
]);

/** A text can use these without an import. */
export const globalRoles: Roles = { Tabs: "Tabs", TabItem: "Tab", Tab: "Tab" };

/** Whether a module works only inside a site of one of those tools. */
export function isSiteModule(name: string): boolean {
  const prefix = /^(?:@(?:theme(?:-original|-init)?|site|generated|astrojs|next)\/|next(?:\/|$))/;
  return (
    prefix.test(name) || /(?:^|[@/-])(?:docusaurus|astro|starlight|nextra)(?:$|[/:-])/.test(name)
  );
}

/** @param imported the export's name */
export function roleOfExport(module: string, imported: string): Role | undefined {
  const roles = siteModules.get(module) ?? {};
  return Object.hasOwn(roles, imported) ? roles[imported] : undefined;
}

/**
 * The role of a tag, which may be Nextra's `Tabs.Tab` or `Cards.Card`.
 * @param roles the roles of a text's variables
 */
export function roleOfTag(tag: string, roles: ReadonlyMap<string, Role>): Role | undefined {
  const [variable = "", member] = tag.split(".");
  const role = roles.get(variable);
  if (member === undefined) return role;
  return (member === "Tab" || member === "Card") && role === `${member}s` ? member : undefined;
}
