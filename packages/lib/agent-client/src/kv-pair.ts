import type { AnswerOf, HttpApi } from '@tribune/http-api';

export type KvPair = AnswerOf<HttpApi['GET /v1/kv/{key}']>[number];

export const valueOf = (pair: KvPair): Buffer => Buffer.from(pair.Value ?? '', 'base64');
