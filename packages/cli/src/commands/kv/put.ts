import { text, toggle, uint } from '../../flags/flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { readArgument } from '../../terminal/read-argument';
import { command } from '../command';
import { CommandError, withContext } from '../../errors/command-error';
import { decodeBase64, refuseLeadingSlash } from './key';

export const kvPut = command({
  usage: 'kv put [options] KEY [DATA]',
  about: `  Writes the data to the given path in the key-value store. The data can be of
  any type.

      $ tribune kv put config/redis/maxconns 5

  The data can also be consumed from a file on disk by prefixing with the "@"
  symbol, or from stdin using the "-" symbol:

      $ tribune kv put config/program/license @license.lic
      $ echo "abcd1234" | tribune kv put config/program/license -

  The DATA argument itself is optional. If omitted, this will create an empty
  key-value pair at the specified path.

  To perform a Check-And-Set operation, specify the -cas flag with the
  appropriate -modify-index flag corresponding to the key:

      $ tribune kv put -cas -modify-index=844 config/redis/maxconns 5`,
  api: 'server',
  flags: {
    acquire: toggle(
      'Obtain a lock on the key. If the key does not exist, this operation will create the key and obtain the lock. The session must already exist and be specified via the -session flag. The default value is false.',
    ),
    base64: toggle('Treat the data as base 64 encoded. The default value is false.'),
    cas: toggle(
      'Perform a Check-And-Set operation. If the -modify-index flag is not set, the key is only written when it does not exist. The default value is false.',
    ),
    flags: uint(
      'Unsigned integer value to assign to this key-value pair. This value is not read by the store, so clients can use it however makes sense for their use case. The default value is 0 (no flags).',
    ),
    'modify-index': uint(
      'Unsigned integer representing the ModifyIndex of the key. This is used in combination with the -cas flag.',
    ),
    release: toggle(
      'Forfeit the lock on the key at the given path. This requires the -session flag to be set. The key must be held by the session in order to be unlocked. The default value is false.',
    ),
    session: text(
      'User-defined identifier for this session as a string. This is commonly used with the -acquire and -release operations to build robust locking. The default value is empty (no session).',
    ),
    ...messageFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    const [key = '', given = ''] = args;
    if (args.length > 2) throw new CommandError(`Error! Too many arguments (expected 1 or 2, got ${args.length})`);
    if (key === '') throw new CommandError('Error! Missing KEY argument');
    if ((flags.acquire || flags.release) && flags.session === '')
      throw new CommandError('Error! Missing -session (required with -acquire and -release)');
    const body = decoded(await readArgument(given, terminal.stdin), flags.base64);
    refuseLeadingSlash(key);
    const action = actionOf(flags);
    const query = { flags: flags.flags === 0n ? undefined : String(flags.flags), ...action.query };
    const written = await withContext('Error! Failed writing data', () =>
      client().ask('PUT /v1/kv/{key}', { key, ...query }, { body }),
    );
    if (!written) throw new CommandError(action.refused(key));
    terminal.print(action.done(key));
    return 0;
  },
});

function decoded(given: Buffer, isBase64: boolean): Buffer {
  if (!isBase64) return given;
  const bytes = decodeBase64(given.toString('latin1'));
  if (!bytes) throw new CommandError('Error! Cannot base 64 decode data: illegal base64 data');
  return bytes;
}

interface Options {
  readonly cas: boolean;
  readonly acquire: boolean;
  readonly release: boolean;
  readonly session: string;
  readonly 'modify-index': bigint;
}

interface Action {
  readonly query: Readonly<Record<string, string>>;
  done(key: string): string;
  refused(key: string): string;
}

/** As in Consul, -cas comes before -acquire and -release. */
function actionOf(options: Options): Action {
  if (options.cas)
    return {
      query: { cas: String(options['modify-index']) },
      done: (key) => `Success! Data written to: ${key}`,
      refused: (key) =>
        options['modify-index'] === 0n
          ? `Error! Did not write to ${key}: CAS performed with index=0 and key already exists.`
          : `Error! Did not write to ${key}: CAS failed`,
    };
  if (options.acquire)
    return {
      query: { acquire: options.session },
      done: (key) => `Success! Lock acquired on: ${key}`,
      refused: () => 'Error! Did not acquire lock',
    };
  if (options.release)
    return {
      query: { release: options.session },
      done: (key) => `Success! Lock released on: ${key}`,
      refused: () => 'Error! Did not release lock',
    };
  return {
    query: {},
    done: (key) => `Success! Data written to: ${key}`,
    refused: (key) => `Error! Did not write to ${key}`,
  };
}
