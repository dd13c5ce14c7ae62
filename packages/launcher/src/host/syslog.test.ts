import { syslogMessage } from './syslog';

test.each([
  ['2026-12-23T12:00:00.000Z [INFO]  agent: started: a=1', 16, `<133>consul[${process.pid}]: agent: started: a=1`],
  ['2026-12-23T12:00:00.000Z [ERROR] agent: failed', 3, `<27>consul[${process.pid}]: agent: failed`],
  ['{"@level":"info"}', 16, `<133>consul[${process.pid}]: {"@level":"info"}`],
  ['{"@level":"warn","a":"[b] c"}', 16, `<132>consul[${process.pid}]: {"@level":"warn","a":"[b] c"}`],
])('%s', (line, facility, message) => expect(syslogMessage(line, facility).toString()).toBe(message));
