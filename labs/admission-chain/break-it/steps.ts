export type Path = `${"pods" | "nodes" | "namespaces"}${"" | "/status"}`;

export interface Toleration {
  key?: string;
  effect?: "NoSchedule" | "NoExecute";
}

export interface Rule {
  resources: string[];
  scope?: "Namespaced" | "Cluster" | "*";
}

export interface Webhook {
  response: "allows" | "denies" | "times out";
  failurePolicy?: "Ignore" | "Fail";
}

export interface Steps {
  admit(plugins: string[], asking: string[]): string[];
  addDefaults(path: "pods" | "pods/status", tolerations: Toleration[]): string[];
  matches(rule: Rule, path: Path): boolean;
  call(webhook: Webhook): "admitted" | "denied" | "internal error";
}
