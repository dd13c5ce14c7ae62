import { keyPolicy } from './key-policy';

function policyOf({ stored = 9, lowest = 9, ofSender = 9, areRequired = true, security = 'plain' as unknown }) {
  const members = { lowestLevel: lowest, serverById: () => (ofSender === 0 ? undefined : { level: ofSender }) };
  const gossipKeys = { areRequired, current: async () => [] };
  return keyPolicy({ gossipKeys, security } as never, { enforcedLevel: stored }, members as never, () => [])!;
}

test.each([
  ['the stored level is 9, and gossip does not know the sender', { ofSender: 0 }, true],
  ['the disk is empty, and all servers announce level 9', { stored: 0 }, true],
  ['another server still announces level 8', { stored: 8, lowest: 8 }, false],
  ['a sender of level 8 returns after it has left', { stored: 8, ofSender: 8 }, false],
  ['the stored level is 8, and gossip knows no server', { stored: 8, ofSender: 0 }, false],
])('whether a proof is required when %s', (_name, situation, isRequired) => {
  expect(policyOf(situation).requires('a')).toBe(isRequired);
});

test.each([
  ['without TLS', {}, true],
  ['with TLS that admits callers without a certificate', { security: { settings: { verifyIncoming: false } } }, true],
  ['with verify_incoming', { security: { settings: { verifyIncoming: true } } }, false],
  ['while gossip accepts plain text', { areRequired: false }, false],
])('whether senders are asked %s', (_name, situation, isAsked) => {
  expect(policyOf(situation).asks()).toBe(isAsked);
});
