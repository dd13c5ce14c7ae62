import { Metadata } from '@grpc/grpc-js';
import { inPartition } from '@tribune/tenancy';
import { SENDER_METADATA, senderOf, withSender } from './call-sender';

test.each([
  [{ node: 'a b', address: '192.0.2.1' }, 'a b'],
  [{ node: 'a', partition: 'eu', address: '192.0.2.1' }, inPartition('eu', 'a')],
])('the sender %j travels with the stored name of its node, and arrives with the local one', (sender, stored) => {
  const metadata = withSender(new Metadata(), sender);
  expect(String(metadata.get(SENDER_METADATA)[0])).toBe(`192.0.2.1 ${stored}`);
  expect(senderOf({ metadata, getPeer: () => '192.0.2.2:1' }).relayed).toEqual(sender);
});
