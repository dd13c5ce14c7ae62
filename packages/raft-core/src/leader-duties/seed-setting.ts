import { setting, type SettingCommand } from '@tribune/state-store';
import { FROM_CONFIGURATION, type DutyCollaborators } from './duty';
import { RetriedDuty } from './retried-duty';

/** The first leader of a datacenter stores a setting of its files; from then on the stored one is valid. */
export class SeedSetting extends RetriedDuty {
  readonly name: string;

  constructor(
    private readonly configured: Pick<SettingCommand, 'name' | 'value'>,
    duty: DutyCollaborators,
  ) {
    super(duty);
    this.name = `seed-${configured.name}`;
  }

  protected async attempt(): Promise<string | undefined> {
    const { view, propose } = this.duty;
    if (setting(view.tables, this.configured.name).value) return undefined;
    const result = await propose({ type: 'setting', ...this.configured, cas: 0 }, FROM_CONFIGURATION);
    return result.kind === 'applied' ? undefined : result.reason;
  }
}
