/** What can happen to a connection before any request is answered. */
import { listenFor, working, type Kind } from './kinds';
import { flood, type Serve, type Target, type TargetCase, type Verdict } from './target';

const MISHAPS: Readonly<Record<string, Serve>> = {
  hangs: (socket) => socket.resume(),
  'closes the connection': (socket) => socket.resume().end(),
  'resets the connection': (socket, reset) => socket.once('data', reset).once('end', reset),
  'speaks another protocol': (socket) => socket.resume().end('220 mail.example ESMTP\r\n'),
  floods: (socket) => flood(socket.resume(), 'x'),
};

/** It greets at once, and needs a moment for its farewell. */
const talks: Serve = (socket) => {
  socket.resume().write('220 hello\r\n');
  socket.on('end', () => socket.write('221 ', () => setTimeout(() => socket.end('bye\r\n'), 20)));
};

export function* connectionCases(kind: Kind): Generator<TargetCase> {
  const row = (name: string, verdict: Verdict, open: (target: Target) => Promise<string>, more = {}): TargetCase => ({
    ...verdict,
    kind: kind.name,
    name,
    open: async (target) => ({ ...kind.fields(await open(target)), ...more }),
  });
  const works = (target: Target): Promise<string> => listenFor(kind, target, working(kind));
  const refused = { status: 'critical', output: 'connect: connection refused' } as const;
  yield row('works', { status: 'passing', isOrderly: true }, works);
  yield row('refuses', refused, (target) => target.closedPort());
  yield { ...row('closes its listener', refused, works), closesListener: true };
  if (process.platform === 'linux')
    yield row('accepts no connection', { status: 'critical', waits: true }, (target) => target.fullPort());

  const needsResponse = kind.speaks !== 'nothing';
  for (const [name, serve] of Object.entries(MISHAPS)) {
    const failure = { status: 'critical', waits: name === 'hangs' } as const;
    if (kind.hasTls) yield row(`${name} before the handshake`, failure, (target) => target.listen(serve));
    yield row(name, needsResponse ? failure : { status: 'passing' }, (target) => listenFor(kind, target, serve));
  }
  if (!needsResponse)
    yield row('greets', { status: 'passing', isOrderly: true }, (target) => listenFor(kind, target, talks));
  const untrusted = { status: 'critical', output: 'x509: certificate signed by unknown authority' } as const;
  if (kind.hasTls)
    yield row('has an unknown authority', untrusted, works, { TLSSkipVerify: false, TLSServerName: 'localhost' });
}
