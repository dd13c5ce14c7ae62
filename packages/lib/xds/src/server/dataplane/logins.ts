import type { Agent } from 'node:http';
import { status } from '@grpc/grpc-js';
import { senderHeaders } from '@tribune/pipeline/forwarding';
import { headerValue, sendRequest } from '@tribune/platform/http';
import { RpcError, type AclProto, type CallSender, type Implementation } from '@tribune/protocol';
import { DEFAULT_NAME } from '@tribune/tenancy';
import { answered } from './answered';

interface Created {
  readonly AccessorID: string;
  readonly SecretID: string;
}

interface Answer {
  readonly code: number;
  readonly text: string;
}

const TIMEOUT_MS = 30_000;
const UNKNOWN = /^ACL not found: |:? ?ACL not found$/;
/** Servers without a leader, and datacenters without servers. */
const UNREACHABLE = /^(?:No cluster leader|No path to datacenter|rpc error)/;

/** Logins by the HTTP API of the servers, which checks the identity. */
export const loginService = (servers: Agent): Implementation<AclProto['ACLService']> => ({
  login: answered(async ({ authMethod, bearerToken, meta, namespace, partition, datacenter }, _token, sender) => {
    const body = JSON.stringify({ AuthMethod: authMethod, BearerToken: bearerToken, Meta: meta });
    const answer = await post(
      servers,
      '/v1/acl/login',
      { dc: datacenter, ns: unlessDefault(namespace), partition: unlessDefault(partition) },
      { body, sender },
    );
    if (answer.code !== 200) throw refusal(answer, status.UNAUTHENTICATED);
    const { AccessorID, SecretID } = JSON.parse(answer.text) as Created;
    return { token: { accessorId: AccessorID, secretId: SecretID } };
  }),
  logout: answered(async ({ token, datacenter }, _token, sender) => {
    const answer = await post(servers, '/v1/acl/logout', { dc: datacenter }, { token, sender });
    if (token === '' && answer.text !== DISABLED) throw new RpcError(status.INVALID_ARGUMENT, 'token is required');
    // Who repeats a logout has what it wants.
    if (answer.code !== 200 && !UNKNOWN.test(answer.text)) throw refusal(answer, status.INTERNAL);
    return {};
  }),
});

/** Without tenancy, the HTTP API refuses these parameters even if they name `default`. */
const unlessDefault = (name: string): string => (name === DEFAULT_NAME ? '' : name);

const DISABLED = 'ACL support disabled';

/** The statuses are those of Consul. `otherwise`: for what its HTTP API calls an error of the server. */
function refusal({ code, text }: Answer, otherwise: status): RpcError {
  if (text === DISABLED) return new RpcError(status.FAILED_PRECONDITION, text);
  if (UNKNOWN.test(text)) return new RpcError(status.INVALID_ARGUMENT, text.replace(UNKNOWN, ''));
  if (UNREACHABLE.test(text)) return new RpcError(status.UNAVAILABLE, text);
  if (code === 403) return new RpcError(status.PERMISSION_DENIED, text);
  return new RpcError(code === 400 ? status.INVALID_ARGUMENT : otherwise, text);
}

function post(
  agent: Agent,
  path: string,
  parameters: Readonly<Record<string, string>>,
  { body = '', token = '', sender }: { readonly body?: string; readonly token?: string; readonly sender: CallSender },
): Promise<Answer> {
  const given = Object.entries(parameters).filter(([, value]) => value !== '');
  const query =
    given.length === 0 ? '' : `?${given.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join('&')}`;
  return new Promise((resolve, reject) => {
    // Without a client's address, the login would be the server's own write, which no quota or rate limit refuses.
    const { node = '', address } = sender.relayed ?? { address: sender.address };
    const headers = { 'x-consul-token': token, ...senderHeaders({ node: headerValue(node), address }) };
    const asked = { agent, path: path + query, method: 'POST', headers, timeout: TIMEOUT_MS };
    const sent = sendRequest(asked, body, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (part: string) => (text += part));
      response.on('error', reject).on('end', () => resolve({ code: response.statusCode ?? 0, text }));
    });
    sent.on('timeout', () => sent.destroy(new Error('the servers do not answer')));
    sent.on('error', reject);
  });
}
