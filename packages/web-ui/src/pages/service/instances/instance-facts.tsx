import { Copy } from '../../../parts/copy';
import { Facts } from '../../../parts/facts';
import { Tags } from '../../../parts/tag';
import { addressOf, hostAndPort, type Instance } from '../instance';
import { localityOf } from '../locality';
import styles from './instance-page.module.css';
import { LeaseFacts } from './lease-facts';
import { ProxyFacts } from './proxy-facts';

/** How it is reached, and what its registration says about it. */
export function InstanceFacts({ instance }: { readonly instance: Instance }) {
  const { Node, Service } = instance;
  const tagged = Object.entries(Service.TaggedAddresses ?? {});
  return (
    <aside class={styles.facts}>
      <h2>Address</h2>
      <Copy text={addressOf(instance)} />
      <Facts
        facts={[
          ...tagged.map(([name, { Address, Port }]) => [name, <code>{hostAndPort(Address, Port)}</code>] as const),
          ...(Service.Ports ?? []).map(({ Name, Port }) => [`port ${Name}`, <code>{Port}</code>] as const),
          ['zone', localityOf(instance)],
        ]}
      />
      <LeaseFacts instance={instance} />
      <ProxyFacts instance={instance} />
      {(Service.Tags ?? []).length > 0 && <h2>Tags</h2>}
      <p>
        <Tags names={Service.Tags} shown={40} />
      </p>
      <Meta title="Metadata" meta={Service.Meta} />
      <Meta title="Metadata of the node" meta={Node.Meta} />
    </aside>
  );
}

const Meta = ({ title, meta }: { readonly title: string; readonly meta: Readonly<Record<string, string>> | null }) =>
  meta && Object.keys(meta).length > 0 ? (
    <>
      <h2>{title}</h2>
      <Facts facts={Object.entries(meta).sort()} />
    </>
  ) : null;
