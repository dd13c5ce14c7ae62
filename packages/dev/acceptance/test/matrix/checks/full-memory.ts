import { management } from '../fixture/callers';
import { registration } from '../fixture/objects';
import type { World } from '../fixture/world';
import type { Agent, Response } from '../transports/messages';
import type { Creation } from './creations';
import type { Report } from './report';

const HEAP_MIB = 160;
const LARGE = 'x'.repeat(500_000);
/** So many large objects do not fit into the heap. */
const OBJECTS_MAX = 2 * 2 * HEAP_MIB;
const WRITERS_PER_AGENT = 4;

/** Unlike the values of keys, these stay on the heap. */
const LARGE_WRITES: Readonly<Record<string, (name: string) => object>> = {
  'PUT /v1/catalog/register': (Name) => registration('web', undefined, { Name, Notes: LARGE }),
  'PUT /v1/acl/policy': (Name) => ({ Name, Description: LARGE }),
};

const isFull = ({ body }: Response): boolean => body.includes('the memory of the server is nearly full');

/** The servers get small heaps when they start again. Their code caches depend on that, and must not replace those of other tests. */
export function shrinkHeaps({ cluster }: World): void {
  for (const server of cluster.servers.map((one) => cluster.processOf(one)))
    server.surround({ NODE_OPTIONS: `--max-old-space-size=${HEAP_MIB}`, CACHE_DIRECTORY: server.folder });
}

/** Servers that are flooded through all agents refuse writes and live. On every path, a write is then stored or refused for that reason. */
export async function checkFullMemory(world: World, report: Report, creations: readonly Creation[]): Promise<void> {
  const { cluster } = world;
  const responses: Response[] = [];
  const isAlive = (): boolean => cluster.servers.every((one) => cluster.processOf(one).isRunning);
  let sent = 0;
  const flood = async (agent: Agent): Promise<void> => {
    while (sent < OBJECTS_MAX && isAlive() && !responses.some(isFull))
      for (const [line, bodyOf] of Object.entries(LARGE_WRITES))
        responses.push(await cluster.send(line, bodyOf(`large${sent++}`), agent));
  };
  await Promise.allSettled(
    cluster.agents.flatMap((agent) => Array.from({ length: WRITERS_PER_AGENT }, () => flood(agent))),
  );
  if (!isAlive() || !responses.some(isFull) || !responses.some(({ status }) => status === 200))
    return report.add(
      'large writes',
      'the servers do not store some, refuse the rest and live',
      management.name,
      responses.at(-1)!,
    );
  await Promise.all(
    creations.map(async ({ operation, send, isDone }) => {
      const response = await send(management);
      const isTrue = (await isDone()) ? response.status === 200 : isFull(response);
      if (!isTrue) report.add(operation, 'a full server neither stores it nor says why', management.name, response);
    }),
  );
}
