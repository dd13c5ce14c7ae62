import type { Agent } from '../deployment';
import { accessorOf, applicationToken } from '../provision';
import { LOCAL_SERVICE, secretOf, TOKENS } from '../settings';
import { BOUNDS, Fact, isCertain, type Knowledge, type Reader } from './model';
import type { World } from './world';

const FIRST_SECRET = 1_000;
/** The shortest life that a token may have. */
const TTL_MS = 60_000;
const MODES = ['', '&stale', '&cached'];
const REVOCATIONS = ['DELETE', 'PUT'];

/** A token works until it expires, and not afterwards, even at an agent that reaches no server. */
export async function letTokenExpire(world: World): Promise<void> {
  const { secret, sentMs } = await createToken(world, { ExpirationTTL: `${TTL_MS}ms` });
  const works = new Fact(world.disturbances, true);
  works.add({ values: [false], fromMs: sentMs + TTL_MS - 1, doneMs: world.nowMs + TTL_MS + BOUNDS.expiry });
  await use(world, secret, works, 'default', 8_000);
}

/** A token works until it is deleted or loses its policy. */
export async function revokeToken(world: World): Promise<void> {
  const { secret } = await createToken(world, {});
  const works = new Fact(world.disturbances, true);
  const using = use(world, secret, works, 'stale', 4_000);
  await world.pause(5_000, 15_000);
  const method = world.rotate(REVOCATIONS);
  const line = `${method} /acl/token/${accessorOf(secret)}?ns=${world.cluster.namespace}`;
  await world.write(works, false, {
    line,
    token: TOKENS.operator,
    ...(method === 'PUT' && { body: { Policies: [] } }),
  });
  await using;
}

export function createToken(
  world: World,
  fields: object,
): Promise<{ readonly secret: string; readonly sentMs: number }> {
  return world.atServers(async () => {
    // The outcome of a failed request is unknown, so each attempt is for another token.
    for (; ; await world.pause(1_000)) {
      const [secret, sentMs] = [secretOf(FIRST_SECRET + world.nextNumber()), world.nowMs];
      const body = { ...applicationToken(secret, world.cluster.namespace), ...fields };
      const { status } = await world.send({ line: 'PUT /acl/token', body, token: TOKENS.operator });
      if (status === 200) return { secret, sentMs };
    }
  });
}

/**
 * Reads in every mode until some time after the token's end.
 *
 * @param ofCopies `default` if the end applies at once to stale reads, too
 */
async function use(
  world: World,
  token: string,
  works: Knowledge<boolean>,
  ofCopies: Reader['consistency'],
  pauseMs: number,
): Promise<void> {
  const keepReading = async (mode: string, agent: Agent): Promise<void> => {
    const path = `/catalog/service/${LOCAL_SERVICE}?ns=${world.cluster.namespace}${mode}`;
    const consistency = mode === '' ? 'default' : ofCopies;
    const reader = { via: `access of token ${Number(token.slice(-12))} to ${path}`, agent: agent.name, consistency };
    while (!isCertain(works, false, world.since(world.nowMs - pauseMs))) {
      await world.pause(BOUNDS.copy, pauseMs);
      const sentMs = world.nowMs;
      const { status, text } = await world.cluster.clients.http(agent, { path, token });
      const isServed = status === 200 && text.trim() !== '[]';
      if (isServed || world.disturbances.isCalm(world.since(sentMs), agent.name))
        world.report(world.checker.checkValue('timelyEnds', reader, world.since(sentMs), works, isServed));
    }
  };
  await Promise.all(MODES.map((mode) => keepReading(mode, world.anyAgent())));
}
