// The style sheet of the local inbox and the template preview: a list at the side, and the mail in the remaining space.

export const STYLE = `
:root { --ground: #f2f3f5; --sheet: #fff; --ink: #1c1e21; --soft: #565c64; --line: #d9dbde; --accent: #1f5fa8; --chosen: #e8f0fb;
  --chip: #e9ebee; --warn: #fff4d6; --warn-ink: #6a4a00; --bad: #fde8e6; --bad-ink: #9b1c10; }
@media (prefers-color-scheme: dark) {
  :root { --ground: #131518; --sheet: #1d2024; --ink: #e7e9ec; --soft: #a9afb7; --line: #363b41; --accent: #8ab8f2; --chosen: #243246;
    --chip: #2f343a; --warn: #3a3013; --warn-ink: #f0d891; --bad: #42201c; --bad-ink: #ffb4aa; }
}
* { box-sizing: border-box; }
[hidden] { display: none !important; }
body { margin: 0; height: 100dvh; display: grid; grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  background: var(--sheet); color: var(--ink); font: 14px/1.45 system-ui, sans-serif; overflow-wrap: anywhere; }
main { display: grid; grid-template: minmax(0, 1fr) / clamp(16rem, 25vw, 22rem) minmax(0, 1fr); }
.preview main { grid-template-columns: 13rem minmax(0, 1fr); }
h1 { margin: 0; font-size: 1.25rem; line-height: 1.3; }
h2 { margin: 0 0 .375rem; font-size: .8125rem; font-weight: 600; color: var(--soft); }
p, ol, ul, dl, dd, pre, form { margin: 0; padding: 0; }
ol, ul { list-style: none; }
a { color: var(--accent); }
:focus-visible { outline: 2px solid var(--accent); outline-offset: -2px; }
code, pre { font: .8125rem/1.55 ui-monospace, "Cascadia Mono", Menlo, Consolas, monospace; }
pre { white-space: pre-wrap; unicode-bidi: plaintext; }
input, button, .button { font: inherit; color: inherit; background: var(--sheet); border: 1px solid var(--line); border-radius: 6px; padding: .25rem .625rem; }
button, .button { cursor: pointer; text-decoration: none; white-space: nowrap; }
button:hover, .button:hover, .list a:hover, .choice a:hover { background: var(--chip); }
.soft, dt { color: var(--soft); }
.row { display: flex; align-items: baseline; justify-content: space-between; gap: .75rem; }
.chip { flex: none; padding: 0 .375rem; border-radius: 4px; background: var(--chip); color: var(--ink); font-size: .75rem; font-weight: 400; }
.note { padding: .5rem 1rem; background: var(--warn); color: var(--warn-ink); }
.bad { background: var(--bad); color: var(--bad-ink); }

header { display: flex; flex-wrap: wrap; align-items: center; gap: 0 1.25rem; padding: 0 1rem; border-bottom: 1px solid var(--line); }
header .note { padding: .125rem .5rem; border-radius: 4px; }
.tabs { display: flex; gap: 0 1rem; }
.tabs a { padding: .625rem 0 .5rem; min-width: 1.5rem; border-bottom: 2px solid transparent; color: var(--soft); text-decoration: none; white-space: nowrap; }
.tabs a:hover, .tabs [aria-current] { color: var(--ink); }
.tabs [aria-current] { border-color: var(--accent); }

.side { overflow-y: auto; border-right: 1px solid var(--line); }
.side .row.pad, .side p.pad, .side form.pad { padding: .5rem 1rem; }
.side form.pad { padding: .75rem 1rem 0; }
.side h1 { font: inherit; }
#search { width: 100%; padding: .375rem .625rem; }
.waiting { background: var(--ground); border-bottom: 1px solid var(--line); }
.waiting li, .list a { display: block; padding: .625rem 1rem; border-top: 1px solid var(--line); color: inherit; text-decoration: none; }
.preview .list li:first-child a { border-top: 0; }
.list a[aria-current] { background: var(--chosen); box-shadow: inset 3px 0 var(--accent); }
.who { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: .375rem; }
.list time { flex: none; font-size: .75rem; }
.waiting form { margin-top: .25rem; }
.waiting .line, .list .line { display: block; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }

.pane { display: flex; flex-direction: column; overflow-y: auto; background: var(--ground); }
#mail { display: flex; flex-direction: column; flex: 1 0 auto; }
.head { padding: .875rem 1.25rem 0; background: var(--sheet); }
.back { display: none; }
dl { display: grid; grid-template-columns: fit-content(35%) minmax(0, 1fr); gap: .125rem .75rem; }
.head dl { margin-top: .375rem; }
.files { display: flex; flex-wrap: wrap; gap: .375rem; margin-top: .5rem; }
.files li { padding: .25rem .625rem; border: 1px solid var(--line); border-radius: 6px; }
.files a { text-underline-offset: 2px; }
.tools { display: flex; flex-wrap: wrap; align-items: center; gap: 0 .5rem; padding: .25rem 1.25rem 0; background: var(--sheet); border-bottom: 1px solid var(--line); }
.tools .tabs { margin-right: auto; padding-right: .5rem; }
.tools .button, .choice { margin: .25rem 0; font-size: .8125rem; }
.choice { display: flex; flex-wrap: wrap; border: 1px solid var(--line); border-radius: 6px; overflow: hidden; }
.choice a { padding: .25rem .625rem; color: var(--soft); text-decoration: none; }
.choice a[aria-current] { background: var(--chosen); color: var(--ink); }
.sheet { margin: 1rem 1.25rem; padding: 1rem; background: var(--sheet); border: 1px solid var(--line); border-radius: 8px; }
.sheet.bad { position: sticky; top: .5rem; z-index: 1; max-height: 60dvh; overflow-y: auto; background: var(--bad); border-color: transparent; }
.sheet > * + *, .links li + li { margin-top: .625rem; }
.sheet dl { gap: .375rem 1rem; }
iframe { display: block; width: 100%; border: 0; background: Canvas; color-scheme: light; }
iframe.dark { color-scheme: dark; }
iframe.phone { width: 375px; max-width: 100%; }
#mail > iframe { flex: 1; min-height: 24rem; }
#mail > iframe.phone { margin: 1rem auto; }
#mail > iframe.phone, iframe.whole { border-radius: 8px; box-shadow: 0 0 0 1px var(--line); }
.widths { display: flex; flex-wrap: wrap; align-items: flex-start; gap: 1.25rem; padding: 1rem 1.25rem 0; }
.widths > :first-child { flex: 1 1 620px; min-width: 0; }
.widths > * { max-width: 100%; }
.part { padding: 1.25rem 1.25rem 0; }
.part:last-child { padding-bottom: 1.25rem; }
.part .sheet { margin: 0; }

@media (max-width: 48rem) {
  body, main { display: block; height: auto; }
  .side { border: 0; }
  .listing .pane, .reading .side, .wide { display: none; }
  .back { display: inline-block; padding-bottom: .5rem; }
  .head, .tools { padding-inline: 1rem; }
  .sheet { margin: 1rem; }
  .listing .pane:has(.first) { display: block; }
  #mail > iframe { min-height: 85dvh; }
  .preview .list { display: flex; flex-wrap: wrap; border-bottom: 1px solid var(--line); }
  .preview .list a { border: 0; }
  .preview .list .line { display: none; }
  .widths { padding-inline: 0; justify-content: center; }
}
`;
