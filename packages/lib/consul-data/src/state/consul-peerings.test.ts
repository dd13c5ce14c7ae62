import { ArchiveError } from '../archive/archive-error';
import { ConsulPeerings, PEERING_RECORD } from './consul-peerings';

test.each(Object.entries(PEERING_RECORD))(
  'a snapshot with a damaged record of a %s is reported as such',
  (_name, type) => {
    expect(() => new ConsulPeerings().rowsOf(type, Buffer.from('shop'))).toThrow(ArchiveError);
  },
);
