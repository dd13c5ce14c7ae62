import { readSettings } from '@tribune/agent-client/settings';
import { CommandError, expectArguments } from '../../errors/command-error';
import { int, text, texts, toggle } from '../../flags/flag';
import { linesOf } from '../../output/printable';
import { command } from '../command';
import { inspectServer, NO_DNS } from './rehearsal/consul-server';
import { Rehearsal } from './rehearsal/rehearsal';
import { differenceCount, reportOf } from './rehearsal/report';

const DIFFERENT = 2;

export const migrateRehearse = command({
  usage: 'migrate rehearse [options]',
  about: `  Shows how Tribune would respond with the data of a running Consul datacenter,
  and changes nothing there. It loads a snapshot into a temporary local server
  that joins and dials nothing, asks both programs about every service, node,
  key prefix, discovery chain, prepared query and DNS name, and prints what
  differs. Run it against a server. With ACLs, it needs a management token.

    $ tribune migrate rehearse

  It asks with that token and anonymously. To ask with those of applications,
  too, name their accessor IDs:

    $ tribune migrate rehearse -as=6a1253d2 -as=91c0f7be

  Returns 0 if the compatibility page explains all differences, 2 if it does
  not, and 1 after an error.`,
  api: 'server',
  flags: {
    as: texts('Also ask with the token whose accessor ID begins with this. Can be repeated.', 'accessor'),
    'dns-addr': text(
      `Where the server serves DNS over TCP, or "${NO_DNS}". The default is its DNS port at the host of -http-addr.`,
      '',
      'host:port',
    ),
    'dns-as': text(
      "The accessor ID of the server's acl.tokens.dns, if it has one. The default is its default token.",
      '',
      'accessor',
    ),
    'ignore-prefix': texts('Do not ask about keys with this prefix. Can be repeated.', 'prefix'),
    rate: int('Ask at most this many questions per second. The default is 500.', 500),
    values: toggle('Print the values that differ. They can be secrets.'),
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    if (flags.rate < 1) throw new CommandError('-rate must be at least 1');
    const consul = client();
    const settings = readSettings(flags, terminal.env);
    const server = await inspectServer(consul, settings, flags['dns-addr']);
    if (!server.hasAcls && (flags.as.length > 0 || flags['dns-as'] !== ''))
      throw new CommandError('-as and -dns-as have no effect, because ACLs are disabled');
    const plan = {
      ...{ settings, server, accessors: flags.as, dnsAccessor: flags['dns-as'] },
      ...{ ignoredPrefixes: flags['ignore-prefix'], perSecond: flags.rate },
    };
    const outcome = await new Rehearsal(plan, terminal).run();
    terminal.print(linesOf(reportOf(outcome, plan, flags.values)));
    return differenceCount(outcome) === 0 ? 0 : DIFFERENT;
  },
});
