import { advapi32, textIn } from './api';

const HKEY_LOCAL_MACHINE = -0x7ffffffe;
const RRF_RT_REG_SZ = 2;

/** Returns the ID that Windows has made at its installation, or ''. */
export function machineGuid(): string {
  const text = Buffer.alloc(128);
  const read = advapi32('int RegGetValueW(intptr_t, str16, str16, uint32_t, void *, void *, _Inout_ uint32_t *)');
  read(HKEY_LOCAL_MACHINE, 'SOFTWARE\\Microsoft\\Cryptography', 'MachineGuid', RRF_RT_REG_SZ, null, text, [
    text.length,
  ]);
  return textIn(text);
}
