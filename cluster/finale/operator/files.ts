/** The manifests of the operator's finale. */

export const files: Readonly<Record<string, string>> = {
  "db.yaml": `apiVersion: operator.etcd.io/v1alpha1
kind: EtcdCluster
metadata: { name: db }
spec: { size: 3, version: 3.6.1 }
`,
  "operator.yaml": `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: etcdclusters.operator.etcd.io }
spec:
  group: operator.etcd.io
  scope: Namespaced
  names: { kind: EtcdCluster, plural: etcdclusters, singular: etcdcluster }
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: Size, type: integer, jsonPath: .spec.size }
        - { name: Members, type: integer, jsonPath: .status.memberCount }
        - name: Available
          type: string
          jsonPath: '.status.conditions[?(@.type=="Available")].status'
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [size, version]
              properties:
                size: { type: integer, minimum: 1 }
                version: { type: string }
            status: { type: object, x-kubernetes-preserve-unknown-fields: true }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: etcd-operator }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: etcd-operator }
rules:
  - apiGroups: [operator.etcd.io]
    resources: [etcdclusters, etcdclusters/status, etcdclusters/finalizers]
    verbs: ["*"]
  - apiGroups: [""]
    resources: [services, persistentvolumeclaims, pods]
    verbs: ["*"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: etcd-operator }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: etcd-operator }
subjects: [{ kind: ServiceAccount, name: etcd-operator, namespace: default }]
`,
};

export const applyCommand = "kubectl apply -f db.yaml";
