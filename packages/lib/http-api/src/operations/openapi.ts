import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';

const COMMON = { answeredBy: 'agent' } as const;

export const openApi = operations(COMMON, {
  'GET /v1/openapi.json': { summary: 'This description as OpenAPI 3.1', answer: json(schema.map(schema.any)) },
  'GET /v1/openapi': { summary: 'This description as a page', answer: { 'text/html': schema.string } },
  'GET /v1/openapi.css': { summary: 'The style of the page', answer: { 'text/css': schema.string } },
});
