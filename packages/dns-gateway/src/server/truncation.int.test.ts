import { ask, registration, startGateway } from '../testing';

test.each([
  ['SRV', 1232, undefined, true],
  ['SRV', 1232, false, false],
  ['SRV', undefined, undefined, false],
  ['A', 600, undefined, false],
  ['A', 600, true, true],
])(
  'a part of the %s records, with an EDNS size of %s and enable_truncate %s, sets TC: %s',
  async (type, edns, enableTruncate, tc) => {
    const { gateway, catalog, stop } = await startGateway({ settings: { enableTruncate } });
    for (let n = 1; n <= 60; n++)
      await catalog.register(registration('web', { node: `n${n}`, nodeAddress: `10.0.0.${n}` }));
    const reply = await ask(gateway.port, { name: 'web.service.consul', type, edns }).finally(stop);
    expect([reply.tc, reply.answer.length > 0, reply.answer.length < 60]).toEqual([tc, true, true]);
  },
);
