import { AgentProcess, Child, TRIBUNE } from '@tribune/testkit';

const KEYS = 1_000;

/** Compared as text: flags have more digits than a number. */
const withoutIndexes = (tree: string): string => tree.replace(/"(?:Lock|Create|Modify)Index": ?\d+,?/g, '');

test(`a deleted tree of ${KEYS} keys comes back with all values and flags`, async () => {
  const agent = await AgentProcess.create('history', { server: true, bootstrap_expect: 1 });
  const tribune = async (words: string, ...rest: string[]): Promise<string> => {
    const address = `-http-addr=127.0.0.1:${agent.ports.http}`;
    const command = new Child(words, [TRIBUNE, ...words.split(' '), address, ...rest]);
    const { code } = await command.ended;
    if (code !== 0) throw new Error(command.output);
    return command.output;
  };
  try {
    await agent.start().ready();
    for (let i = 0; i < KEYS; i += 50)
      await Promise.all(
        Array.from({ length: 50 }, (_, at) => {
          const flags = 2n ** 64n - 1n - BigInt(i + at);
          return agent.http.put(`/v1/kv/tree/${i + at}?flags=${flags}`, Buffer.from([i >> 2, at, 0, 255]));
        }),
      );
    const before = (await agent.http.read('/v1/kv/tree/?recurse')).text;
    await tribune('kv delete', '-recurse', 'tree/');
    expect((await agent.http.read('/v1/kv/tree/?recurse')).status).toBe(404);
    expect(await tribune('kv restore', '-undo', '-recurse', 'tree/')).toMatch(`${KEYS} keys restored to revision`);
    const after = (await agent.http.read('/v1/kv/tree/?recurse')).text;
    expect(withoutIndexes(after)).toBe(withoutIndexes(before));
    expect(new Set(after.match(/"ModifyIndex": ?\d+/g)).size).toBe(1);
  } finally {
    await agent.dispose();
  }
});
