import * as z from "zod";
import { referencePolicies } from "@/lib/config/references";
import { reportAddress } from "@/lib/config/report-address";
import { locales } from "@/lib/i18n/locales";
import { builtInModules } from "./built-in";
import { dialects } from "./dialects";
import { idOr, requiredUnlessBuiltIn } from "./entry";
import { id, text, words } from "./text";
import { formerTrackEntry, pathEntry, trackEntry } from "./track";

const lessonFields = z.strictObject({
  id: id.describe(
    "The permanent id. The lesson's URL (`/en/learn/<id>`) and saved progress depend on it.",
  ),
  path: words
    .refine(
      (path) => !/(^|\/)\.{0,2}(\/|$)|\\/.test(path),
      "must be a folder below content/, such as storage/durability",
    )
    .optional()
    .describe(
      "The folder below `content/`, by default `<module>/<id>`. To rename the folder, set this field and keep the id.",
    ),
  short: text
    .optional()
    .describe(
      "A name of two or three words for the course map. Without it, the map shows the title.",
    ),
  labs: z
    .array(id)
    .optional()
    .describe(
      "Ids of the labs (folders of `labs/`) that belong to the lesson, in order. They may be built-in labs.",
    ),
  practice: z
    .array(id)
    .optional()
    .describe(
      "Those of `labs` that are practice in depth. They count and can be assigned, but the default path doesn't wait for them.",
    ),
  assumes: z
    .array(id)
    .optional()
    .describe(
      "Ids of the lessons that a reader should know first. The lesson's page links to them.",
    ),
  optional: z
    .boolean()
    .optional()
    .describe(
      "`true` for a lesson that only some readers need. It is suggested as the next step only on a track that lists it, and progress and class plans leave it out.",
    ),
  skippable: z
    .boolean()
    .optional()
    .describe(
      "For basics that many readers know. The page offers to skip the lesson, and it is not suggested after a later lesson or mission is done.",
    ),
  planned: text
    .optional()
    .describe(
      "The title of a lesson that is not written yet, and appears only on the course map. Remove it when the files exist.",
    ),
});

export const lessonEntry = lessonFields.refine(
  ({ labs, practice = [] }) => !labs || practice.every((lab) => labs.includes(lab)),
  { path: ["practice"], message: "may name only labs that this lesson's `labs` lists" },
);

const moduleEntry = z
  .strictObject({
    id: id.describe(
      "Stable id of the module. Only a [built-in module](own-course.md#remix-the-built-in-course) may omit `title` and `lessons`.",
    ),
    title: text.optional().describe("The module's title."),
    summary: text.optional().describe("What the module teaches, in one sentence."),
    lessons: z
      .array(idOr(lessonEntry))
      .min(1)
      .optional()
      .describe("Lessons in the order of study."),
  })
  .superRefine(requiredUnlessBuiltIn("module", Object.keys(builtInModules), ["title", "lessons"]));

/** content/course.yaml */
export const courseSchema = z
  .strictObject({
    languages: z
      .array(z.enum(locales))
      .min(1)
      .optional()
      .describe(
        "The site's languages: `[en]`, `[zh]`, or both by default. See [Languages](authoring-lessons.md#languages).",
      ),
    markdown: z
      .enum(dialects)
      .optional()
      .describe(
        "The [dialect](authoring-lessons.md#dialects) of lessons that declare none. The default is `github`.",
      ),
    name: text
      .optional()
      .describe(
        "The course's name in the header, page titles, link previews and e-mails, in place of Reconcile.",
      ),
    logo: words
      .optional()
      .describe("An image file in `content/`, for the header and the browser's tab."),
    preview: words
      .optional()
      .describe(
        "A PNG or JPEG file in `content/`, which chat apps and social networks show with a link. 1200 × 630 pixels fits most.",
      ),
    home: z
      .strictObject({ title: text, lead: text })
      .optional()
      .describe(
        "For a course of your own: the home page's `title` and `lead`, in place of the introduction to Kubernetes.",
      ),
    builtIn: z
      .enum(["before", "after"])
      .optional()
      .describe(
        "For a course of your own: adds all other built-in modules `before` or `after` those in `modules`.",
      ),
    references: z
      .enum(referencePolicies)
      .optional()
      .describe(
        "When students can open a lab's reference solution. By default, the built-in labs' solutions are open, and your own open on a pass or a release. The host's `REFERENCES` setting overrides it.",
      ),
    report: reportAddress
      .optional()
      .describe(
        "The URL of the **Report a problem** links. `{title}` and `{page}` in it are replaced by the title and URL of the lesson or stage. The host's `REPORT_URL` setting overrides it.",
      ),
    modules: z
      .array(idOr(moduleEntry))
      .optional()
      .describe("Modules in the order of study. Only a course with `builtIn` may omit it."),
    tracks: z
      .array(idOr(trackEntry))
      .optional()
      .describe("Shorter paths through the course, which the course page offers."),
    formerTracks: z
      .array(formerTrackEntry)
      .optional()
      .describe(
        "Earlier versions of [tracks](authoring-lessons.md#tracks), each with `id` and `steps`. A student who has done those steps has finished the track.",
      ),
    path: pathEntry
      .optional()
      .describe(
        "The [default path](authoring-lessons.md#the-default-path): `start` and `order`, two lists of steps.",
      ),
  })
  .refine(({ modules, builtIn }) => modules ?? builtIn, {
    path: ["modules"],
    message: "is missing; it must be a list of modules",
  });
