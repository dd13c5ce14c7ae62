import {
  DEFAULT_VIRTUAL_NETWORK,
  PEER_ADDRESS,
  VIRTUAL_ADDRESS,
  VIRTUAL_ADDRESS_POOL,
  VIRTUAL_NETWORK,
} from '@tribune/model';
import { IpAddress } from '@tribune/platform';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { bytes, flag, integers, structure, text } from '../forms/form';
import { SNAPSHOT_ONLY } from '../state/consul-rows';
import { raftIndexOf, recordOf, type Exported } from './snapshot-record';

const assigned = structure({
  Service: structure({ Peer: text, ServiceName: structure({ Name: text }) }),
  IP: bytes,
  ...integers('CreateIndex', 'ModifyIndex'),
});
const counter = structure({ IP: bytes, IsCounter: flag });

/** Consul stores the offset from the start of the network, as an IPv4 address in 16 bytes. */
function offsetBytes(offset: number): Buffer {
  const address = Buffer.alloc(16).fill(0xff, 10, 12);
  address.writeUInt32BE(offset, 12);
  return address;
}

/** Virtual addresses must precede the catalog, so that Consul assigns no others. */
export function* addressRecords({ entries }: ReadTables): Generator<Exported> {
  const pool = entries.get(VIRTUAL_ADDRESS_POOL.kind, VIRTUAL_ADDRESS_POOL.name);
  if (!pool) return;
  const chosen = entries.get(VIRTUAL_NETWORK.kind, VIRTUAL_NETWORK.name);
  const network = chosen ? String(JSON.parse(chosen.value)) : DEFAULT_VIRTUAL_NETWORK;
  const start = IpAddress.parse(network)!.network.value;
  const record = (row: EntryRow, Peer: string, Name: string): Buffer => {
    const IP = offsetBytes(Number(IpAddress.parse(String(JSON.parse(row.value)))!.value - start));
    const Service = { Peer, ServiceName: { Name } };
    return recordOf(SNAPSHOT_ONLY.virtualAddress, assigned, { Service, IP, ...raftIndexOf(row) });
  };
  for (const row of entries.ofKind(VIRTUAL_ADDRESS)) yield record(row, '', row.name);
  for (const row of entries.ofKind(PEER_ADDRESS)) {
    const slash = row.name.indexOf('/');
    yield record(row, row.name.slice(0, slash), row.name.slice(slash + 1));
  }
  yield recordOf(SNAPSHOT_ONLY.freeVirtualAddress, counter, { IP: offsetBytes(Number(pool.value)), IsCounter: true });
  if (network !== DEFAULT_VIRTUAL_NETWORK) yield { what: 'the network of virtual addresses', name: network };
}
