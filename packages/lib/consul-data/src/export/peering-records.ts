import { PEERING } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { bytes } from '../forms/form';
import { PEERING_RECORD, storedPeerings } from '../state/consul-peerings';
import { raftIndexOf, recordOf, type Exported } from './snapshot-record';

/** The value of a peering's entry, as far as Consul stores it. */
interface Peering {
  readonly ID: string;
  readonly Name: string;
  readonly Meta: object | null;
  readonly State: string;
  readonly Remote: object;
  readonly secret: string;
  readonly stream?: { readonly peerId?: string; readonly secret: string; readonly nextSecret?: string };
  readonly contact?: {
    readonly addresses: readonly string[];
    readonly authorities: readonly string[];
    readonly serverName: string;
    readonly isFixed?: boolean;
  };
}

/** Imported services and trust bundles are not written: each peer sends them again when it connects. */
export function* peeringRecords({ entries }: ReadTables): Generator<Exported> {
  const { requestSerialize, responseSerialize } = storedPeerings()['Snapshot']!;
  for (const row of entries.ofKind(PEERING)) {
    const peering = JSON.parse(row.value) as Peering;
    if (peering.contact && !peering.stream) {
      yield { what: "peerings that do not use Consul's protocol", name: peering.Name };
      continue;
    }
    yield recordOf(PEERING_RECORD.peering, bytes, requestSerialize({ ...messageOf(peering), ...raftIndexOf(row) }));
    const secrets = secretsOf(peering);
    if (secrets) yield recordOf(PEERING_RECORD.secrets, bytes, responseSerialize(secrets));
    const { secret, stream, Name: name } = peering;
    if (secret !== restorable(secret)) yield { what: 'unused peering tokens (generate a new one)', name };
    if (stream && stream.secret !== restorable(stream.secret))
      yield { what: 'secrets of older peerings (establish them again)', name };
  }
}

const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** Consul cannot restore a snapshot with a secret that is not a UUID. */
const restorable = (secret = ''): string => (UUID.test(secret) ? secret : '');

function messageOf({ ID, Name, Meta, State, Remote, stream, contact }: Peering): object {
  const common = { ID, Name, Meta: Meta ?? {}, State, Remote };
  if (!contact || !stream?.peerId) return common;
  return {
    ...common,
    State: State === 'PENDING' ? 'ESTABLISHING' : State,
    PeerID: stream.peerId,
    PeerCAPems: contact.authorities,
    PeerServerName: contact.serverName,
    PeerServerAddresses: contact.addresses,
    ManualServerAddresses: contact.isFixed ? contact.addresses : [],
  };
}

function secretsOf({ ID, secret, stream }: Peering): object | undefined {
  const [SecretID, ActiveSecretID, PendingSecretID] = [secret, stream?.secret, stream?.nextSecret].map((one) =>
    restorable(one),
  );
  if (!SecretID && !ActiveSecretID && !PendingSecretID) return undefined;
  return {
    PeerID: ID,
    ...(SecretID && { establishment: { SecretID } }),
    ...((ActiveSecretID || PendingSecretID) && { stream: { ActiveSecretID, PendingSecretID } }),
  };
}
