import { once } from 'node:events';
import { Agent, createServer, type Server } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { status, type Client, type ServiceError } from '@grpc/grpc-js';
import { silentLogger } from '@tribune/platform';
import { GrpcServer, openClient } from '@tribune/protocol';
import { loginService } from './logins';

type Logins = Client & Record<'login' | 'logout', (request: object, answer: Answer) => void>;
type Answer = (error: ServiceError | null, value: object) => void;

const SERVICE = 'hashicorp.consul.acl.ACLService';
const TOKEN = { AccessorID: 'a', SecretID: 's' };

describe('logins by gRPC', () => {
  let answer: readonly [number, string];
  let asked: string[];
  let http: Server;
  let server: GrpcServer;
  let client: Logins;
  const call = (method: 'login' | 'logout', request: object): Promise<object> =>
    new Promise((resolve) =>
      client[method](request, (error, value) => resolve(error ? { code: error.code, reason: error.details } : value)),
    );

  beforeAll(async () => {
    http = createServer((request, response) => {
      asked.push(`${request.method} ${request.url} ${String(request.headers['x-consul-token'])}`);
      request.resume().on('end', () => response.writeHead(answer[0]).end(answer[1]));
    }).listen(0, '127.0.0.1');
    await once(http, 'listening');
    const agent = new Agent();
    // As a tunnel does: whatever the address, it leads to a server.
    Object.assign(agent, { createConnection: () => connect((http.address() as AddressInfo).port, '127.0.0.1') });
    server = new GrpcServer({ address: '127.0.0.1:0', security: 'plain' }, silentLogger);
    await server.add(SERVICE, loginService(agent)).start();
    client = openClient<Logins>(SERVICE, { address: `127.0.0.1:${server.port}`, security: 'plain' });
  });
  beforeEach(() => (asked = []));
  afterAll(async () => {
    client.close();
    await server.stop();
    http.close();
  });

  it('create a token, and end it, in the datacenter that is named', async () => {
    answer = [200, JSON.stringify(TOKEN)];
    const token = await call('login', { authMethod: 'k8s', bearerToken: 'b', datacenter: 'dc 2' });
    expect(token).toEqual({ token: { accessorId: 'a', secretId: 's' } });
    expect(await call('logout', { token: 's' })).toEqual({});
    expect(asked).toEqual(['POST /v1/acl/login?dc=dc%202 ', 'POST /v1/acl/logout s']);
  });

  it('look for the auth method in the tenant that is named', async () => {
    answer = [200, JSON.stringify(TOKEN)];
    await call('login', { authMethod: 'k8s', namespace: 'team', partition: 'eu' });
    await call('login', { authMethod: 'k8s', namespace: 'default', partition: 'default' });
    expect(asked).toEqual(['POST /v1/acl/login?ns=team&partition=eu ', 'POST /v1/acl/login ']);
  });

  it.each([
    [401, 'ACL support disabled', status.FAILED_PRECONDITION, 'ACL support disabled'],
    [403, 'ACL not found: auth method "x" not found', status.INVALID_ARGUMENT, 'auth method "x" not found'],
    [403, 'auth method "x" not found: ACL not found', status.INVALID_ARGUMENT, 'auth method "x" not found'],
    [403, 'Permission denied', status.PERMISSION_DENIED, 'Permission denied'],
    [500, 'error parsing token', status.UNAUTHENTICATED, 'error parsing token'],
    [500, 'No cluster leader', status.UNAVAILABLE, 'No cluster leader'],
  ])('are refused as by Consul: %i %s', async (httpStatus, text, code, reason) => {
    answer = [httpStatus, text];
    expect(await call('login', { authMethod: 'x' })).toEqual({ code, reason });
  });

  it('can be ended twice, but not without a token', async () => {
    answer = [403, 'ACL not found'];
    expect(await call('logout', { token: 's' })).toEqual({});
    expect(await call('logout', {})).toEqual({ code: status.INVALID_ARGUMENT, reason: 'token is required' });
    answer = [403, "Permission denied: token wasn't created via login"];
    expect(await call('logout', { token: 's' })).toMatchObject({ code: status.PERMISSION_DENIED });
  });
});
