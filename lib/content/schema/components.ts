import * as z from "zod";
import { predictionKinds } from "@/lib/contract/prediction";
import { id, prose, words } from "./text";

const size = z.coerce.number().positive();
const point = z.coerce.number();

/** A component that lessons may use: what it is for, its properties, and an example that the documentation shows. */
export interface ComponentDoc {
  readonly use: string;
  readonly props: z.ZodObject;
  readonly example: string;
}

/** Everything an MDX text may name with a capital letter. lib/ui/mdx renders them. */
export const componentDocs = {
  Callout: {
    use: "A note, tip or warning, set apart from the main text.",
    props: z.strictObject({
      kind: z.enum(["note", "tip", "warning"]).describe("`note`, `tip` or `warning`."),
      title: words.optional(),
    }),
    example:
      '<Callout kind="warning" title="Call Forget after a success">\n\nAny text.\n\n</Callout>',
  },
  Changed: {
    use: "A collapsed note about a change in some version.",
    props: z.strictObject({
      since: words,
      title: words.optional(),
    }),
    example: '<Changed since="client-go 0.30" title="typed queues">\n\nAny text.\n\n</Changed>',
  },
  Fold: {
    use: "An optional section, which does not count toward the reading time. It may contain headings. Search finds its text, and a link into it opens it.",
    props: z.strictObject({
      id: id,
      title: words,
      open: z.boolean().optional().describe("Write `open` to make the fold start open."),
    }),
    example: '<Fold id="limits" title="The default limits">\n\nAny text.\n\n</Fold>',
  },
  Predict: {
    use: "A [prediction](authoring-lessons.md#predictions): a question, and then an explanation that stays hidden until the reader answers or skips. A block with a run's output may stand between them.",
    props: z.strictObject({
      id: id.describe("The permanent id, under which answers are saved."),
      kind: z
        .enum(predictionKinds)
        .optional()
        .describe("`choice` (the default), `number`, `order` or `text`."),
      answer: words.describe(
        "A choice's value, a number, the values in order with commas, or a text.",
      ),
      run: z
        .string()
        .regex(/^[\w$]+$/, "must be the name of a function")
        .optional()
        .describe("A function in the lesson's `predictions.ts`, to run in place of commands."),
      pick: words
        .optional()
        .describe(
          "Narrows the output to its `last` line, or to the first group of each match of a regular expression.",
        ),
      unit: words.optional().describe("The unit of a number."),
      tolerance: words
        .optional()
        .describe("How far off a reader's number may be, such as `0.5` or `2%`."),
      recap: prose
        .optional()
        .describe("The situation, for a review. A prediction without it is never reviewed."),
      takeaway: prose.optional().describe("Replaces the explanation in a review."),
    }),
    example:
      '<Predict id="default-replicas" answer="1">\n\nHow many replicas does this Deployment get?\n\n<Choice value="0" label="None">Only an explicit 0 means none.</Choice>\n<Choice value="1" label="One" />\n\n```console\n$ kubectl create deployment web --image=nginx -o jsonpath={.spec.replicas}\n1\n```\n\nOne replica is the default.\n\n</Predict>',
  },
  Choice: {
    use: "An option of a prediction, or an event to put in order. The enclosed text is shown to the reader who chose it.",
    props: z.strictObject({
      value: words.describe(
        "Its name in `answer` and in a run's output. The same in both languages.",
      ),
      label: words.optional(),
    }),
    example: '<Choice value="Pending" label="It waits">No node has room.</Choice>',
  },
  Reply: {
    use: "Speaks to one answer of a prediction that is not a choice. The first reply that fits is shown.",
    props: z.strictObject({
      to: words.describe(
        "An answer. For a number also `less` or `more`; for an order, some values in the reader's order.",
      ),
    }),
    example: '<Reply to="more">Duplicates are dropped.</Reply>',
  },
  Exercise: {
    use: "A few lines of TypeScript that the reader edits and runs in the labs' sandbox. Their work is saved. The checks are a script, in which `// =>` gives a line's expected value. It can use the starter's exports, a virtual `clock`, and `fakePods(names, { downUntil })`: a client with `get`, `create`, `delete` and `names`, whose requests are drawn on a timeline. `npm run check` proves that the starter fails and the answer passes.",
    props: z.strictObject({
      id: id.describe("The permanent id, under which the reader's code is saved."),
      title: words,
    }),
    example:
      '<Exercise id="double" title="Double it">\n\nReturn twice `n`.\n\n```ts title="starter"\nexport const double = (n: number) => n;\n```\n\n```ts title="checks"\ndouble(3); // => 6\n```\n\n```ts title="answer"\nexport const double = (n: number) => 2 * n;\n```\n\n</Exercise>',
  },
  Mistake: {
    use: "In an exercise: advice after a failed run. The first one whose regular expressions all match is shown.",
    props: z.strictObject({
      got: words.optional().describe("Matches the wrong value, or the error."),
      code: words.optional().describe("Matches the reader's code."),
    }),
    example: '<Mistake got="^9$">That is the square.</Mistake>',
  },
  Compare: {
    use: "Encloses code blocks in several languages. The last is always shown. Of the others, the reader chooses one, and the browser remembers that language.",
    props: z.strictObject({}),
    example: "<Compare>\n\n```python\nlen(pods)\n```\n\n```ts\npods.length\n```\n\n</Compare>",
  },
  Table: {
    use: "Gives a Markdown table a caption, and lets it scroll sideways on narrow screens.",
    props: z.strictObject({ caption: words.optional() }),
    example:
      '<Table caption="Default limits">\n\n| Limiter | Constant |\n| --- | --- |\n| per item | 5 ms |\n\n</Table>',
  },
  Term: {
    use: "A term from `content/glossary.yaml`. Its definition opens on click or hover.",
    props: z.strictObject({ id: id }),
    example: '<Term id="level-triggered">level-triggered</Term>',
  },
  Figure: {
    use: "An interactive figure from a lab. The enclosed text is its text alternative.",
    props: z.strictObject({
      name: id.describe("The figure's name in `labs/views.ts`."),
      caption: words,
    }),
    example:
      '<Figure name="workqueue" caption="A queue, step by step">\n\nA description of what the figure teaches.\n\n</Figure>',
  },
  Scene: {
    use: "A [small animated figure](scenes.md). It is either a lab's scene, or written in an enclosed `yaml` block. Other enclosed text is shown below it.",
    props: z.strictObject({
      name: z
        .string()
        .regex(/^[a-z0-9-]+\/[a-z0-9-]+$/, "must have the form <lab>/<scene>")
        .optional()
        .describe("`<lab>/<scene>`, for the file `labs/<lab>/scenes/<scene>.ts`."),
      caption: words,
      set: words.optional().describe("Fixes controls and hides them, as in `queue=list, keys=3`."),
    }),
    example: '<Scene name="workqueue/duplicates" caption="Six events for two keys" />',
  },
  Tour: {
    use: "A [scene that follows the scrolled text](scenes.md#a-tour). It encloses one `##` section for each step of its run.",
    props: z.strictObject({
      name: id,
      caption: words,
    }),
    example: '<Tour name="apply" caption="The cluster">\n\n## A request {#request}\n\n…\n\n</Tour>',
  },
  Break: {
    use: "In a tour's section: a switch that shows the run in which this step fails, and the enclosed explanation.",
    props: z.strictObject({
      shows: words.describe(
        "A text to highlight in the output. The check fails unless the run prints it.",
      ),
    }),
    example: '<Break shows="Pending">The pod gets no node.</Break>',
  },
  Cluster: {
    use: "A [try-it](authoring-missions.md#a-try-it-in-a-lesson): a running cluster below the enclosed text. Each command in its `sh` blocks gets a button that runs it there. A prediction's commands get theirs below its output, once the reader has answered. The cluster loads on first use.",
    props: z.strictObject({ mission: id }),
    example:
      '<Cluster mission="scale-up">\n\nScale the Deployment:\n\n```sh\nkubectl scale deployment web --replicas=3\n```\n\n</Cluster>',
  },
  Diagram: {
    use: "A drawing made of the components below, in which time runs from left to right. A width of 640 fills the reading column. Text is 14 units high, and a Latin letter about 8 wide. Leave 20 units between shapes, and 22 above a queue.",
    props: z.strictObject({
      width: size,
      height: size,
      alt: words.describe("The text alternative. Say what the diagram means, not how it looks."),
      caption: words.optional(),
    }),
    example:
      '<Diagram width="640" height="120" alt="Handlers add keys to the queue; a worker takes them out." caption="…">\n  <Process x="0" y="30" w="120" h="60" label="Handlers" />\n  <Message x1="120" y1="60" x2="220" y2="60" label="Add" />\n  <Queue x="220" y="40" w="200" h="40" items="a,b,c" label="queue" />\n</Diagram>',
  },
  Process: {
    use: "A rounded box, whose top left corner is at `x` and `y`.",
    props: z.strictObject({
      x: point,
      y: point,
      w: size,
      h: size,
      label: words,
      note: words.optional(),
    }),
    example: '<Process x="0" y="0" w="120" h="60" label="worker" note="one of N" />',
  },
  Store: {
    use: "A cylinder, with the properties of a process.",
    props: z.strictObject({
      x: point,
      y: point,
      w: size,
      h: size,
      label: words,
      note: words.optional(),
    }),
    example: '<Store x="0" y="0" w="120" h="70" label="Indexer" />',
  },
  Queue: {
    use: "A bar with slots. This one has two items and two empty slots.",
    props: z.strictObject({
      x: point,
      y: point,
      w: size,
      h: size,
      items: z.string().optional(),
      label: words,
    }),
    example: '<Queue x="0" y="20" w="200" h="40" items="a,b,," label="queue" />',
  },
  Message: {
    use: "An arrow from the first point to the second.",
    props: z.strictObject({
      x1: point,
      y1: point,
      x2: point,
      y2: point,
      label: words.optional(),
      dashed: z.boolean().optional(),
    }),
    example: '<Message x1="0" y1="20" x2="90" y2="20" label="Done" dashed />',
  },
  Words: {
    use: "A line of text, whose baseline is at `y`.",
    props: z.strictObject({
      x: point,
      y: point,
      text: words,
      center: z.boolean().optional(),
    }),
    example: '<Words x="320" y="110" text="time →" center />',
  },
} as const satisfies Record<string, ComponentDoc>;

export type ComponentName = keyof typeof componentDocs;
