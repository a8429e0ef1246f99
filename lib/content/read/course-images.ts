import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import type { ContentFiles } from "../files/files";
import { readImage } from "../mdx/image";
import type { TextImage } from "../model/assets";
import type { CourseManifest } from "../model/types";
import { manifestFile } from "../course/manifest";

/** The images that course.yaml names. */
export type CourseImages = Partial<Record<"logo" | "preview", TextImage>>;

/** Every visitor loads the logo, which is shown at a few dozen pixels. */
const largestLogoKb = 300;

export async function readCourseImages(
  files: ContentFiles,
  manifest: CourseManifest,
): Promise<{ images: CourseImages; issues: readonly ContentIssue[] }> {
  const images: CourseImages = {};
  const issues: ContentIssue[] = [];
  for (const field of ["logo", "preview"] as const) {
    const name = manifest[field];
    if (name === undefined) continue;
    const refuse = (reason: string) =>
      issues.push(errorAt("image-file", manifestFile, 1, `${field}: ${reason}`));
    const image = await readImage(files, "content", name);
    if ("problem" in image) {
      refuse(image.problem.replace("next to this text", "in content/"));
      continue;
    }
    images[field] = image;
    const kb = Math.round(((await files.readBytes(image.file))?.length ?? 0) / 1000);
    if (field === "logo" && kb > largestLogoKb) {
      const message = `this logo is ${kb} kB, and every visitor loads it. Scale it down to about 256 pixels`;
      issues.push(warningAt("image-file", image.file, 1, message));
    }
    if (field === "preview" && image.address.endsWith(".svg"))
      refuse("link previews do not show SVG. Save the image as PNG or JPEG");
  }
  return { images, issues };
}
