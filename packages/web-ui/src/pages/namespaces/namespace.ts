import type { RowOf } from '../../api/request';
import type { ServiceRow } from '../../live/rows';

export type Namespace = RowOf<'GET /v1/namespaces'>;
export type Usage = RowOf<'GET /v1/namespace-usage'>['Usage'];

/** The usage and the services are undefined until they are known. */
export type UsedNamespace = Namespace & {
  readonly Usage: Usage | undefined;
  readonly Services?: readonly ServiceRow[];
};
