// These instructions run before Node, and make the two system calls that JavaScript cannot make in time:
// - mmap asks for memory that is both writable and executable. Where that is refused (systemd's MemoryDenyWriteExecute), V8 would crash
//   before it runs any script, so the code overwrites an option of the executable with `--jitless`.
// - memfd_create makes a file in memory for each native module, so that no writable directory is needed. Descriptors 0 to 2 are passed over.
// Each line is the output of GNU `as` for the instruction beside it, so that packaging needs no assembler for either processor.

export const NATIVE_MODULES = 3;
/** This option of V8 is on by default, so it changes nothing. It is as long as `--jitless`. */
export const PLACEHOLDER_OPTION = '--use-osr';

const X64 = `
  52              push rdx
  4c8d25d0ffffff  lea r12, [rip + entry]
  31ff            xor edi, edi
  be00100000      mov esi, 4096
  ba07000000      mov edx, PROT_READ | PROT_WRITE | PROT_EXEC
  41ba22000000    mov r10d, MAP_PRIVATE | MAP_ANONYMOUS
  4983c8ff        or r8, -1
  4531c9          xor r9d, r9d
  b809000000      mov eax, SYS_mmap
  0f05            syscall
  4885c0          test rax, rax
  780c            js denied
  4889c7          mov rdi, rax
  b80b000000      mov eax, SYS_munmap
  0f05            syscall
  eb12            jmp files
  488b05b0ffffff  denied: mov rax, [rip + jitless]
  488b3d99ffffff  mov rdi, [rip + option]
  4989043c        mov [r12 + rdi], rax
  4c8b0596ffffff  files: mov r8, [rip + descriptors]
  4d01e0          add r8, r12
  4d8d480c        lea r9, [r8 + 4 * NATIVE_MODULES]
  488d3d98ffffff  again: lea rdi, [rip + name]
  be01000000      mov esi, MFD_CLOEXEC
  b83f010000      mov eax, SYS_memfd_create
  0f05            syscall
  83f802          cmp eax, 2
  76e8            jbe again
  418900          mov [r8], eax
  4983c004        add r8, 4
  4d39c8          cmp r8, r9
  72dc            jb again
  5a              pop rdx
  4c032553ffffff  add r12, [rip + entry]
  41ffe4          jmp r12`;

const ARM64 = `
  aa0003e9  mov x9, x0
  10fffeac  adr x12, entry
  d2800000  mov x0, 0
  d2820001  mov x1, 4096
  d28000e2  mov x2, PROT_READ | PROT_WRITE | PROT_EXEC
  d2800443  mov x3, MAP_PRIVATE | MAP_ANONYMOUS
  92800004  mov x4, -1
  d2800005  mov x5, 0
  d2801bc8  mov x8, SYS_mmap
  d4000001  svc 0
  b7f80080  tbnz x0, 63, denied
  d2801ae8  mov x8, SYS_munmap
  d4000001  svc 0
  14000004  b files
  58fffdc0  denied: ldr x0, jitless
  58fffd21  ldr x1, option
  f8216980  str x0, [x12, x1]
  58fffd2a  files: ldr x10, descriptors
  8b0c014a  add x10, x10, x12
  9100314b  add x11, x10, 4 * NATIVE_MODULES
  10fffd40  again: adr x0, name
  d2800021  mov x1, MFD_CLOEXEC
  d28022e8  mov x8, SYS_memfd_create
  d4000001  svc 0
  7100081f  cmp w0, 2
  54ffff69  b.ls again
  b8004540  str w0, [x10], 4
  eb0b015f  cmp x10, x11
  54ffff03  b.lo again
  aa0903e0  mov x0, x9
  58fffb10  ldr x16, entry
  8b0c0210  add x16, x16, x12
  d61f0200  br x16`;

const bytesOf = (listing) => Buffer.from(listing.match(/(?<=^ {2})\w+/gm).join(''), 'hex');
/** The listing for arm64 has words, which are stored with their lowest byte first. */
const INSTRUCTIONS = { x64: bytesOf(X64), arm64: bytesOf(ARM64).swap32() };

/** Five values of eight bytes come before the first instruction: entry, option, descriptors, jitless and name. */
export const FIRST_INSTRUCTION = 40;

/**
 * The arguments are the distances from this code to Node's own entry point, to the placeholder option, and to the array for the descriptors.
 * Linux loads the executable at a random address.
 */
export function entryCode(arch, { entry, option, descriptors }) {
  const values = Buffer.alloc(FIRST_INSTRUCTION);
  // Both options begin with a dash, so eight bytes after it are enough.
  for (const [i, distance] of [entry, option + 1, descriptors].entries())
    values.writeBigInt64LE(BigInt(distance), 8 * i);
  values.write('-jitless', 24);
  values.write('tribune', 32);
  return Buffer.concat([values, INSTRUCTIONS[arch]]);
}
