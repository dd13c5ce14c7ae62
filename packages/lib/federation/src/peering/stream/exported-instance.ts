import { serviceHealthRecord } from '@tribune/http-api';
import {
  isMaintenance,
  nodeIdProblem,
  VIRTUAL_ADDRESS_TAG,
  type CheckServiceNode,
  type HealthCheck,
} from '@tribune/model';
import type { InstanceRecord } from '@tribune/protocol';
import { localName, type Local } from '@tribune/tenancy';
import { exportedName } from './exported-name';
import { sidecarOf } from './imports';

const RANK = ['passing', 'warning', 'critical'];

/** How a peer sees an instance: without what only its own mesh needs, and with one check in the place of all. */
export function exportedInstance(stored: CheckServiceNode): InstanceRecord {
  const instance = withExportedNames(stored);
  const { Node, Service } = recordOf(instance);
  const { id, service } = instance.service;
  const { Proxy: _proxy, Connect: _connect, ...shown } = Service!;
  return { Node, Service: shown, Checks: overallCheck(instance, id, service) };
}

/** How the proxies of a service are reached. */
export interface ExportedMeshService {
  readonly name: string;
  readonly protocol: string;
  readonly serverName: string;
  readonly identities: readonly string[];
  /** No instance of it can answer. If its gateways refused requests for it, proxies of the peer would leave them out for half a minute. */
  readonly isDown: boolean;
}

/** A mesh gateway in the place of a proxy of the service. */
export function exportedGateway(stored: CheckServiceNode, place: number, service: ExportedMeshService): InstanceRecord {
  const gateway = withExportedNames(stored);
  const { Node, Service } = recordOf(gateway);
  const { name, protocol, serverName, identities, isDown } = service;
  const [id, proxy] = [`${sidecarOf(name)}-instance-${place}`, sidecarOf(name)];
  return {
    Node,
    Service: {
      ...{ Kind: 'connect-proxy', ID: id, Service: proxy },
      ...{ Address: Service!['Address'], Port: Service!['Port'], TaggedAddresses: Service!['TaggedAddresses'] },
      Weights: Service!['Weights'],
      Proxy: { DestinationServiceName: name, DestinationServiceID: `${name}-instance-${place}` },
      Connect: { PeerMeta: { SNI: [serverName], SpiffeID: identities, Protocol: protocol } },
    },
    Checks: isDown ? [oneCheck(gateway, id, proxy, 'critical')] : overallCheck(gateway, id, proxy),
  };
}

const withExportedNames = ({ node, service, checks }: CheckServiceNode): Local<CheckServiceNode> => ({
  node: { ...node, node: localName(node.node) },
  service: { ...service, id: exportedName(service.id), service: exportedName(service.service) },
  checks: checks.map((check) => ({ ...check, checkId: localName(check.checkId) })),
});

function recordOf(instance: Local<CheckServiceNode>): InstanceRecord {
  const { Node, Service } = serviceHealthRecord.print({ ...instance, checks: [] }, false) as unknown as InstanceRecord;
  const { CreateIndex: _c, ModifyIndex: _m, Partition: _p, ...node } = Node!;
  const {
    CreateIndex: _created,
    ModifyIndex: _modified,
    Partition: _partition,
    Namespace: _namespace,
    ...service
  } = Service!;
  const { [VIRTUAL_ADDRESS_TAG]: _virtual, ...addresses } = (service['TaggedAddresses'] ?? {}) as Record<
    string,
    object
  >;
  return {
    // Consul stores no node whose id is something else than a UUID.
    Node: { ...node, ID: nodeIdProblem(instance.node.id) === undefined ? instance.node.id : '' },
    Service: { ...service, TaggedAddresses: addresses },
  };
}

/** The worst of its checks. An instance without checks has none. */
function overallCheck(instance: Local<CheckServiceNode>, id: string, name: string): InstanceRecord['Checks'] {
  const { service, checks } = instance;
  if (checks.length === 0) return [];
  const worst = [...checks].sort((a, b) => rankOf(b) - rankOf(a))[0]!;
  // Whoever asks for healthy instances still gets it, as in its own cluster.
  return [oneCheck(instance, id, name, service.isProtected ? RANK[0]! : RANK[rankOf(worst)]!)];
}

const oneCheck = ({ node }: Local<CheckServiceNode>, ServiceID: string, ServiceName: string, Status: string) => ({
  ...{ Node: node.node, CheckID: `${ServiceID}:overall-check`, Name: 'overall-check' },
  ...{ Status, ServiceID, ServiceName },
});

const rankOf = (check: Local<HealthCheck>): number =>
  isMaintenance(check) ? 2 : Math.max(0, RANK.indexOf(check.status));
