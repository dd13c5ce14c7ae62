import { formatGoDuration, formatTime, parseTime, quoteGo } from '@tribune/http-api';
import type { ReadTables } from '@tribune/state-store';
import { DEFAULT_TENANT, type Tenant } from '@tribune/tenancy';
import { checkTokenId, isUuid } from './ids';
import { linksTo, ROLE, type GivenLink } from '../objects/links';
import { tokenWithAccessor, tokenWithSecret } from '../objects/lookup';
import { ObjectError } from '../objects/object-error';
import { expiryMs, type Token } from '../objects/objects';
import { ownedBy, ownerOf } from '../objects/ownership';
import { privilegesOf, type GivenPrivileges } from './privileges';

/** A token as clients write it. */
export interface GivenToken extends GivenPrivileges {
  readonly AccessorID?: string;
  readonly SecretID?: string;
  readonly Name?: string;
  readonly Description?: string;
  readonly Roles?: readonly GivenLink[] | null;
  readonly Local?: boolean;
  readonly AuthMethod?: string;
  readonly AuthMethodNamespace?: string | undefined;
  /** RFC 3339. */
  readonly ExpirationTime?: string | null;
  /** Nanoseconds. */
  readonly ExpirationTTL?: number;
}

/** What a new token needs from outside. */
export interface NewToken {
  /** New UUIDs, for the ids that the client has not chosen. */
  readonly accessor: string;
  readonly secret: string;
  /** Wall clock. */
  readonly nowMs: number;
  /** It is created by a login, not by a request for tokens. */
  readonly isLogin?: boolean;
  /** @default the default tenant */
  readonly tenant?: Tenant;
}

type UnhashedToken = Omit<Token, 'Hash'>;

const LIFE_MS_MIN = 60_000;

/** Throws an `ObjectError` for the first mistake. */
export function newToken(tables: ReadTables, given: GivenToken, context: NewToken): UnhashedToken {
  const AccessorID = given.AccessorID || context.accessor;
  const SecretID = given.SecretID || context.secret;
  if (given.AccessorID) checkUnused(tables, 'AccessorID', AccessorID);
  if (given.SecretID) checkUnused(tables, 'SecretID', SecretID);
  const ExpirationTime = expiryOf(given, context.nowMs);
  if (context.isLogin && !given.AuthMethod) throw new ObjectError('AuthMethod field is required during login');
  if (!context.isLogin && given.AuthMethod) throw new ObjectError('AuthMethod field is disallowed outside of login');
  const { tenant = DEFAULT_TENANT, isLogin } = context;
  return {
    ...contentOf(tables, tenant, given, given.Local ?? false),
    AccessorID,
    SecretID,
    AuthMethod: given.AuthMethod,
    AuthMethodNamespace:
      isLogin && given.AuthMethodNamespace !== tenant.namespace ? given.AuthMethodNamespace : undefined,
    ExpirationTime,
    CreateTime: formatTime(context.nowMs),
  };
}

/** Throws an `ObjectError` for the first mistake, such as a change of the secret. */
export function changedToken(tables: ReadTables, given: GivenToken, before: Token): UnhashedToken {
  const { AccessorID, SecretID, AuthMethod = '', AuthMethodNamespace, ExpirationTime, CreateTime } = before;
  if (given.SecretID && given.SecretID !== SecretID)
    throw new ObjectError("Changing a token's SecretID is not permitted");
  if ((given.Local ?? false) !== before.Local) throw new ObjectError(`Cannot toggle local mode of ${AccessorID}`);
  if (given.AuthMethod && given.AuthMethod !== AuthMethod)
    throw new ObjectError(`Cannot change AuthMethod of ${AccessorID}`);
  const hasNewExpiry = given.ExpirationTime && !isSameTime(given.ExpirationTime, ExpirationTime);
  if (given.ExpirationTTL || hasNewExpiry) throw new ObjectError(`Cannot change expiration time of ${AccessorID}`);
  const content = contentOf(tables, ownerOf(before), given, before.Local);
  return { ...content, AccessorID, SecretID, AuthMethod, AuthMethodNamespace, ExpirationTime, CreateTime };
}

/** The id of a token that is to be changed. */
export function checkAccessor(accessor: string): void {
  if (!isUuid(accessor)) throw new ObjectError('AccessorID is not a valid UUID');
}

export const isExpired = (token: Token, nowMs: number): boolean => nowMs > expiryMs(token);

export const cannotFindToken = (accessor: string): ObjectError =>
  new ObjectError(`Cannot find token ${quoteGo(accessor)}`);

function contentOf(tables: ReadTables, tenant: Tenant, given: GivenToken, Local: boolean) {
  const Roles = linksTo(ROLE, tables, tenant, given.Roles ?? []);
  const { Name, Description = '' } = given;
  return {
    Name,
    Description,
    ...privilegesOf(tables, tenant, given, 'token', Local),
    Roles,
    Local,
    ...ownedBy(tenant),
  };
}

function checkUnused(tables: ReadTables, field: 'AccessorID' | 'SecretID', id: string): void {
  checkTokenId(field, id);
  if (tokenWithAccessor(tables, id) || tokenWithSecret(tables, id))
    throw new ObjectError(`Invalid Token: ${field} is already in use`);
}

const isSameTime = (one: string, other = ''): boolean => parseTime(one) === parseTime(other);

function expiryOf({ ExpirationTime, ExpirationTTL = 0 }: GivenToken, nowMs: number): string | undefined {
  if (ExpirationTTL < 0)
    throw new ObjectError(`Token Expiration TTL '${formatGoDuration(ExpirationTTL)}' should be > 0`);
  if (ExpirationTTL > 0 && ExpirationTime)
    throw new ObjectError('Token Expiration TTL and Expiration Time cannot both be set');
  const time = ExpirationTTL > 0 ? timeAt(nowMs + ExpirationTTL / 1e6) : ExpirationTime;
  if (!time) return undefined;
  const lifeMs = parseTime(time)! - nowMs;
  if (lifeMs < 0) throw new ObjectError('ExpirationTime cannot be before CreateTime');
  if (lifeMs < LIFE_MS_MIN)
    throw new ObjectError(
      `ExpirationTime cannot be less than 1m0s in the future (was ${formatGoDuration(lifeMs * 1e6)})`,
    );
  return time;
}

/** The latest time that RFC 3339 can express. */
const TIME_MS_MAX = 253_402_300_799_000;

const timeAt = (wallMs: number): string => formatTime(Math.min(wallMs, TIME_MS_MAX));
