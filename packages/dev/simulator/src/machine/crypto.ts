import * as crypto from 'node:crypto';
import { promisify } from 'node:util';
import { only } from './errors';
import type { SimProcess } from './process';

const CURVE = 'prime256v1';
const ORDER = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;
const WORK_MS = 1;

const COMPUTING = [
  ...(['hash', 'createHash', 'createHmac', 'createCipheriv', 'createDecipheriv', 'timingSafeEqual'] as const),
  ...(['X509Certificate', 'createPrivateKey', 'createPublicKey', 'verify'] as const),
];

type Done<T extends unknown[]> = (error: null, ...results: T) => void;

/** `node:crypto` whose random bytes, keys and signatures come from the seed. They are valid, but of course not secret. */
export function cryptoOf(owner: SimProcess): object {
  const { random } = owner.timeline;
  const randomBytes = (length: number): Buffer => Buffer.from(random.bytes(length));
  const generateKeyPairSync = (type: string, { namedCurve }: { namedCurve?: string }) => {
    if (namedCurve !== CURVE) throw new Error(`keys of type ${type} ${namedCurve} are not simulated`);
    return keyPairOf(randomBytes(32));
  };
  const generateKeyPair = (...args: Parameters<typeof generateKeyPairSync>) =>
    owner.later(WORK_MS, () => generateKeyPairSync(...args));
  return only('crypto', {
    ...Object.fromEntries(COMPUTING.map((name) => [name, crypto[name]])),
    randomBytes,
    randomInt: (bound: number) => random.integer(bound),
    randomUUID: () => random.uuid(),
    randomFillSync: (buffer: Buffer) => buffer.fill(randomBytes(Math.min(buffer.length, 256))),
    generateKeyPairSync,
    generateKeyPair: Object.assign(() => undefined, { [promisify.custom]: generateKeyPair }),
    sign(hash: string, content: Uint8Array, key: crypto.KeyObject, done: Done<[Buffer]>): void {
      owner.after(WORK_MS, () => done(null, signatureOf(hash, content, key, randomBytes(32))));
    },
  });
}

function pointOf(scalar: Buffer): { readonly x: Buffer; readonly y: Buffer } {
  const curve = crypto.createECDH(CURVE);
  curve.setPrivateKey(scalar);
  const point = curve.getPublicKey();
  return { x: point.subarray(1, 33), y: point.subarray(33) };
}

function keyPairOf(secret: Buffer): { readonly privateKey: crypto.KeyObject; readonly publicKey: crypto.KeyObject } {
  const { x, y } = pointOf(secret);
  const [d, ...point] = [secret, x, y].map((bytes) => bytes.toString('base64url'));
  const privateKey = crypto.createPrivateKey({
    format: 'jwk',
    key: { kty: 'EC', crv: 'P-256', d, x: point[0], y: point[1] },
  });
  return { privateKey, publicKey: crypto.createPublicKey(privateKey) };
}

/** ECDSA with a given nonce. OpenSSL chooses its own, which would change even the length of a certificate. */
function signatureOf(hash: string, content: Uint8Array, key: crypto.KeyObject, nonce: Buffer): Buffer {
  const secret = numberOf(Buffer.from(key.export({ format: 'jwk' }).d!, 'base64url'));
  const digest = numberOf(crypto.createHash(hash).update(content).digest().subarray(0, 32));
  const r = numberOf(pointOf(nonce).x) % ORDER;
  const s = (inverseOf(numberOf(nonce)) * (digest + r * secret)) % ORDER;
  return der(0x30, Buffer.concat([derInteger(r), derInteger(s)]));
}

const numberOf = (bytes: Buffer): bigint => BigInt(`0x${bytes.toString('hex')}`);

/** By Fermat's little theorem. */
function inverseOf(value: bigint): bigint {
  let result = 1n;
  for (let base = value, exponent = ORDER - 2n; exponent > 0n; base = (base * base) % ORDER, exponent >>= 1n)
    if (exponent & 1n) result = (result * base) % ORDER;
  return result;
}

const der = (tag: number, content: Buffer): Buffer => Buffer.concat([Buffer.from([tag, content.length]), content]);

function derInteger(value: bigint): Buffer {
  const digits = value.toString(16);
  const even = digits.length % 2 === 0 ? digits : `0${digits}`;
  return der(0x02, Buffer.from(/^[89a-f]/.test(even) ? `00${even}` : even, 'hex'));
}
