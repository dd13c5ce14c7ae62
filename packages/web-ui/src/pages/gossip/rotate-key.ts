import { call, type RowOf } from '../../api/request';
import { counted } from '../../parts/number';
import { ask } from '../../shell/question';

/** The keys of one pool, and how many members have each. */
export type Keyring = RowOf<'GET /v1/operator/keyring'>;

/** `1 key, known to all members` */
export function keysText({ Keys, NumNodes }: Keyring): string {
  const members = Object.values(Keys);
  const isKnown = members.every((number) => number === NumNodes);
  return `${counted(members.length, 'key')}, ${isKnown ? 'known to all members' : 'not yet known to all members'}`;
}

const KEY_BYTES = 32;

const newKey = (): string => btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(KEY_BYTES))));

/** As `tribune keyring -install`, `-use` and `-remove`, in this order: all members can read each other all the time. */
async function rotate(Key: string, old: readonly string[]): Promise<string> {
  await call('POST /v1/operator/keyring', {}, { Key });
  await call('PUT /v1/operator/keyring', {}, { Key });
  for (const key of old) await call('DELETE /v1/operator/keyring', {}, { Key: key });
  return 'All members use the new key';
}

export function askToRotate(keyrings: readonly Keyring[]): void {
  const key = newKey();
  const old = [...new Set(keyrings.flatMap(({ Keys }) => Object.keys(Keys)))];
  ask({
    title: 'Rotate the gossip key?',
    text: 'All members get a new key, use it, and forget the old one. Agents that are offline need the new key to join again.',
    facts: [['Members', String(Math.max(...keyrings.map(({ NumNodes }) => NumNodes)))]],
    commands: () => [
      ...['install', 'use'].map((step) => ({ name: 'keyring', flags: { [step]: key } })),
      ...old.map((one) => ({ name: 'keyring', flags: { remove: one } })),
    ],
    verb: 'Rotate',
    act: () => rotate(key, old),
  });
}
