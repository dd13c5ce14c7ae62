import { createServer } from 'node:http';
import { join } from 'node:path';
import { pythonPackages, RunningClient } from '../../../src/client-program';
import { listen, nextNumber, OPERATOR, type TokenUser } from './token-user';

const PACKAGES = ['patroni==4.1.5', 'py-consul==1.8.0', 'psycopg2-binary==2.9.13'];

/** Starts Patroni's Consul layer without PostgreSQL. */
export async function patroniMember(name: string, port: number, variables = {}): Promise<RunningClient> {
  const environment = { ...(await pythonPackages('patroni-4.1.5', PACKAGES)), ...variables };
  const args = [join(__dirname, '../programs/patroni_member.py'), name, String(port)];
  return new RunningClient('python3', args, { environment });
}

export const patroni: TokenUser = {
  heading: 'Patroni',
  needs: ['python3'],
  node: 'db-1',
  expiryMs: 20_000,
  symptoms: {
    'key_prefix "service/pg/"': /lacks permission 'key:write'/,
    'session_prefix "db-"': /lacks permission 'session:write'/,
    'service "pg"': /^leader\nis registered: false/,
  },
  async start({ agent: { http, ports }, tokenFile }) {
    let status = 200;
    const api = createServer((_, response) => response.writeHead(status).end());
    const name = `member-${nextNumber()}`;
    const member = await patroniMember(name, ports.http, { TOKEN_FILE: tokenFile, API_PORT: await listen(api) });
    async function reports(code: number, primaries: number): Promise<void> {
      status = code;
      const path = '/v1/health/service/pg?passing&tag=primary';
      await http.until<unknown[]>(path, ({ length }) => length === primaries, OPERATOR);
    }
    async function writesItsKey(): Promise<void> {
      await http.send('DELETE', `/v1/kv/service/pg/members/${name}`, undefined, OPERATOR);
      await http.until<string[]>('/v1/kv/service/pg/?keys', (keys) => keys.some((key) => key.endsWith(name)), OPERATOR);
    }
    return {
      async works() {
        await reports(200, 1);
        await reports(503, 0);
        await writesItsKey();
        // An error, or a second election, would be a further line.
        expect(member.output).toBe('leader\n');
      },
      async takeToken() {
        member.signal('SIGHUP');
        await writesItsKey();
      },
      async report() {
        const { output } = member;
        return `${output}is registered: ${`pg/${name}` in (await http.json<object>('/v1/agent/services', OPERATOR))}`;
      },
      async stop() {
        await member.stop();
        api.close();
      },
    };
  },
};
