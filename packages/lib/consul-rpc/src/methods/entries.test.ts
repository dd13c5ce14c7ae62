import { sealed, structure, text } from '@tribune/consul-data/forms';
import { MsgpackWriter, unpackFirst } from '@tribune/formats/msgpack';
import { entryMethods } from './entries';

test.each([
  ['mesh', {}, 'mesh'],
  ['service-defaults', { Name: text }, 'web'],
])('the deletion of a %s entry names it', async (kind, members, name) => {
  const out = new MsgpackWriter();
  sealed(text, structure({ Entry: structure(members) })).write([kind, { Entry: { Name: name } }], out);
  const ask = jest.fn(async () => ({ json: {} }));
  await entryMethods['ConfigEntry.Delete'](unpackFirst(out.finish(), 1)[0], { api: { ask } });
  expect(ask.mock.calls[0][0].path).toEqual(['config', kind, name]);
});
