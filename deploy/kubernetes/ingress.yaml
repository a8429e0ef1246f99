apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: web
  annotations:
    # A guest's work joins their account in one request. Other controllers have their own setting for this.
    nginx.ingress.kubernetes.io/proxy-body-size: 10m
spec:
  # One of `kubectl get ingressclass`. A controller ignores an Ingress of another class.
  ingressClassName: nginx
  tls:
    - hosts: [learn.example.org]
      secretName: tls
  rules:
    - host: learn.example.org
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: { name: web, port: { name: http } }
