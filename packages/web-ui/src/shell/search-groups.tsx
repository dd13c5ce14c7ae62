import { withoutPort } from '../live/address-text';
import type { ServiceRow } from '../live/rows';
import { nodes } from '../live/tables';
import { nodeState, serviceState } from '../live/row-state';
import { Health } from '../parts/health';
import { Icon } from '../parts/icon';
import { counted } from '../parts/number';
import { pageShortcuts } from './keyboard';
import { places } from './places';
import { href } from './router';
import { exactFirst, groupOf, type Group } from './search-group';
import type { SearchHit } from './search-hit';
import { searchPlaces } from './search-places';
import { detailHits, instanceHits, keyHits, outputHits, type Found } from './search-results';
import { serviceHref } from './service-href';
import { switchTheme } from './theme';

/** Fingers have no keys. */
const hasKeys = (): boolean => !matchMedia('(pointer: coarse), (max-width: 820px)').matches;

/** @param objects what else has a name */
export function foundGroups(
  text: string,
  services: readonly ServiceRow[],
  results: readonly Found[],
  objects: readonly Group[],
): readonly Group[] {
  const pages = groupOf('Go to', text, places, {
    names: ({ title }) => [title],
    hit: ({ name, title, icon, key }) => ({
      sign: <Icon name={icon} />,
      title,
      note: hasKeys() ? `G ${key.toUpperCase()}` : undefined,
      to: href(name),
    }),
  });
  if (text === '') return [pages];
  const instances = instanceHits(results, text);
  const hasPort = withoutPort(text) !== text;
  // An address with its port stands for an instance. Without it, the instances at a node's address come after the node.
  const named = [serviceGroup(services, text), nodeGroup(text)];
  return exactFirst([
    ...named.toSpliced(hasPort ? 0 : named.length, 0, { title: 'Instances', hits: instances }),
    { title: 'Keys', hits: keyHits(results, text, 'Key') },
    { title: 'Inside values', hits: keyHits(results, text, 'Value') },
    { title: 'Tags, addresses and metadata', hits: detailHits(results, text) },
    { title: 'Check outputs', hits: outputHits(results) },
    ...objects,
    { title: 'Go to', hits: [...pages.hits, ...placeGroup(text).hits] },
    groupOf('Actions', text, actions(), { names: ({ title }) => [title], hit: (action) => action }),
  ]);
}

const serviceGroup = (services: readonly ServiceRow[], text: string): Group =>
  groupOf('Services', text, services, {
    // One of another namespace has that before its name.
    names: ({ Name }) => [Name, ...(Name.includes('/') ? [Name.slice(Name.indexOf('/') + 1)] : [])],
    hit: (row) => ({
      sign: <Health state={serviceState(row)} />,
      title: row.Name,
      note: counted(row.InstanceCount, 'instance'),
      to: serviceHref(row.Name),
    }),
  });

const nodeGroup = (text: string): Group =>
  groupOf('Nodes', withoutPort(text), nodes.all(), {
    names: ({ Node, Address }) => [Node, Address],
    hit: (row) => ({
      sign: <Health state={nodeState(row)} />,
      title: row.Node,
      note: row.Address,
      to: href('nodes', row.Node),
    }),
  });

const placeGroup = (text: string): Group =>
  groupOf('Go to', text, searchPlaces(), {
    names: ({ title, words = '' }) => [title, words],
    hit: ({ title, to }) => ({ sign: <Icon name="right" />, title, to: to() }),
  });

const actions = (): readonly SearchHit[] => [
  ...pageShortcuts.value.map(({ title, run }) => ({ sign: <Icon name="right" />, title, run })),
  { sign: <Icon name="right" />, title: 'Switch theme', run: switchTheme },
];
