import { useState } from 'preact/hooks';
import { DEFAULT_PORTS, usePorts } from '../../live/ports';
import { Choices } from '../../parts/choices';
import { Command } from '../../parts/command';
import { settings } from '../../settings';
import { datacenter, tenant } from '../../shell/router';
import { dnsNameOf } from '../../shell/tenant';
import styles from './first-steps.module.css';

type Way = 'curl' | 'file' | 'command';

/**
 * The same service in three ways. The check is one that passes without a service behind it being written first.
 * @param origin of the agent where it is registered
 */
function registration(way: Way, origin: string): string {
  const header = settings.acls ? ' -H "X-Consul-Token: $CONSUL_HTTP_TOKEN"' : '';
  const check = `{ "HTTP": "${origin}/v1/status/leader", "Interval": "5s" }`;
  const member = (name: string): string =>
    settings.tenants ? `\n  "${name}": "${tenant.value.namespace.replace(/[^\w-]/g, '')}",` : '';
  if (way === 'curl')
    return `curl -X PUT${header} ${origin}/v1/agent/service/register -d '{
  "Name": "web",${member('Namespace')}
  "Port": 8080,
  "Check": ${check}
}'`;
  const file = `{ "service": { "name": "web", "port": 8080,${member('namespace')}
  "check": { "http": "${origin}/v1/status/leader", "interval": "5s" } } }`;
  if (way === 'file') return `cat > /etc/tribune.d/web.json <<'END'\n${file}\nEND\ntribune reload`;
  return 'tribune services register -name=web -port=8080';
}

/** For a cluster without services: two commands that show what it does. */
export function FirstSteps() {
  const [way, setWay] = useState<Way>('curl');
  const ports = usePorts();
  // Another datacenter has its own agents, whose addresses this one does not know.
  const isHere = datacenter.value === settings.datacenter;
  const [origin, host, dns] = isHere
    ? [location.origin, location.hostname, ports.dns]
    : ['http://127.0.0.1:8500', '127.0.0.1', DEFAULT_PORTS.dns];
  return (
    <ol class={styles.steps}>
      <li>
        <p>
          {isHere ? 'Register a service.' : `Register a service, on a machine with an agent of ${datacenter.value}.`}
          {way !== 'command' && ' Its health is then checked every five seconds.'}
        </p>
        <div>
          <Choices
            label="How"
            value={way}
            onChange={setWay}
            choices={[
              { value: 'curl', title: 'curl' },
              { value: 'file', title: 'File' },
              { value: 'command', title: 'Command line' },
            ]}
          />
        </div>
        <Command text={registration(way, origin)} />
        <p class={styles.waiting}>
          <i /> Waiting for it. This page updates automatically.
        </p>
      </li>
      <li>
        <p>Find it. Only healthy instances are in the response.</p>
        <Command text={`dig @${host} -p ${dns} ${dnsNameOf('web', tenant.value)}.${settings.domain} SRV`} />
      </li>
    </ol>
  );
}
