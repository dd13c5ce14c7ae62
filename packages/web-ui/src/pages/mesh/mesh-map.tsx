import { useMemo } from 'preact/hooks';
import { allNamespaces, useAllServices } from '../../live/all-services';
import { useAnswer } from '../../live/answers';
import { isAllowed, seesAll } from '../../live/permissions';
import { serviceState } from '../../live/row-state';
import { ButtonLink } from '../../parts/button';
import { Choices } from '../../parts/choices';
import { FilterBar, FilterField } from '../../parts/filter-bar';
import { count, counted } from '../../parts/number';
import { Answered, Empty, Filtered } from '../../parts/state-view';
import { address, go, tenant, withQuery } from '../../shell/router';
import { serviceHref } from '../../shell/service-href';
import { MapPicture } from './map-picture';
import { callSeenFrom, selectPart, VERDICTS, type MapFilter, type MapPart, type MeshCall } from './map-selection';
import styles from './mesh.module.css';

/** Calls change rarely. The health of services comes from the event stream. */
const EVERY_MS = 10_000;
const DEPTHS = ['1', '2', '3'];

const change = (changes: Readonly<Record<string, string>>): void => go(withQuery(changes), 'replace');

const filterOf = (query: URLSearchParams): MapFilter => ({
  focus: query.get('focus') ?? '',
  depth: Number(DEPTHS.find((depth) => depth === query.get('depth')) ?? 1),
  text: query.get('filter') ?? '',
  only: (['failing', 'denied'] as const).find((one) => one === query.get('only')) ?? '',
});

/** Shows who calls whom in the datacenter, from one request. Focus and filter are in the address. */
export function MeshMap() {
  const answer = useAnswer('GET /v1/internal/ui/mesh-calls', allNamespaces(), { everyMs: EVERY_MS }).value;
  const calls = useMemo(
    () => (answer.data?.Calls ?? []).map((call) => callSeenFrom(tenant.value, call)),
    [answer.data],
  );
  const isWhole = !answer.isFiltered && seesAll() && isAllowed('intention', 'read');
  return (
    <Answered answer={answer}>
      {({ Calls, IsCut }) => (
        <>
          {Calls.length > 0 ? (
            <FilteredMap calls={calls} />
          ) : (
            <p class="quiet">
              {isWhole ? 'No calls between services are configured yet.' : 'Your token sees no calls between services.'}
            </p>
          )}
          {IsCut && <p class="note">The map is limited to {count(Calls.length)} calls. The mesh has more.</p>}
          {isWhole === false && <Filtered />}
        </>
      )}
    </Answered>
  );
}

function FilteredMap({ calls }: { readonly calls: readonly MeshCall[] }) {
  const { rows } = useAllServices();
  const services = useMemo(() => new Map(rows.map((row) => [row.Name, row])), [rows]);
  const isFailing = (name: string): boolean =>
    services.has(name) && ['critical', 'warning'].includes(serviceState(services.get(name)!));
  const filter = filterOf(address.value.query);
  const part = selectPart(calls, filter, isFailing);
  return (
    <>
      <FilterBar>
        <FilterField
          label="Filter the map"
          placeholder="Service name"
          value={filter.text}
          onInput={(text) => change({ filter: text })}
        />
        <Choices
          label="Calls"
          value={filter.only}
          onChange={(only) => change({ only })}
          choices={[
            { value: '', title: 'All' },
            { value: 'failing', title: 'Failing services' },
            { value: 'denied', title: 'Denied calls' },
          ]}
        />
        {filter.focus !== '' && <FocusControls filter={filter} />}
      </FilterBar>
      {part.services.length === 0 ? (
        <Empty title="No call matches the filter" />
      ) : (
        <MapPicture part={part} focus={filter.focus} services={services} />
      )}
      <Legend part={part} />
      {filter.focus !== '' && <DeniedCalls calls={part.calls} />}
    </>
  );
}

const FocusControls = ({ filter: { focus, depth } }: { readonly filter: MapFilter }) => (
  <>
    <Choices
      label="Depth"
      value={String(depth)}
      onChange={(value) => change({ depth: value })}
      choices={DEPTHS.map((value) => ({ value, title: counted(Number(value), 'hop') }))}
    />
    <ButtonLink to={serviceHref(focus)}>Open service</ButtonLink>
    <ButtonLink to={withQuery({ focus: undefined, depth: undefined })} icon="close">
      Clear focus
    </ButtonLink>
  </>
);

const Legend = ({ part: { services: shown, calls, matching } }: { readonly part: MapPart }) => (
  <p class={styles.legend}>
    <span role="status">
      {calls.length === matching.calls
        ? `${counted(shown.length, 'service')}, ${counted(calls.length, 'call')}.`
        : `${shown.length} of ${count(matching.services)} services and ${calls.length} of ${count(matching.calls)} calls, problems first. Filter, or click a service to focus on it.`}
    </span>
    <span>2/3: two of three instances passing</span>
    {Object.entries(VERDICTS)
      .filter(([access]) => calls.some(({ Access }) => Access === access))
      .map(([access, title]) => (
        <span key={access}>
          <svg width="24" height="8" aria-hidden="true">
            <path d="M0 4H24" data-access={access} />
          </svg>{' '}
          {title}
        </span>
      ))}
  </p>
);

/** Each leads to the page that names the deciding intention. */
const DeniedCalls = ({ calls }: { readonly calls: readonly MeshCall[] }) => (
  <ul class={styles.denied} aria-label="Denied calls">
    {calls
      .filter(({ Access }) => Access === 'deny')
      .map(({ Source, Destination, IsRegistered }) => (
        <li key={`${Source} ${Destination}`}>
          <a href={serviceHref(Destination, 'intentions')}>
            {Source} may not call {Destination}
          </a>
          {IsRegistered && ', which is one of its upstreams'}
        </li>
      ))}
  </ul>
);
