#!/usr/bin/env node
// `node packages/web-ui/test/seed/start.mjs [ports] [hcl] [shop|large|none]`: an agent with the data of a web shop, of a large
// cluster, or with none, until it is stopped.
import { ACCESS, startAgent } from './agent.mjs';
import { fill } from './fill.mjs';
import { fillLarge } from './large.mjs';
import { tokens } from './tokens.mjs';

const [ports = '8500', hcl = '', data = 'shop'] = process.argv.slice(2);
const agent = await startAgent(ports.split(',').map(Number), { hcl: `${ACCESS} ${hcl}` });
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => void agent.stop().then(() => process.exit(0)));
agent.process.once('exit', () => process.exit(1));
if (data !== 'none') await (data === 'large' ? fillLarge : fill)(agent.url);
console.log(JSON.stringify({ url: `${agent.url}/ui/`, dnsPort: agent.dnsPort, tokens }, null, 2));
