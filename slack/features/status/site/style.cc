#include "slack/features/status/site/html.h"

namespace slack::status_page {
namespace {

// A state's class sets --mark for shapes, --ink for text and --tint for backgrounds.
constexpr std::string_view kStatusStyle = R"css(:root {
  --page: #f7f8fa; --surface: #fff; --line: #e2e5eb; --text: #171b26; --muted: #5a6274;
  --link: #1a56c4; --good: #2fb170;
}
.ok { --mark: var(--good); --ink: #0d6e42; --tint: #e7f7ee; }
.work { --mark: #3b8fe0; --ink: #14599f; --tint: #e9f3fd; }
.slow { --mark: #eebc2e; --ink: #775600; --tint: #fff8df; }
.part { --mark: #f08530; --ink: #97430a; --tint: #fff1e5; }
.down { --mark: #e0463c; --ink: #b4231d; --tint: #fdeeec; }
.unknown { --mark: var(--line); }
@media (prefers-color-scheme: dark) {
  :root {
    --page: #0e1016; --surface: #171a23; --line: #292e3b; --text: #e9ebf1; --muted: #9da5b7;
    --link: #8ac2fa; --good: #2a9d64;
  }
  .ok { --ink: #6fd8a2; --tint: #132c23; }
  .work { --ink: #8ac2fa; --tint: #15273b; }
  .slow { --ink: #f2d06b; --tint: #2e2812; }
  .part { --ink: #f9b27a; --tint: #332214; }
  .down { --ink: #ff9d94; --tint: #371c1e; }
}
* { box-sizing: border-box; }
body {
  max-width: 52rem; margin: 0 auto; padding: 0 1rem; background: var(--page); color: var(--text);
  font: 1rem/1.5 Inter, system-ui, -apple-system, "Segoe UI", Roboto, sans-serif;
  overflow-wrap: anywhere;
}
h1, h2, h3, p, ul { margin: 0; padding: 0; }
h1 { font-size: 1.5rem; line-height: 1.25; letter-spacing: -.01em; }
h2 { font-size: 1.125rem; margin-bottom: .75rem; }
h3 { font-size: 1rem; }
ul { list-style: none; }
a { color: var(--link); }
h3 a, .brand { color: inherit; text-decoration: none; }
h3 a:hover { text-decoration: underline; }
small, footer, .scale, .none { color: var(--muted); font-size: .875rem; }
time { white-space: nowrap; }
header, nav, .head, .scale { display: flex; align-items: center; gap: .5rem 1.25rem; }
header, .head, .scale { justify-content: space-between; }
header, nav { flex-wrap: wrap; }
header { padding: 2.5rem 0 2rem; }
footer { margin-top: 3rem; padding: 1.25rem 0 3rem; border-top: 1px solid var(--line); }
section { margin-top: 2.25rem; }
section > p, h1 + nav, h1 ~ .none { margin-top: .75rem; }
.brand { font-size: 1.375rem; font-weight: 700; letter-spacing: -.015em; }
header nav a { color: var(--text); font-size: .875rem; font-weight: 500; text-decoration: none; }
.button { padding: .5rem .875rem; border: 1px solid var(--line); border-radius: .5rem; }
.button, .card, .components, .incidents { background: var(--surface); }
.card, .components, .incidents, .overall { border: 1px solid var(--line); border-radius: .75rem; }
.overall {
  position: relative; padding: 1.25rem 1.25rem 1.25rem 3.5rem; border-color: var(--mark);
  background: var(--tint); color: var(--ink);
}
.overall p { margin-top: .25rem; font-size: .875rem; }
.overall::before {
  content: ""; position: absolute; left: 1.5rem; top: 1.75rem; width: .875rem; height: .875rem;
  border-radius: 50%; background: var(--mark); outline: 2px solid var(--mark); outline-offset: 3px;
}
.card { margin-bottom: 1rem; padding: 1.25rem; border-top: 4px solid var(--mark); }
.card h3 { font-size: 1.125rem; }
.head { align-items: baseline; }
.badge, .state { flex: none; color: var(--ink); font-size: .875rem; font-weight: 600; }
.badge { padding: .125rem .625rem; border-radius: 1rem; background: var(--tint); }
.state::before, .affected li::before, .incidents h3::before {
  content: ""; display: inline-block; width: .55rem; height: .55rem; margin-right: .45rem;
  border-radius: 50%; background: var(--mark);
}
.affected { display: flex; flex-wrap: wrap; gap: .25rem 1.25rem; font-size: .875rem; }
.affected, .planned { margin-top: .5rem; }
.updates { margin-top: 1.25rem; }
.updates > div {
  position: relative; margin-left: .25rem; padding: 0 0 1.25rem 1.25rem;
  border-left: 2px solid var(--line);
}
.updates > div:last-child { padding-bottom: 0; border-color: transparent; }
.updates > div::before {
  content: ""; position: absolute; left: -.375rem; top: 0; width: .625rem; height: .625rem;
  border-radius: 50%; background: var(--muted);
}
.updates > div:first-child::before { background: var(--text); }
.updates p:first-child { position: relative; top: -.45rem; margin-bottom: -.3rem; }
.updates strong { margin-right: .375rem; }
.components > li, .incidents > li { padding: 1rem 1.25rem; }
.components > li + li, .incidents > li + li { border-top: 1px solid var(--line); }
.days { display: flex; gap: 2px; height: 2rem; margin: .625rem 0 .375rem; }
.days > * { flex: 1; border-radius: 2px; background: var(--mark, var(--good)); }
.days > :hover { opacity: .6; }
.scale { font-size: .8125rem; }
.narrow { display: none; }
@media (max-width: 36rem) {
  header { padding: 1.5rem 0 1.25rem; }
  h1 { font-size: 1.25rem; }
  .overall::before { top: 1.55rem; }
  .wide, .days > :nth-last-child(n + 31) { display: none; }
  .narrow { display: inline; }
  .scale { gap: .5rem; font-size: .75rem; }
}
)css";

}  // namespace

std::string_view style_sheet() { return kStatusStyle; }

}  // namespace slack::status_page
