import type { AddressGuard, Clock } from '@tribune/platform';
import { callerIn, detailsIn, type AwsDetails, type AwsEntity } from './aws-entity';
import { answerTo, type AwsService, type SignedRequest } from './aws-request';
import type { Identity, Verifier } from './identity';
import type { AwsConfig } from './method-config';

const SERVER_ID = 'X-Consul-IAM-ServerID';
/** Headers of the first request that contain the second one. */
const DETAILS = {
  method: 'x-consul-iam-getentity-method',
  url: 'x-consul-iam-getentity-url',
  headers: 'x-consul-iam-getentity-headers',
  body: 'x-consul-iam-getentity-body',
};
const SIGNATURE_HEADERS = [
  'algorithm',
  'content-sha256',
  'credential',
  'date',
  'security-token',
  'signature',
  'signedheaders',
];
const RETRIES_MAX = 5;

const struct = (names: readonly string[]) => ({
  kind: 'struct',
  members: Object.fromEntries(names.map((name) => [name, { kind: 'string' }])),
});

/**
 * Auth methods of type `aws-iam`. A login is a request for `GetCallerIdentity` that only who it is about can have signed. The servers send it to
 * Amazon, whose answer names the role or user.
 */
export function awsVerifier(config: AwsConfig, clock: Clock, guard?: AddressGuard): Verifier {
  checkConfig(config);
  const { EnableIAMEntityDetails: hasDetails, IAMEntityTags: tags } = config;
  const names = ['entity_name', 'entity_id', 'account_id', ...(hasDetails ? ['entity_path'] : [])];
  const asking = { retries: Math.min(config.MaxRetries, RETRIES_MAX), clock, guard };
  const sts: AwsService = { name: 'STS', endpoint: config.STSEndpoint, region: config.STSRegion };
  const iam: AwsService = { name: 'IAM', endpoint: config.IAMEndpoint, region: '' };
  return {
    fields: { ...struct(names).members, ...(hasDetails && { entity_tags: struct(tags) }) } as never,
    variables: [...names, ...tags.map((tag) => `entity_tags.${tag}`)],
    async verify(token) {
      const request = requestIn(token);
      checkCallerRequest(request, config);
      const detailed = hasDetails ? detailedRequest(request, config) : undefined;
      const caller = callerIn(await answerTo(request, sts, asking));
      const details = detailed && detailsIn(await answerTo(detailed.request, iam, asking), detailed.type);
      // Only the first answer proves who asks.
      if (details && details.id !== caller.id) throw new Error('unique id mismatch in login token');
      checkTrusted(details?.arn ?? caller.arn, config);
      return identityOf(caller, details, tags);
    },
  };
}

function identityOf(
  { name, id, account }: AwsEntity,
  details: AwsDetails | undefined,
  tags: readonly string[],
): Identity {
  const texts: Readonly<Record<string, string>> = {
    entity_name: name,
    entity_id: id,
    account_id: account,
    ...(details && { entity_path: details.path }),
  };
  const chosen = Object.fromEntries(tags.map((tag) => [tag, details?.tags.get(tag) ?? '']));
  return {
    selectable: { ...texts, ...(details && { entity_tags: chosen }) },
    variables: new Map([
      ...Object.entries(texts),
      ...Object.entries(chosen).map(([tag, text]) => [`entity_tags.${tag}`, text] as const),
    ]),
  };
}

function checkTrusted(arn: string, { BoundIAMPrincipalARNs: trusted }: AwsConfig): void {
  const isTrusted = trusted.some((one) => (one.endsWith('*') ? arn.startsWith(one.slice(0, -1)) : one === arn));
  if (!isTrusted) throw new Error(`IAM principal ${arn} is not trusted`);
}

/** The bearer token of Consul's clients: a request in JSON, whose parts are in base64. */
function requestIn(token: string): SignedRequest {
  const given = jsonObject(token, 'the bearer token');
  if (given['iam_http_request_method'] !== 'POST') throw new Error('iam_http_request_method must be POST');
  const part = (name: string): string => {
    const value = given[`iam_request_${name}`];
    if (typeof value !== 'string') throw new Error(`invalid token: iam_request_${name} is missing`);
    return Buffer.from(value, 'base64').toString('utf8');
  };
  return { url: urlIn(part('url')), headers: headersIn(part('headers')), body: part('body') };
}

function jsonObject(text: string, what: string): Readonly<Record<string, unknown>> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    value = undefined;
  }
  if (typeof value !== 'object' || value === null) throw new Error(`invalid token: ${what} is no JSON object`);
  return value as Readonly<Record<string, unknown>>;
}

function urlIn(text: string): URL {
  if (!URL.canParse(text)) throw new Error(`url is invalid: ${JSON.stringify(text.slice(0, 200))}`);
  return new URL(text);
}

const HEADER_NAME = /^[\w-]+$/;

