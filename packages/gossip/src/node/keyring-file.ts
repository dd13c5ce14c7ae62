import { CodedError, messageOf, type Logger, type StateFiles } from '@tribune/platform';
import type { KeyStore } from '../serf/key-operations';
import { Keyring, keyProblem } from '../transport/keyring/keyring';

class KeyringFileError extends CodedError<{ code: 'GOSSIP_KEYRING_INVALID'; path: string }> {}

const IGNORED_KEY =
  'encrypt is ignored, because the keyring file has other keys: after a rotation, update the setting; to use its key, delete the file';

export interface KeyringPlace {
  /** Without a path, the keys are kept only in memory. */
  readonly path: string | undefined;
  readonly files: StateFiles;
  readonly logger: Logger;
}

/** The keyring of a pool and its file, which is a JSON list of base64 keys with the primary first, as in serf and Consul. */
export class KeyringFile implements KeyStore {
  /** This is defined while a change is being saved, and rejects if that fails. No operation may be confirmed before. */
  saving: Promise<void> | undefined;
  /** The file has this text, or is about to. Each of a server's pools repeats an operation, which must not repeat the write. */
  private savedText: string | undefined;

  private constructor(
    readonly keyring: Keyring,
    private readonly place: KeyringPlace,
    isNew: boolean,
  ) {
    if (!isNew) this.savedText = this.text;
  }

  /** Takes the keys of the file, or else the configured key. Returns undefined if the pool is not encrypted. */
  static load(place: KeyringPlace, encryptKey: string | undefined): KeyringFile | undefined {
    const { path, files, logger } = place;
    const configured = encryptKey === undefined ? undefined : Buffer.from(encryptKey, 'base64');
    const text = path === undefined ? undefined : files.read(path);
    if (text === undefined) return configured && new KeyringFile(new Keyring([configured]), place, true);
    const keys = keysIn(text, path!);
    if (configured && !keys.some((key) => key.equals(configured))) logger.warn(IGNORED_KEY, { file: path });
    return new KeyringFile(new Keyring(keys), place, false);
  }

  /** Creates the file if there was none. */
  async create(): Promise<void> {
    this.save();
    await this.saving;
  }

  list(): ReturnType<KeyStore['list']> {
    const { keys, primary } = this.keyring;
    return { keys: keys.map((key) => key.toString('base64')), primaryKey: primary.toString('base64') };
  }

  apply(operation: 'install' | 'use' | 'remove', key: Uint8Array): string | undefined {
    const problem = this.keyring[operation === 'install' ? 'add' : operation](key);
    if (problem === undefined) this.save();
    return problem;
  }

  private get text(): string {
    return JSON.stringify(this.list().keys, undefined, 2);
  }

  private save(): void {
    const { path, files, logger } = this.place;
    if (path === undefined || this.text === this.savedText) return;
    this.savedText = this.text;
    const write = (): Promise<void> => files.write(path, this.text, { durable: true });
    const saving = (this.saving = this.saving?.then(write, write) ?? write());
    void saving
      .catch((error: unknown) => {
        this.savedText = undefined;
        logger.error('cannot save the keyring', { path, reason: messageOf(error) });
      })
      .then(() => this.saving === saving && (this.saving = undefined));
  }
}

function keysIn(text: string, path: string): Buffer[] {
  const invalid = (reason: string, cause?: unknown): Error =>
    new KeyringFileError({ code: 'GOSSIP_KEYRING_INVALID', path }, `${path}: ${reason}`, { cause });
  let list: unknown;
  try {
    list = JSON.parse(text);
  } catch (error) {
    throw invalid('not JSON', error);
  }
  if (!Array.isArray(list) || list.length === 0) throw invalid('not a list of keys');
  const keys = list.map((key) => Buffer.from(String(key), 'base64'));
  const problem = keys.map(keyProblem).find((found) => found !== undefined);
  if (problem !== undefined) throw invalid(problem);
  return keys;
}
