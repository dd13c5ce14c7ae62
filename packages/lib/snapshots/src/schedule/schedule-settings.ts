import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hclText } from '@tribune/formats/file-text';
import { parseGoDuration } from '@tribune/http-api/duration';
import { messageOf } from '@tribune/platform/coded-error';
import { CommandError } from '@tribune/platform/command-error';
import { fileErrorText } from '@tribune/platform/file-error';
import { recipientsOf, type RecipientFlags } from '../encryption/age-keys';
import type { BucketSettings } from '../stores/bucket-store';
import { s3Environment, type S3Settings } from '../stores/s3-store';

type Given = Readonly<Record<string, unknown>>;

export interface ScheduleSettings {
  /** 0: one snapshot. */
  readonly intervalMs: number;
  /** 0: all. */
  readonly retain: number;
  readonly service: string;
  /** As Go writes durations. */
  readonly deregisterAfter: string;
  readonly lockKey: string;
  readonly maxFailures: number;
  readonly scratchPath: string;
  readonly localPath: string;
  /** The public keys that snapshots are encrypted to. */
  readonly recipients: readonly string[];
  readonly s3: S3Settings | undefined;
  readonly bucket: BucketSettings | undefined;
  readonly login: { readonly method: string; readonly token: string; readonly file: string; readonly meta: Given };
  /** What the flags for the HTTP API would say. */
  readonly api: Given;
}

export interface ScheduleFlags extends RecipientFlags {
  readonly 'config-file': readonly string[];
  readonly 'config-dir': readonly string[];
  readonly 'login-meta': Iterable<readonly [string, string]>;
  /** The values of the other flags, by the places of the same settings in a file. */
  readonly settings: readonly (readonly [place: string, value: unknown])[];
}

/** Members of `snapshot_agent` that say how to reach an agent, and the flags that mean the same. */
const API_FLAGS: Readonly<Record<string, string>> = {
  http_addr: 'http-addr',
  token: 'token',
  datacenter: 'datacenter',
  ca_file: 'ca-file',
  ca_path: 'ca-path',
  cert_file: 'client-cert',
  key_file: 'client-key',
  tls_server_name: 'tls-server-name',
};

const STORES = ['aws_storage.s3_bucket', 'azure_blob_storage.container_name', 'google_storage.bucket'];

/** Flags win over files, later files over earlier ones. */
export function readScheduleSettings(
  flags: ScheduleFlags,
  env: Readonly<Record<string, string | undefined>>,
  warn: (line: string) => void,
): ScheduleSettings {
  const { snapshotAgentProblems, snapshotRecipients } = require('@tribune/config') as typeof import('@tribune/config');
  const given = new Map<string, unknown>();
  let recipients: readonly string[] | undefined;
  const files = [...flags['config-file'], ...flags['config-dir'].flatMap(jsonFilesIn)];
  // The variable comes from a server that has the settings in its own configuration.
  const texts = [
    ['TRIBUNE_SNAPSHOT_AGENT', env['TRIBUNE_SNAPSHOT_AGENT'] || '{}'],
    ...files.map((path) => [path, textIn(path)]),
  ];
  for (const [source, text] of texts) {
    const block = snapshotAgentIn(source!, text!);
    for (const { key, message, isUnknown, concernsEncryption } of snapshotAgentProblems(block))
      if (isUnknown) warn(`${source}: ${key}: ${message}`);
      else if (concernsEncryption) throw new CommandError(`${source}: ${key}: ${message}`);
    recipients = snapshotRecipients(block) ?? recipients;
    for (const [place, value] of membersOf(block)) given.set(place, value);
  }
  for (const [place, value] of flags.settings) if (value !== undefined) given.set(place, value);
  const text = (place: string, otherwise = ''): string => String(given.get(place) || otherwise);
  const [first, second] = STORES.filter((place) => text(place) !== '');
  if (second !== undefined) throw new CommandError(`${first} cannot be combined with ${second}`);
  const isOn = (place: string): boolean => text(place) === 'true';
  const meta = Object.fromEntries([...given].flatMap(([place, value]) => metaOf(place, value)));
  const count = (place: string, otherwise: number): number => countOf(place, given.get(place) ?? otherwise);
  return {
    intervalMs: millisecondsOf('snapshot.interval', String(given.get('snapshot.interval') ?? '1h')),
    retain: count('snapshot.retain', 30),
    service: text('snapshot.service', 'consul-snapshot'),
    deregisterAfter: text('snapshot.deregister_after', '72h'),
    lockKey: text('snapshot.lock_key', 'consul-snapshot/lock'),
    maxFailures: Math.max(1, count('snapshot.max_failures', 3)),
    scratchPath: text('snapshot.local_scratch_path'),
    localPath: text('local_storage.path', '.'),
    recipients: recipientsOf(flags, recipients),
    s3: text('aws_storage.s3_bucket') === '' ? undefined : s3Settings(text, isOn, env),
    bucket: bucketSettings(text),
    login: {
      method: text('login.auth_method'),
      token: text('login.bearer_token'),
      file: text('login.bearer_token_file'),
      meta: { ...meta, ...Object.fromEntries(flags['login-meta']) },
    },
    api: {
      ...Object.fromEntries(Object.entries(API_FLAGS).map(([member, flag]) => [flag, text(member)])),
      ...(isOn('snapshot.stale') && { stale: true }),
    },
  };
}

