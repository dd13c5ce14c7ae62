import { eventually, type HttpClient } from '@tribune/testkit';
import { Container } from '../../src/containers/container';

const SERVER = ['agent', '-server', '-bootstrap-expect=1', '-client=0.0.0.0'];
const VALUE = Buffer.alloc(400_000, 'x');
const FULL = /^the memory of the server is nearly full: delete something/;

describe('a server in a container with 256 MiB of memory', () => {
  let container: Container;
  let http: HttpClient;
  const stored: string[] = [];
  let tried = 0;

  beforeAll(async () => {
    container = await Container.run('tribune/agent', { command: SERVER, options: ['--memory=256m'] });
    await container.healthy();
    http = await container.http();
  });
  afterAll(async () => {
    http.close();
    await container.remove();
  });

  /** Writes until the server has refused ten times. */
  async function fill(): Promise<void> {
    for (let refused = 0; refused < 10;) {
      const key = `fill/${tried++}`;
      const { status, text } = await http.send('PUT', `/v1/kv/${key}`, VALUE);
      if (status === 200) stored.push(key);
      else refused++;
      if (status !== 200) expect([status, text]).toEqual([503, expect.stringMatching(FULL)]);
    }
  }

  it('has a heap that fits', async () => {
    expect(await container.exec('sh', '-c', 'cat /proc/[0-9]*/cmdline | tr "\\0" " "')).toContain(
      '--max-old-space-size=153 ',
    );
  });

  it('refuses more data with a sentence before its memory is used up, and goes on answering', async () => {
    await Promise.all(Array.from({ length: 16 }, fill));
    expect(stored.length).toBeGreaterThan(100);
    expect((await http.send('GET', '/v1/kv/fill/0?raw')).text).toHaveLength(VALUE.length);
    const lists = Array.from({ length: 50 }, (_, i) => http.send('GET', `/v1/kv/fill/${i % 10}?recurse&pretty=${i}`));
    expect((await Promise.all(lists)).map(({ status }) => status).filter((status) => status === 0)).toEqual([]);
    expect((await container.state()).Status).toBe('running');
  });

  it('starts again with all its data, and takes new data when some was deleted', async () => {
    await container.restart();
    http.close();
    http = await container.http();
    await eventually('the server is ready', async () => (await http.send('GET', '/readyz')).status === 200);
    expect((await http.json<string[]>('/v1/kv/?keys')).sort()).toEqual(stored.sort());
    // The requests that waited have made room for a few more.
    await fill();
    expect(stored.length * VALUE.length).toBeLessThan(128 << 20);
    await http.put('/v1/kv/fill/0', 'shorter');
    expect((await http.send('DELETE', '/v1/kv/fill/?recurse')).text).toMatch(/^true/);
    await eventually('a new key', async () => (await http.send('PUT', `/v1/kv/new/${tried++}`, VALUE)).status === 200);
  });
});
