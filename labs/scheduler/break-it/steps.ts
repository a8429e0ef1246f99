export type ResourceName = "cpu" | "memory" | "nvidia.com/gpu";
export type Requests = Partial<Record<ResourceName, number>>;

export interface NewPod {
  requests?: Requests;
  tolerates?: string[];
}

export interface Steps {
  taint(key: string, effect: "NoSchedule" | "PreferNoSchedule" | "NoExecute"): void;
  allocate(resource: ResourceName, amount: number): void;
  run(requests: Requests): void;
  filter(pod: NewPod): string[];
}
