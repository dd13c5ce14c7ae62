import type { ReadTables, SettingCommand } from '@tribune/state-store';
import { SERVER_TOKEN_SETTING } from '../kinds';

/** The secret of the token that servers use among themselves; undefined before the first leader with access control. */
export function serverSecret({ settings }: ReadTables): string | undefined {
  const row = settings.get(SERVER_TOKEN_SETTING);
  return row && (JSON.parse(row.value) as string);
}

/** Stores that secret, if the present one has this index. With 0, there must be none. */
export const serverTokenCommand = (secret: string, cas = 0): SettingCommand => ({
  type: 'setting',
  name: SERVER_TOKEN_SETTING,
  value: JSON.stringify(secret),
  cas,
});
