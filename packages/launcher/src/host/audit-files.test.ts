import { join } from 'node:path';
import { silentLogger } from '@tribune/platform';
import { onPosix } from '@tribune/testkit';
import { auditFiles } from './audit-files';

onPosix('ENOTDIR').test('an audit log that cannot be opened is named, with the reason', () => {
  const path = join(__filename, 'logs/audit.json');
  const file = { path, mode: 0o600, rotateBytes: 0, rotateMs: 0, rotateFilesMax: 0 };
  expect(() => auditFiles([file], silentLogger)).toThrow(/^cannot open the audit log .*audit\.json: .*ENOTDIR/);
});
