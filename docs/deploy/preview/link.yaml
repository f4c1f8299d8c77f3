# The link of the preview. Give this Ingress the same authentication, address restrictions and TLS as that of staging.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: link
  labels: {lane: pr-42}
spec:
  rules:
    - host: pr-42.staging.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: {name: link, port: {name: http}}
---
apiVersion: v1
kind: Service
metadata:
  name: link
  labels: {lane: pr-42}
spec:
  selector: {lane: pr-42, preview-of: storefront}
  ports:
    - {name: http, port: 80, targetPort: 8080}
