/** While this setting is `true`, the leader admits only its own writes, so that an export of the state lacks no acknowledged one. */
export const WRITE_FREEZE = 'write-freeze';
/** Older servers would not obey the freeze when they lead. */
export const WRITE_FREEZE_LEVEL = 9;

interface Settings {
  get(name: string): { readonly value: string } | undefined;
}

export const areWritesFrozen = ({ settings }: { readonly settings: Settings }): boolean =>
  settings.get(WRITE_FREEZE)?.value === 'true';
