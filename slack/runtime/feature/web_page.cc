#include "slack/runtime/feature/web_page.h"

#include <algorithm>
#include <array>
#include <utility>

#include "crdt/base/bytes.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"

namespace slack {
namespace {

// The colors are the console's. Its files cannot be used, because this listener may not serve them.
constexpr std::string_view kPageHead = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Muster</title>
<style>
  :root { --page: #f6f7f9; --surface: #fff; --line: #c5cad5; --text: #171b26; --muted: #5a6274;
  --accent: #4640d0; --danger: #b4231d; --danger-soft: #fdeeec; --warning: #8f4c00;
  --warning-soft: #fff5e0; --success: #0d6e42; --success-soft: #e7f7ee; }
@media (prefers-color-scheme: dark) {
  :root { --page: #0e1016; --surface: #171a23; --line: #434a5c; --text: #e9ebf1; --muted: #9da5b7;
    --accent: #aaa7ff; --danger: #ff9d94; --danger-soft: #371c1e; --warning: #f4c069;
    --warning-soft: #312613; --success: #6fd8a2; --success-soft: #132c23; }
}
* { margin: 0; }
body { font: 1rem/1.4 Inter, system-ui, sans-serif; max-width: 32rem; margin: auto;
  padding: .75rem; background: var(--page); color: var(--text); }
header { font-weight: 700; color: var(--accent); margin: 0 .25rem .5rem; }
main { display: grid; gap: .75rem; padding: 1rem; border-radius: 12px; background: var(--surface);
  box-shadow: 0 1px 3px #10142026; overflow-wrap: anywhere; white-space: pre-line; }
h1 { font-size: 1.35rem; line-height: 1.25; }
a { color: var(--accent); }
[role=status] { padding: .5rem .75rem; border-radius: 7px; font-weight: 600; }
.danger { color: var(--danger); background: var(--danger-soft); }
.warning { color: var(--warning); background: var(--warning-soft); }
.success { color: var(--success); background: var(--success-soft); }
dl { display: grid; grid-template-columns: fit-content(35%) 1fr; gap: .25rem 1rem; }
dt, summary { color: var(--muted); }
summary { padding: .5rem 0; cursor: pointer; }
div { display: flex; flex-wrap: wrap; gap: .5rem; }
span { padding: 0 .6rem; border: 1px solid var(--line); border-radius: 1rem; font-size: .875rem; }
form { flex: 1 1 100%; }
form.minor { flex-basis: 40%; }
button { font: inherit; font-weight: 600; width: 100%; padding: 1rem; border-radius: 7px;
  border: 1px solid #4f46e5; background: #4f46e5; color: #fff; cursor: pointer; }
.minor button { padding: .7rem 0; border-color: var(--line); background: none; color: inherit; }
</style>
<header>Muster</header>
)";

// Returns "" for an empty element.
std::string html_element(std::string_view name, const std::string& html,
                         std::string_view attributes = {}) {
  return html.empty() ? "" : crdt::concat("<", name, attributes, ">", html, "</", name, ">");
}

std::string facts_html(const std::vector<PageFact>& facts) {
  std::string list;
  for (const auto& [label, text, url] : facts) {
    const bool is_link = url.starts_with("https://") || url.starts_with("http://");
    const std::string shown = escape_xml(text);
    list += crdt::concat(
        "<dt>", escape_xml(label), "</dt><dd>",
        is_link ? html_element("a", shown, crdt::concat(" href=\"", escape_xml(url), "\"")) : shown,
        "</dd>");
  }
  return html_element("dl", list);
}

}  // namespace

RouteResponse web_page(int status, const WebPage& page) {
  constexpr std::array kTones{"danger", "warning", "success"};
  std::string forms;
  for (const auto& [label, action, is_minor] : page.buttons) {
    forms += R"(<form method="post")";
    if (is_minor) forms += R"( class="minor")";
    if (!action.empty()) forms.append(R"( action=")").append(escape_xml(action)) += '"';
    forms.append("><button>").append(escape_xml(label)).append("</button></form>");
  }
  std::string badges;
  for (const std::string& badge : page.badges) badges += html_element("span", escape_xml(badge));
  const std::string banner =
      html_element("p", escape_xml(page.banner.text),
                   crdt::concat(R"( role="status" class=")",
                                kTones.at(static_cast<std::size_t>(page.banner.tone)), "\""));
  const std::string details =
      page.details.empty() ? "" : "<summary>Details</summary>" + facts_html(page.details);
  return {status,
          "text/html; charset=utf-8",
          crdt::concat(kPageHead, "<main>", banner, html_element("h1", escape_xml(page.title)),
                       html_element("div", badges), html_element("p", escape_xml(page.text)),
                       facts_html(page.facts), html_element("output", escape_xml(page.reply)),
                       html_element("div", forms), html_element("details", details), "</main>\n"),
          {{"Content-Security-Policy",
            "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"},
           {"Referrer-Policy", "no-referrer"}}};
}

RouteResponse web_page(int status, std::string_view title, std::string_view text,
                       const std::vector<PageButton>& buttons) {
  return web_page(status,
                  {.title = std::string(title), .text = std::string(text), .buttons = buttons});
}

RouteResponse redirect_to(std::string url) {
  return {
      303, "text/plain", "", {{"Location", std::move(url)}, {"Referrer-Policy", "no-referrer"}}};
}

std::string_view cookie_in(std::string_view cookies, std::string_view name) {
  while (!cookies.empty()) {
    const std::size_t end = std::min(cookies.find(';'), cookies.size());
    const std::string_view cookie = trim(cookies.substr(0, end));
    if (cookie.starts_with(name) && cookie.substr(name.size()).starts_with('='))
      return cookie.substr(name.size() + 1);
    cookies.remove_prefix(std::min(end + 1, cookies.size()));
  }
  return {};
}

}  // namespace slack
