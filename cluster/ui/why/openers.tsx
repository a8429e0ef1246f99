/** The controls that open the picture of `why`. The picture itself is loaded when it first opens. */
import { Waypoints } from "lucide";
import { useSyncExternalStore, type ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { Boundary } from "@/lib/ui/loading/boundary";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import type { ObjectRef } from "@/cluster/tools/why/explanation";
import { questionLine } from "@/cluster/tools/why/words";
import type { PanelProps } from "../store/store";
import { openerWords } from "./opener-words";
import styles from "./openers.module.css";
import type { PictureProps } from "./picture";
import { questionAbout, type Answered, type WhyTrail } from "../store/trail";

const loadPicture = async () => (await import("./picture")).Picture;

/** Shows the trail's picture while it is open. */
export function LazyPicture(props: Omit<PictureProps, "pages">): ReactNode {
  const { subscribe, pages: read } = props.trail;
  const pages = useSyncExternalStore(subscribe, read, read);
  const { value: Picture, failure } = useLoaded(loadPicture, pages.length > 0);
  if (pages.length === 0) return null;
  const close = (
    <Button size="small" onClick={() => props.trail.close()}>
      {openerWords[props.locale].close}
    </Button>
  );
  if (failure) return <PartFailure retry={failure.retry}>{close}</PartFailure>;
  return (
    <Boundary input={pages} actions={close}>
      {Picture && <Picture {...props} pages={pages} />}
    </Boundary>
  );
}

export function ConsolePicture({ store, state, locale }: PanelProps): ReactNode {
  const { variant, moment } = state;
  const { files } = store.compiled;
  const code = { files, bugs: variant?.bugs ?? [] };
  return (
    <LazyPicture trail={store.trail} isPast={moment !== undefined} code={code} locale={locale} />
  );
}

interface ButtonProps {
  readonly trail: WhyTrail;
  readonly answered: Answered;
  readonly locale: Locale;
}

/** Opens an answer that has been printed as text. */
export function PictureButton({ trail, answered, locale }: ButtonProps): ReactNode {
  return (
    <Button
      size="small"
      kind="primary"
      className={styles.open}
      aria-haspopup="dialog"
      onClick={() => trail.show(answered)}
    >
      <Icon of={Waypoints} /> {openerWords[locale].picture}
    </Button>
  );
}

/** An object in a drawing. Selecting it asks `why` through the mission's gate, and is off while the solution is withheld. */
export function ObjectButton({
  store,
  state,
  object,
  children,
}: PanelProps & { readonly object: ObjectRef; readonly children: ReactNode }): ReactNode {
  if (state.access.disclosure === "withheld") return children;
  const question = questionAbout(object);
  return (
    <button
      type="button"
      className={styles.object}
      title={questionLine(question)}
      aria-haspopup="dialog"
      onClick={({ currentTarget }) =>
        store.gate.request(() => {
          // The gate's notice has had the focus, and the picture returns the focus to where it found it.
          currentTarget.focus({ preventScroll: true });
          void store.trail.follow(question);
        })
      }
    >
      {children}
    </button>
  );
}

export function SelectionHint({ state, locale }: PanelProps): ReactNode {
  const isOn = state.access.disclosure !== "withheld";
  return isOn && <p className={styles.hint}>{openerWords[locale].hint}</p>;
}
