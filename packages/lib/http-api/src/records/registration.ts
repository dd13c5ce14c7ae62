import { anything, as, bool, list, maybe, named, nullable, omitEmpty, record, text } from '../type';
import { checkRecord, untimedCheckFields } from './check';
import { connectIn, instanceFields } from './instance';
import { nodeFields } from './node';
import { indexes } from './parts';
import { tenantFields } from '../tenancy/fields';

/** What clients write into the catalog. Members without a name are read, but not kept. */

const peerName = { PeerName: as('peerName', text) };
const { ID: nodeId, Meta: meta, ...ofNode } = nodeFields;
const node = { ...ofNode, ...peerName };
const instance = { ...instanceFields, ...peerName, ...indexes };

/** The body of `PUT /v1/catalog/register`. */
export const registerRequest = record('RegisterRequest', {
  ...node,
  ID: as('id', named('types.NodeID')),
  NodeMeta: meta,
  ...tenantFields('node'),
  Service: as('service', nullable(record('NodeService', { ...instance, ...tenantFields('id') }))),
  Check: as('check', nullable(checkRecord)),
  Checks: as('checks', list(nullable(checkRecord), 'structs.HealthChecks')),
  SkipNodeUpdate: as('skipNodeUpdate', bool),
  Token: as('', text),
  ...indexes,
});

/** The body of `PUT /v1/catalog/deregister`. */
export const deregisterRequest = record(
  '',
  {
    // Still sent by old clients.
    Address: as('', text),
    Datacenter: as('datacenter', text),
    Node: as('node', text),
    ServiceID: as('serviceId', text),
    CheckID: as('checkId', named('types.CheckID')),
    ...peerName,
    ...tenantFields('serviceId'),
    Token: as('', text),
  },
  { goName: 'struct { Address string; *structs.Alias }' },
);

/** The same records in a transaction, where Consul takes the types of its client library. */
const partition = { Partition: as('partition', maybe(text)) };
const tenancy = { Namespace: as('namespace', maybe(text)), ...partition };
const client = {
  ...instance,
  Connect: as(
    'connectNative',
    connectIn(
      record(
        'AgentServiceConnect',
        { Native: omitEmpty(bool), SidecarService: omitEmpty(anything) },
        { goName: 'api.AgentServiceConnect' },
      ),
    ),
  ),
  ...tenancy,
};
export const txnNode = record(
  'Node',
  { ID: nodeId, ...node, ...partition, Meta: meta, ...indexes },
  { goName: 'api.Node' },
);
export const txnInstance = record(
  'AgentService',
  { ...client, ContentHash: as('', text), Datacenter: as('', text) },
  { goName: 'api.AgentService' },
);
export const txnCheck = record('HealthCheck', { ...untimedCheckFields, ...tenancy }, { goName: 'api.HealthCheck' });

/** An instance with its node and checks in the answer of another cluster. */
export const importedHealthRecord = record('CheckServiceNode', {
  Node: as('node', txnNode),
  Service: as(
    'service',
    record('AgentService', { ...client, Protected: as('isProtected', maybe(bool)) }, { goName: 'api.AgentService' }),
  ),
  Checks: as('checks', list(txnCheck)),
});
