import { falselyDead, runWan } from './wan';

/** A short version of `npm run sim -- gossip wan`. */
describe('servers of many datacenters in one pool', () => {
  const options = { datacenters: 10, serversEach: 3, seed: 1 };

  it('learn of a change within seconds and of a crash within a minute and a half, at little cost', () => {
    const { packets, bytes, spreadMs, detectedMs } = runWan(options);
    expect(packets).toBeLessThan(2);
    expect(bytes).toBeLessThan(300);
    expect(spreadMs).toBeLessThan(10_000);
    expect(detectedMs).toBeLessThan(90_000);
  });

  it('declare no running server dead while a tenth of the packets is lost', () => {
    expect(falselyDead({ ...options, loss: 0.1 }, 10)).toBe(0);
  });
});
