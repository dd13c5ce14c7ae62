import type { KvEntry } from '@tribune/model';
import type { StateApi } from '@tribune/protocol';
import { decodeDeltas, type Indexed, type View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { Applicant } from '../tokens/token-topics';
import type { LeaderHold } from './leader-hold';
import { noLeader } from './state-error';

/** Longer keys and tokens take the usual way, which keeps batches small. */
const LENGTH_MAX = 1_024;

/**
 * A client agent reads keys through this when its replica is crowded. An application that reads thousands of different keys would
 * otherwise displace the topics of all others, and gain nothing from its own.
 */
export class KeyReads {
  constructor(
    private readonly state: Pick<StateApi, 'readKey'>,
    private readonly view: Pick<View, 'isCrowdedFor'>,
    private readonly hold: LeaderHold,
  ) {}

  /** Returns whether {@link read} is the better way to the key. */
  suits({ token }: Applicant, key: StoredName): boolean {
    const isCrowded = this.view.isCrowdedFor?.(token, { kind: 'kvPrefix', prefix: key }) ?? false;
    return isCrowded && this.state.readKey !== undefined && key.length + token.length <= LENGTH_MAX;
  }

  /** Resolves with undefined if the server leaves it to the usual way. */
  async read(
    { token, origin: { node, address } }: Applicant,
    key: StoredName,
    stale: boolean,
    hasTenant = false,
  ): Promise<Indexed<KvEntry | undefined> | undefined> {
    const result = await this.hold.answer(() => this.state.readKey!({ key, token, stale, hasTenant, node, address }));
    if (result.kind === 'noLeader') throw noLeader();
    if (result.kind === 'declined') return undefined;
    const [delta] = decodeDeltas(result.rows);
    return { index: result.index, value: delta?.table === 'kv' ? delta.row : undefined, watch: [] };
  }
}
