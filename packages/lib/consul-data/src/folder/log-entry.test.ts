import { entryFromBolt, peersFrom } from './log-entry';

const bytesOf = (text: string): Buffer => Buffer.from(text, 'latin1');

test.each([
  ['an entry that is a number', entryFromBolt, '\x01'],
  ['an entry whose data is a number', entryFromBolt, '\x81\xa4Data\x01'],
  ['an entry whose index is a text', entryFromBolt, '\x81\xa5Index\xa1x'],
  ['a configuration that is a list', peersFrom, '\x90'],
  ['a configuration whose servers are a text', peersFrom, '\x81\xa7Servers\xa2ab'],
  ['a configuration with a server that is a number', peersFrom, '\x81\xa7Servers\x91\x01'],
])('%s is reported as damaged', (_what, read, text) => {
  expect(() => read(bytesOf(text))).toThrow('an entry of the log is damaged');
});
