import { qualify, readable, tenant } from '@tribune/tenancy';
import { quoteGo } from '../text/quote-go';
import { as, JsonReading, record, selectorsOf } from '../type';
import { localText, tenantFields } from './fields';

const shop = tenant('eu', 'shop');

test.each([quoteGo, JSON.stringify])('messages can have quoted the name', (quote) => {
  expect(readable(`key ${quote(qualify(shop, 'a/b'))} is locked`)).toBe('key "eu/shop/a/b" is locked');
});

test('records have the members of tenants only with tenants', () => {
  const type = record('Key', { Key: as('key', localText), ...tenantFields('key') });
  const observe = (key, hasTenants: boolean) => {
    const reading = new JsonReading(true, false, hasTenants);
    const { namespace } = type.read({ Key: 'k', Namespace: 'a' }, reading);
    return [
      type.print({ key }, hasTenants),
      namespace,
      reading.firstProblem,
      Object.keys(selectorsOf(type, hasTenants)),
    ];
  };
  expect(observe('k', false)).toEqual([{ Key: 'k' }, undefined, 'json: unknown field "Namespace"', ['Key']]);
  const shown = observe(qualify(shop, 'k'), true);
  const all = ['Key', 'Partition', 'Namespace'];
  expect(shown).toEqual([{ Key: 'k', Partition: 'eu', Namespace: 'shop' }, 'a', undefined, all]);
});
