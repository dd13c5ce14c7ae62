import { objectUrl } from './s3-url';

test.each([
  [{}, 'a b/x', 'https://backups.s3.eu-west-1.amazonaws.com/a%20b/x'],
  [{}, '/elsewhere/x', 'https://backups.s3.eu-west-1.amazonaws.com//elsewhere/x'],
  [{ bucket: 'backups.example.com' }, 'x', 'https://s3.eu-west-1.amazonaws.com/backups.example.com/x'],
  [{ region: 'cn-north-1' }, 'x', 'https://backups.s3.cn-north-1.amazonaws.com.cn/x'],
  [{ endpoint: 'http://10.0.0.1:9000' }, 'x', 'http://10.0.0.1:9000/backups/x'],
  [
    { endpoint: 'store.example.com/storage/v1/s3/', isPathStyle: true },
    'x',
    'https://store.example.com/storage/v1/s3/backups/x',
  ],
])('with %j, the key %s is at %s', (changed, key, url) => {
  expect(
    objectUrl({ bucket: 'backups', region: 'eu-west-1', endpoint: '', isPathStyle: false, ...changed }, key).href,
  ).toBe(url);
});
