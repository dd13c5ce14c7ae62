import { translated } from '../../testing/test-programs';

test('all invalid flags are reported at once', async () => {
  const required = ['--node=n1', '--state-address=x:1', '--membership-address=x:2', '--agent-address=x:3'];
  const wrong = ['--http-address=nowhere', '--view=some', '--http-max-conns-per-client=-1'];
  await expect(translated('catalog-api', ...required, ...wrong)).rejects.toThrow(
    [
      '--http-address: "nowhere" is not host:port',
      '--http-max-conns-per-client: "-1" is not a number of 0 or more',
      '--view: "some" is not one of all, on-demand',
    ].join('\n'),
  );
});
