import { qualify, readable, tenant } from '@tribune/tenancy';
import { quoteGo } from '../text/quote-go';
import { as, JsonReading, record, selectorsOf } from '../type';
import { showTenants } from './display';
import { localText, tenantFields } from './fields';

const shop = tenant('eu', 'shop');

test.each([quoteGo, JSON.stringify])('messages can have quoted the name', (quote) => {
  expect(readable(`key ${quote(qualify(shop, 'a/b'))} is locked`)).toBe('key "eu/shop/a/b" is locked');
});

test('records have the members of tenants only while tenants are shown', () => {
  const type = record('Key', { Key: as('key', localText), ...tenantFields('key') });
  const observe = (key) => {
    const reading = new JsonReading(true);
    const { namespace } = type.read({ Key: 'k', Namespace: 'a' }, reading);
    return [type.print({ key }), namespace, reading.firstProblem, Object.keys(selectorsOf(type))];
  };
  expect(observe('k')).toEqual([{ Key: 'k' }, undefined, 'json: unknown field "Namespace"', ['Key']]);
  const hide = showTenants();
  const shown = observe(qualify(shop, 'k'));
  hide();
  const all = ['Key', 'Partition', 'Namespace'];
  expect(shown).toEqual([{ Key: 'k', Partition: 'eu', Namespace: 'shop' }, 'a', undefined, all]);
});
