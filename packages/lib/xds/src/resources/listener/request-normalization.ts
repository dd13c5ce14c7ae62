import type { CommonState } from '@tribune/mesh';
import { lowerCamelCase, type Message } from '../message';

/**
 * How Envoy reads requests, as the entry `mesh` says: their path is normalized first, so that another spelling of it evades
 * neither rules nor routes. For every place where the path of a request from elsewhere decides something.
 *
 * @param guardsPaths whether access depends on the path. Only then are `//` and `%2F` changed by default, because some services need them.
 */
export function requestNormalization({ mesh }: Pick<CommonState, 'mesh'>, guardsPaths = false): Message {
  const rules = mesh?.HTTP?.Incoming?.RequestNormalization;
  const isStrict = guardsPaths && !rules?.InsecureDisablePathNormalization;
  const escaped = other(rules?.PathWithEscapedSlashesAction, 'IMPLEMENTATION_SPECIFIC_DEFAULT');
  const underscores = other(rules?.HeadersWithUnderscoresAction, 'ALLOW');
  return {
    normalizePath: rules?.InsecureDisablePathNormalization ? undefined : true,
    mergeSlashes: isStrict || rules?.MergeSlashes || undefined,
    pathWithEscapedSlashesAction: escaped ?? (isStrict ? 'UNESCAPE_AND_FORWARD' : undefined),
    commonHttpProtocolOptions: underscores ? { headersWithUnderscoresAction: underscores } : undefined,
  };
}

/** Undefined for what Envoy does by itself. */
const other = (value: string | undefined, usual: string): string | undefined =>
  value === usual ? undefined : value || undefined;

/** An HTTP connection manager that a user wrote, with the settings of the mesh. What these leave open stays as it is. */
export function normalizing(manager: Message, state: Pick<CommonState, 'mesh'>, guardsPaths: boolean): Message {
  const { commonHttpProtocolOptions: common, ...rest } = requestNormalization(state, guardsPaths);
  const own = manager.commonHttpProtocolOptions as Message | undefined;
  return {
    ...manager,
    ...Object.fromEntries(Object.entries(rest).filter(([, value]) => value !== undefined)),
    ...(common ? { commonHttpProtocolOptions: { ...lowerCamelCase(own ?? {}), ...(common as Message) } } : {}),
  };
}
