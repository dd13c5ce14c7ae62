/** The style of the page. */
export const STYLE = `
:root { color-scheme: light dark; --line: light-dark(#d9d9de, #3b3b42); --soft: light-dark(#f5f5f7, #1f1f24); }
body { margin: 0 auto; max-width: 64rem; padding: 1rem; font: 16px/1.5 system-ui, sans-serif; }
h1 { margin-bottom: 0; }
h2 { margin: 2rem 0 .5rem; }
nav a { margin-right: .75rem; }
code, pre { font: 14px/1.45 ui-monospace, monospace; }
pre { overflow-x: auto; margin: .25rem 0; padding: .5rem .75rem; background: var(--soft); border-radius: 4px; }
details { border-top: 1px solid var(--line); padding: .35rem 0; }
summary { cursor: pointer; }
summary code { overflow-wrap: anywhere; }
summary span { opacity: .75; }
details > :not(summary) { margin-left: 1rem; }
.method { display: inline-block; min-width: 4.5rem; font-weight: 600; }
.get { color: light-dark(#1a5fb4, #8ab8f5); }
.put, .post { color: light-dark(#2a6f2b, #8fd490); }
.delete { color: light-dark(#b01e28, #f59aa0); }
table { border-collapse: collapse; }
td { padding: .1rem 1rem .1rem 0; vertical-align: top; }
h3 { margin: .75rem 0 .25rem; font-size: 1rem; }
`.trimStart();
