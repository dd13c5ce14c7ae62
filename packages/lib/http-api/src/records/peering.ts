import { localText, partitionField } from '../tenancy/fields';
import { index, list, map, nullable, omitEmpty, oneOf, record, text, unselected } from '../type';

/** A peered cluster. */
export const peeringRecord = record(
  'Peering',
  {
    ID: text,
    Name: localText,
    Partition: partitionField('Name'),
    Meta: omitEmpty(map(text)),
    State: oneOf('PENDING', 'ESTABLISHING', 'ACTIVE', 'FAILING', 'TERMINATED'),
    PeerServerName: omitEmpty(text),
    PeerServerAddresses: omitEmpty(list(text)),
    StreamStatus: unselected(
      record('PeeringStreamStatus', {
        ImportedServices: list(text),
        ExportedServices: list(text),
        LastHeartbeat: nullable(text),
        LastReceive: nullable(text),
        LastSend: nullable(text),
      }),
    ),
    CreateIndex: index,
    ModifyIndex: index,
    Remote: unselected(record('PeeringRemoteInfo', { Partition: text, Datacenter: text })),
  },
  { documented: { title: 'Peering', last: ['Remote', 'StreamStatus', 'CreateIndex', 'ModifyIndex'] } },
);
