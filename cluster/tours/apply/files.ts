/** The manifests of the tour, and the state of the cluster before it begins. */

export const files: Readonly<Record<string, string>> = {
  "web.yaml": `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      containers:
        - name: web
          image: guestbook:1.0
          resources:
            requests: { cpu: 1 }
          readinessProbe:
            httpGet: { path: /, port: 8080 }
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80, targetPort: 8080 }]
`,
  "deny-all.yaml": `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny-all }
spec:
  podSelector: {}
  policyTypes: [Ingress]
`,
  "batch.yaml": `apiVersion: v1
kind: Pod
metadata: { name: batch, namespace: jobs }
spec:
  nodeName: n1
  containers:
    - name: batch
      image: batch
      resources:
        requests: { cpu: 3500m }
`,
};

export const applyCommand = "kubectl apply -f web.yaml";

export const fillFirstNode: readonly string[] = [
  "kubectl create namespace jobs",
  "kubectl create -f batch.yaml",
];

/** n1 is nearly full and n3 is reserved, so the scheduler has two nodes to reject. */
export const setUp: readonly string[] = [
  ...fillFirstNode,
  "kubectl taint node n3 gpu=only:NoSchedule",
  "sleep 1",
];
