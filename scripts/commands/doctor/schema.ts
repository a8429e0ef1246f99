// The fields that the diagnosis reads. All others are dropped, so a container's env is never printed.
import * as z from "zod";

const text = z.string();
const time = text.refine((value) => !Number.isNaN(Date.parse(value)));
const optionalFields = <T extends z.ZodRawShape>(shape: T) => z.object(shape).partial();
const explained = optionalFields({ reason: text, message: text });

const state = optionalFields({
  waiting: explained,
  running: z.object({}),
  terminated: explained.extend({ exitCode: z.number(), startedAt: time.optional() }),
});
const statuses = z.array(
  optionalFields({ image: text, ready: z.boolean(), state, lastState: state }).extend({
    name: text,
  }),
);
const containers = z.array(optionalFields({ name: text, image: text, restartPolicy: text }));

export const podSchema = z.object({
  metadata: optionalFields({
    namespace: text,
    uid: text,
    deletionTimestamp: time,
    finalizers: z.array(text),
    annotations: optionalFields({ "kubernetes.io/config.mirror": text }),
  }).extend({ name: text }),
  spec: optionalFields({
    containers,
    initContainers: containers,
    nodeName: text,
    restartPolicy: text,
    schedulingGates: z.array(z.object({ name: text })),
  }).optional(),
  status: explained.extend({
    phase: z.enum(["Pending", "Running", "Succeeded", "Failed", "Unknown"]),
    conditions: z.array(explained.extend({ type: text, status: text })).optional(),
    containerStatuses: statuses.optional(),
    initContainerStatuses: statuses.optional(),
  }),
});

export const eventSchema = optionalFields({
  reason: text,
  message: text,
  type: text,
  lastTimestamp: time,
  eventTime: time,
  series: optionalFields({ lastObservedTime: time }),
}).extend({
  metadata: optionalFields({ creationTimestamp: time }).default({}),
  involvedObject: optionalFields({
    kind: text,
    namespace: text,
    name: text,
    uid: text,
    fieldPath: text,
  }),
});
