apiVersion: consul.hashicorp.com/v1alpha1
kind: ProxyDefaults
metadata: { name: global }
spec: { config: { protocol: http, local_connect_timeout_ms: 5000 }, accessLogs: { enabled: true } }
---
apiVersion: consul.hashicorp.com/v1alpha1
kind: Mesh
metadata: { name: mesh }
spec: { tls: { incoming: { tlsMinVersion: TLSv1_2 } }, http: { sanitizeXForwardedClientCert: true } }
---
apiVersion: consul.hashicorp.com/v1alpha1
kind: ServiceDefaults
metadata: { name: api }
spec:
  protocol: http
  upstreamConfig:
    { defaults: { passiveHealthCheck: { interval: 10s, maxFailures: 5 }, limits: { maxConnections: 50 } } }
---
apiVersion: consul.hashicorp.com/v1alpha1
kind: ServiceIntentions
metadata: { name: all }
spec: { destination: { name: '*' }, sources: [{ name: '*', action: allow }] }
---
apiVersion: consul.hashicorp.com/v1alpha1
kind: ServiceResolver
metadata: { name: api }
spec: { connectTimeout: 15s, loadBalancer: { policy: maglev, hashPolicies: [{ field: header, fieldValue: x-user }] } }
---
apiVersion: consul.hashicorp.com/v1alpha1
kind: ServiceRouter
metadata: { name: api }
spec: { routes: [{ match: { http: { pathPrefix: /v2 } }, destination: { prefixRewrite: /, numRetries: 3 } }] }
---
apiVersion: consul.hashicorp.com/v1alpha1
kind: ServiceSplitter
metadata: { name: split }
spec: { splits: [{ weight: 90, service: api }, { weight: 10, service: web }] }
---
apiVersion: consul.hashicorp.com/v1alpha1
kind: JWTProvider
metadata: { name: login }
spec: { issuer: login, jsonWebKeySet: { local: { jwks: eyJrZXlzIjogW119 } } }
---
apiVersion: consul.hashicorp.com/v1alpha1
kind: ExportedServices
metadata: { name: default }
spec: { services: [{ name: api, consumers: [{ peer: other }] }] }
---
apiVersion: consul.hashicorp.com/v1alpha1
kind: ControlPlaneRequestLimit
metadata: { name: controlplanerequestlimit }
spec: { mode: permissive, readRate: 1000, writeRate: 1000 }
