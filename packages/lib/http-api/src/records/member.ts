import { as, described, filled, int, map, record, text, type Type } from '../type';

/** Serf's numbers. */
const STATUS = { none: 0, alive: 1, leaving: 2, left: 3, failed: 4 };
const status: Type<keyof typeof STATUS, number | bigint, number> = {
  ...int,
  zero: 'none',
  read: () => 'none',
  print: (value) => STATUS[value],
};

/** An agent, as gossip sees it. */
export const memberRecord = record(
  'Member',
  {
    Name: as('name', text),
    // A list of bytes in Consul.
    Addr: as('address', { ...text, selector: () => ({ kind: 'strings' }) as const }),
    Port: as('port', int),
    Tags: as('tags', filled(map(text), {})),
    Status: as('status', described('1 alive, 2 leaving, 3 left, 4 failed', status)),
    ProtocolMin: as('protocolMin', int),
    ProtocolMax: as('protocolMax', int),
    ProtocolCur: as('protocolCurrent', int),
    DelegateMin: as('delegateMin', int),
    DelegateMax: as('delegateMax', int),
    DelegateCur: as('delegateCurrent', int),
  },
  { documented: { title: 'Member' } },
);
