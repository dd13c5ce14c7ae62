import { generateKeyPairSync, type KeyObject } from 'node:crypto';
import { SimClock } from '@tribune/testkit';
import { exportJWK, SignJWT, type JWK } from 'jose';
import { KeySet } from './key-set';

const [one, two, three] = [0, 1, 2].map(() => generateKeyPairSync('ec', { namedCurve: 'prime256v1' }));
const jwk = async ({ publicKey }: { publicKey: KeyObject }, kid?: string): Promise<JWK> => ({
  ...(await exportJWK(publicKey)),
  ...(kid && { kid }),
});
const signed = ({ privateKey }: { privateKey: KeyObject }, kid?: string): Promise<string> =>
  new SignJWT({ sub: 'ann' }).setProtectedHeader({ alg: 'ES256', ...(kid && { kid }) }).sign(privateKey);

describe('the keys of another system', () => {
  let clock: SimClock;
  let published: JWK[] | undefined;
  let reads: number;
  let keys: KeySet;
  beforeEach(async () => {
    [clock, reads] = [new SimClock(), 0];
    published = [await jwk(one!, 'k1'), await jwk(two!, 'k2')];
    keys = new KeySet(async () => {
      reads++;
      if (!published) throw new Error('the server is away');
      return { keys: published };
    }, clock);
  });
  const isValid = (token: string): Promise<boolean> =>
    keys.verify(token, ['ES256']).then(
      () => true,
      () => false,
    );

  it('are read with the first token, and used for as long as they fit', async () => {
    expect(await isValid(await signed(one!, 'k1'))).toBe(true);
    published = undefined;
    clock.advance(86_400_000);
    expect(await isValid(await signed(two!, 'k2'))).toBe(true);
    await expect(keys.verify(await signed(three!, 'k3'), ['ES256'])).rejects.toThrow('the server is away');
    expect(reads).toBe(2);
  });

  it('are all tried for a token that names none', async () => {
    for (const pair of [one!, two!]) expect(await isValid(await signed(pair))).toBe(true);
  });

  it.each(['k3', 'k1', undefined])('are read again for a new key (%s)', async (kid) => {
    await keys.refresh();
    published = [await jwk(three!, kid)];
    const answers = Promise.all([isValid(await signed(three!, kid)), isValid(await signed(three!, kid))]);
    await clock.elapse(1000);
    expect(await answers).toEqual([true, true]);
    expect(reads).toBe(2);
  });

  it('are read once a second at most, whatever is sent', async () => {
    const wrong = await signed(three!, 'k1');
    const answers = Promise.all(Array.from({ length: 20 }, () => isValid(wrong)));
    await clock.elapse(100);
    expect(await answers).not.toContain(true);
    const later = isValid(wrong);
    await clock.elapse(500);
    expect(reads).toBe(1);
    await clock.elapse(500);
    expect([await later, reads]).toEqual([false, 2]);
  });

  it('must be keys', async () => {
    published = 'none' as never;
    await expect(keys.refresh()).rejects.toThrow('JSON Web Key Set malformed');
  });
});
