/** The report is light in every theme, and as wide as the text of an A4 page. */
export const style = `
@page { size: A4; margin: 12mm; }
* { box-sizing: border-box; margin: 0; print-color-adjust: exact; -webkit-print-color-adjust: exact; }
body { max-width: 750px; margin: auto; padding: 32px 24px; background: #fff; color: #1b1e26; overflow-wrap: anywhere;
  font: 12.5px/1.4 Inter, system-ui, "Noto Sans CJK SC", "PingFang SC", "Microsoft YaHei", sans-serif; }
header { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 16px; }
h1 { margin: 10px 0; font-size: 21px; line-height: 1.25; letter-spacing: -0.02em; }
h1 > * { display: block; }
h1 small { margin-top: 4px; font-size: 14px; font-weight: 400; letter-spacing: 0; }
h1 .grave, .missed { color: #b3110f; }
h2 { font-size: 14px; }
p, header span { color: #494e58; }
section { margin-top: 12px; padding-top: 10px; border-top: 1px solid #dee0e3; }
section:not(.spots), tr { break-inside: avoid; }
.pair { display: grid; grid-template-columns: repeat(auto-fit, minmax(300px, 1fr)); gap: 0 24px; }
table { width: 100%; margin: 4px 0; border-collapse: collapse; }
th, td { padding: 2px 8px 2px 0; text-align: start; vertical-align: baseline; font-weight: 400; }
th { font-weight: 600; min-width: 5em; }
tr + tr { border-top: 1px solid #eceef0; }
tr.marked { background: #fbf4d0; }
.spots th:first-child { width: 17%; }
.availability { margin-bottom: 24px; }
.availability td.bar { width: 30%; }
:is(.spots, .availability) thead th { color: #494e58; font-weight: 400; }
.spots td:not(:last-child) { white-space: nowrap; }
.worse b { font-weight: 400; }
.spots th, .spots td { padding-block: 5px; }
.fix b, ins { color: #11662e; text-decoration: none; }
td.bar i { display: block; min-width: 3px; height: 5px; margin-top: 2px; border-radius: 2px; background: var(--line); }
.tint0 { --fill: #fff; --line: #83878f; }
.tint1 { --fill: #fde4e0; --line: #eda197; }
.tint2 { --fill: #f5aea4; --line: #e2665a; }
.tint3 { --fill: #cf1418; --line: #cf1418; --text: #fff; }
svg { display: block; max-width: 100%; height: auto; }
.diagram { overflow: visible; width: 100%; font-size: 11.5px; text-anchor: middle; }
.diagram rect { fill: var(--fill); stroke: var(--line); }
.diagram .region { --fill: #f6f7f8; --line: #b5b8be; text-anchor: start; }
.diagram path { fill: none; stroke: var(--line); stroke-width: 2; }
.diagram .head { fill: var(--line); }
.diagram :is(.publishes, .consumes) { stroke-dasharray: 5 3; }
.diagram path.tint0 { stroke-width: 1; }
.diagram path.lit { stroke: #ffd24d; stroke-width: 11; }
.diagram .lit rect { stroke: #ffd24d; stroke-width: 4; }
.diagram text { fill: var(--text, #1b1e26); }
.diagram .name { font-weight: 600; }
.diagram .figure { fill: #b3110f; stroke: #fff; stroke-width: 3; paint-order: stroke; }
pre { margin: 4px 0; padding: 6px 10px; border-radius: 6px; background: #f0f1f3; font-size: 11.5px; white-space: pre-wrap; }
summary { cursor: pointer; color: #494e58; }
@media print { body { max-width: none; padding: 0; zoom: 0.88; } }
`;
