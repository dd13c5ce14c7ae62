import { nodes } from '../../../live/tables';
import { Button } from '../../../parts/button';
import { Command } from '../../../parts/command';
import { quoted } from '../../../parts/command-line';
import { datacenter, tenant } from '../../../shell/router';
import { DEFAULT_NAME } from '../../../shell/tenant';
import { explain } from '../../../shell/question';
import { isServer } from './is-server';

/** A node is added on its own machine: this is the command. */
export function AddNode() {
  const add = (): void => {
    const server = nodes.all().find(isServer)?.Address ?? location.hostname;
    const { partition } = tenant.value;
    const setting = partition === DEFAULT_NAME ? '' : ` -hcl=${quoted(`partition = "${partition}"`)}`;
    explain({
      title: 'Add a node',
      text: 'Run an agent on the machine. It joins through any node, and appears in this list automatically.',
      children: (
        <Command
          text={`tribune agent -datacenter=${datacenter.value} -data-dir=/var/lib/tribune -retry-join=${server}${setting}`}
        />
      ),
    });
  };
  return (
    <Button icon="plus" onClick={add}>
      Add a node
    </Button>
  );
}
