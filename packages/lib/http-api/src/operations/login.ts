import { schema, type JsonSchema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { parameter, READ, UNCHANGED } from '../description/parameters';
import { tokenRecord } from '../records/acl';
import { authMethodRecord, authMethodSummaryRecord, bindingRuleRecord } from '../records/login';
import { callbackRequest, loginRequest, pageRequest } from '../requests/login';

const method = authMethodRecord.printedSchema();
const rule = bindingRuleRecord.printedSchema();
const token = tokenRecord.printedSchema();
const one = <T>(text: string, of: JsonSchema<T>) =>
  ({ summary: text, needs: ['acl:read'], query: READ, answer: json(of) }) as const;
const change = <Given, T>(text: string, body: JsonSchema<Given>, of: JsonSchema<T>) => ({
  summary: text,
  body: json(body),
  answer: json(of),
});

const WRITE = { needs: ['acl:write'], query: [UNCHANGED] } as const;

const COMMON = { limitedAs: 'ACL' } as const;

export const login = operations(COMMON, {
  'GET /v1/acl/auth-methods': {
    ...one('All auth methods, without their configuration', schema.list(authMethodSummaryRecord.printedSchema())),
    hasAnyNamespace: true,
  },
  'PUT /v1/acl/auth-method': {
    ...WRITE,
    ...change('Creates an auth method, or changes the one with this name', authMethodRecord.schema(), method),
  },
  'GET /v1/acl/auth-method/{name}': one('An auth method', method),
  'PUT /v1/acl/auth-method/{name}': {
    ...WRITE,
    ...change('Changes an auth method', authMethodRecord.schema(), method),
  },
  'DELETE /v1/acl/auth-method/{name}': {
    summary: 'Deletes an auth method with its binding rules and the tokens of its logins',
    ...WRITE,
    answer: json(schema.boolean),
  },
  'GET /v1/acl/binding-rules': {
    summary: 'All binding rules',
    hasAnyNamespace: true,
    needs: ['acl:read'],
    query: [...READ, parameter('authmethod', 'Only rules of this auth method')],
    answer: json(schema.list(rule)),
  },
  'PUT /v1/acl/binding-rule': { ...WRITE, ...change('Creates a binding rule', bindingRuleRecord.schema(), rule) },
  'GET /v1/acl/binding-rule/{id}': one('A binding rule', rule),
  'PUT /v1/acl/binding-rule/{id}': { ...WRITE, ...change('Changes a binding rule', bindingRuleRecord.schema(), rule) },
  'DELETE /v1/acl/binding-rule/{id}': {
    summary: 'Deletes a binding rule',
    ...WRITE,
    answer: json(schema.boolean),
  },
  'POST /v1/acl/login': change(
    'Exchanges the token of another system for one of this cluster',
    loginRequest.schema(),
    token,
  ),
  'POST /v1/acl/logout': {
    acceptsDefaultTenant: true,
    summary: 'Deletes the token of the request, which a login has created',
    answer: json(schema.boolean),
  },
  'POST /v1/acl/oidc/auth-url': {
    ...change(
      'The address of the login page for a login with OpenID Connect',
      pageRequest.schema(),
      schema.object({ AuthURL: schema.string }),
    ),
    hasHistory: false,
  },
  'POST /v1/acl/oidc/callback': change(
    'Completes a login with what the browser brings back from the provider',
    callbackRequest.schema(),
    schema.extended(token, {
      IDPLogoutURL: schema.described('Where the session at the provider can be ended', schema.string),
    }),
  ),
});
