import { as, map, nullable, omitting, record, text } from '../type';
import { indexes, locality, peerName } from './parts';
import { localText, partitionField } from '../tenancy/fields';

export const nodeFields = {
  ID: as('id', text),
  Node: as('node', localText),
  Address: as('address', text),
  Datacenter: as('datacenter', text),
  TaggedAddresses: as('taggedAddresses', map(text)),
  Meta: as('meta', map(text)),
  Locality: as('locality', nullable(locality)),
};

/** A node of the catalog. */
export const nodeRecord = record(
  'Node',
  {
    ...omitting(nodeFields, 'Locality'),
    Partition: partitionField('node'),
    ...indexes,
    PeerName: as('peerName', peerName),
  },
  { documented: { title: 'Node', last: ['Datacenter', 'CreateIndex', 'ModifyIndex'] } },
);

const { Datacenter: datacenter, Meta: meta, Locality: _locality, ...common } = nodeFields;

/** The same as a part of a {@link serviceNodeRecord}. */
export const nodeOfInstance = record('ServiceNode', {
  ...{ ID: common.ID, Node: common.Node, Address: common.Address, Datacenter: datacenter },
  ...{ TaggedAddresses: common.TaggedAddresses, NodeMeta: meta },
});

/** The same as a part of what the web UI shows. */
export const shownNode = record('NodeInfo', {
  ...common,
  Meta: meta,
  Partition: partitionField('node'),
  PeerName: as('peerName', peerName),
});
