import { expect, it } from "vitest";
import { identityOf } from "./identity";

const course = { modules: [], tracks: [] };
const image = (address: string) => ({ address, width: 1, height: 1 });

it("is Reconcile's for a course without a name", () => {
  expect(identityOf(course, "en")).toMatchObject({
    name: "Reconcile",
    home: "Reconcile, home",
    preview: { address: "/preview.png" },
  });
});

it.each(["en", "zh"] as const)(
  "has nothing of Reconcile for a course with a name (%s)",
  (locale) => {
    const own = { ...course, name: "CS $& 101", home: { title: "Disks", lead: "Keep data." } };
    const identity = identityOf({ ...own, logo: image("/logo.svg") }, locale);
    expect(identity).toMatchObject({ tagline: "Disks", description: "Keep data." });
    expect(identity.home).toContain("CS $& 101");
    expect(JSON.stringify(identity)).not.toMatch(/Reconcile|调和|preview/);
  },
);

it("shows the preview image with a link, or else a logo that is not SVG", () => {
  const withLogo = { ...course, logo: image("/logo.png") };
  expect(identityOf(withLogo, "en").preview).toEqual({ address: "/logo.png", isWide: false });
  expect(identityOf({ ...withLogo, preview: image("/card.png") }, "en").preview).toEqual({
    address: "/card.png",
    isWide: true,
  });
});
