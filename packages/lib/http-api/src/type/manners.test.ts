import { as, duration, int, JsonReading, list, map, MapReading, omitEmpty, record, text } from '.';

const port = record('Port', { Number: as('number', int) });
const service = record(
  'Service',
  {
    Name: as('name', text),
    Tags: as('tags', omitEmpty(list(text))),
    TTLSpan: as('ttlNs', duration),
    Ports: as('ports', list(port)),
    Meta: as('meta', map(text)),
  },
  { aliases: { title: 'Name' } },
);
const absent = { name: '', tags: null, ttlNs: 0, ports: null, meta: null };

test.each([
  ['JSON', () => new JsonReading(true), { name: 'web', TTLSPAN: '1m', Ports: [{ Number: 1 }] }],
  ['a file', () => new JsonReading(true, true), { name: ['web'], ttl_span: '1m', ports: [{ number: [1] }] }],
  ['an entry', () => new MapReading(), { title: 'web', ttlSpan: '1m', ports: { number: '1' } }],
])('%s gives the same record', (_what, manner, given) => {
  const reading = manner();
  expect(service.read(given, reading)).toEqual({ ...absent, name: 'web', ttlNs: 60e9, ports: [{ number: 1 }] });
  expect(reading.problems).toEqual([]);
});

test('each manner has its own words, and reading goes on', () => {
  const given = { Name: 5, Ports: [{ Number: 'x' }], Other: 1 };
  const json = new JsonReading(true);
  expect(service.read(given, json)).toEqual({ ...absent, ports: [{ number: 0 }] });
  expect(json.problems).toEqual([
    { path: 'Name', text: 'json: cannot unmarshal number into Go struct field Service.Name of type string' },
    {
      path: 'Ports[0].Number',
      text: 'json: cannot unmarshal string into Go struct field Port.Ports.Number of type int',
    },
    { path: 'Other', text: 'json: unknown field "Other"' },
  ]);
  const entry = new MapReading();
  expect(service.read(given, entry).name).toBe('5');
  expect(entry.problems).toEqual(["'Ports[0].Number' cannot parse value as 'int': strconv.ParseInt: invalid syntax"]);
  expect(entry.unknown).toEqual(['Other']);
});

test('what is printed can be read again', () => {
  const value = { name: 'web', tags: ['a'], ttlNs: 5, ports: [], meta: { 10: 'x', 9: 'y' } };
  expect(service.read(service.print(value), new JsonReading(true))).toEqual(value);
  expect(service.print({ ...value, tags: [] })).not.toHaveProperty('Tags');
});

test('documents say what clients can send, and what is always printed', () => {
  expect(service.schema()).not.toHaveProperty('required');
  expect(service.printedSchema().required).toEqual(['Name', 'TTLSpan', 'Ports', 'Meta']);
});
