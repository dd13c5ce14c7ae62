import { createPublicKey, generateKeyPair, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { promisify } from 'node:util';

/** A new P-256 key. PEM, in the form that Consul writes. */
export const newPrivateKey = (): string =>
  generateKeyPairSync('ec', { namedCurve: 'prime256v1' }).privateKey.export({ type: 'sec1', format: 'pem' }).toString();

export interface KeyKind {
  readonly keyType: 'ec' | 'rsa';
  /** EC: 224, 256, 384 or 521. */
  readonly keyBits: number;
}

const CURVES: Readonly<Record<number, string>> = {
  224: 'secp224r1',
  256: 'prime256v1',
  384: 'secp384r1',
  521: 'secp521r1',
};

/** PEM. Created in another thread: an RSA key takes a second. */
export async function newAuthorityKey({ keyType, keyBits }: KeyKind): Promise<string> {
  const generate = promisify(generateKeyPair);
  const { privateKey } =
    keyType === 'rsa'
      ? await generate('rsa', { modulusLength: keyBits })
      : await generate('ec', { namedCurve: CURVES[keyBits]! });
  return privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
}

/** 0 bits for a key of another kind. */
export function keyKindOf({ asymmetricKeyType, asymmetricKeyDetails }: KeyObject) {
  const curve = Object.entries(CURVES).find(([, name]) => name === asymmetricKeyDetails?.namedCurve);
  return { keyType: asymmetricKeyType ?? '', keyBits: Number(curve?.[0] ?? asymmetricKeyDetails?.modulusLength ?? 0) };
}

/** What a request for a certificate contains of a key. PEM. */
export const publicKeyOf = (privateKey: string): string =>
  createPublicKey(privateKey).export({ type: 'spki', format: 'pem' }).toString();
