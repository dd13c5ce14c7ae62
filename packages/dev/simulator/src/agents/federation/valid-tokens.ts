import { createToken } from '../discovery/tokens';
import { TOKENS } from '../settings';
import { anchorOf } from './remote-services';
import type { Worlds } from './worlds';

const PAUSE_MS_MAX = 6_000;

/**
 * While the primary and the secondary have quorums that reach each other, no agent of the secondary refuses a valid token.
 * A local token with only an identity needs no primary, whatever the `down_policy`.
 */
export async function useValidTokens(worlds: Worlds): Promise<void> {
  const { secondary, options } = worlds.federation;
  const world = worlds.of(secondary);
  const identity = { Local: true, Policies: [], ServiceIdentities: [{ ServiceName: anchorOf(secondary) }] };
  const tokens = {
    global: TOKENS.application,
    ...(options.replicatesTokens && {
      local: (await createToken(world, { Local: true })).secret,
      identity: (await createToken(world, identity)).secret,
    }),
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
        const needed = kind === 'identity' ? world.disturbances : worlds.outages;
        if (isRefused && needed.isCalm(world.since(sentMs), agent.name))
          world.report([`validTokens: ${agent.name} refuses a ${kind} token: ${status} ${text}`]);
      });
}
