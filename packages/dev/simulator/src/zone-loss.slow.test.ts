import { loseZoneDuringUpgrade, OUTAGE_MS_MAX } from './zone-loss';

it('a zone is lost during an upgrade: writes go on, none is lost, and the new servers vote in the end', async () => {
  for (const seed of [3, 6]) {
    const { outcome, outageMs, voters } = await loseZoneDuringUpgrade(seed);
    expect({ seed, outcome: outcome.kind, voters, hasOutage: outageMs > OUTAGE_MS_MAX }).toEqual({
      ...{ seed, outcome: 'passed', voters: ['s6', 's7', 's8'], hasOutage: false },
    });
  }
}, 120_000);
