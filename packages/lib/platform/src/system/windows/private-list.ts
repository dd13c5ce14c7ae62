// Access lists are written in the notation of Windows (SDDL).

/** These are Everyone, Users, Authenticated Users, Interactive, Network, Anonymous, Guests, and a domain's users and guests. */
const ORDINARY_USERS = /^(WD|BU|AU|IU|NU|AN|BG|DU|DG|S-1-5-21-[\d-]+-51[34])$/;
const ALL_SERVICES = 'SU';
const SYSTEM_AND_ADMINISTRATORS = '(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)';
const GRANT = /\((A;\w*;\w*;;;)([\w-]+)\)/g;
const INHERITED_FLAG = /(?<=\(\w+;(?:\w\w)*)ID/g;

export interface Identity {
  readonly account: string;
  readonly isService: boolean;
}

/**
 * Returns a list in which the rights of ordinary users belong to this account instead, or undefined if they have none. Named accounts
 * keep theirs. An agent that is started by hand does not know the account of its service, so it leaves those rights to all services,
 * until that service starts.
 */
export function privateList(list: string, { account, isService }: Identity): string | undefined {
  const isMissing = list === '' || list.includes('NO_ACCESS_CONTROL');
  const entries = isMissing ? '(A;OICI;FA;;;WD)' : list.replace(/^D:\w*/, '');
  const heirs = isService ? [account] : [account, ALL_SERVICES];
  const narrowed = entries.replace(GRANT, (entry, rights: string, holder: string) => {
    const isOpen = ORDINARY_USERS.test(holder) || (isService && holder === ALL_SERVICES);
    return isOpen ? heirs.map((heir) => `(${rights}${heir})`).join('') : entry;
  });
  return narrowed === entries ? undefined : `D:P${narrowed.replace(INHERITED_FLAG, '')}${SYSTEM_AND_ADMINISTRATORS}`;
}
