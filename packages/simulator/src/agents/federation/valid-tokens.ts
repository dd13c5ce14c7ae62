import { createToken } from '../discovery/tokens';
import { TOKENS } from '../settings';
import { anchorOf } from './remote-services';
import type { Worlds } from './worlds';

const PAUSE_MS_MAX = 6_000;

/** While the primary and the secondary have quorums that reach each other, no agent of the secondary refuses a valid token. */
export async function useValidTokens(worlds: Worlds): Promise<void> {
  const { secondary, options } = worlds.federation;
  const world = worlds.of(secondary);
  const tokens = {
    global: TOKENS.application,
    ...(options.replicatesTokens && { local: (await createToken(world, { Local: true })).secret }),
  };
  for (const [kind, token] of Object.entries(tokens))
    for (const agent of secondary.agents)
      world.repeat(async () => {
        await world.pause(0, PAUSE_MS_MAX);
        const sentMs = world.nowMs;
        const { status, text } = await world.send({
          line: `GET /catalog/service/${anchorOf(secondary)}`,
          token,
          agent,
        });
        const isRefused = status === 403 || text.trim() === '[]';
        if (isRefused && worlds.outages.isCalm(world.since(sentMs)))
          world.report([`validTokens: ${agent.name} refuses a ${kind} token: ${status} ${text}`]);
      });
}
