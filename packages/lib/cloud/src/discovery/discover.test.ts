import { seededRandom } from '@tribune/platform';
import { discover, inspectQuery } from './discover';
import { argumentsOf } from './query';
import { withoutSecrets } from './secrets';

test.each([
  ['provider=aws tag_key=a', { provider: 'aws', tag_key: 'a' }],
  ['  tag_key = a\tprovider=aws\r\n', { provider: 'aws', tag_key: 'a' }],
  ['label_selector="app=consul,role in (a, b)"', { label_selector: 'app=consul,role in (a, b)' }],
  [String.raw`"a b"="say \"x\"\t\\x41\x41"`, { 'a b': 'say "x"\t\\x41A' }],
  [`a='b' c=%20 d=""`, { a: "'b'", c: '%20', d: '' }],
])('%j has the arguments %j', (query, expected) => expect(argumentsOf(query)).toEqual(expected));

test('any values survive quoting', () => {
  const random = seededRandom(1);
  const text = () => Array.from({ length: random.integer(8) }, () => ' ="\\\nxé\''[random.integer(8)]).join('');
  for (let round = 0; round < 500; round++) {
    const given = { a: text(), b: text() };
    expect(argumentsOf(`a=${JSON.stringify(given.a)} b=${JSON.stringify(given.b)}`)).toEqual(given);
  }
});

test.each([
  ['provider=aws provider=gce', 'provider is given twice'],
  ['provider=aws hush', 'expected key=value at character 14'],
  ['provider=aws tag_key=', 'tag_key has no value'],
  ['provider=aws session_token="hush', 'the quotes around the value of session_token are unbalanced'],
  ['provider=aws session_token=hush==', 'the value of session_token needs double quotes'],
  [String.raw`provider=aws session_token="hush\q"`, 'an invalid escape'],
  [
    'provider=vsphere password=hush',
    'the provider "vsphere" is not supported: use aws, azure, digitalocean, gce, k8s, srv, or exec=',
  ],
  ['provider=constructor', 'is not supported'],
  ['provider=aws tag_key=a', 'tag_value is missing'],
  ['provider=aws tag_key=a tag_value=b endpoint=localhost:5000', 'endpoint must be a URL'],
  ['provider=azure tag_name=a vm_scale_set=b', 'give either'],
  ['provider=gce label_key=a', 'label_value is missing'],
  ['provider=k8s host_network=yes', 'host_network must be true or false'],
  ['exec= ', 'exec= needs a command'],
])('%s is refused, without its secret', async (query, reason) => {
  const { problem } = inspectQuery(query);
  expect(problem).toContain(reason);
  expect(`${problem} ${withoutSecrets(query)}`).not.toContain('hush');
  await expect(discover(query, {})).rejects.toThrow(reason);
});

test('an unknown value for AWS is replaced with a warning', () => {
  expect(inspectQuery('provider=aws tag_key=a tag_value=b addr_type=private service=EC2')).toEqual({
    problem: undefined,
    warnings: [
      'service must be one of ec2, ecs: ec2 is used',
      'addr_type must be one of private_v4, public_v4, public_v6: private_v4 is used',
    ],
  });
});

test('an unknown argument is ignored with a warning', () => {
  expect(inspectQuery('provider=k8s namespce=a')).toEqual({
    problem: undefined,
    warnings: ['the argument namespce is ignored; did you mean namespace?'],
  });
});

test.each([
  ['provider=aws tag_key="a b" secret_access_key="x y"', 'provider=aws tag_key="a b" secret_access_key=hidden'],
  ['api_token=x provider=digitalocean', 'api_token=hidden provider=digitalocean'],
  ['exec=/bin/find --token x', 'exec=/bin/find hidden'],
  ['exec=/bin/find', 'exec=/bin/find'],
])('%s is shown as %s', (query, shown) => expect(withoutSecrets(query)).toBe(shown));
