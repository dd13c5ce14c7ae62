import { parseGoDuration } from '@tribune/http-api';
import { nearest } from '@tribune/platform/nearest';

export interface SnapshotAgentProblem {
  readonly key: string;
  readonly message: string;
  /** The schedule runs all the same, without this key. */
  readonly isUnknown: boolean;
  /** The schedule must not run, because it could save snapshots in plain text that were meant to be encrypted. */
  readonly concernsEncryption?: boolean;
}

/** Returns what is wrong with a value. */
type Check = (text: string) => string | undefined;

const any: Check = () => undefined;
const count: Check = (text) => (/^\d+$/.test(text) ? undefined : 'expected a whole number');
const bool: Check = (text) => (/^(true|false)$/.test(text) ? undefined : 'expected true or false');
const duration: Check = (text) =>
  text === '0' || (parseGoDuration(text) ?? -1) >= 0 ? undefined : 'expected a duration such as "1h" or "24h"';
const azureCloud: Check = (text) =>
  /^(AZURE(PUBLIC|USGOVERNMENT|CHINA)CLOUD)?$/i.test(text)
    ? undefined
    : 'expected AZUREPUBLICCLOUD, AZUREUSGOVERNMENTCLOUD or AZURECHINACLOUD';

const group = (name: string, check: Check, keys: string): (readonly [string, Check])[] =>
  keys.split(/\s+/).map((key) => [name === '' ? key : `${name}.${key}`, check]);

const RECIPIENTS = 'encryption.recipients';

/** The keys of Consul's snapshot agent, and Tribune's own for encryption. */
const KEYS = new Map([
  ...group('', any, 'http_addr token datacenter ca_file ca_path cert_file key_file tls_server_name license_path'),
  ...group('log', any, 'level enable_syslog syslog_facility'),
  ...group('login', any, 'auth_method bearer_token bearer_token_file'),
  ...group('snapshot', duration, 'interval deregister_after'),
  ...group('snapshot', count, 'retain max_failures'),
  ...group('snapshot', bool, 'stale'),
  ...group('snapshot', any, 'service lock_key local_scratch_path'),
  ...group('local_storage', any, 'path'),
  ...group('aws_storage', any, 's3_bucket s3_region s3_endpoint s3_key_prefix s3_static_snapshot_name s3_kms_key'),
  ...group('aws_storage', any, 'access_key_id secret_access_key session_token'),
  ...group('aws_storage', any, 'role_arn role_session_name web_identity_token_file sts_endpoint'),
  ...group('aws_storage', bool, 's3_force_path_style s3_server_side_encryption s3_enable_kms'),
  ...group('azure_blob_storage', any, 'account_name account_key container_name'),
  ...group('azure_blob_storage', azureCloud, 'environment'),
  ...group('google_storage', any, 'bucket'),
  [RECIPIENTS, any],
]);

/** Checks the block `snapshot_agent`. */
export function snapshotAgentProblems(block: unknown): readonly SnapshotAgentProblem[] {
  const settings = snapshotAgentSettings(block);
  return [...keyProblems(settings), ...storeProblems(settings), ...recipientProblems(block)];
}

/** Returns the public keys that the block encrypts snapshots to, or undefined if it has no such setting. */
export function snapshotRecipients(block: unknown): readonly string[] | undefined {
  const encryption = memberOf(block, 'encryption');
  if (encryption === undefined || encryption === null) return undefined;
  return [memberOf(encryption, 'recipients') ?? []].flat().map((key) => String(key).trim());
}

const memberOf = (block: unknown, name: string): unknown =>
  ((Array.isArray(block) ? block[0] : block) as Readonly<Record<string, unknown>> | null | undefined)?.[name];

const PUBLIC_KEY = /^age1([a-z]+1[02-9ac-hj-np-z]{58,}|[02-9ac-hj-np-z]{58})$/;

/** The message does not repeat a wrong key, which could be a private one. */
function recipientProblems(block: unknown): readonly SnapshotAgentProblem[] {
  const keys = snapshotRecipients(block);
  if (!keys || (keys.length > 0 && keys.every((key) => PUBLIC_KEY.test(key)))) return [];
  const message = 'expected a list of public keys of age (age1...), as "age-keygen -y FILE" prints them';
  return [{ key: `snapshot_agent.${RECIPIENTS}`, message, isUnknown: false, concernsEncryption: true }];
}

/** These settings each choose a store. */
const STORES = ['aws_storage.s3_bucket', 'azure_blob_storage.container_name', 'google_storage.bucket'];

/** Returns the names of the buckets or containers that the block saves to. */
export function bucketsOf(block: unknown): readonly string[] {
  const settings = snapshotAgentSettings(block);
  return STORES.flatMap((place) => settings.get(place) || []);
}

function storeProblems(settings: ReadonlyMap<string, string>): readonly SnapshotAgentProblem[] {
  const [first, second] = STORES.filter((place) => settings.get(place));
  const problem = (message: string): readonly SnapshotAgentProblem[] => [
    { key: `snapshot_agent.${first}`, message, isUnknown: false },
  ];
  if (second !== undefined) return problem(`cannot be combined with ${second}`);
  return first === STORES[1] && !settings.get('azure_blob_storage.account_name') ? problem('needs account_name') : [];
}

function keyProblems(settings: ReadonlyMap<string, string>): readonly SnapshotAgentProblem[] {
  return [...settings].flatMap(([place, text]): SnapshotAgentProblem[] => {
    const key = `snapshot_agent.${place}`;
    const check = place.startsWith('login.meta.') ? any : KEYS.get(place);
    if (!check) {
      const concernsEncryption = /^encr|recip/i.test(place) || text.startsWith('age1');
      return [{ key, message: unknown(place), isUnknown: !concernsEncryption, concernsEncryption }];
    }
    const problem = check(text);
    return problem === undefined ? [] : [{ key, message: `${problem}, got ${JSON.stringify(text)}`, isUnknown: false }];
  });
}

/** Returns the given values as text, by places such as `snapshot.retain`. */
export const snapshotAgentSettings = (block: unknown): ReadonlyMap<string, string> => new Map(membersOf(block, ''));

function membersOf(value: unknown, above: string): readonly (readonly [string, string])[] {
  const object: unknown = Array.isArray(value) ? value[0] : value;
  if (object === null || object === undefined) return [];
  if (typeof object !== 'object') return [[above.slice(0, -1), String(object)]];
  return Object.entries(object).flatMap(([name, member]) => membersOf(member, `${above}${name}.`));
}

function unknown(place: string): string {
  const meant = nearest(place, [...KEYS.keys()]);
  return meant === undefined ? 'unknown key' : `unknown key; did you mean ${meant}?`;
}
