import type { AnswerTo } from '../api/request';
import { withoutPort } from '../live/address-text';
import type { ServiceRow } from '../live/rows';
import { nodes } from '../live/tables';
import { nodeState, serviceState } from '../live/row-state';
import { Health } from '../parts/health';
import { Icon } from '../parts/icon';
import { counted } from '../parts/number';
import { pageShortcuts } from './keyboard';
import { places } from './places';
import { href, hrefInNamespace, tenant } from './router';
import type { SearchHit } from './search-hit';
import { bestNames, hasWords, wordsOf } from './search-names';
import { searchPlaces } from './search-places';
import { serviceHref } from './service-href';
import { nameSeenFrom } from './tenant';
import { switchTheme } from './theme';

type Found = AnswerTo<'GET /v1/search'>['Results'][number];

export interface Group {
  readonly title: string;
  readonly hits: readonly SearchHit[];
}

/** The word that is sent to the server: the longest one finds least. The others must be there, too. */
export const askedWord = (text: string): string => {
  const words = wordsOf(text);
  return words.length < 2 ? text : words.reduce((a, b) => (b.length > a.length ? b : a));
};

/** This many characters of an output are shown before the match. */
const SHOWN_BEFORE = 20;

/** Fingers have no keys. */
const hasKeys = (): boolean => !matchMedia('(pointer: coarse), (max-width: 820px)').matches;

/** @param objects what else has a name */
export function foundGroups(
  text: string,
  services: readonly ServiceRow[],
  results: readonly Found[] = [],
  objects: readonly Group[] = [],
): readonly Group[] {
  const pages = bestNames(places, text, ({ title }) => title).map(({ name, title, icon, key }): SearchHit => ({
    sign: <Icon name={icon} />,
    title,
    note: hasKeys() ? `G ${key.toUpperCase()}` : undefined,
    to: href(name),
  }));
  if (text === '') return [{ title: 'Go to', hits: pages }];
  const fitting = results.filter((result) => hasWords(textsOf(result), wordsOf(text)));
  const groups = [
    { title: 'Instances', hits: fitting.flatMap(instanceHit) },
    { title: 'Services', hits: serviceHits(services, text) },
    { title: 'Nodes', hits: nodeHits(text) },
    { title: 'Keys', hits: keyHits(fitting, 'Key') },
    { title: 'Inside values', hits: keyHits(fitting, 'Value') },
    { title: 'Tags, addresses and metadata', hits: fitting.flatMap(detailHit) },
    { title: 'Check outputs', hits: fitting.flatMap(outputHit) },
    ...objects,
    { title: 'Go to', hits: [...pages, ...placeHits(text)] },
    { title: 'Actions', hits: bestNames(actions(), text, ({ title }) => title) },
  ];
  return groups.filter(({ hits }) => hits.length > 0);
}

const textsOf = ({ Service = '', ServiceID = '', Node = '', Key = '', Matches }: Found): string =>
  [Service, ServiceID, Node, Key, ...Matches.map(({ Line }) => Line)].join(' ');

const serviceHits = (services: readonly ServiceRow[], text: string): readonly SearchHit[] =>
  bestNames(services, text, ({ Name }) => Name).map((row) => ({
    sign: <Health state={serviceState(row)} />,
    title: row.Name,
    note: counted(row.InstanceCount, 'instance'),
    to: serviceHref(row.Name),
  }));

const nodeHits = (text: string): readonly SearchHit[] =>
  bestNames(nodes.all(), withoutPort(text), ({ Node, Address }) => `${Node} ${Address}`).map((row) => ({
    sign: <Health state={nodeState(row)} />,
    title: row.Node,
    note: row.Address,
    to: href('nodes', row.Node),
  }));

const placeHits = (text: string): readonly SearchHit[] =>
  bestNames(searchPlaces(), text, ({ title, words = '' }) => `${title} ${words}`).map(({ title, to }) => ({
    sign: <Icon name="right" />,
    title,
    to: to(),
  }));

const inNamespace = (namespace: string | undefined, name: string): string =>
  nameSeenFrom(tenant.value, name, { namespace });

function keyHits(results: readonly Found[], field: 'Key' | 'Value'): readonly SearchHit[] {
  return results.flatMap(({ Key = '', Namespace, Matches }) => {
    const match = Key === '' ? undefined : Matches.find(({ Field }) => Field === field);
    if (!match) return [];
    const isName = field === 'Key';
    const isElsewhere = inNamespace(Namespace, Key) !== Key;
    return {
      sign: <Icon name={isName ? 'file' : 'kv'} />,
      title: isName ? Key : match.Line.trim(),
      note: [!isName && Key, isElsewhere && `in ${Namespace}`].filter(Boolean).join(' '),
      to: hrefInNamespace(Namespace, 'kv', ...Key.split('/'), 'edit'),
    };
  });
}

/** An address with its port stands for one instance. */
const isExact = ({ Kind, Matches }: Found): boolean =>
  Kind === 'instance' && Matches.some(({ Field, Line }) => Field === 'Address' && withoutPort(Line) !== Line);

const instanceHit = (found: Found): readonly SearchHit[] => (isExact(found) ? [hitOf(found, found.ServiceID!)] : []);

/** Names of services and nodes are above. */
function detailHit(found: Found): readonly SearchHit[] {
  const match = found.Matches.find(({ Field }) => !['Service', 'Node', 'Key', 'Value', 'Output'].includes(Field));
  return !match || found.Kind === 'key' || isExact(found) ? [] : [hitOf(found, match.Line)];
}

function outputHit(found: Found): readonly SearchHit[] {
  const match = found.Matches.find(({ Field }) => Field === 'Output');
  if (!match) return [];
  // A row has little room, and the match must be in it.
  const from = Math.max(0, match.Start - SHOWN_BEFORE);
  return [hitOf(found, `${from > 0 ? '…' : ''}${[...match.Line].slice(from).join('')}`)];
}

function hitOf({ Kind, Service = '', ServiceID = '', Node = '', Namespace, Matches }: Found, title: string): SearchHit {
  if (Kind === 'node') return { sign: <Icon name="nodes" />, title, note: Node, to: href('nodes', Node) };
  if (Kind === 'service')
    return {
      sign: <Icon name="services" />,
      title,
      note: inNamespace(Namespace, Service),
      to: hrefInNamespace(Namespace, 'services', Service),
    };
  const place =
    title === ServiceID ? Matches.find(({ Field }) => Field === 'Address')?.Line : inNamespace(Namespace, ServiceID);
  return {
    sign: <Icon name="services" />,
    ...{ title, note: `${place} on ${Node}` },
    to: hrefInNamespace(Namespace, 'services', Service, 'instances', Node, ServiceID),
  };
}

const actions = (): readonly SearchHit[] => [
  ...pageShortcuts.value.map(({ title, run }) => ({ sign: <Icon name="right" />, title, run })),
  { sign: <Icon name="right" />, title: 'Switch theme', run: switchTheme },
];
