import type { HealthCheck, Node, ServiceInstance, Session } from '@tribune/model';
import { decodedNames, type Local } from '@tribune/tenancy';

/** Including the fields that commands can omit. */
type Complete<T> = Omit<T, 'createIndex' | 'modifyIndex'>;

/** Records with defaults for all fields; a test sets only those that it is about. */
export function aNode(fields: Partial<Local<Node>> = {}): Complete<Node> {
  return decodedNames({
    id: '',
    node: 'n1',
    address: '10.0.0.1',
    datacenter: 'dc1',
    taggedAddresses: null,
    meta: null,
    locality: null,
    ...fields,
  });
}

export function aService(fields: Partial<Local<ServiceInstance>> = {}): Complete<ServiceInstance> {
  return decodedNames({
    node: 'n1',
    id: fields.service ?? 'web',
    service: fields.id ?? 'web',
    kind: '',
    tags: null,
    address: '',
    port: 80,
    ports: null,
    socketPath: '',
    taggedAddresses: null,
    meta: null,
    weights: { passing: 1, warning: 1 },
    enableTagOverride: false,
    proxy: null,
    connectNative: false,
    locality: null,
    ...fields,
  });
}

export function aCheck(fields: Partial<Local<HealthCheck>> = {}): Complete<HealthCheck> {
  return decodedNames({
    node: 'n1',
    checkId: 'alive',
    name: fields.checkId ?? 'alive',
    status: 'passing',
    notes: '',
    output: '',
    serviceId: '',
    serviceName: '',
    serviceTags: null,
    type: '',
    interval: '',
    timeout: '',
    exposedPort: 0,
    definition: {},
    ...fields,
  });
}

export function aSession(fields: Partial<Local<Session>> = {}): Complete<Session> {
  return decodedNames({
    id: '11111111-1111-1111-1111-111111111111',
    name: '',
    node: 'n1',
    lockDelayNs: 0,
    behavior: 'release',
    ttl: '',
    nodeChecks: null,
    serviceChecks: null,
    ...fields,
  });
}
