import { exactText } from '@tribune/formats/file-text';
import { parseBool } from '@tribune/formats/go-flags';
import { fileErrorText } from '@tribune/platform/file-error';
import { expectedServer } from '@tribune/platform/http';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { ConnectionOptions } from 'node:tls';
import { type AgentAddress, parseAddress } from './address';

export interface TlsSettings {
  readonly caFile: string;
  readonly caPath: string;
  readonly certFile: string;
  readonly keyFile: string;
  readonly serverName: string;
  readonly isVerified: boolean;
}

/** How to reach an agent. */
export interface HttpSettings {
  readonly address: AgentAddress;
  readonly token: string;
  /** `user:password`, or empty. */
  readonly auth: string;
  readonly tls: TlsSettings;
  readonly datacenter: string;
  /** These are empty for the namespace and the partition of the token. */
  readonly namespace: string;
  readonly partition: string;
  readonly isStale: boolean;
  /** The reason for all changes, for their history; '' for none. */
  readonly message: string;
}

type Environment = Readonly<Record<string, string | undefined>>;
const DEFAULT_ADDRESS = '127.0.0.1:8500';

/** A variable by its name without prefix; '' for none. */
export const variable = (env: Environment, name: string): string =>
  env[`TRIBUNE_${name}`] || env[`CONSUL_${name}`] || '';

/** Flags win over the environment, `TRIBUNE_…` wins over `CONSUL_…`. An anonymous command has no token. */
export function readSettings(
  flags: Readonly<Record<string, unknown>>,
  env: Environment,
  isAnonymous = false,
  warn: (sentence: string) => void = () => undefined,
): HttpSettings {
  const from = (name: string): string => variable(env, name);
  const truth = (name: string, otherwise: (text: string) => boolean): boolean => {
    const text = from(name);
    if (text === '') return otherwise(text);
    try {
      return parseBool(text);
    } catch {
      warn(`could not parse TRIBUNE_${name} or CONSUL_${name}: ${JSON.stringify(text)} is neither true nor false`);
      return otherwise(text);
    }
  };
  const given = (flag: string, name: string): string => (flags[flag] as string | undefined) || from(name);
  const tls: TlsSettings = {
    caFile: given('ca-file', 'CACERT'),
    caPath: given('ca-path', 'CAPATH'),
    certFile: given('client-cert', 'CLIENT_CERT'),
    keyFile: given('client-key', 'CLIENT_KEY'),
    serverName: given('tls-server-name', 'TLS_SERVER_NAME'),
    isVerified: truth('HTTP_SSL_VERIFY', (text) => !/^(?:no?|off)$/i.test(text)),
  };
  const isTls = truth('HTTP_SSL', () => false);
  return {
    address: parseAddress(given('http-addr', 'HTTP_ADDR') || DEFAULT_ADDRESS, isTls),
    token: isAnonymous ? '' : readToken(flags, env),
    auth: from('HTTP_AUTH'),
    tls,
    datacenter: (flags['datacenter'] as string | undefined) ?? '',
    namespace: given('namespace', 'NAMESPACE'),
    partition: given('partition', 'PARTITION'),
    isStale: flags['stale'] === true,
    message: (flags['message'] as string | undefined) ?? '',
  };
}

/** In this order, as in Consul: `-token-file`, `-token`, the file and the token of the environment. */
function readToken(flags: Readonly<Record<string, unknown>>, env: Environment): string {
  const token = flags['token'] as string | undefined;
  const file = tokenFile(flags, env);
  // An empty file says nothing.
  return (file && readTokenFile(file)) || token || variable(env, 'HTTP_TOKEN');
}

/** The file that the token is read from; '' for none. */
export const tokenFile = (flags: Readonly<Record<string, unknown>>, env: Environment): string =>
  (flags['token-file'] as string | undefined) || (flags['token'] ? '' : variable(env, 'HTTP_TOKEN_FILE'));

function readTokenFile(file: string): string {
  try {
    return exactText(readFileSync(file)).trim();
  } catch (error) {
    throw new Error(`Error loading token file ${file} : ${fileErrorText('open', file, error)}`);
  }
}

/** TLS options for an HTTPS agent. The files are read here, so that a wrong path gives a clear error. */
export function tlsOptions(tls: TlsSettings): ConnectionOptions {
  const authorities = [...(tls.caFile === '' ? [] : [tls.caFile]), ...(tls.caPath === '' ? [] : filesIn(tls.caPath))];
  if ((tls.certFile === '') !== (tls.keyFile === ''))
    throw new Error('Both client cert and client key must be provided');
  return {
    rejectUnauthorized: tls.isVerified,
    ...(authorities.length > 0 && { ca: authorities.map((path) => readPem('Error loading CA File', path)) }),
    ...(tls.certFile !== '' && { cert: readPem('', tls.certFile), key: readPem('', tls.keyFile) }),
    ...expectedServer(tls.serverName),
  };
}

function readPem(context: string, path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    throw new Error(`${context === '' ? '' : `${context}: `}${fileErrorText('open', path, error)}`);
  }
}

const filesIn = (folder: string): string[] =>
  readdirSync(folder)
    .map((name) => join(folder, name))
    .filter((path) => statSync(path).isFile());
