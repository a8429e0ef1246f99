import styles from "./course-map.module.css";
import { Region, type CourseMapModule, type RegionOptions } from "./region";
import { Wire } from "./wire";

export interface CourseMapText {
  planned: string;
  /** The labels of the arrows. */
  apply: string;
  watch: string;
  store: string;
  observe: string;
}

/** The built-in modules that are parts of the machine. course-map.test.ts checks that every other one is in `bands`. */
export const regions = [
  "orientation",
  "state",
  "api-server",
  "client-go",
  "controllers",
  "scheduler",
  "node",
  "operations",
  "community",
  "capstone",
] as const;

/** The built-in modules that involve several parts. Each is a band across the cluster, and a course may lack it. */
export const bands = ["workloads", "traffic", "platform"] as const;

export interface CourseMapProps extends RegionOptions {
  modules: readonly CourseMapModule[];
  text: CourseMapText;
}

/** "The machine" is the map's drawing of a Kubernetes cluster. It needs all of its regions. */
export function showsMachine(modules: readonly { id: string }[]): boolean {
  return regions.every((region) => modules.some(({ id }) => id === region));
}

/** The course's map: the machine if the course has all its regions, and a grid of the modules that have no place in it. */
export function CourseMap(props: CourseMapProps) {
  const { modules, text, ...options } = props;
  const renderGrid = (gridModules: readonly CourseMapModule[]) =>
    gridModules.length > 0 && (
      <div className={styles.grid}>
        {gridModules.map((module) => (
          <Region key={module.id} module={module} planned={text.planned} {...options} />
        ))}
      </div>
    );
  if (!showsMachine(modules)) return renderGrid(modules);
  const isRegion = ({ id }: CourseMapModule) =>
    [...regions, ...bands].some((region) => region === id);
  const first = modules.findIndex(isRegion);
  return (
    <div className={styles.stack}>
      {renderGrid(modules.slice(0, first))}
      <Machine {...props} />
      {renderGrid(modules.slice(first).filter((module) => !isRegion(module)))}
    </div>
  );
}

/**
 * The built-in modules as a map of the machine. Requests come from the left; the API server alone speaks to the store; what it knows
 * flows to the right, through client-go, to those who act on it, and down to the nodes. On a narrow screen the same regions
 * stand below each other in that order. To a screen reader it is headings and lists.
 */
function Machine({ modules, text, ...options }: CourseMapProps) {
  const renderRegion = (id: (typeof regions | typeof bands)[number]) => {
    const module = modules.find((candidate) => candidate.id === id);
    return module && <Region module={module} planned={text.planned} {...options} />;
  };
  return (
    <div className={styles.map}>
      <div className={styles.orientation}>{renderRegion("orientation")}</div>
      <Wire kind="apply" label={text.apply} />
      <div className={styles.cluster}>
        <div className={styles.capstone}>{renderRegion("capstone")}</div>
        <div className={styles.apiServer}>{renderRegion("api-server")}</div>
        <Wire kind="store" label={text.store} />
        <div className={styles.state}>{renderRegion("state")}</div>
        <Wire kind="watch" label={text.watch} />
        <div className={styles.clientGo}>{renderRegion("client-go")}</div>
        <Wire kind="toControllers" />
        <div className={styles.controllers}>{renderRegion("controllers")}</div>
        <Wire kind="toScheduler" />
        <div className={styles.scheduler}>{renderRegion("scheduler")}</div>
        <Wire kind="toNode" />
        <div className={styles.node}>{renderRegion("node")}</div>
        {bands.map((id) => (
          <div key={id} className={styles.band}>
            {renderRegion(id)}
          </div>
        ))}
      </div>
      <Wire kind="observe" label={text.observe} />
      <div className={styles.operations}>{renderRegion("operations")}</div>
      <div className={styles.community}>{renderRegion("community")}</div>
    </div>
  );
}
