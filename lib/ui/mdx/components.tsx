import { ImageOff, Link as LinkIcon } from "lucide";
import type { ComponentProps, ComponentType, ReactNode } from "react";
import { siteUrl } from "@/lib/browser/site-url";
import { isLaterThanCourse } from "@/lib/contract/kubernetes-version";
import { Callout, FoldedCallout } from "./callout";
import { CodeBlock, type CodeBlockProps } from "./code-block";
import { Diagram, type DiagramProps } from "./diagram/diagram";
import { Message, Process, Queue, Store, Words } from "./diagram/parts";
import { Fold, type FoldProps } from "./fold";
import { Formula } from "./formula";
import { MermaidDiagram, type MermaidDiagramProps } from "./mermaid-diagram";
import styles from "./prose.module.css";
import type { MdxMessages } from "./messages";
import { readerContent } from "./reader-view";
import { Table, type TableProps } from "./table";
import { Term } from "./term";
import {
  comparedBlocks,
  exerciseView,
  type ComparedBlock,
  type CompiledExercise,
  type ExerciseView,
} from "../exercise/view";
import type { PredictionView } from "../predict/types";
import { predictionView, type PredictProps } from "../predict/view";
import { Code } from "../primitives/code";
import { Icon } from "../primitives/icon";
import { Link } from "../primitives/link";

/** The properties of a `<Scene>`, after the compiler has run it. */
export interface CompiledScene {
  readonly name?: string;
  readonly caption: string;
  /** The JSON of its frames, in both languages. */
  readonly script: string;
  readonly children?: ReactNode;
}

/** The properties of a `<Tour>`, after the compiler has run it. */
export interface CompiledTour extends CompiledScene {
  readonly name: string;
}

/** The properties of a `<Break>`, and of the record that the compiler puts below each heading of a tour. */
export interface CompiledRecord {
  /** The JSON of a `TourRecord`, in both languages. */
  readonly record: string;
  readonly shows?: string;
  readonly children?: ReactNode;
}

/** What a page knows and a text's components need. */
export interface MdxContext {
  readonly strings: MdxMessages;
  readonly languageName: (language: string) => string;
  readonly term: (id: string) => { readonly term: string; readonly definition: string } | null;
  /** Address of a link that names an id (`lesson:…`, `lab:…`), null when it leads nowhere yet; anything else is returned as it is. */
  readonly href: (written: string) => string | null;
  /** The URL of the instructions for setting up kind, if the course has them. */
  readonly kindHref?: string | null;
  readonly figure: (name: string, caption: string, alternative: ReactNode) => ReactNode;
  readonly scene: (props: CompiledScene) => ReactNode;
  readonly tour: (props: CompiledTour) => ReactNode;
  readonly tourRecord: (props: CompiledRecord) => ReactNode;
  /** A try-it, around its text. */
  readonly cluster: (mission: string, text: ReactNode) => ReactNode;
  readonly prediction: (view: PredictionView) => ReactNode;
  readonly exercise: (view: ExerciseView) => ReactNode;
  readonly compare: (blocks: readonly ComparedBlock[]) => ReactNode;
  /** What stands below a heading, such as a note that its section is out of date. */
  readonly belowHeading: (id: string) => ReactNode;
}

function createPlayer(Tag: "video" | "audio") {
  return function Player({ src, ...rest }: { src: string }) {
    return <Tag src={siteUrl(src)} {...rest} />;
  };
}

/**
 * The elements and components that a lesson may use, by name. Keep in step with
 * lib/content/schema/components.ts.
 */
