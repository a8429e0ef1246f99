import { CircleCheck } from "lucide";
import { Arrow, Cylinder } from "../course-map/glyphs/shapes";
import { Icon } from "../primitives/icon";
import styles from "./door-pictures.module.css";

/** The path of a request, with its steps numbered. */
export function UnderstandPicture() {
  return (
    <svg viewBox="0 0 340 180" className={styles.diagram}>
      <Process x={4} y={40} width={68} name="kubectl" />
      <Process x={118} y={40} width={92} name="API server" isActive />
      <Process x={258} y={8} width={78} name="scheduler" />
      <Process x={258} y={72} width={78} name="kubelet" />
      <g className={styles.store}>
        <Cylinder x={134} y={124} w={60} h={44} />
        <text x={164} y={153}>
          etcd
        </text>
      </g>
      <Arrow from={[76, 58]} to={[114, 58]} />
      <Arrow from={[164, 80]} to={[164, 120]} />
      <Arrow from={[214, 52]} to={[254, 28]} />
      <Arrow from={[214, 64]} to={[254, 88]} />
      <Arrow from={[297, 112]} to={[297, 132]} />
      {[258, 286, 314].map((x) => (
        <rect key={x} x={x} y={138} width={22} height={22} rx={5} className={styles.pod} />
      ))}
      {steps.map(([x, y], index) => (
        <g key={index} className={styles.step}>
          <circle cx={x} cy={y} r={8.5} />
          <text x={x} y={y + 4}>
            {index + 1}
          </text>
        </g>
      ))}
    </svg>
  );
}

const steps = [
  [93, 58],
  [164, 98],
  [232, 41],
  [232, 75],
] as const;

interface ProcessProps {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly name: string;
  readonly isActive?: boolean;
}

function Process({ x, y, width, name, isActive }: ProcessProps) {
  return (
    <g className={isActive ? styles.active : styles.process}>
      <rect x={x} y={y} width={width} height={36} rx={8} />
      <text x={x + width / 2} y={y + 22.5}>
        {name}
      </text>
    </g>
  );
}

/** A terminal with a pod that keeps crashing. */
export function FixPicture() {
  return (
    <div className={styles.window}>
      <div className={styles.title}>bash</div>
      <pre translate="no">
        <i>$</i> kubectl get pods{"\n"}
        <i>
          NAME{"     "}READY{"  "}STATUS
        </i>
        {"\nshop-7d  1/1    Running\n"}
        <mark>{"cart-x2  0/1    CrashLoopBackOff"}</mark>
        <i>$</i> kubectl logs cart-x2 --previous
      </pre>
    </div>
  );
}

/** An editor with a piece of a controller. */
export function BuildPicture({ passed }: { readonly passed: string }) {
  return (
    <div className={styles.window}>
      <div className={styles.title}>controller.ts</div>
      <pre translate="no">
        <b>const</b> plan = <em>reconcile</em>(want, have);{"\n"}
        <b>for</b> (<b>const</b> name <b>of</b> plan.delete) {"{\n  "}
        <b>await</b> pods.<em>delete</em>(name);{"\n}"}
      </pre>
      <div className={styles.passed}>
        <Icon of={CircleCheck} size={14} /> {passed}
      </div>
    </div>
  );
}
