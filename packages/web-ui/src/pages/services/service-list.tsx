import { useComputed } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { missing } from '../../live/permissions';
import { isFirstRun, serviceState } from '../../live/row-state';
import type { ServiceRow } from '../../live/rows';
import { services } from '../../live/tables';
import { useCalm, useLastHour } from '../../live/last-hour';
import { ChooseButton, ChosenBar } from '../../parts/choosing/chosen-bar';
import { OverrideButtons } from '../../parts/choosing/override-buttons';
import { useChoosing } from '../../parts/choosing/use-choosing';
import { FilterBar, FilterField } from '../../parts/filter-bar';
import type { HealthState } from '../../parts/health';
import { List } from '../../parts/list';
import { PageHead } from '../../parts/page-head';
import { minutesSinceChange } from '../../parts/pulse-bars';
import { StateChoices } from '../../parts/state-choices';
import { Filtered, Loading, NoMatch } from '../../parts/state-view';
import { address, go, withQuery } from '../../shell/router';
import { NoServices } from './no-services';
import { RegisterService } from './register-service';
import { KindMenu, ReasonMenu, TagMenu } from './service-menus';
import { listedServices, plainText, selectServices, type ServiceFilter } from './service-filter';
import { ServiceCells } from './service-cells';
import { askReturnToService, askMaintenance, askRemoval } from './service-overrides';
import { useFoundInside } from './use-found-inside';

const COLUMNS = 'minmax(200px, 1.2fr) 152px minmax(160px, 2fr) 120px 64px';
const HEADINGS = ['Service', 'Passing', 'Failure or tags', 'Last hour', ['Changed', 'end']] as const;

const change = (changes: Readonly<Record<string, string>>): void => go(withQuery(changes), 'replace');

/** The filter is in the address, with Consul's parameters: it can be shared, and the back button keeps it. */
const filterOf = (query: URLSearchParams): ServiceFilter => ({
  text: query.get('filter') ?? '',
  state: (query.get('status') ?? '') as HealthState | '',
  kind: query.get('kind') ?? '',
  tag: query.get('tag') ?? '',
  reason: query.get('reason') ?? '',
});
const NO_FILTER = { filter: '', status: '', kind: '', tag: '', reason: '' };

export function ServiceList() {
  const rows = useComputed(() => (void services.version.value, listedServices(services.all())));
  const filter = useComputed(() => filterOf(address.value.query));
  const { found, gap } = useFoundInside(plainText(filter.value.text));
  const shown = useComputed(() => selectServices(rows.value, filter.value, found.value));
  const choosing = useChoosing(useComputed(() => shown.value.map(({ Name }) => Name)));
  const pulses = useLastHour('services');
  const calm = useCalm('services');
  const sortValues = useMemo(
    () => ({
      Service: ({ Name }: ServiceRow) => Name,
      Passing: ({ Instances, InstanceCount }: ServiceRow) => (Instances?.Passing ?? InstanceCount) / InstanceCount,
      Changed: ({ Name }: ServiceRow) => minutesSinceChange(pulses.value.get(Name)) ?? calm.value.get(Name),
    }),
    [pulses.value, calm.value],
  );
  if (!services.isReady.value) return <Loading />;
  if (isFirstRun(rows.value)) return <NoServices />;
  return (
    <>
      <PageHead title="Services">
        <ChooseButton choosing={choosing} />
        <RegisterService />
      </PageHead>
      <FilterBar>
        <FilterField
          label="Filter services"
          placeholder="Name, address, error, tag:v2, node:a"
          value={filter.value.text}
          onInput={(text) => change({ filter: text })}
        />
        <StateChoices
          rows={rows.value}
          stateOf={serviceState}
          value={filter.value.state}
          onChange={(status) => change({ status })}
        />
        <KindMenu rows={rows.value} kind={filter.value.kind} onChange={(kind) => change({ kind })} />
        <TagMenu rows={rows.value} tag={filter.value.tag} onChange={(tag) => change({ tag })} />
        <ReasonMenu rows={rows.value} reason={filter.value.reason} onChange={(reason) => change({ reason })} />
      </FilterBar>
      {gap && <p class="note">{gap}</p>}
      {shown.value.length === 0 ? (
        <NoMatch what="service" hidden={rows.value.length} onClear={() => change(NO_FILTER)} />
      ) : (
        <List
          label="Services"
          columns={COLUMNS}
          headings={HEADINGS}
          items={shown.value}
          keyOf={({ Name }) => Name}
          orderedBy={JSON.stringify(filter.value)}
          sortValues={sortValues}
          choosing={choosing}
        >
          {({ Name }) => <ServiceCells name={Name} runs={pulses.value.get(Name)} calm={calm.value.get(Name)} />}
        </List>
      )}
      {missing('service', 'read') && <Filtered />}
      <ChosenBar choosing={choosing} what="service">
        {(names) => (
          <OverrideButtons
            resource="service"
            names={names}
            onDone={choosing.clear}
            isOutOfService={(name) => (services.get(name)?.value.Instances?.Maintenance ?? 0) > 0}
            maintain={askMaintenance}
            useAgain={askReturnToService}
            remove={askRemoval}
          />
        )}
      </ChosenBar>
    </>
  );
}
