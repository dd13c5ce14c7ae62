import { HttpResponse } from '../src/http/http-response';
import { AgentFixture } from './harness/agent-fixture';
import { rawExchange } from './harness/exchange';

const utf8 = (header: string | undefined): string => Buffer.from(header ?? '', 'latin1').toString();

describe('text in headers', () => {
  let agent: AgentFixture;
  beforeAll(async () => {
    const responseHeaders = { 'X-Owner': 'Łódź', 'no name': 'x', 'X-Lines': 'one\r\nX-Admin: yes' };
    agent = await AgentFixture.start({ nodeName: 'n1', responseHeaders });
  });
  afterAll(() => agent.stop());
  const ask = (path: string, method = 'GET') =>
    rawExchange(agent.port, `${method} ${path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n`);

  test.each([
    ['GET', '/v1/status/leader', 200],
    ['GET', '/v1/catalog/nodes', 200],
    ['HEAD', '/', 200],
    ['GET', '/v1/kv/none', 404],
    ['GET', '/v1/nothing', 404],
    ['GET', '/v1//status/leader', 307],
    ['PUT', '/v1/kv/a', 200],
  ])('is UTF-8 on one line in the answer to %s %s, each time', async (method, path, status) => {
    for (let time = 0; time < 4; time++) {
      const answer = await ask(path, method);
      expect(answer.status).toBe(status);
      expect(utf8(answer.headers['x-owner'])).toBe('Łódź');
      expect(answer.headers['x-lines']).toBe('one X-Admin: yes');
      expect(Object.keys(answer.headers)).not.toContain('no name');
    }
  });

  test.each([
    ['/v1/agent/health/service/id/none', 404],
    ['/v1/agent/health/service/name/none', 404],
    ['/readyz', 200],
    ['/healthz', 200],
  ])('%s gives a load balancer %i for each method, and a browser its preflight', async (path, status) => {
    const answers = await Promise.all(['GET', 'HEAD', 'OPTIONS'].map((method) => ask(path, method)));
    expect(answers.map((one) => [one.status, one.headers.allow])).toEqual(answers.map(() => [status, undefined]));
    const preflight = `OPTIONS ${path} HTTP/1.1\r\nHost: x\r\nAccess-Control-Request-Method: GET\r\nConnection: close\r\n\r\n`;
    expect(await rawExchange(agent.port, preflight)).toMatchObject({ status: 200, headers: { allow: 'OPTIONS,GET' } });
  });

  test.each(['id', 'name'])('can be the %s of a service that does not exist', async (by) => {
    const answer = await ask(`/v1/agent/health/service/${by}/%C5%81%C3%B3d%C5%BA`);
    expect(answer.status).toBe(404);
    expect(utf8(answer.headers['x-consul-reason'])).toMatch(/^Service\w+ Łódź not found$/i);
  });

  test.each(['/v1/nothing', '/v1/kv/none?new', '/v1/agent/health/service/id/x', '/v1/agent/self', '/ui/x'])(
    'that cannot be sent end the connection to %s, not the agent',
    async (path) => {
      const failing = jest.spyOn(HttpResponse.prototype, 'writeHead').mockImplementation(() => {
        throw new Error('no headers');
      });
      await expect(ask(path)).rejects.toThrow('closed without an answer');
      failing.mockRestore();
      expect((await ask('/v1/status/leader')).status).toBe(200);
    },
  );
});
