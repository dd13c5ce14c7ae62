import { serverOf, type Member } from './member';

const member = (tags: Member['tags'], address = '10.0.0.1'): Member => ({ address, tags }) as Member;

describe('the server RPC address of a member', () => {
  it("is the member's address with the port of the tag", () => {
    expect(serverOf(member({ role: 'consul', port: '8300' }))?.rpcAddress).toBe('10.0.0.1:8300');
    expect(serverOf(member({ role: 'consul', port: '8300' }, 'fd00::1'))?.rpcAddress).toBe('[fd00::1]:8300');
  });

  it('is the one in the tags when the server runs in another container than gossip', () => {
    const tags = { role: 'consul', port: '8300', rpc_addr: 'raft-core:8300' };
    expect(serverOf(member(tags))?.rpcAddress).toBe('raft-core:8300');
  });

  it('does not exist for a client agent', () => {
    expect(serverOf(member({ role: 'node', port: '8300' }))).toBeUndefined();
  });
});
