import { ImportsUnknown } from '@tribune/federation';
import { httpErrorOf } from './http-error';

test('a read of a migrated peer names its cause, instead of blaming the servers', () => {
  expect(httpErrorOf(new ImportsUnknown('east'))).toMatchObject({
    status: 500,
    message: 'the peer east has not sent its services since the migration',
  });
});
