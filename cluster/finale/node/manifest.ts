/** The web server that the node's finale runs. */

/** The terminal's requests start on the first node. The pod is on the second, so they need a route. */
export const clientNode = "n1";
export const podNode = "n2";

export const manifestFile = "web.yaml";
export const applyCommand = `kubectl apply -f ${manifestFile}`;

/** The text that the first chapter writes to the disk. */
export const page = "Hello from the disk";

/** The readiness probe's delay lets the student see a pod that runs but gets no traffic yet. */
export const manifest = `apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: web }
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 10Gi }
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels: { app: web }
spec:
  nodeSelector: { kubernetes.io/hostname: ${podNode} }
  containers:
    - name: nginx
      image: nginx:1.27
      workingDir: /usr/share/nginx/html
      volumeMounts: [{ name: pages, mountPath: /usr/share/nginx/html }]
      readinessProbe:
        httpGet: { path: /, port: 80 }
        initialDelaySeconds: 2
        periodSeconds: 1
  volumes:
    - name: pages
      persistentVolumeClaim: { claimName: web }
`;
