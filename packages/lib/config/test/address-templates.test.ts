import { expandTemplate } from '../src/sockaddr/template';
import answers from './address-templates.json';
import { interfaceAddress } from '../src/testing';

const rows = [
  'lo 127.0.0.1/8',
  'lo ::1/128',
  'eth0 10.1.2.3/16',
  'eth0 10.9.0.7/24',
  'eth1 192.168.5.4/24 default',
  'eth1 8.8.4.4/28 default',
  'eth1 2a01:4f8::7/64 default',
  'eth1 fd12::5/64 default',
].map(interfaceAddress);
const expand = (template: string): string => expandTemplate(template, () => rows);

// The answers are those of go-sockaddr 1.0.5 on a machine with these interfaces.
test.each(answers)('%s', (template, answer) => expect(expand(template!)).toBe(answer));

test.each<[string, string]>([
  ['{{ GetMagic }}', 'function "GetMagic" not defined'],
  ['{{ GetInterfaceIP }}', 'wrong number of arguments for GetInterfaceIP: want 1, got 0'],
  ['{{ GetInterfaceIP eth0 }}', 'function "eth0" not defined'],
  ["{{ GetInterfaceIP 'eth0' }}", `unexpected "'eth0'" in template`],
  ['{{ GetPrivateIP', 'template is not closed'],
  ['{{ }}', 'missing value in template'],
  ['{{ GetAllInterfaces }}', 'the result is a list of interfaces; end with | attr "address"'],
  ['{{ GetAllInterfaces | limit "1" | attr "name" }}', 'argument 1 of limit must be integer, got text'],
  ['{{ GetAllInterfaces | limit -1 | attr "name" }}', 'limit cannot be -1'],
  ['{{ GetAllInterfaces | offset 9 | attr "name" }}', 'offset 9 exceeds the number of interface addresses (8)'],
  ['{{ GetAllInterfaces | attr "nope" }}', 'unsupported attribute name "nope"'],
  ['{{ GetAllInterfaces | join "broadcast" " " }}', 'unsupported attribute name "broadcast"'],
  ['{{ GetAllInterfaces | include "nope" "x" | attr "name" }}', 'invalid include selector "nope"'],
  ['{{ GetAllInterfaces | include "flag" "nope" | attr "name" }}', 'unknown interface flag "nope"'],
  ['{{ GetAllInterfaces | include "network" "nope" | attr "name" }}', '"nope" is not an IP network'],
  ['{{ GetAllInterfaces | include "size" "64" | attr "name" }}', '"64" is not a mask size for IPv4'],
  ['{{ GetAllInterfaces | include "rfc" "1" | attr "name" }}', 'unsupported RFC "1"'],
  ['{{ GetAllInterfaces | sort "nope" | attr "name" }}', 'unknown sort type "nope"'],
  ['{{ GetAllInterfaces | math "address" "5" | attr "name" }}', 'expected a number with a sign, got "5"'],
  ['{{ define "x" }}x{{ end }}', '"define" is not supported in address templates'],
  ['{{ range GetAllInterfaces }}x', '{{range}} has no {{end}}'],
  ['x{{ end }}', 'unexpected {{end}} in template'],
  ['{{ with GetPrivateIP }}{{ $a := . }}{{ end }}{{ $a }}', 'undefined variable "$a"'],
  ['{{ range . }}{{ .MTU }}{{ end }}', 'the field .MTU is not supported'],
  ['{{ printf "%x" 1 }}', 'printf %x is not supported'],
  [`${'{{ range $ }}'.repeat(7)}${'{{ end }}'.repeat(7)}`, 'more than 100000 rounds'],
])('%s is an error', (template, message) => expect(() => expand(template)).toThrow(message));

const ETH0 = 'GetAllInterfaces | include "name" "eth0"';
const NONE = 'GetAllInterfaces | include "name" "none"';

test.each([
  [`{{ or (${NONE}) (${ETH0}) | attr "address" }}`, '10.1.2.3'],
  [`{{ or (GetInterfaceIP "eth0") (index (${NONE}) 0) }}`, '10.1.2.3'],
  [`{{ with ${NONE} }}{{ attr "address" . }}{{ else }}127.0.0.1{{ end }}`, '127.0.0.1'],
  [`{{ with $x := ${ETH0} }}{{ attr "address" . }}/{{ len $x }}{{ end }}`, '10.1.2.3/2'],
  [`{{ range $one := ${ETH0} }}{{ attr "address" $one }} {{ end }}`, '10.1.2.3 10.9.0.7 '],
  [`{{ range $i, $one := ${ETH0} -}} {{ if gt $i 0 }},{{ end }}{{ .Name }} {{- end }}`, 'eth0,eth0'],
  [`{{ $n := len (${NONE}) }}{{ if eq $n 1 2 }}a{{ else if not $n }}b{{ else }}c{{ end }}`, 'b'],
  [`{{ $a := "" }}{{ range ${ETH0} }}{{ $a = attr "address" . }}{{ end }}{{ $a }}`, '10.9.0.7'],
  [`{{ ${ETH0} | attr "address" | printf "%s:8301" }}`, '10.1.2.3:8301'],
  [`{{ print (index (${ETH0}) 1 | attr "address") ":" 1 2 }}`, '10.9.0.7:1 2'],
])('%s is %j', (template, answer) => expect(expand(template)).toBe(answer));

test('no default route', () => {
  const isolated = rows.map((row) => ({ ...row, hasDefaultRoute: false }));
  expect(() => expandTemplate('{{ GetDefaultInterfaces | attr "name" }}', () => isolated)).toThrow(
    'no default interface found',
  );
  expect(expandTemplate('{{ GetPrivateIP }}', () => isolated)).toBe('10.1.2.3');
});
