import { SYSTEM } from '@tribune/platform/system';
import { int, pairs, text, toggle } from '../../../flags/flag';

export const envoyFlags = {
  address: text('Address of the gateway for other services, as address:port. Without one, port 8443 on all addresses.'),
  'admin-access-log-path': text(
    'DEPRECATED: use AccessLogs of the configuration entry proxy-defaults. File with the requests to the admin interface.',
    SYSTEM.nullDevice,
  ),
  'admin-bind': text(
    'Address and port of the admin interface of Envoy. Whoever reaches it controls the proxy. The default value is localhost:19000.',
  ),
  'bind-address': pairs(
    'Where the gateway listens instead, as name=address:port. This flag may be specified multiple times.',
  ),
  bootstrap: toggle('Print the configuration that Envoy starts with, and do not start it.'),
  'deregister-after-critical': text(
    'A gateway whose check fails for this time is removed. The default value is 6h.',
    '6h',
  ),
  'enable-config-gen-logging': toggle('Accepted for compatibility; nothing is logged.'),
  'envoy-binary': text('Path of Envoy. By default it is looked for in $PATH.'),
  'envoy-ready-bind-address': text('Address where Envoy tells whether it is ready.'),
  'envoy-ready-bind-port': int('Port where Envoy tells whether it is ready.'),
  'envoy-version': text('Accepted for compatibility; any version from 1.33 on works.'),
  'expose-servers': toggle('Other datacenters reach the servers through this mesh gateway.'),
  gateway: text('Kind of the gateway to start: api, ingress, mesh or terminating.'),
  'grpc-addr': text(
    'Where Envoy reaches the agent: http(s)://address:port or unix:///path. This can also be specified via the TRIBUNE_GRPC_ADDR or CONSUL_GRPC_ADDR environment variable. By default the agent at the HTTP address is asked.',
  ),
  'grpc-ca-file': text(
    "File with the agent's CA certificate. This can also be specified via the TRIBUNE_GRPC_CACERT or CONSUL_GRPC_CACERT environment variable.",
  ),
  'grpc-ca-path': text(
    "Directory with the agent's CA certificates. This can also be specified via the TRIBUNE_GRPC_CAPATH or CONSUL_GRPC_CAPATH environment variable.",
  ),
  'ignore-envoy-compatibility': toggle('Start Envoy whatever its version.'),
  'mesh-gateway': toggle('DEPRECATED: use -gateway=mesh.'),
  'no-central-config': toggle('Ignore the Config of the registration and of configuration entries.'),
  'node-name': text('Node of the proxy, if it is not registered with this agent. Needs -proxy-id.'),
  'omit-deprecated-tags': toggle('Metrics have no tags of Consul before 1.9.'),
  'prometheus-backend-port': text('Port from which metrics are taken, instead of those of Envoy.'),
  'prometheus-ca-file': text('File with the CA of clients that read metrics.'),
  'prometheus-ca-path': text('Directory with the CAs of clients that read metrics.'),
  'prometheus-cert-file': text('Certificate of the listener for metrics.'),
  'prometheus-key-file': text('Private key of the listener for metrics.'),
  'prometheus-scrape-path': text('Path of the metrics. The default value is /metrics.', '/metrics'),
  'proxy-id': text('ID of the proxy as it was registered. This can also be specified via CONNECT_PROXY_ID.'),
  register: toggle('Register the gateway before it is started.'),
  service: text('Name of the gateway that is registered. By default its kind, such as ingress-gateway.'),
  'sidecar-for': text(
    'ID of the service whose sidecar is started. This can also be specified via CONNECT_SIDECAR_FOR.',
  ),
  'wan-address': text('Address of the gateway for other datacenters, as address:port.'),
};
