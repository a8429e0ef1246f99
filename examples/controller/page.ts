import type { CustomResourceDefinition, KubernetesObject } from "@reconcile/api";

export interface Page extends KubernetesObject {
  spec: { title: string; text?: string };
  status?: { observedGeneration?: number; ready: boolean; message: string };
}

export const pageKind = { group: "example.com", version: "v1", kind: "Page" };
export const pageResource = { group: "example.com", version: "v1", resource: "pages" };
export const configMapResource = { group: "", version: "v1", resource: "configmaps" };

export const crd: CustomResourceDefinition = {
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: "pages.example.com" },
  spec: {
    group: "example.com",
    scope: "Namespaced",
    names: { kind: "Page", plural: "pages", singular: "page" },
    versions: [
      {
        name: "v1",
        served: true,
        storage: true,
        subresources: { status: {} },
        additionalPrinterColumns: [
          { name: "Title", type: "string", jsonPath: ".spec.title" },
          { name: "Ready", type: "boolean", jsonPath: ".status.ready" },
        ],
        schema: {
          openAPIV3Schema: {
            type: "object",
            required: ["spec"],
            properties: {
              spec: {
                type: "object",
                required: ["title"],
                properties: { title: { type: "string", minLength: 1 }, text: { type: "string" } },
              },
              status: {
                type: "object",
                properties: {
                  observedGeneration: { type: "integer", format: "int64" },
                  ready: { type: "boolean" },
                  message: { type: "string" },
                },
              },
            },
          },
        },
      },
    ],
  },
};