/** Each with one value. */
function headersIn(text: string): ReadonlyMap<string, string> {
  const headers = new Map<string, string>();
  for (const [name, given] of Object.entries(jsonObject(text, 'the headers'))) {
    const [value, ...others] = [given].flat() as unknown[];
    const key = name.toLowerCase();
    if (typeof value !== 'string' || others.length > 0 || headers.has(key) || !HEADER_NAME.test(name))
      throw new Error(`invalid value for header ${JSON.stringify(name)} (expected 1 item)`);
    headers.set(key, value);
  }
  for (const name of ['host', 'content-length', 'transfer-encoding', 'connection']) headers.delete(name);
  return headers;
}

/** The servers must not send any other request for somebody else. */
function checkCallerRequest(request: SignedRequest, config: AwsConfig): void {
  if (formIn(request.body, ['Version']).get('Action') !== 'GetCallerIdentity')
    throw new Error('iam_request_body error: the action must be GetCallerIdentity');
  const allowed = new Set(config.AllowedSTSHeaderValues.map((name) => name.toLowerCase()));
  for (const name of request.headers.keys())
    if (name.startsWith('x-amz-') && !SIGNATURE_HEADERS.includes(name.slice('x-amz-'.length)) && !allowed.has(name))
      throw new Error(`invalid request header: ${name}`);
  checkServerId(request, config);
}

/** The request for the role or user that is part of the first one, and so cannot be exchanged. */
function detailedRequest({ headers }: SignedRequest, config: AwsConfig) {
  const part = (name: string): string => {
    const value = headers.get(name);
    if (value === undefined) throw new Error(`missing header ${JSON.stringify(name)}`);
    return value;
  };
  if (part(DETAILS.method) !== 'POST') throw new Error(`${DETAILS.method} must be POST`);
  const request = {
    url: urlIn(part(DETAILS.url)),
    headers: headersIn(part(DETAILS.headers)),
    body: part(DETAILS.body),
  };
  const form = formIn(request.body, ['Version', 'RoleName', 'UserName']);
  const [hasRole, hasUser] = [form.has('RoleName'), form.has('UserName')];
  const isRole = form.get('Action') === 'GetRole' && hasRole && !hasUser;
  if (!isRole && !(form.get('Action') === 'GetUser' && hasUser && !hasRole))
    throw new Error(`invalid request body ${JSON.stringify(request.body.slice(0, 200))}`);
  checkServerId(request, config);
  return { request, type: isRole ? 'role' : 'user' } as const;
}

function formIn(body: string, allowed: readonly string[]): URLSearchParams {
  const form = new URLSearchParams(body);
  const names = [...form.keys()];
  const unexpected = names.find(
    (name, at) => (name !== 'Action' && !allowed.includes(name)) || names.indexOf(name) !== at,
  );
  if (unexpected !== undefined) throw new Error(`unexpected field ${JSON.stringify(unexpected)}`);
  return form;
}

function checkServerId({ headers }: SignedRequest, { ServerIDHeaderValue: wanted }: AwsConfig): void {
  if (wanted === '') return;
  const given = headers.get(SERVER_ID.toLowerCase());
  if (given === undefined) throw new Error(`missing header "${SERVER_ID}"`);
  if (given !== wanted) throw new Error(`expected ${JSON.stringify(wanted)} but got ${JSON.stringify(given)}`);
  const [, signed = ''] = /SignedHeaders=([^,\s]+)/.exec(headers.get('authorization') ?? '') ?? [];
  if (!signed.split(';').includes(SERVER_ID.toLowerCase())) throw new Error("header wasn't signed");
}

const PRINCIPAL = /^arn:[\w-]+:(?:iam|sts):[^:]*:[^:]*:.+$/;

function checkConfig(config: AwsConfig): void {
  const { BoundIAMPrincipalARNs: bound, EnableIAMEntityDetails: hasDetails, IAMEntityTags: tags } = config;
  if (bound.length === 0) throw new Error('BoundIAMPrincipalARNs is required and must have at least 1 entry');
  for (const arn of bound) {
    const place = arn.indexOf('*');
    if (place >= 0 && !hasDetails)
      throw new Error('must set EnableIAMEntityDetails=true to use wildcards in BoundIAMPrincipalARNs');
    if (place >= 0 && place !== arn.length - 1)
      throw new Error('only one wildcard is allowed at the end of the bound IAM principal ARN');
    if (!PRINCIPAL.test(arn)) throw new Error(`invalid principal ARN: ${JSON.stringify(arn)}`);
  }
  if (tags.length > 0 && !hasDetails) throw new Error('must set EnableIAMEntityDetails=true to use IAMEntityTags');
  for (const name of ['STSEndpoint', 'IAMEndpoint'] as const)
    if (config[name] !== '' && !/^https?:\/\/[^/]/.test(config[name]))
      throw new Error(`error ${name} is invalid: url is invalid`);
}
