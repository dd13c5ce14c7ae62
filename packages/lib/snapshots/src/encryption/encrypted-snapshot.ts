/** Snapshots in the `age` format. They are encrypted and decrypted as streams, so that no file holds their plain text. */
import { Readable, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type * as ConsulDataModule from '@tribune/consul-data';
import { messageOf } from '@tribune/platform/coded-error';
import { age } from './age';

type Bytes = AsyncIterable<Uint8Array>;

/** What the header of an encrypted snapshot says in plain text, so that retention can tell clusters apart without a private key. */
export interface SnapshotLabel {
  readonly index: number;
  /** The IDs of the servers. */
  readonly servers: readonly string[];
}

/** The label is a stanza of the header, which the format authenticates. Other programs skip stanzas that they do not know. */
const LABEL_STANZA = 'tribune-snapshot';
const AGE_START = 'age-encryption.org/';
const ARMOR_START = '-----BEGIN AGE ';

const consulData = (): typeof ConsulDataModule => require('@tribune/consul-data') as typeof ConsulDataModule;

const startsWith = (start: Uint8Array, text: string): boolean =>
  Buffer.from(start.subarray(0, text.length)).toString('latin1') === text;

/** @param start the first 32 bytes of a file, or more */
export const isEncrypted = (start: Uint8Array): boolean =>
  startsWith(start, AGE_START) || startsWith(start, ARMOR_START);

export const labelOf = ({ Index, Configuration }: ConsulDataModule.ArchiveMeta): SnapshotLabel => ({
  index: Index,
  servers: Configuration?.Servers?.map(({ ID }) => ID) ?? [],
});

/** Verifies an archive while it is encrypted, because the file cannot be read back without the private key. */
export async function writeEncrypted(
  archive: Bytes,
  recipients: readonly string[],
  createFile: () => Writable,
): Promise<ConsulDataModule.ArchiveMeta> {
  const { readArchive, readArchiveMeta } = consulData();
  const [meta, whole] = await peek(archive, readArchiveMeta);
  const plain = new TransformStream<Uint8Array, Uint8Array>();
  const writer = plain.writable.getWriter();
  const encrypted = await encrypterOf(recipients, labelOf(meta)).encrypt(plain.readable);
  async function* copied(): AsyncGenerator<Uint8Array> {
    for await (const piece of whole) {
      await writer.write(piece);
      yield piece;
    }
  }
  const verified = readArchive(copied()).then(
    () => writer.close(),
    (error: unknown) => writer.abort(error),
  );
  // A failed verification aborts the stream, so the pipeline reports the failures of both.
  await Promise.all([pipeline(Readable.fromWeb(encrypted), createFile()), verified.catch(() => undefined)]);
  return meta;
}

function encrypterOf(recipients: readonly string[], label: SnapshotLabel) {
  const { Encrypter, Stanza } = age();
  const encrypter = new Encrypter();
  for (const recipient of recipients) encrypter.addRecipient(recipient);
  encrypter.addRecipient({ wrapFileKey: () => [new Stanza([LABEL_STANZA], Buffer.from(JSON.stringify(label)))] });
  return encrypter;
}

/** Rejects before the first byte if no identity fits. Each piece is authenticated before it is given out. */
export async function decrypted(file: Bytes, identities: readonly string[]): Promise<Bytes> {
  const [start, whole] = await peek(file, firstPiece);
  if (startsWith(start, ARMOR_START))
    throw unreadable('the snapshot is encrypted as text (age -a): pipe it through "age -d", and name /dev/stdin');
  if (identities.length === 0) throw unreadable('the snapshot is encrypted: name its private key with -identity=FILE');
  const decrypter = new (age().Decrypter)();
  for (const identity of identities) decrypter.addIdentity(identity);
  let isForOthers = false;
  decrypter.addIdentity({ unwrapFileKey: () => ((isForOthers = true), null) });
  const plain = await decrypter.decrypt(webStreamOf(whole)).catch((error: unknown) => {
    throw isForOthers ? unreadable('the snapshot is encrypted to other keys than those of -identity') : damage(error);
  });
  return (async function* () {
    try {
      yield* plain;
    } catch (error) {
      throw damage(error);
    }
  })();
}

/** The readers of archives pass an error of this class on unchanged. */
const unreadable = (reason: string): Error => new (consulData().ArchiveError)(reason);

const damage = (error: unknown): Error =>
  unreadable(`the encrypted snapshot is damaged or incomplete: ${messageOf(error)}`);

/** Reads only the beginning of a plain or encrypted snapshot. Undefined if another program has encrypted it, or its header is damaged. */
export async function readLabel(file: Bytes): Promise<SnapshotLabel | undefined> {
  const [start, whole] = await peek(file, firstPiece);
  if (!isEncrypted(start)) return labelOf(await consulData().readArchiveMeta(whole));
  let label: SnapshotLabel | undefined;
  const decrypter = new (age().Decrypter)();
  decrypter.addIdentity({
    unwrapFileKey(stanzas: readonly { readonly args: readonly string[]; readonly body: Uint8Array }[]) {
      const body = stanzas.find(({ args }) => args[0] === LABEL_STANZA)?.body;
      label = body && (JSON.parse(Buffer.from(body).toString()) as SnapshotLabel);
      return null;
    },
  });
  // Without a key, the library always fails after it has shown the header.
  await decrypter.decrypt(webStreamOf(whole)).catch(() => undefined);
  return typeof label?.index === 'number' && Array.isArray(label.servers) ? label : undefined;
}

function webStreamOf(bytes: Bytes): ReadableStream<Uint8Array> {
  const pieces = bytes[Symbol.asyncIterator]();
  return new ReadableStream({
    async pull(controller) {
      const next = await pieces.next();
      if (next.done) controller.close();
      else controller.enqueue(next.value);
    },
    cancel: async () => void (await pieces.return?.()),
  });
}

async function firstPiece(bytes: Bytes): Promise<Uint8Array> {
  let start = Buffer.alloc(0);
  for await (const piece of bytes) if ((start = Buffer.concat([start, piece])).length >= AGE_START.length) break;
  return start;
}

/** Lets `read` take the beginning of a stream, and returns its result with the whole stream. */
async function peek<T>(bytes: Bytes, read: (start: Bytes) => Promise<T>): Promise<[T, Bytes]> {
  const pieces = bytes[Symbol.asyncIterator]();
  const taken: Promise<IteratorResult<Uint8Array>>[] = [];
  let isPeeking = true;
  const next = async (): Promise<IteratorResult<Uint8Array>> =>
    isPeeking ? taken[taken.push(pieces.next()) - 1]! : { done: true, value: undefined };
  const result = await read({ [Symbol.asyncIterator]: () => ({ next }) });
  isPeeking = false;
  async function* whole(): AsyncGenerator<Uint8Array> {
    for (const one of await Promise.all(taken)) if (!one.done) yield one.value;
    yield* { [Symbol.asyncIterator]: () => pieces };
  }
  return [result, whole()];
}
