import { ANY_CASE, VIRTUAL_ADDRESS, VIRTUAL_ADDRESS_POOL } from '@tribune/model';
import { harness, type Harness } from '../testing/harness';

const KIND = 'service-resolver';
const put = (h: Harness, name: string, kind = KIND): void =>
  void h.apply({ type: 'entry-set', kind, name, value: JSON.stringify({ Name: name }) });
const names = (h: Harness, kind = KIND): readonly string[] => h.tables.entries.ofKind(kind).map(({ name }) => name);

describe('configuration entries whose names differ only in letter case', () => {
  it('are one, once all servers know it: the last one replaces the others', () => {
    const h = harness();
    h.apply({ type: 'entry-set', ...VIRTUAL_ADDRESS_POOL, value: '0' });
    put(h, 'Web');
    put(h, 'web');
    expect(names(h)).toEqual(['Web', 'web']);
    h.apply({ type: 'entry-set', ...ANY_CASE, value: '{}' });
    expect(names(h)).toEqual(['Web', 'web']);
    const { createIndex } = h.tables.entries.get(KIND, 'web')!;
    put(h, 'WEB');
    expect(names(h)).toEqual(['WEB']);
    expect(h.tables.entries.get(KIND, 'WEB')).toMatchObject({ createIndex, modifyIndex: h.revision });
    // The address of the service stays the same.
    expect(h.tables.entries.get(VIRTUAL_ADDRESS, 'web')?.value).toBe('"240.0.0.1"');
  });

  it('are told apart among entries of other kinds', () => {
    const h = harness();
    h.apply({ type: 'entry-set', ...ANY_CASE, value: '{}' });
    put(h, 'K', 'acl-token');
    put(h, 'k', 'acl-token');
    expect(names(h, 'acl-token')).toEqual(['K', 'k']);
  });
});
