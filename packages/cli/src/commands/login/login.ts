import { readFile } from 'node:fs/promises';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { exactText } from '@tribune/formats/file-text';
import { fileErrorText } from '@tribune/platform/file-error';
import { CommandError, withContext } from '../../errors/command-error';
import { pairs, text } from '../../flags/flag';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import type { Terminal } from '../../terminal/terminal';
import { command } from '../command';
import { awsFlags, isAwsLogin, type AwsFlags } from './aws-flags';
import { keepLogoutPage } from './logout-page';
import { writeSecret } from './token-sink';

/** The part of a new token that is needed here. */
export interface LoginToken {
  readonly SecretID: string;
  readonly IDPLogoutURL?: string;
}

export interface Login {
  readonly method: string;
  readonly meta: Readonly<Record<string, string>>;
}

export const login = command({
  usage: 'login -method METHOD -token-sink-file FILE [options]',
  about: `  Gets a token with an identity that another system has proved, and writes its
  secret to a file. "tribune logout" deletes the token again.

  With a JSON Web Token, or the one of a Kubernetes service account:

      $ tribune login -method ci -bearer-token-file jwt -token-sink-file my.token

  With the AWS credentials of this machine:

      $ tribune login -method aws -type aws-iam -token-sink-file my.token

  In the browser, with an OpenID Connect provider:

      $ tribune login -method sso -type oidc -token-sink-file my.token`,
  api: 'server',
  isAnonymous: true,
  flags: {
    'bearer-token-file': text('The path of the file with the token of the other system.'),
    meta: pairs('Metadata for the description of the new token. Can be given several times.'),
    method: text('The name of the auth method. Required.'),
    'oidc-callback-listen-addr': text(
      "Where this command waits for the browser's callback. http://ADDRESS/oidc/callback must be among the redirect URIs that the method and the provider allow.",
      'localhost:8550',
      'address',
    ),
    'token-sink-file': text('The file for the secret of the new token. Required.'),
    type: text("The type of the auth method. Required for 'oidc'."),
    ...awsFlags,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    if (args.length > 0) throw new CommandError('Should have no non-flag arguments.');
    if (flags.method === '') throw new CommandError("Missing required '-method' flag");
    if (flags['token-sink-file'] === '') throw new CommandError("Missing required '-token-sink-file' flag");
    const wanted = { method: flags.method, meta: Object.fromEntries(flags.meta) };
    const isOidc = flags.type === 'oidc';
    const { SecretID, IDPLogoutURL } = isOidc
      ? await browserLogin()(client(), wanted, { address: flags['oidc-callback-listen-addr'], terminal })
      : await bearerLogin(client, wanted, await bearerToken(flags, terminal));
    await withContext('Error writing token to file sink', async () => {
      await writeSecret(flags['token-sink-file'], SecretID);
      await keepLogoutPage(flags['token-sink-file'], IDPLogoutURL);
    });
    return 0;
  },
});

const browserLogin = () => (require('./browser-login') as typeof import('./browser-login')).browserLogin;

type GivenToken = AwsFlags & { readonly 'bearer-token-file': string; readonly type: string };

const awsLogin = () => require('./aws-login') as typeof import('./aws-login');

async function bearerToken(flags: GivenToken, { env }: Terminal): Promise<string> {
  const path = flags['bearer-token-file'];
  if (isAwsLogin(flags, path === '' ? flags.type : '')) {
    if (path !== '') throw new CommandError("Cannot use '-bearer-token-file' flag with '-aws-auto-bearer-token'");
    return withContext('Error with aws-iam auth method', () => awsLogin().awsBearerToken(flags, env));
  }
  if (path === '') throw new CommandError("Missing required '-bearer-token-file' flag");
  return readBearerToken(path);
}

async function bearerLogin(
  client: () => HttpClient,
  { method, meta }: Login,
  BearerToken: string,
): Promise<LoginToken> {
  const body = printJson({ AuthMethod: method, BearerToken, ...(Object.keys(meta).length > 0 && { Meta: meta }) });
  return withContext('Error logging in', () => client().ask('POST /v1/acl/login', {}, { body }));
}

async function readBearerToken(path: string): Promise<string> {
  const text = await readFile(path)
    .then(exactText)
    .catch((error: unknown) => {
      throw new CommandError(fileErrorText('open', path, error));
    });
  if (text.trim() === '') throw new CommandError(`No bearer token found in ${path}`);
  return text.trim();
}
