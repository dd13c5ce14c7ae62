import { decode, encode } from 'dns-packet';
import { compressed } from './compress';

const name = 'mail.example.test';
const NAME_END = 12 + name.length + 2;
const responseWith = (...answers: object[]): Buffer =>
  encode({ type: 'response', questions: [{ name, type: 'A' }], answers });

const response = responseWith(
  { name, type: 'CNAME', data: 'Other.example.test' },
  { name: 'other.example.test', type: 'A', data: '10.0.0.1' },
  { name, type: 'MX', data: { preference: 5, exchange: name } },
  { name, type: 'SRV', data: { port: 25, target: name } },
  { name, type: 'SOA', data: { mname: 'ns.example.test', rname: name, serial: 7 } },
);

test('a response gets shorter and keeps its records', () => {
  const shorter = compressed(response, NAME_END);
  expect(shorter.length).toBeLessThan(response.length);
  expect(decode(shorter)).toEqual(decode(response));
});

test('a response with another type, or one that is cut off, stays as it is', () => {
  const cut = Array.from({ length: response.length - NAME_END }, (_, more) => response.subarray(0, NAME_END + more));
  for (const one of [responseWith({ name, type: 'DNAME', data: name }), ...cut])
    expect(compressed(one, NAME_END)).toBe(one);
});
