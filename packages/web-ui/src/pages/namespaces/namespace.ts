import type { RowOf } from '../../api/request';

export type Namespace = RowOf<'GET /v1/namespaces'>;
export type Usage = RowOf<'GET /v1/namespace-usage'>['Usage'];

/** The usage is undefined until it is known. */
export type UsedNamespace = Namespace & { readonly Usage: Usage | undefined };