function bucketSettings(text: (place: string) => string): BucketSettings | undefined {
  const bucket = text('google_storage.bucket');
  if (bucket !== '') return { cloud: 'google', bucket };
  const own = (name: string): string => text(`azure_blob_storage.${name}`);
  const [account, container] = [own('account_name'), own('container_name')];
  if (container === '') return undefined;
  if (account === '') throw new CommandError('azure_blob_storage.container_name needs account_name');
  return { cloud: 'azure', account, container, key: own('account_key'), environment: own('environment') };
}

function s3Settings(
  text: (place: string, otherwise?: string) => string,
  isOn: (place: string) => boolean,
  env: Readonly<Record<string, string | undefined>>,
): S3Settings {
  const own = (name: string, otherwise = ''): string => text(`aws_storage.${name}`, otherwise);
  const { region, endpoint, role } = s3Environment(env, 'snapshot-agent');
  return {
    bucket: own('s3_bucket'),
    region: own('s3_region', region),
    endpoint: own('s3_endpoint', endpoint),
    prefix: own('s3_key_prefix', 'consul-snapshot').replace(/^\/+|\/+$/g, ''),
    staticName: own('s3_static_snapshot_name'),
    isPathStyle: isOn('aws_storage.s3_force_path_style'),
    encryption: isOn('aws_storage.s3_enable_kms')
      ? 'aws:kms'
      : isOn('aws_storage.s3_server_side_encryption')
        ? 'AES256'
        : '',
    kmsKey: own('s3_kms_key'),
    credentials: {
      accessKeyId: own('access_key_id'),
      secretAccessKey: own('secret_access_key'),
      sessionToken: own('session_token'),
    },
    role: {
      arn: own('role_arn', role.arn),
      sessionName: own('role_session_name', role.sessionName),
      tokenFile: own('web_identity_token_file', role.tokenFile),
      endpoint: own('sts_endpoint', role.endpoint),
    },
  };
}

const META = 'login.meta.';
const metaOf = (place: string, value: unknown): readonly (readonly [string, unknown])[] =>
  place.startsWith(META) ? [[place.slice(META.length), value]] : [];

function jsonFilesIn(folder: string): readonly string[] {
  try {
    const names = readdirSync(folder).filter((name) => name.endsWith('.json'));
    return names.sort().map((name) => join(folder, name));
  } catch (error) {
    throw new CommandError(fileErrorText('open', folder, error));
  }
}

function textIn(path: string): string {
  try {
    return hclText(readFileSync(path));
  } catch (error) {
    throw new CommandError(fileErrorText('open', path, error));
  }
}

/** Files for the agent, without such an object, may be in the same folder. */
function snapshotAgentIn(source: string, text: string): unknown {
  try {
    const { snapshot_agent: found } = (JSON.parse(text) ?? {}) as { readonly snapshot_agent?: unknown };
    return Array.isArray(found) ? found[0] : found;
  } catch (error) {
    throw new CommandError(`${source} is not JSON: ${messageOf(error)}`);
  }
}

/** `{a: {b: 1}}` as `a.b` and 1. */
function membersOf(value: unknown, above = ''): readonly (readonly [string, unknown])[] {
  const object = Array.isArray(value) ? value[0] : value;
  if (typeof object !== 'object' || object === null) return above === '' ? [] : [[above.slice(0, -1), object]];
  return Object.entries(object).flatMap(([name, member]) => membersOf(member, `${above}${name}.`));
}

function countOf(place: string, given: unknown): number {
  const count = Number(given);
  if (Number.isSafeInteger(count) && count >= 0) return count;
  throw new CommandError(`${place} must be a whole number, not ${JSON.stringify(given)}`);
}

function millisecondsOf(place: string, given: string): number {
  const nanoseconds = given === '0' ? 0 : parseGoDuration(given);
  if (nanoseconds !== undefined && nanoseconds >= 0) return nanoseconds / 1e6;
  throw new CommandError(`${place} must be a duration such as 1h, not ${JSON.stringify(given)}`);
}
