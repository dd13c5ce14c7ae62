import type { Readable } from 'node:stream';
import { exactText } from '@tribune/formats/file-text';
import { CommandError, withContext } from '../../../errors/command-error';
import { text } from '../../../flags/flag';
import { parseJson, type Json, type JsonObject } from '../../../json/exact-json';
import { readValue } from '../../../terminal/read-argument';

export const configFlags = {
  config: text(
    'The configuration of the method as JSON, @ and the path of a file with it, or - to read it from stdin.',
  ),
  'kubernetes-ca-cert': text(
    'The certificate of the Kubernetes API server in PEM, or @ and the path of a file with it. Required for the type kubernetes.',
  ),
  'kubernetes-host': text('The URL of the Kubernetes API server. Required for the type kubernetes.'),
  'kubernetes-service-account-jwt': text(
    'The token of a Kubernetes service account that may review tokens, @ and the path of a file with it, or - to read it from stdin. Required for the type kubernetes.',
  ),
};

interface Given {
  readonly config: string;
  readonly 'kubernetes-ca-cert': string;
  readonly 'kubernetes-host': string;
  readonly 'kubernetes-service-account-jwt': string;
}

const KUBERNETES = ['kubernetes-host', 'kubernetes-ca-cert', 'kubernetes-service-account-jwt'] as const;

/** The value of `-config`; undefined when it was not given. `context` begins the text about invalid JSON. */
export async function givenConfig(
  given: Given,
  stdin: Readable,
  { plural, context }: { readonly plural: boolean; readonly context: string },
): Promise<JsonObject | undefined> {
  if (given.config === '') return undefined;
  if (KUBERNETES.some((flag) => given[flag] !== ''))
    throw new CommandError(`Cannot use command line arguments with '-config' flag${plural ? 's' : ''}`);
  const data = await withContext('Error loading configuration file', () => readValue(given.config, stdin));
  return withContext(context, () => objectOf(parseJson(exactText(data))));
}

function objectOf(value: Json): JsonObject {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) throw new Error('it must be a JSON object');
  return value as JsonObject;
}

/** Throws unless everything is there that a new method of the type `kubernetes` needs. */
export function requireKubernetes(given: Given): void {
  const missing = KUBERNETES.find((flag) => given[flag] === '');
  if (missing !== undefined) throw new CommandError(`Missing required '-${missing}' flag`);
}

/** The settings among the flags, as members of the configuration. */
export async function kubernetesConfig(given: Given, stdin: Readable): Promise<JsonObject> {
  const certificate = await readFlag(given, 'kubernetes-ca-cert', stdin);
  if (given['kubernetes-ca-cert'] !== '' && certificate === '') throw new CommandError('Kubernetes CA Cert is empty');
  const token = await readFlag(given, 'kubernetes-service-account-jwt', stdin);
  return {
    ...(given['kubernetes-host'] !== '' && { Host: given['kubernetes-host'] }),
    ...(certificate !== '' && { CACert: certificate }),
    ...(token !== '' && { ServiceAccountJWT: token.trim() }),
  };
}

const readFlag = (given: Given, flag: (typeof KUBERNETES)[number], stdin: Readable): Promise<string> =>
  withContext(`Invalid '-${flag}' value`, async () => (await readValue(given[flag], stdin)).toString());
