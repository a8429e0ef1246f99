import { BookOpen, Bug, UserRound } from "lucide";
import { useId, type ReactNode } from "react";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Icon } from "@/lib/ui/primitives/icon";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import type { PodGroup } from "../../live/snapshot";
import { homeOf, swappableParts, type SwappablePart } from "../../live/swappable-parts";
import { podIcons } from "../common/pod-icons";
import { ObjectButton, SelectionHint } from "../why/openers";
import styles from "./drawing.module.css";
import { EtcdMembers } from "./etcd-members";
import type { Source } from "../store/part-choice";
import type { PanelProps } from "../store/store";
import { consoleWords } from "../common/words";

export const sourceIcons = { mine: UserRound, reference: BookOpen, mistake: Bug };
export const allSources: readonly Source[] = ["mine", "reference", "mistake"];

interface Props extends PanelProps {
  readonly selected: string | undefined;
  /** Absent if the parts can't be switched. They are then all drawn alike. */
  readonly onSelect?: ((lab: string) => void) | undefined;
}

/** The nodes with their pods come first, because commands change them. Below is the control plane, with each part in the process that runs it. */
export function Drawing({ selected, onSelect, ...panel }: Props) {
  const {
    state: { status, sources },
    locale,
  } = panel;
  const titleId = useId();
  const { drawing: words, sources: sourceNames, faults: faultWords } = consoleWords[locale];
  const {
    processes = [],
    etcdMembers = [],
    nodes = [],
    faults = [],
    unscheduled,
    totals,
    hollowNodes = 0,
    showsOnlySymptoms,
  } = status?.snapshot ?? {};
  /** Describes a process's or node's faults in words. Returns "" if it is healthy. */
  const troubleOf = (name: string) =>
    faults
      .filter(({ target }) => target === name || (target === "etcd" && homeOf(name) === "etcd"))
      .map(({ kind }) => faultWords.states[kind])
      .join(" · ") ||
    (processes.some((one) => one.name === name && !one.running) ? words.down : "");

  function renderBox(id: SwappablePart["box"], title: string = id, children?: ReactNode) {
    const boxProcesses = processes.filter(({ name }) => homeOf(name) === id);
    const titleProcesses = showsOnlySymptoms
      ? []
      : boxProcesses.filter(({ name }) => !etcdMembers.some((one) => one.name === name));
    return (
      <div
        className={styles.box}
        data-box={id}
        data-down={boxProcesses.length > 0 && boxProcesses.every(({ running }) => !running)}
      >
        <div className={styles.title}>
          <h3>{title}</h3>
          {titleProcesses.map(({ name, leads }, i) => (
            <span
              key={name}
              title={name}
              className={styles.health}
              data-trouble={troubleOf(name) !== ""}
            >
              {boxProcesses.length > 1 && `#${i + 1} `}
              {troubleOf(name) ||
                (boxProcesses.length === 1 ? words.up : leads ? words.leader : words.standby)}
            </span>
          ))}
        </div>
        <div className={styles.parts}>
          {swappableParts
            .filter((part) => part.box === id)
            .map(({ lab, name }) => {
              const source = sources[lab] ?? "reference";
              if (!onSelect) {
                return (
                  <span key={lab} className={styles.part}>
                    {name[locale]}
                  </span>
                );
              }
              return (
                <label key={lab} className={styles.part} data-source={source}>
                  <input
                    type="radio"
                    name="part"
                    aria-label={`${name[locale]}: ${sourceNames[source]}`}
                    checked={selected === lab}
                    onChange={() => onSelect(lab)}
                  />
                  <Icon of={sourceIcons[source]} size={13} />
                  {name[locale]}
                </label>
              );
            })}
        </div>
        {children}
      </div>
    );
  }

  const cutTargets = faults.filter(({ kind }) => kind === "cut").map(({ target }) => target);
  // The API server can do without a minority of etcd's members.
  const isCut = (id: string) =>
    id === "etcd"
      ? cutTargets.includes(id) ||
        2 * etcdMembers.filter(({ name }) => cutTargets.includes(name)).length > etcdMembers.length
      : cutTargets.some((target) => homeOf(target) === id);

  const renderWire = (id: string) => (
    <div className={styles.wire} data-wire={id} data-cut={isCut("apiserver") || isCut(id)} />
  );

  return (
    <section aria-labelledby={titleId}>
      <div className={styles.legend}>
        <h2 id={titleId}>{words.title}</h2>
        {onSelect &&
          allSources.map((source) => (
            <span key={source} data-source={source}>
              <Icon of={sourceIcons[source]} size={13} /> {sourceNames[source]}
            </span>
          ))}
      </div>
      <div
        translate="no"
        className={classNames("notranslate", styles.plane)}
        role={onSelect ? "radiogroup" : "group"}
        aria-labelledby={titleId}
      >
        {renderBox(
          "node",
          words.node,
          <>
            <ul className={styles.nodes}>
              {nodes.map((node) => (
                <li key={node.name} data-trouble={troubleOf(node.name) !== ""}>
                  <div className={styles.title}>
                    <strong>
                      <ObjectButton {...panel} object={{ kind: "Node", name: node.name }}>
                        {node.name}
                      </ObjectButton>
                    </strong>
                    {node.status.split(",").map((word) => (
                      <span key={word} className={styles.health} data-trouble={word !== "Ready"}>
                        {word}
                      </span>
                    ))}
                    {troubleOf(node.name) && (
                      <span className={styles.health} data-trouble>
                        {troubleOf(node.name)}
                      </span>
                    )}
                  </div>
                  <Pods {...node} panel={panel}>
                    {node.count === 0 && words.empty}
                  </Pods>
                </li>
              ))}
            </ul>
            <div className={styles.totals}>
              {totals && <span>{words.totals(totals.ready, totals.pods, totals.nodes)}</span>}
              {unscheduled && unscheduled.count > 0 && (
                <Pods {...unscheduled} panel={panel}>
                  {words.unscheduled}
                </Pods>
              )}
            </div>
            <SelectionHint {...panel} />
            {hollowNodes > 0 && (
              <p className={styles.hollow}>{inlineMarkup(words.hollow(hollowNodes))}</p>
            )}
          </>,
        )}
        {renderWire("kubelet")}
        {renderBox("apiserver")}
        {renderWire("etcd")}
        {renderBox(
          "etcd",
          "etcd",
          etcdMembers.length > 0 && (
            <EtcdMembers members={etcdMembers} troubleOf={troubleOf} locale={locale} />
          ),
        )}
        {renderWire("controller-manager")}
        {renderWire("scheduler")}
        {renderBox("controller-manager")}
        {renderBox("scheduler")}
        <div className={styles.extras}>
          {renderBox("library", words.library)}
          {(onSelect || processes.some(({ name }) => name === "gateway-controller")) &&
            renderBox("gateway-controller")}
          {processes.some(({ name }) => homeOf(name) === "cluster-autoscaler") &&
            renderBox("cluster-autoscaler")}
        </div>
      </div>
    </section>
  );
}

interface PodsProps extends PodGroup {
  readonly panel: PanelProps;
  readonly children: ReactNode;
}

function Pods({ pods, count, panel, children }: PodsProps) {
  return (
    <div className={styles.pods}>
      {children}
      {pods.map(({ name, namespace, status, state }) => (
        <span key={`${namespace}/${name}`} data-state={state}>
          <ObjectButton {...panel} object={{ kind: "Pod", namespace, name }}>
            <Icon of={podIcons[state]} size={12} />
            {name} {state === "ready" ? <VisuallyHidden>{status}</VisuallyHidden> : <b>{status}</b>}
          </ObjectButton>
        </span>
      ))}
      {count > pods.length && `+${count - pods.length}`}
    </div>
  );
}
