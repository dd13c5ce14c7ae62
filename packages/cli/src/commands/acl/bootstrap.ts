import { existsSync } from 'node:fs';
import { CommandError, withContext } from '../../errors/command-error';
import { text } from '../../flags/flag';
import { formatFlag } from '../../flags/format-flag';
import { printJson } from '../../json/exact-json';
import { readPath } from '../../terminal/read-argument';
import { command } from '../command';
import { writeSecret } from '../login/token-sink';
import { TOKEN, type Token } from './objects';
import { printer } from './output';
import { tokenText } from './token/token-text';

export const aclBootstrap = command({
  usage: 'acl bootstrap [options] [FILE]',
  about: `  Creates the bootstrap token, which has all permissions, and prints it. That is
  possible once. When all tokens are lost, the error of this command names the
  index that allows it again.

  To keep its secret in a new file that only you can read, and use it:

      $ tribune acl bootstrap -token-sink-file=management.token
      $ export CONSUL_HTTP_TOKEN_FILE=$PWD/management.token

  The secret can be chosen: FILE is a path, or - to read it from stdin.`,
  api: 'server',
  flags: {
    'token-sink-file': text('The secret of the token is also written to this file, which must not exist.'),
    ...formatFlag,
  },
  async run({ flags, args, terminal, client }) {
    const [path] = args;
    if (args.length > 1) throw new CommandError('This command takes up to one argument');
    const print = printer<Token>(flags, terminal);
    const secret = await withContext('Error reading provided token', async () =>
      path === undefined ? '' : (await readPath(path, terminal.stdin)).toString().trim(),
    );
    const sink = flags['token-sink-file'];
    // That of another cluster could be in it.
    if (sink !== '' && existsSync(sink)) throw new CommandError(`-token-sink-file: ${sink} exists already`);
    const token = await withContext('Failed ACL bootstrapping', () =>
      client().ask(
        'PUT /v1/acl/bootstrap',
        {},
        { body: secret === '' ? undefined : printJson({ BootstrapSecret: secret }) },
      ),
    );
    print.one(token, { type: TOKEN, text: tokenText });
    if (sink !== '')
      await withContext('Keep the secret above: it is in no file', () => writeSecret(sink, token.SecretID));
    return 0;
  },
});
