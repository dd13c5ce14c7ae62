import { flagsOf, type Manual } from '../commands/command';
import { commands, manualOf, type Group } from '../commands/tree';
import { clientFlags, serverFlags } from '../flags/http-flags';

export interface Edition {
  readonly version: string;
  /** `2026-12-31` */
  readonly date: string;
}

/** Variables with the prefix TRIBUNE_ or CONSUL_, and others. */
export const ENVIRONMENT = [
  ['TRIBUNE_HTTP_ADDR', 'The agent: an address with port, a URL that may have a path, or unix://PATH.'],
  [
    'TRIBUNE_HTTP_TOKEN, TRIBUNE_HTTP_TOKEN_FILE',
    'The access token. Options win over variables, and the file over the token.',
  ],
  ['TRIBUNE_HTTP_AUTH', 'USER:PASSWORD for a proxy in front of the agent.'],
  [
    'TRIBUNE_HTTP_SSL, TRIBUNE_HTTP_SSL_VERIFY',
    'Whether to use HTTPS, and whether to check the certificate of the agent.',
  ],
  [
    'TRIBUNE_CACERT, TRIBUNE_CAPATH, TRIBUNE_CLIENT_CERT, TRIBUNE_CLIENT_KEY, TRIBUNE_TLS_SERVER_NAME',
    'Files and name for HTTPS.',
  ],
  ['CONSUL_*', 'The same variables of Consul, where there is none with TRIBUNE_.'],
  ['HTTP_PROXY, HTTPS_PROXY, NO_PROXY', 'The proxy for agents on other machines.'],
  ['SHELL', 'Runs the commands of watch and lock.'],
] as const;

/** The page `tribune(1)`, for `man`: every command and flag, from the same table that runs them. */
export function manPage({ version, date }: Edition): string {
  const lines = [
    `.TH TRIBUNE 1 ${date} "Tribune ${version}" "User Commands"`,
    '.SH NAME',
    'tribune \\- service discovery, health checks and configuration',
    '.SH SYNOPSIS',
    '.B tribune',
    '.RI [ options ]',
    '.I command',
    '.RI [ arguments ]',
    '.SH DESCRIPTION',
    'Tribune finds services, checks their health and stores configuration. It has the HTTP API, the DNS interface, the',
    'configuration files and the command line of Consul.',
    '.PP',
    'Flags can have one dash or two. The flag \\fB\\-h\\fR prints the help of a command.',
    '.SH COMMANDS',
    ...sections(commands),
    '.SH HTTP API OPTIONS',
    'Commands that send requests to an agent take these options:',
    ...flagList(clientFlags),
    '.PP',
    'Commands whose requests a server handles also take these:',
    ...flagList(serverFlags),
    '.SH ENVIRONMENT',
    ...ENVIRONMENT.flatMap(([names, text]) => ['.TP', `.B ${names}`, text]),
    '.SH FILES',
    '.TP',
    '.I /etc/tribune.d/',
    'Configuration of the agent: files that end in .hcl or .json, read in alphabetical order.',
    '.SH EXIT STATUS',
    '0 after success, 1 after an error, 127 for an unknown command.',
  ];
  return `${lines.join('\n')}\n`;
}

function sections(table: Group['commands']): readonly string[] {
  return Object.keys(table)
    .sort()
    .flatMap((name) => {
      const node = table[name]!;
      return node.kind === 'group' ? sections(node.commands) : section(manualOf(node));
    });
}

function section(manual: Manual): readonly string[] {
  const { usage, about, flags } = manual;
  const isClient = Object.hasOwn(flagsOf(manual), 'http-addr');
  const title = `.SS tribune ${escape(usage)}`;
  return [title, ...paragraphs(about), ...flagList(flags), ...(isClient ? ['.PP', 'Takes the HTTP API options.'] : [])];
}

/** Help texts have two spaces before each line, and more before examples. */
function paragraphs(about: string): readonly string[] {
  return about.split(/\n\s*\n/).flatMap((paragraph, at) => {
    const lines = paragraph.split('\n').map((line) => line.slice(2));
    const isExample = lines.every((line) => line.startsWith('  '));
    return [
      ...(at > 0 ? ['.PP'] : []),
      ...(isExample ? ['.EX'] : []),
      ...lines.map(escape),
      ...(isExample ? ['.EE'] : []),
    ];
  });
}

function flagList(flags: Manual['flags']): readonly string[] {
  return Object.keys(flags)
    .sort()
    .flatMap((name) => {
      const { placeholder, help } = flags[name]!;
      const value = placeholder === undefined ? '' : `=\\fI${escape(placeholder)}\\fR`;
      return ['.TP', `\\fB\\-${escape(name)}\\fR${value}`, escape(help)];
    });
}

/** A dash that can be copied, and no accidental commands of the formatter at the begin of a line. */
const escape = (text: string): string =>
  text
    .replaceAll('\\', '\\e')
    .replaceAll('-', '\\-')
    .replace(/^(?=[.'])/, '\\&');
