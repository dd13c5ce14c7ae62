import {
  anything,
  as,
  bool,
  described,
  filled,
  first,
  int,
  joined,
  list,
  map,
  maybe,
  named,
  nullable,
  omitEmpty,
  omitting,
  omitUnset,
  optional,
  prefixed,
  record,
  text,
  unselected,
  type Type,
  type ValueOf,
} from '../type';
import { nodeOfInstance, type nodeRecord } from './node';
import { addresses, clientLocality, indexes, locality, noPeer, peerName, ports, weightsOrDefault } from './parts';
import { clientProxy, proxyRecord } from './proxy';
import { localText, tenantFields } from '../tenancy/fields';
import { printingUpstreamTenants, withUpstreamTenants } from '../tenancy/upstreams';

const tags = list(text);
type Connect = Type<{ readonly Native: boolean }, unknown, { readonly Native?: boolean }>;
/** `Native` is all that is kept. */
export const connectIn = (
  structure: Pick<Connect, 'read' | 'schema'>,
): Type<boolean, unknown, { Native?: boolean }> => ({
  ...record('ServiceConnect', { Native: omitEmpty(bool) }),
  zero: false,
  schema: structure.schema,
  read: (given, reading) => structure.read(given, reading).Native,
  print: (isNative) => (isNative ? { Native: true } : {}),
});
const connect = connectIn(
  record(
    'ServiceConnect',
    { Native: omitEmpty(bool), SidecarService: omitEmpty(anything), PeerMeta: omitEmpty(anything) },
    { isCustom: true, isLenient: true },
  ),
);

/** The fields of an instance, as the catalog prints them. */
export const instanceFields = {
  Kind: as('kind', named('structs.ServiceKind')),
  ID: as('id', localText),
  Service: as('service', localText),
  Tags: as('tags', filled(tags, [])),
  Address: as('address', text),
  TaggedAddresses: as('taggedAddresses', omitEmpty(addresses)),
  Meta: as('meta', map(text)),
  Port: as('port', int),
  Ports: as('ports', ports),
  SocketPath: as('socketPath', text),
  Weights: as('weights', weightsOrDefault),
  EnableTagOverride: as('enableTagOverride', bool),
  Locality: as('locality', nullable(locality)),
  Proxy: as('proxy', proxyRecord),
  Connect: as('connectNative', connect),
};

const catalogFields = {
  ...omitting(instanceFields, 'Kind', 'Port', 'Ports', 'SocketPath', 'Locality'),
  Protected: as(
    'isProtected',
    described(
      'Unhealthy, but kept in responses because too many instances of its service are unhealthy',
      unselected(maybe(bool)),
    ),
  ),
  ...tenantFields('id'),
  PeerName: as('peerName', noPeer),
  ...indexes,
};

/** An instance of a service. */
export const instanceRecord = printingUpstreamTenants(
  record('NodeService', catalogFields, { documented: { title: 'Instance' } }),
);
/** In transactions and for the web UI, no tags are null. */
export const instanceWithTagsOrNull = printingUpstreamTenants(
  record('NodeService', { ...catalogFields, Tags: as('tags', tags) }),
);

const { Service: name, ...others } = instanceFields;
const flatFields = first(
  { ...others, Name: name, Meta: as('meta', filled(map(text), {})) },
  ...(['Kind', 'ID', 'Name', 'Tags', 'Address', 'TaggedAddresses', 'Weights', 'Meta', 'Port', 'Ports'] as const),
  ...(['SocketPath', 'EnableTagOverride', 'Proxy', 'Connect'] as const),
);

/** An instance of this agent, as Consul's client library has it. */
export const agentServiceRecord = printingUpstreamTenants(
  record(
    'AgentService',
    first(
      {
        ...omitting(instanceFields, 'Kind', 'Ports', 'SocketPath'),
        Meta: flatFields.Meta,
        ContentHash: as('contentHash', maybe(text)),
        Proxy: as('proxy', clientProxy),
        Connect: as('connectNative', omitUnset(connect)),
        ...tenantFields('id'),
        Datacenter: as('datacenter', text),
        Locality: as('locality', optional(clientLocality)),
      },
      ...([
        'Kind',
        'ID',
        'Service',
        'Tags',
        'Meta',
        'Port',
        'Ports',
        'Address',
        'SocketPath',
        'TaggedAddresses',
      ] as const),
      ...(['Weights', 'EnableTagOverride', 'ContentHash', 'Proxy', 'Connect', 'Datacenter'] as const),
    ),
    { goName: 'api.AgentService', documented: { title: 'AgentService' } },
  ),
);

interface ServiceNode {
  readonly node: ValueOf<typeof nodeRecord>;
  readonly service: ValueOf<typeof instanceRecord>;
}
/** An instance and its node in one object. */
export const serviceNodeRecord = joined(
  [nodeOfInstance, (row: ServiceNode) => row.node],
  [
    record('ServiceNode', {
      ...prefixed('Service', flatFields),
      ...tenantFields('id'),
      ...indexes,
      PeerName: as('peerName', peerName),
    }),
    (row: ServiceNode, hasTenants) => withUpstreamTenants(row.service, hasTenants),
  ],
  'ServiceNode',
);
