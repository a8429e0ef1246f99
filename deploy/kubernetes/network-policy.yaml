# Graders run students' code. They accept no connections, and reach only DNS and PostgreSQL.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: database-only
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: reconcile }
  policyTypes: [Ingress, Egress]
  egress:
    # This rule for DNS has no `to`, because a node-local cache is on the node's network, which no
    # selector matches. OpenShift's DNS pods listen on 5353.
    - ports:
        - { port: 53, protocol: UDP }
        - { port: 53, protocol: TCP }
        - { port: 5353, protocol: UDP }
        - { port: 5353, protocol: TCP }
    # PostgreSQL and PgBouncer. The port in DATABASE_URL must be listed here, or the pods time out as they start.
    # Add a `to` with your database's address or labels.
    - ports:
        - port: 5432
        - port: 6432
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: reconcile, app.kubernetes.io/component: web }
  policyTypes: [Ingress, Egress]
  ingress:
    # Add a `from` with the namespaces of your ingress controller and Prometheus.
    - ports:
        - port: 3000
  egress:
    # Sign-in providers, learning management systems and mail.
    - ports:
        - port: 443
        - port: 465
        - port: 587
