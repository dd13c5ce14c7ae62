apiVersion: gateway.networking.k8s.io/v1beta1
kind: Gateway
# The control plane 2.x overlooks a gateway without this label.
metadata: { name: door, labels: { component: api-gateway } }
spec:
  gatewayClassName: consul
  listeners: [{ name: http, port: 8080, protocol: HTTP }]
---
apiVersion: gateway.networking.k8s.io/v1beta1
kind: HTTPRoute
metadata: { name: api }
spec:
  parentRefs: [{ name: door }]
  rules: [{ backendRefs: [{ kind: Service, name: api, port: 80 }] }]
---
apiVersion: consul.hashicorp.com/v1alpha1
kind: IngressGateway
metadata: { name: ingress-gateway }
spec: { listeners: [{ port: 8080, protocol: http, services: [{ name: api, hosts: [api.example] }] }] }
---
apiVersion: consul.hashicorp.com/v1alpha1
kind: TerminatingGateway
metadata: { name: terminating-gateway }
spec: { services: [{ name: legacy-default }] }