export function mdxComponents(context: MdxContext): Readonly<Record<string, ComponentType<never>>> {
  const { strings } = context;
  const createHeading = (Tag: "h2" | "h3" | "h4" | "h5" | "h6") =>
    function Heading({ id, children, className }: ComponentProps<"h2">) {
      // A lab's headings have no ids.
      if (!id && Tag > "h3") return <Tag>{children}</Tag>;
      if (!id || className) {
        return (
          <Tag id={id} className={styles.notes}>
            {children}
          </Tag>
        );
      }
      return (
        <div className={styles.heading}>
          <Tag id={id} className={readerContent}>
            {children}
          </Tag>
          <a href={`#${id}`} className={styles.anchor} aria-labelledby={id}>
            <Icon of={LinkIcon} size={16} />
          </a>
          {context.belowHeading(id)}
        </div>
      );
    };

  return {
    h2: createHeading("h2"),
    h3: createHeading("h3"),
    h4: createHeading("h4"),
    h5: createHeading("h5"),
    h6: createHeading("h6"),
    a: ({ href = "", children, ...rest }: ComponentProps<"a">) => {
      const resolvedHref = context.href(href);
      if (resolvedHref === null) return <>{children}</>;
      // The site's own navigation cannot open a file, such as an attachment or the students' commands.
      return /^\/(?!_|.*\.tgz$)/.test(resolvedHref) ? (
        <Link {...rest} href={resolvedHref}>
          {children}
        </Link>
      ) : (
        <a {...rest} href={siteUrl(resolvedHref)}>
          {children}
        </a>
      );
    },
    img: ({ src = "", alt, ...rest }: ComponentProps<"img"> & { src?: string }) => (
      <img src={siteUrl(src)} alt={alt} {...rest} />
    ),
    video: createPlayer("video"),
    audio: createPlayer("audio"),
    MissingImage: ({ children }: { children: ReactNode }) => (
      <span className={styles.missing}>
        <Icon of={ImageOff} size={15} /> {strings.missingImage} {children}
      </span>
    ),
    // The box of a task list's item.
    input: ({ checked = false }: ComponentProps<"input">) => (
      <input type="checkbox" disabled checked={checked} aria-label={strings.task} />
    ),
    pre: (props: Omit<CodeBlockProps, "strings" | "languageName">) => (
      <CodeBlock
        {...props}
        kindHref={context.kindHref}
        strings={strings}
        languageName={context.languageName}
      />
    ),
    code: Code,
    Callout: ({
      kind,
      title,
      children,
    }: {
      kind: "note" | "tip" | "warning";
      title?: string;
      children: ReactNode;
    }) => (
      <Callout kind={kind} title={title ?? strings[kind]}>
        {children}
      </Callout>
    ),
    Changed: ({
      since,
      title,
      children,
    }: {
      since: string;
      title?: string;
      children: ReactNode;
    }) => (
      <FoldedCallout
        kind="changed"
        title={strings.changed(since) + (isLaterThanCourse(since) ? strings.later : "")}
        about={title}
      >
        {children}
      </FoldedCallout>
    ),
    Fold: ({ children, ...fold }: FoldProps) => (
      <Fold {...fold}>
        {context.belowHeading(fold.id)}
        {children}
      </Fold>
    ),
    Predict: (props: PredictProps) => context.prediction(predictionView(props, strings)),
    // <Predict> reads their properties, and shows them itself.
    Choice: () => null,
    Reply: () => null,
    Exercise: (props: CompiledExercise) => context.exercise(exerciseView(props)),
    // <Exercise> shows it after a run that it fits.
    Mistake: () => null,
    Compare: ({ children }: { children: ReactNode }) =>
      context.compare(comparedBlocks(children, context.languageName)),
    Table: (props: Omit<TableProps, "label">) => <Table {...props} label={strings.table} />,
    Term: ({ id, closing, children }: { id: string; closing?: string; children: ReactNode }) => {
      const entry = context.term(id);
      if (!entry) {
        return (
          <>
            {children}
            {closing}
          </>
        );
      }
      return (
        <Term {...entry} label={strings.definitionOf(entry.term)} closing={closing}>
          {children}
        </Term>
      );
    },
    Figure: ({ name, caption, children }: { name: string; caption: string; children: ReactNode }) =>
      context.figure(name, caption, children),
    Scene: context.scene,
    Tour: context.tour,
    TourRecord: context.tourRecord,
    Break: context.tourRecord,
    Cluster: ({ mission, children }: { mission: string; children: ReactNode }) =>
      context.cluster(mission, children),
    Diagram: (props: Omit<DiagramProps, "label">) => <Diagram {...props} label={strings.diagram} />,
    // The compiler writes these two.
    Formula,
    MermaidDiagram: (props: MermaidDiagramProps) => <MermaidDiagram {...props} strings={strings} />,
    Process,
    Store,
    Queue,
    Message,
    Words,
  };
}
