#include "slack/runtime/feature/web_page.h"

#include <algorithm>
#include <utility>

#include "crdt/base/bytes.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"

namespace slack {
namespace {

constexpr std::string_view kPageHead = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Muster</title>
<style>
  body { font: 1.05rem/1.4 system-ui, sans-serif; max-width: 32rem; margin: 4vh auto; }
  main { padding: 0 1rem; overflow-wrap: anywhere; white-space: pre-line; }
  h1 { font-size: 1.5rem; margin: 0; }
  h1 + p { font-size: 1.2rem; margin: .5rem 0 1rem; }
  dl { display: grid; grid-template-columns: auto 1fr; gap: .25rem 1rem; margin: 0 0 1rem; }
  dt, small { opacity: .75; }
  dd { margin: 0; }
  div { display: flex; flex-wrap: wrap; gap: .75rem; margin-bottom: 1rem; }
  form { flex: 1 1 100%; }
  form.minor { flex-basis: 40%; }
  button { font: inherit; font-weight: 600; width: 100%; padding: 1.1rem; border-radius: .5rem;
           border: 1px solid #1a56c4; background: #1a56c4; color: #fff; cursor: pointer; }
  .minor button { padding: .75rem; border-color: #888; background: none; color: inherit; }
</style>
)";

}  // namespace

RouteResponse web_page(int status, std::string_view title, std::string_view text,
                       const std::vector<PageButton>& buttons, const std::vector<PageFact>& facts,
                       std::string_view details) {
  std::string list;
  for (const auto& [label, shown, url] : facts) {
    const bool is_link = url.starts_with("https://") || url.starts_with("http://");
    list += crdt::concat("<dt>", escape_xml(label), "</dt><dd>",
                         is_link ? R"(<a href=")" + escape_xml(url) + R"(">)" : "",
                         escape_xml(shown), is_link ? "</a></dd>" : "</dd>");
  }
  std::string form;
  for (const auto& [label, action, is_minor] : buttons) {
    form += R"(<form method="post")";
    if (is_minor) form += R"( class="minor")";
    if (!action.empty()) form.append(R"( action=")").append(escape_xml(action)) += '"';
    form.append("><button>").append(escape_xml(label)).append("</button></form>");
  }
  return {status,
          "text/html; charset=utf-8",
          std::string(kPageHead) + "<main><h1>" + escape_xml(title) + "</h1><p>" +
              escape_xml(text) + "</p>" + (list.empty() ? "" : "<dl>" + list + "</dl>") + "<div>" +
              form + "</div><small>" + escape_xml(details) + "</small></main>\n",
          {{"Content-Security-Policy",
            "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"},
           {"Referrer-Policy", "no-referrer"}}};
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
